"""Finds issued papers by what a copy shows: its verification code, its number or its case."""

from __future__ import annotations

from collections.abc import Collection
from typing import Final

from attrs import frozen
from sqlalchemy import ColumnElement, Connection, select

from pbj_rules.documents.papers.letters import IssuedPaper, find_successor
from pbj_rules.store.numbers import Numbering
from pbj_rules.store.package_list.filters import CANCELLED
from pbj_rules.store.tables import CASES, CLOSED, FILES, ISSUED

__all__ = ["IS_CANCELLED", "Lookup", "Match", "find_package", "list_cancelled"]

_MAX_MATCHES: Final = 50
# Whether a row of `CASES` is a cancelled package.
IS_CANCELLED: Final = CASES.c.id.in_(select(CLOSED.c.kasus).where(CLOSED.c.keadaan == CANCELLED))


@frozen
class Match:
    """An issued paper with the id of its case, its bytes, and the correction that supersedes it."""

    case: int
    paper: IssuedPaper
    content: bytes
    successor: IssuedPaper | None
    is_cancelled: bool = False


@frozen
class Lookup:
    """Searches within one transaction. The papers of the case named ``case`` come first."""

    numbers: Numbering
    case: str = ""

    def find_by_code(self, codes: Collection[str]) -> list[Match]:
        """Return the papers that bear one of these verification codes."""
        return self._find(ISSUED.c.kode.in_(codes))

    def find_by_number(self, numbers: Collection[str], kind: str) -> list[Match]:
        """Return the papers that bear one of these numbers; an empty ``kind`` is any."""
        return self._find(ISSUED.c.nomor.in_(numbers), *([ISSUED.c.naskah == kind] if kind else []))

    def find_in_case(self, kind: str) -> list[Match]:
        """Return the case's papers of a kind."""
        return self._find(CASES.c.nama == self.case, ISSUED.c.naskah == kind)

    def lacks_papers(self) -> bool:
        """Return whether the register numbered papers of the case without keeping them."""
        kept = {one.letter.place for one in self.numbers.issued(CASES.c.nama == self.case)}
        return any(one.letter.place not in kept for one in self.numbers.given(CASES.c.nama == self.case))

    def _find(self, *conditions: ColumnElement[bool]) -> list[Match]:
        query = select(ISSUED.c.id, ISSUED.c.kasus, IS_CANCELLED).join(CASES).where(*conditions)
        query = query.order_by((CASES.c.nama == self.case).desc(), ISSUED.c.id.desc()).limit(_MAX_MATCHES)
        found = []
        for row, case, is_cancelled in self.numbers.connection.execute(query).all():
            (paper,) = self.numbers.issued(ISSUED.c.id == row)
            successor = find_successor(paper, self.numbers.issued_in(case, all_rounds=True))
            found.append(Match(case, paper, self.numbers.content_of(paper), successor, is_cancelled))
        return found


def list_cancelled(connection: Connection, *conditions: ColumnElement[bool]) -> frozenset[str]:
    """Return the case names of the cancelled packages, whose papers are no longer in force."""
    return frozenset(connection.scalars(select(CASES.c.nama).where(IS_CANCELLED, *conditions)))


def find_package(connection: Connection, case: str) -> int | None:
    """Return the id of the stored package of this name; None for a case that was issued from a file."""
    found: int | None = connection.scalar(select(FILES.c.kasus).join(CASES).where(CASES.c.nama == case))
    return found
