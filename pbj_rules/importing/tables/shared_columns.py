"""Joins the columns that share a field: volumes multiply, and texts join."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Final

from pbj_rules.importing.tables.cells import BadCell, Cell, Row, cell_text, trim_cells
from pbj_rules.importing.tables.layout import Field, Role
from pbj_rules.importing.tables.vocabulary import is_blank
from pbj_rules.values.quantities import quantity_amount

__all__ = ["can_share", "join_row"]

_TEXT_KINDS: Final = ("teks", "paragraf")


def can_share(field: Field) -> bool:
    """Return whether several columns can make one value of a field."""
    return field.role is Role.QUANTITY or (field.kind in _TEXT_KINDS and not field.place.startswith("kode_"))


def join_row(row: Row, fields: Sequence[Field | None], shared: Mapping[int, int]) -> Row:
    """Return a row with each field's whole value in its first column. ``shared``: that column, by the later ones."""
    cells: list[Cell] = [*row.cells, *[None] * (len(fields) - len(row.cells))]
    groups = [
        (field, [at, *(other for other, first in shared.items() if first == at)])
        for at, field in enumerate(fields)
        if field and at in shared.values()
    ]
    _move_units(cells, groups)
    for field, columns in groups:
        parts = [cells[at] for at in columns if not is_blank(cells[at])]
        for at in columns:
            cells[at] = None
        cells[columns[0]] = _join_cells(field, parts)
    return row._replace(cells=trim_cells(cells))


def _move_units(cells: list[Cell], groups: Sequence[tuple[Field, Sequence[int]]]) -> None:
    """Write each unit after its own volume, as in `5 orang x 12 bulan`, where the paper has one field for both."""
    by_role = {field.role: columns for field, columns in groups if field.kind == "ukuran" or field.place[0] == "_"}
    volumes, units = by_role.get(Role.QUANTITY, ()), by_role.get(Role.UNIT, ())
    for volume, unit in zip(volumes, units, strict=True) if len(volumes) == len(units) > 1 else ():
        if not (is_blank(cells[volume]) or is_blank(cells[unit]) or isinstance(cells[volume], BadCell)):
            cells[volume], cells[unit] = f"{cell_text(cells[volume])} {cell_text(cells[unit])}", None
        elif is_blank(cells[volume]) and not all(is_blank(cells[at]) for at in volumes):
            cells[unit] = None  # it is no unit of the other volumes


def _join_cells(field: Field, parts: Sequence[Cell]) -> Cell:
    if lost := [part for part in parts if isinstance(part, BadCell)]:
        return lost[0]
    if len(parts) < 2:
        return parts[0] if parts else None
    texts = [cell_text(part) for part in parts]
    if field.role not in (Role.QUANTITY, Role.UNIT):
        return ": ".join(dict.fromkeys(texts))
    product = " x ".join(texts)
    is_number = field.role is Role.QUANTITY and field.kind != "ukuran"
    return (quantity_amount(product) or product) if is_number else product
