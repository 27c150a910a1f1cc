"""Ditto marks: cells that say "the same as above"."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from functools import lru_cache
from typing import Final

from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.cells import Cell, Row
from pbj_rules.importing.tables.vocabulary import is_blank, matches

__all__ = ["fill_dittos", "is_ditto"]

_LONGEST: Final = 30
_SIGN: Final = re.compile(
    r"""[-\u2013\u2014_=~ ]*(?:["'`\u2018-\u201f\u2033\u3003] ?|,,|//){1,3}[-\u2013\u2014_=~ ]*"""
)


def is_ditto(cell: Cell) -> bool:
    """Whether a cell holds nothing but a ditto mark.

    >>> [is_ditto(cell) for cell in ('-"-', "s.d.a.", "(idem)", "-", "CV SDA")]
    [True, True, True, False, False]
    """
    return isinstance(cell, str) and len(cell) <= _LONGEST and not cell[-1:].isdigit() and _is_mark(cell)


def fill_dittos(
    rows: Iterable[tuple[Row, str]], columns: Iterable[int], name: int, account: Account
) -> Iterator[tuple[Row, str]]:
    """Classified rows with each mark in ``columns`` replaced by the cell above, or emptied if there is none.

    A row without a cell in the column ``name`` goes on with the row above, so marks look past its empty cells.
    """
    wanted = sorted(columns)
    above: dict[int, Cell] = {}
    for row, reason in rows:
        if row.problem:
            above = {}
        elif not reason:
            own = {at: row.cells[at] for at in wanted if at < len(row.cells)}
            if marks := {at: above.get(at) for at, cell in own.items() if is_ditto(cell)}:
                account.note("Tanda seperti “sda” atau “idem” dibaca sebagai sama dengan baris di atasnya.")
                own |= marks
                row = row._replace(cells=tuple(marks.get(at, cell) for at, cell in enumerate(row.cells)))
            if is_blank(own.get(name)):
                own = above | {at: cell for at, cell in own.items() if not is_blank(cell)}
            above = own
        yield row, reason


@lru_cache(maxsize=1024)
def _is_mark(text: str) -> bool:
    letters = re.sub(r"[\W_]+", "", text)
    return matches("sama_dengan_atas", letters) if letters else _SIGN.fullmatch(text) is not None
