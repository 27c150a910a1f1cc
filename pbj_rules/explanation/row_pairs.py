"""Which row of a table became which of its newer version: numbers do not tell, since a new row moves the others."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher

from pbj_rules.regulation.tables import Row, Sop

__all__ = ["RowPair", "row_pairs"]

RowPair = tuple[Row | None, Row | None]


def row_pairs(old: Sop | None, new: Sop) -> list[RowPair]:
    """Each row beside what became of it, in the order of the tables; None where it was not there, or is no longer."""
    before, after = tuple(old.baris.values()) if old is not None else (), tuple(new.baris.values())
    old_texts, new_texts = ([row.kegiatan for row in rows] for rows in (before, after))
    pairs: list[RowPair] = []
    for _, start, end, begin, stop in SequenceMatcher(None, old_texts, new_texts, autojunk=False).get_opcodes():
        pairs += _same_stretch(before[start:end], after[begin:stop])
    return list(_with_moved(pairs))


def _same_stretch(before: Sequence[Row], after: Sequence[Row]) -> Iterator[RowPair]:
    """A stretch of both tables: as many rows are the same ones, reworded perhaps; else their labels say which."""
    if len(before) == len(after):
        yield from zip(before, after, strict=True)
        return
    left = {row.label: row for row in before}
    found = [(left.pop(row.label, None), row) for row in after]
    yield from ((row, None) for row in left.values())
    yield from found


def _with_moved(pairs: Sequence[RowPair]) -> Iterator[RowPair]:
    """The same, with a row that went in one place and came in another as one."""
    gone = {one.kegiatan: one for one, other in pairs if one is not None and other is None}
    come = {other.kegiatan for one, other in pairs if one is None and other is not None}
    for one, other in pairs:
        if other is None:
            if one is not None and one.kegiatan not in come:
                yield one, None
        else:
            yield one or gone.get(other.kegiatan), other
