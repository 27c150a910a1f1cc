"""Collects the rows of one package: a name that runs on, further funding, and rows with the same RUP code."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from typing import Final, NamedTuple

from pbj_rules.importing.package_rows.lines import (
    AGENCY,
    AMOUNTS,
    FUNDING,
    LEADING_NUMBER,
    LISTED,
    NAME,
    NUMBER,
    ListLine,
    PackageList,
    pair_with_following,
)

__all__ = ["WINDOW", "group_lines", "is_under", "join_names"]

WINDOW: Final = 2_000  # packages that wait for more rows with their code; memory must not grow with the table
_COMPARED_ROWS: Final = 50  # of one package


class _Group(NamedTuple):
    """The ``lines`` of one package. ``key``: what its other rows repeat, if it has a RUP code; else empty."""

    key: tuple[str, ...]
    lines: list[ListLine]


def join_names(source: PackageList, lines: Iterable[ListLine]) -> Iterator[ListLine]:
    """Join a name that runs on into the next row."""
    held: ListLine | None = None
    last_line = 0
    for line, following in pair_with_following(lines):
        if held is None:
            held = line
        elif line.row.line == last_line + 1 and _continues_name(held, line, following):
            _append_line(source, held, line)
        else:
            yield held
            held = line
        last_line = line.row.line
    if held is not None:
        yield held


def _append_line(source: PackageList, head: ListLine, line: ListLine) -> None:
    """Add the rest of a name to its first row, with the cells that only the later row has."""
    name = f"{head.get_text(NAME)} {line.get_text(NAME)}"
    cells = line.cells | head.cells | {NAME: name}
    for place, cell in cells.items():
        source.set_cell(head, place, cell)
    source.skip(line, "lanjutan nama paket di atasnya")


def _continues_name(head: ListLine, line: ListLine, following: ListLine | None) -> bool:
    """Return whether ``line`` holds the rest of the name in ``head``, a row with a running number or a RUP code.

    The two must fill different cells, and the text must be no repetition or list item. It must begin in lower case or
    with `(`; or else both names or neither are in capitals, and ``following`` does not show it to be its own entry.
    """
    first, second = head.cells.get(NAME), line.cells.get(NAME)
    if not (isinstance(first, str) and isinstance(second, str) and _complete_each_other(head, line)):
        return False
    if first == second or _begins_list_item(second):
        return False
    if second[0].islower() or second[0] == "(":
        return True
    return first.isupper() == second.isupper() and not _is_own_entry(head, following)


def _list_marks(line: ListLine) -> set[str]:
    """Return which of a running number and a RUP code a row has."""
    return line.cells.keys() & {NUMBER, "kode_rup"}


def _complete_each_other(head: ListLine, line: ListLine) -> bool:
    """Return whether a numbered or coded row and the next one share no cell but a name and the same agency."""
    if not _list_marks(head) or head.row.problem or line.row.problem:
        return False
    shared = head.cells.keys() & line.cells.keys()
    return shared <= {NAME, AGENCY} and head.cells.get(AGENCY) == line.cells.get(AGENCY)


def _begins_list_item(name: str) -> bool:
    return name[0] in "-•*" or LEADING_NUMBER.match(name) is not None


def _is_own_entry(head: ListLine, following: ListLine | None) -> bool:
    """Return whether the row between ``head`` and ``following`` is an entry of its own, not the rest of a name.

    It is if ``following`` restarts the numbering at 1, or has an amount without the number or code that ``head`` has.
    """
    if following is None:
        return False
    has_peer = following.has_amount and _list_marks(head).isdisjoint(following.cells)
    return following.is_first or has_peer


def group_lines(source: PackageList, lines: Iterable[ListLine]) -> Iterator[list[ListLine]]:
    """Yield the rows of each package: those under its name, and those that repeat its RUP code with other funding.

    Packages keep their order. Only the last `WINDOW` of them wait for more rows, so that memory stays bounded.
    """
    waiting: deque[_Group] = deque()
    by_key: dict[tuple[str, ...], _Group] = {}
    for line in lines:
        key = _make_key(source, line)
        if waiting and is_under(source, waiting[-1].lines[0], line):
            waiting[-1].lines.append(line)
        elif key and key in by_key and _adds_funding(line, by_key[key].lines):
            by_key[key].lines.append(line)
        else:
            by_key[key] = _Group(key, [line])
            waiting.append(by_key[key])
        if len(waiting) > WINDOW:
            oldest = waiting.popleft()
            if by_key.get(oldest.key) is oldest:
                del by_key[oldest.key]
            yield oldest.lines
    for group in waiting:
        yield group.lines


def _make_key(source: PackageList, line: ListLine) -> tuple[str, ...]:
    """Return the texts that all rows of a planned package share; nothing for a row that is no plan with a RUP code."""
    is_planned = "kode_rup" in line.cells and "kode_tender" not in line.cells and not line.row.problem
    if not is_planned:
        return ()
    places = [place for place in source.columns if place not in AMOUNTS and place not in LISTED]
    return tuple(line.get_text(place).casefold() for place in places)


def _adds_funding(line: ListLine, earlier: Sequence[ListLine]) -> bool:
    """Return whether a row has a pagu, and is no repetition of an earlier row's pagu and funding."""
    if "pagu" not in line.cells:
        return False
    return _list_funding(line) not in map(_list_funding, earlier[:_COMPARED_ROWS])


def _list_funding(line: ListLine) -> list[object]:
    return [line.cells.get(place) for place in ("pagu", *FUNDING)]


def is_under(source: PackageList, head: ListLine, line: ListLine) -> bool:
    """Return whether ``line`` belongs to the package in ``head``: under its merged name, or as nameless funding.

    Both must be readable, and ``line`` may differ only in amounts, funding, location and kind.
    """
    is_merged = line.row.line <= source.merged_names.get(head.row.line, 0)
    is_funding = NAME not in line.cells and not line.cells.keys().isdisjoint(FUNDING)
    if not (is_merged or is_funding):
        return False
    if NAME not in head.cells or head.row.problem or line.row.problem:
        return False
    other_places = line.cells.keys() - {*AMOUNTS, *LISTED}
    return all(line.cells[place] == head.cells.get(place) for place in other_places)
