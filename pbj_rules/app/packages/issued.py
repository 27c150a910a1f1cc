"""The issued papers of a package, read from the store alone: no rule, template or profile is consulted."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Any

from attrs import frozen

from pbj_rules.documents.ooxml.packing import unpack
from pbj_rules.documents.ooxml.properties import read_property
from pbj_rules.documents.papers.letters import IssuedPaper, find_successor
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.store import Store
from pbj_rules.store.lookup import list_cancelled
from pbj_rules.store.tables import CASES

__all__ = ["IssuedCopy", "load_copies"]


@frozen
class IssuedCopy:
    """A paper as it was issued.

    Attributes:
        name: Its name in the package: ``sppbj``, or ``sppbj.2`` for the second.
        paper: The stored file, with ``nomor`` and ``kode``.
        superseded_by: The latest correction of it, if one was issued.
        ended_round: The ended round that it belongs to; 0 while it is in force.
        is_cancelled: Whether its package is cancelled.
    """

    name: str
    paper: Paper
    day: date
    superseded_by: IssuedPaper | None
    ended_round: int = 0
    is_cancelled: bool = False

    def to_dict(self) -> dict[str, Any]:
        """Return it as plain JSON values, without the file."""
        paper, successor = self.paper, self.superseded_by
        return {
            "id": self.name,
            "judul": paper.title,
            "nomor": paper.nomor,
            "kode": paper.kode,
            "tanggal": self.day.isoformat(),
            "pengganti": (successor.number or successor.code) if successor else "",
            **({"putaran": self.ended_round} if self.ended_round else {}),
            **({"dibatalkan": True} if self.is_cancelled else {}),
        }


def load_copies(store: Store, wanted: Sequence[IssuedPaper], issued: Sequence[IssuedPaper]) -> tuple[IssuedCopy, ...]:
    """Return the files of the ``wanted`` papers. ``issued``: all of their package, in order."""
    if not wanted:
        return ()
    with store.reading() as kept:
        is_cancelled = bool(list_cancelled(kept.connection, CASES.c.nama == wanted[0].letter.case))
    copies = []
    for one, content in zip(wanted, store.contents(wanted), strict=True):
        kind, position, corrects = one.letter.place
        several = any(other.letter.paper == kind and other.letter.production > 1 for other in issued)
        name = f"{kind}.{position}" if several else kind
        title = read_property(unpack(content), "title") or kind
        ended = one.letter.ended_round
        file = f"{name}{f'-putaran-{ended}' if ended else ''}{'-koreksi' if corrects else ''}.docx"
        paper = Paper(None, kind, file, content, (), title=title, kode=one.code, nomor=one.number)
        copies.append(IssuedCopy(name, paper, one.letter.day, find_successor(one, issued), ended, is_cancelled))
    return tuple(copies)
