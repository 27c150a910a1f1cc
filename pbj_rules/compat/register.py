"""The first release's number register, as a view of the store."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from os import PathLike
from os.path import abspath

from attrs import field, frozen

from pbj_rules.documents.papers.letters import Letter, NumberSource
from pbj_rules.errors import PbjError
from pbj_rules.runtime.deprecation import warn_deprecated
from pbj_rules.store.opening import Store

__all__ = ["RegisterLine", "SqliteRegister"]


@frozen
class RegisterLine:
    """Deprecated: a line of `SqliteRegister.lines`. The store holds confirmed numbers only."""

    letter: Letter
    number: int
    confirmed: bool


def _make_absolute(file: str | PathLike[str]) -> str:
    return abspath(file)


@frozen
class SqliteRegister:
    """Deprecated: use `pbj_rules.Office.open(register=file).store`."""

    file: str = field(converter=_make_absolute)
    timeout: float = 30.0

    def __attrs_post_init__(self) -> None:
        warn_deprecated("SqliteRegister", "pbj_rules.Office.open(register=file).store")

    @contextmanager
    def issuing(self) -> Iterator[NumberSource]:
        """Hold the register while papers are rendered and written; a PbjError or OSError frees the new numbers."""
        with Store(self.file, self.timeout).numbering() as numbers:
            try:
                yield numbers
            except (PbjError, OSError):
                raise
            except BaseException:
                numbers.keep()  # the papers may already lie in their folder
                raise

    def lines(self) -> tuple[RegisterLine, ...]:
        """Return every number, by office, paper, year and number."""
        return tuple(RegisterLine(one.letter, one.number, True) for one in Store(self.file, self.timeout).numbers())
