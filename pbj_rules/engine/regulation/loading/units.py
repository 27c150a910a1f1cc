"""Finds the parameters whose unit an office changes, and refuses the changes that nothing would follow.

Checks, schedules and papers follow a period from calendar days to working days. They assume every other unit.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from attrs import evolve

from pbj_rules.engine.language.tree import CALENDAR_DAYS, PLAIN_DAYS, WORKING_DAYS, Type
from pbj_rules.engine.regulation.files import FILES
from pbj_rules.engine.regulation.loading.sources import read_value
from pbj_rules.engine.regulation.vocabulary import Parameter
from pbj_rules.errors import Problem
from pbj_rules.inputs import Node

__all__ = ["list_refused_units", "mark_dated_units"]


def list_refused_units(parameters: Mapping[str, Parameter], enacted: Node | None) -> Iterator[Problem]:
    """Yield a problem for each unit that cannot be followed. ``enacted``: the file without the office's changes."""
    for name, former in _read_parameters(enacted).items():
        parameter = parameters.get(name)
        if parameter is None or _is_alike(parameter.type, former.type):
            continue
        may_be_working = former.type.unit in (PLAIN_DAYS, CALENDAR_DAYS) and not former.has_fixed_unit
        if may_be_working and parameter.is_working_days and parameter.tipe is former.tipe:
            continue
        unit = former.satuan or former.tipe.value
        yield Problem(
            f"satuan `{name}` tidak dapat diubah: pemeriksaan dan naskah menghitungnya dalam {unit}",
            *parameter.unit_at,
            expected=f"{unit}, atau {WORKING_DAYS}" if may_be_working else unit,
            remedy=f"hapus `satuan:` dan `tipe:`, dan tulis nilainya dalam {unit}",
            kode="hitungan-tidak-jelas",
        )


def mark_dated_units(parameters: Mapping[str, Parameter], undated: Node | None) -> dict[str, Parameter]:
    """Mark the parameters whose unit a dated change sets. ``undated``: the file without such changes."""
    marked = dict(parameters)
    for name, former in _read_parameters(undated).items():
        if name in parameters and not _is_alike(parameters[name].type, former.type):
            marked[name] = evolve(parameters[name], has_dated_unit=True)
    return marked


def _read_parameters(file: Node | None) -> Mapping[str, Parameter]:
    entries = None if file is None else read_value(FILES["parameter"], file, [])
    return entries["parameter"] if entries else {}


def _is_alike(first: Type, second: Type) -> bool:
    units = {first.unit, second.unit}
    return first.kind is second.kind and (len(units) == 1 or units == {PLAIN_DAYS, CALENDAR_DAYS})
