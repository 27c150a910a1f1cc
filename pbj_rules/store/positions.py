"""Where one number series stands. A number that a correction showed to be mistyped stays used, but does not count."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from itertools import count
from typing import Final

from sqlalchemy import ColumnElement, Connection, and_, exists, func, select

from pbj_rules.documents.papers.letters import Letter
from pbj_rules.store.tables import CASES, ISSUED, NUMBERS

__all__ = ["REPLACED", "SAME_PAPER", "find_corrected", "find_position", "is_far"]

_FAR: Final = 100  # skipped numbers; offices that share a paper book skip a few dozen on purpose
_FAR_AT_FIRST: Final = 1000  # the first number of a series often continues such a book
SAME_PAPER: Final = and_(
    *(ISSUED.c[name] == NUMBERS.c[name] for name in ("kasus", "naskah", "pembuatan", "koreksi", "putaran"))
)
_LATER: Final = ISSUED.alias()
# Whether a row of `ISSUED` has a correction.
REPLACED: Final = exists().where(
    *(_LATER.c[name] == ISSUED.c[name] for name in ("kasus", "naskah", "pembuatan", "putaran")),
    _LATER.c.id > ISSUED.c.id,
)
_CORRECTIONS: Final = (
    select(NUMBERS.c.urut, ISSUED.c.id, ISSUED.c.kasus, ISSUED.c.naskah, ISSUED.c.pembuatan, ISSUED.c.putaran)
    .add_columns(REPLACED.label("diganti"))
    .join_from(NUMBERS, ISSUED, SAME_PAPER)
    .where(REPLACED | (ISSUED.c.koreksi != ""))
)


def is_far(due: int, number: int) -> bool:
    """Return whether a number lies so far beyond the one that is due that it may be mistyped."""
    return number - due >= (_FAR_AT_FIRST if due == 1 else _FAR)


def find_position(
    connection: Connection, series: ColumnElement[bool], start: int, corrected: int | None = None
) -> tuple[int, int]:
    """Return the last number that counts and the next free one, which is ``start`` at least.

    ``corrected``: the number of a paper whose correction is about to be numbered.
    """
    mistyped = set(_find_mistyped(connection, series))
    if not mistyped and corrected is None:
        last = connection.scalar(select(func.max(NUMBERS.c.urut)).where(series)) or 0
        return last, max(last + 1, start)
    used = set(connection.scalars(select(NUMBERS.c.urut).where(series)))
    last, before = (*sorted(used - mistyped, reverse=True), 0, 0)[:2]
    if last == corrected and is_far(max(before + 1, start), last):
        last = before
    return last, next(one for one in count(max(last + 1, start)) if one not in used)


def find_corrected(connection: Connection, series: ColumnElement[bool], letter: Letter) -> int | None:
    """Return the running number of the paper that a letter corrects, if it is of this series."""
    if not letter.corrects:
        return None
    numbers = select(NUMBERS.c.urut).join_from(NUMBERS, ISSUED, SAME_PAPER).join(CASES, CASES.c.id == ISSUED.c.kasus)
    own = (CASES.c.nama == letter.case, ISSUED.c.nomor == letter.corrects, ISSUED.c.putaran == 0)
    found: int | None = connection.scalar(numbers.where(series, *own))
    return found


def _find_mistyped(connection: Connection, series: ColumnElement[bool]) -> Iterator[int]:
    """Yield each number that was corrected to a lower one, with those that the series had counted on from it.

    A correction outside the series says less, so it only withdraws a number that stands alone.
    """
    rows = connection.execute(_CORRECTIONS.where(series)).all()
    standing = {(row.kasus, row.naskah, row.pembuatan, row.putaran): row for row in rows if not row.diganti}
    numbers = select(NUMBERS.c.urut).outerjoin_from(NUMBERS, ISSUED, SAME_PAPER).where(series)
    for row in (row for row in rows if row.diganti):
        correction = standing.get((row.kasus, row.naskah, row.pembuatan, row.putaran))
        if correction is None:
            if connection.scalar(numbers.where(NUMBERS.c.urut.in_((row.urut - 1, row.urut + 1)))) is None:
                yield row.urut
        elif correction.urut < row.urut:
            earlier = set(connection.scalars(numbers.where((ISSUED.c.id < correction.id) | (NUMBERS.c.asal != ""))))
            yield from _find_run(earlier, row.urut)


def _find_run(numbers: Collection[int], number: int) -> range:
    """Return the consecutive numbers around one."""
    below, above = (next(one for one in count(number, step) if one not in numbers) for step in (-1, 1))
    return range(below + 1, above)
