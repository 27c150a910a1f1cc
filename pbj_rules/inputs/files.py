"""From a file to its text, and from a text to its tree."""

from __future__ import annotations

import re
from contextlib import suppress
from functools import lru_cache, partial
from os import PathLike, fspath
from pathlib import Path
from typing import Final

from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs.characters import UNPRINTABLE, printable, sign
from pbj_rules.inputs.json_text import read_json
from pbj_rules.inputs.nodes import MAX_BYTES, MAX_PROBLEMS, Node, too_many_problems
from pbj_rules.inputs.yaml_text import read_yaml
from pbj_rules.runtime.file_views import read_bytes
from pbj_rules.runtime.open_files import FileInUseError, describe_in_use

__all__ = ["clean_pasted", "read_file", "read_text", "text_in"]

# What JSON admits nowhere, not even in quotes. Other signs are JSON's to read, and are told with their field.
_NO_JSON: Final = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f]")
_READ_ERRORS: Final[dict[type, tuple[str, str]]] = {
    IsADirectoryError: ("ini folder, bukan berkas", "sebutkan berkas di dalamnya"),
    PermissionError: ("berkas tidak boleh dibaca", "minta izin baca atas berkas ini"),
}
_MAX_CACHED: Final = 250_000  # characters


def read_file(path: str | PathLike[str], *, cached: bool = False, may_be_pinned: bool = False) -> Node:
    """The tree of the file at ``path``; ``.json`` is read as JSON, anything else as YAML.

    ``cached``: share the tree between files with the same text; the caller must not change it. For rules and
    declarations, most of which are unchanged when an office is reloaded. ``may_be_pinned``: see `read_yaml`.

    Raises InputError with every problem found: missing file, folder, no permission, too large, not
    UTF-8, not YAML or JSON, duplicate keys, unprintable characters, nesting too deep.
    """
    name = printable(fspath(path))
    if not name:
        raise InputError.of("nama berkas kosong", name, remedy="sebutkan nama berkasnya", kode="berkas-tidak-ditemukan")
    text, is_json = text_in(_bytes_of(Path(path), name), name), name.lower().endswith(".json")
    if cached and len(text) <= _MAX_CACHED:
        with suppress(InputError):  # parsed again below, so that the errors name the file
            return _parse_cached(text, is_json, may_be_pinned)
    return read_text(text, name, is_json=is_json, may_be_pinned=may_be_pinned)


@lru_cache(maxsize=256)
def _parse_cached(text: str, is_json: bool, may_be_pinned: bool) -> Node:
    return read_text(text, None, is_json=is_json, may_be_pinned=may_be_pinned)


def read_text(text: str, name: str | None, *, is_json: bool = False, may_be_pinned: bool = False) -> Node:
    """The tree of a text; ``name`` stands for the file in errors, None for none. See also `read_yaml`."""
    _check_signs(text, name, _NO_JSON if is_json else UNPRINTABLE)
    read = read_json if is_json else partial(read_yaml, may_be_pinned=may_be_pinned)
    try:
        return read(text, name)
    except InputError:
        if (cleaned := clean_pasted(text)) == text:
            raise
    return read(cleaned, name)


def clean_pasted(text: str) -> str:
    """Remove what copying from a chat or a web page adds: a code fence and no-break spaces. Line numbers stay."""
    if text.lstrip().startswith("```"):
        text = re.sub(r"(?m)^```[a-z]*(?=\r?$)", "", text)
    return text.replace("\u00a0", " ")


def _check_signs(text: str, name: str | None, refused: re.Pattern[str]) -> None:
    """Refuses a text with characters for which no parser reads it, so that none of them has a field yet."""
    problems: list[Problem] = []
    for found in refused.finditer(text):
        at = found.start()
        column = at - text.rfind("\n", 0, at)
        message = f"berkas memuat karakter yang tidak dapat dicetak ({sign(found[0])}, kolom {column})"
        remedy = "hapus karakter itu"
        if found[0] == "\0":
            remedy += ", atau simpan ulang berkas dengan pengodean UTF-8"
        problems.append(
            Problem(message, name, text.count("\n", 0, at) + 1, remedy=remedy, kode="karakter-tidak-tercetak")
        )
        if found[0] == "\0":
            break  # in UTF-16 it is every second one
        if len(problems) >= MAX_PROBLEMS:
            problems.extend(too_many_problems(name).problems)
            break
    if problems:
        raise InputError(problems)


def text_in(data: bytes, name: str | None) -> str:
    """The text of a file's content. Raises InputError where it is too large, or not UTF-8."""
    if len(data) > MAX_BYTES:
        raise InputError.of(
            "berkas terlalu besar",
            name,
            expected=f"paling banyak {MAX_BYTES // 1_000_000} MB",
            remedy="pisahkan menjadi beberapa berkas",
            kode="berkas-terlalu-besar",
        )
    try:
        return data.decode("utf-8-sig")
    except UnicodeDecodeError as error:
        before = error.object[: error.start].decode("utf-8")  # without the mark of byte order, unlike data
        column = len(before) - before.rfind("\n")
        raise InputError.of(
            f"pengodean huruf berkas bukan UTF-8 di kolom {column}",
            name,
            line=before.count("\n") + 1,
            expected="UTF-8",
            remedy="simpan ulang berkas dengan pengodean UTF-8",
            kode="bukan-utf-8",
        ) from None


def _bytes_of(path: Path, name: str) -> bytes:
    try:
        return read_bytes(path, MAX_BYTES + 1)
    except FileNotFoundError:
        remedy = "periksa nama dan foldernya"
        raise InputError.of("berkas tidak ditemukan", name, remedy=remedy, kode="berkas-tidak-ditemukan") from None
    except FileInUseError:
        raise InputError([describe_in_use(name)]) from None
    except (OSError, ValueError) as error:
        message, remedy = _READ_ERRORS.get(type(error), ("berkas tidak dapat dibaca", "periksa nama dan foldernya"))
        raise InputError.of(message, name, remedy=remedy, kode="berkas-tidak-terbaca") from None
