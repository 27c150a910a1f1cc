"""Which row of a proposed table completes each stated row.

A stated row names its proposal in `FOLLOWS`: a position from 1, a stage of the schedule, or 0 for none. So rows can
be renamed, added and removed. In a table that names none, a row without its first column follows by position.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final

__all__ = ["FOLLOWS", "complete_rows", "is_linked", "list_followed", "name_stage"]

FOLLOWS: Final = "ikut_baris"
_Rows = Sequence[Mapping[str, Any]]


def is_linked(stated: _Rows) -> bool:
    """Return whether a table names the rows that it follows."""
    return any(row.get(FOLLOWS) is not None for row in stated)


def list_followed(stated: _Rows, first_column: str) -> list[int | None]:
    """Return the index of the proposed row that each row follows; None where it follows no position."""
    if is_linked(stated):
        return [link - 1 if isinstance(link := row.get(FOLLOWS), int) and link else None for row in stated]
    return [at if row.get(first_column) is None else None for at, row in enumerate(stated)]


def name_stage(row: Mapping[str, Any]) -> str:
    """Return the stage that a row of a schedule table is about: the one that it follows, else the one it names."""
    link = row.get(FOLLOWS)
    return link if isinstance(link, str) else row.get("tahap") or row.get("tahapan") or ""


def complete_rows(filled: _Rows, stated: _Rows, proposed: _Rows, followed: Sequence[int | None]) -> list[Any]:
    """Return the ``filled`` rows with the proposed cells that were not stated."""
    return [
        row
        if at is None or at >= len(proposed)
        else {
            **row,
            **{name: cell for name, cell in proposed[at].items() if cell is not None and said.get(name) is None},
        }
        for row, said, at in zip(filled, stated, followed, strict=True)
    ]
