"""Errors that a person can act on: what is wrong, where, what was expected, how to mend it."""

from __future__ import annotations

import errno
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import Any, Final, Self

from attrs import evolve, frozen

__all__ = [
    "KEYS",
    "SCHEMA",
    "UNSORTED",
    "DuplicatePackageError",
    "EvaluationError",
    "InputError",
    "OfficeError",
    "PbjError",
    "Problem",
    "Refusal",
    "RuleError",
    "StoreUnavailableError",
    "blame_office",
    "collect_problems",
    "describe_problems",
    "explain_missing_extra",
    "reason_of",
    "refusal_of",
    "refuse_argument",
    "reraise_outage",
]

SCHEMA: Final = "pbj-kesalahan/1"
# The keys of `pbj-kesalahan/1`, and what of a problem each gives.
KEYS: Final = {
    "kode": "kode",
    "pesan": "message",
    "berkas": "file",
    "baris_berkas": "line",
    "tempat": "path",
    "seharusnya": "expected",
    "perbaikan": "remedy",
}
UNSORTED: Final = "isi-tidak-sesuai"  # what people alone can act on: most defects of rule files and templates
_MISSING_VALUE: Final = "naskah-belum-lengkap"
_UNREADABLE: Final = ("berkas-tidak-terbaca", "kantor-tidak-ditemukan")


@frozen
class Problem:
    """One fault in an input, worded in Indonesian.

    Attributes:
        line: Counted from 1; None for a Python mapping.
        path: The field, such as ``penyedia[2].npwp``.
        kode: A stable code for programs (docs/reference/codes.md); the wording may change.
    """

    message: str
    file: str | None = None
    line: int | None = None
    path: str = ""
    expected: str = ""
    remedy: str = ""
    kode: str = UNSORTED

    def to_dict(self) -> dict[str, Any]:
        """Return the problem as JSON values, with the keys of ``pbj-kesalahan/1``."""
        return {key: getattr(self, name) for key, name in KEYS.items()}

    def __str__(self) -> str:
        place = ":".join(str(part) for part in (self.file, self.line) if part is not None)
        lead = ": ".join(part for part in (place, self.path) if part)
        sentence = f"{lead}: {self.message}" if lead else self.message
        if self.expected:
            sentence += f" (seharusnya {self.expected})"
        if self.remedy:
            stop = "" if sentence.endswith(("?", ".)")) else "."
            sentence += f"{stop} {self.remedy[0].upper()}{self.remedy[1:]}"
        return sentence + "."


def describe_problems(problems: Iterable[Problem]) -> list[str]:
    """Return a line for each problem. A missing value is named once, however many papers need it."""
    groups: dict[object, list[Problem]] = {}
    for number, problem in enumerate(problems):
        is_missing = problem.kode == _MISSING_VALUE and problem.path
        groups.setdefault((problem.file, problem.path) if is_missing else number, []).append(problem)
    lines = []
    for first, *others in groups.values():
        if first.kode == _MISSING_VALUE:
            first = evolve(first, remedy=first.remedy.replace(f"isi `{first.path}`", "isi nilai ini"))
        lines.append(f"{first} Diperlukan juga oleh {len(others)} naskah lain." if others else str(first))
    return lines


class PbjError(Exception):
    """The base of every error that this library raises on purpose."""


class InputError(PbjError, ValueError):
    """An input is invalid. ``problems`` lists every fault found."""

    problems: tuple[Problem, ...]

    def __init__(self, problems: Iterable[Problem]) -> None:
        self.problems = tuple(problems)
        super().__init__("\n".join(describe_problems(self.problems)))

    @classmethod
    def of(
        cls,
        message: str,
        file: str | None = None,
        line: int | None = None,
        path: str = "",
        expected: str = "",
        remedy: str = "",
        kode: str = UNSORTED,
    ) -> Self:
        """Return the error for a single `Problem`, given by its fields."""
        return cls([Problem(message, file, line, path, expected, remedy, kode)])

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (self.problems,)  # so a worker process can send it

    def to_dict(self) -> dict[str, Any]:
        """Return the error as JSON values (``pbj-kesalahan/1``), the body of an HTTP 422 response."""
        return {"skema": SCHEMA, "kesalahan": [problem.to_dict() for problem in self.problems]}


class OfficeError(InputError):
    """The office's own files or store are missing, unreadable or invalid: the server's fault, not the caller's.

    Answer with HTTP 503, and keep the text for the log: it names paths. Any other `InputError` is the caller's.
    """


class RuleError(OfficeError):
    """The rule files are invalid or unreadable, so nothing is evaluated."""

    def __init__(self, problems: Iterable[Problem]) -> None:
        super().__init__(problems)
        self.__suppress_context__ = True  # rules load on first use, within the handling of a missing attribute


