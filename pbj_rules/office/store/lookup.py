"""Finds issued papers by what a copy shows: its verification code, its number or its case."""

from __future__ import annotations

from collections.abc import Collection
from typing import Final

from attrs import frozen
from sqlalchemy import ColumnElement, Connection, select

from pbj_rules.documents.papers.letters import IssuedPaper, find_successor
from pbj_rules.office.store.numbers import Numbering
from pbj_rules.office.store.tables import CASES, FILES, ISSUED

__all__ = ["Lookup", "Match", "find_package"]

_MAX_MATCHES: Final = 50


@frozen
class Match:
    """An issued paper with the id of its case, its bytes, and the correction that supersedes it."""

    case: int
    paper: IssuedPaper
    content: bytes
    successor: IssuedPaper | None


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
        query = select(ISSUED.c.id, ISSUED.c.kasus).join(CASES).where(*conditions)
        query = query.order_by((CASES.c.nama == self.case).desc(), ISSUED.c.id.desc()).limit(_MAX_MATCHES)
        found = []
        for row, case in self.numbers.connection.execute(query).all():
            (paper,) = self.numbers.issued(ISSUED.c.id == row)
            successor = find_successor(paper, self.numbers.issued_in(case, all_rounds=True))
            found.append(Match(case, paper, self.numbers.content_of(paper), successor))
        return found


def find_package(connection: Connection, case: str) -> int | None:
    """Return the id of the stored package of this name; None for a case that was issued from a file."""
    found: int | None = connection.scalar(select(FILES.c.kasus).join(CASES).where(CASES.c.nama == case))
    return found