class StoreUnavailableError(OfficeError):
    """The store is unreachable, missing, damaged, full or busy. The input is not at fault: answer with HTTP 503."""


class MissingStoreError(StoreUnavailableError):
    """The store is gone. Drafts are still made, without what it held."""


class DuplicatePackageError(InputError):
    """A stored package already has this case name. ``id`` is that package's, or None if the caller may not see it."""

    def __init__(self, problems: Iterable[Problem], package: int | None) -> None:
        super().__init__(problems)
        self.id = package

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (self.problems, self.id)

    def to_dict(self) -> dict[str, Any]:
        """Return the error as JSON values, with ``id``."""
        return super().to_dict() | ({} if self.id is None else {"id": str(self.id)})


class EvaluationError(OfficeError, RuntimeError):
    """The rules gave no answer, or two, for valid facts: a defect of the office's rules, never a guess."""

    def __init__(self, problems: str | Iterable[Problem] = "") -> None:
        super().__init__([Problem(problems, kode="aturan-tidak-menjawab")] if isinstance(problems, str) else problems)

    def __str__(self) -> str:
        return "\n".join(one.message for one in self.problems)


def refusal_of(error: Exception) -> InputError:
    """Any error as programs are told of it, a defect of the rules or of this program, too."""
    if isinstance(error, InputError):
        return error
    if isinstance(error, PbjError):
        return InputError.of(str(error), kode="aturan-tidak-menjawab")
    said = f"kesalahan dalam program ({type(error).__name__}: {error}). Laporkan beserta berkas kasusnya."
    return InputError.of(said, kode="kesalahan-program")


def reraise_outage(error: Exception) -> None:
    """Raise a store failure or an unreadable office again, so that it is not shown as a fault of one case."""
    is_unreadable = isinstance(error, OfficeError) and any(one.kode in _UNREADABLE for one in error.problems)
    if is_unreadable or isinstance(error, StoreUnavailableError):
        raise error


@contextmanager
def blame_office() -> Iterator[None]:
    """Turn an InputError into an OfficeError, in a block that reads nothing but the office's files."""
    try:
        yield
    except OfficeError:
        raise
    except InputError as error:
        raise OfficeError(error.problems) from None


class Refusal:
    """Catch the InputError of a ``with`` block, to show it on the form. An OfficeError is raised on.

    ``problems`` is empty if the block was not refused.
    """

    problems: tuple[Problem, ...] = ()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, _kind: object, error: BaseException | None, _traceback: object) -> bool:
        if isinstance(error, InputError) and not isinstance(error, OfficeError):
            self.problems = error.problems
            return True
        return False


def explain_missing_extra(feature: str, library: str | None, extra: str) -> InputError:
    """Return the error for an optional library. The remedy names a path: the project is not on PyPI."""
    message = f"{feature} memerlukan {library}, yang tidak terpasang"
    remedy = f'jalankan `pip install ".[{extra}]"` di folder pbj-rules, atau pasang ulang dengan ekstra `{extra}`'
    return InputError.of(message, remedy=remedy, kode="program-lain-tidak-ada")


_REASONS: Final = {
    errno.EACCES: "tidak ada izin",
    errno.EPERM: "tidak ada izin",
    errno.EROFS: "disk hanya dapat dibaca",
    errno.ENOSPC: "disk penuh",
    errno.ENOENT: "berkas tidak ada",
    errno.EEXIST: "sudah ada berkas dengan nama itu",
    errno.ENOTDIR: "bukan folder",
    errno.EISDIR: "itu folder, bukan berkas",
    errno.ENAMETOOLONG: "namanya terlalu panjang",
    errno.EFBIG: "berkas melampaui batas ukuran",
    errno.EDQUOT: "jatah disk habis",
    errno.EADDRINUSE: "sedang dipakai program lain",
    errno.ELOOP: "tautannya berputar",
}


def reason_of(error: OSError) -> str:
    """Describe an OS error, in Indonesian for the common ones."""
    return _REASONS.get(error.errno or 0) or error.strerror or str(error)


@contextmanager
def collect_problems(problems: list[Problem]) -> Iterator[None]:
    """Catch an InputError and add its problems to the list, so that all inputs are reported at once."""
    try:
        yield
    except InputError as error:
        problems += error.problems


def refuse_argument(name: str, value: object, expected: str, remedy: str = "") -> InputError:
    """Return the error for an argument of the wrong type."""
    message = f"argumen `{name}` tidak dapat berupa {type(value).__name__}"
    return InputError.of(message, expected=expected, remedy=remedy, kode="argumen-salah")
