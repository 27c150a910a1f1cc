"""The complete packages among the samples, and cases that differ from them, or from another sample, in some places."""

from __future__ import annotations

import pickle
import re
from collections.abc import Iterator, Mapping
from functools import cache
from typing import Any

from attrs import evolve

from pbj_rules import Case, Office
from pbj_rules.engine.result import Pemeriksaan
from pbj_rules.runtime.resources import samples_directory
from tests.support.internals import get_view

OFFICE = Office.open()
PACKAGES = ("barang", "konsultansi", "jalan")


@cache
def package(name: str) -> dict[str, Any]:
    """A complete package, by what is bought, or another sample, by its name."""
    sample = f"pengadaan-lengkap-{name}" if name in PACKAGES else name
    return OFFICE.engine.read(next(samples_directory().glob(f"*/{sample}.yaml"))).to_dict()


def changed(name: str, change: Mapping[str, Any], without: tuple[str, ...] = (), **parts: Any) -> Case:
    """A package with other values at places of its file (``penyedia[2].npwp``), without others, or with other parts."""
    case = pickle.loads(pickle.dumps(package(name)))  # several times as fast as `deepcopy`
    for place, value in change.items():
        *way, last = steps(place)
        holder = at(case, way)
        if isinstance(holder, list) and last == len(holder):
            holder.append(value)
        else:
            holder[last] = value
    for place in without:
        *way, last = steps(place)
        del at(case, way)[last]
    return OFFICE.engine.read(case | parts)


def list_unmerged(case: Case | Mapping[str, Any]) -> tuple[Pemeriksaan, ...]:
    """What each check finds in a case, before the findings that tell of one problem are merged."""
    return get_view(OFFICE.prepare(case)).findings


def steps(place: str) -> list[Any]:
    """The keys and positions that lead to a place."""
    return [
        int(number) - 1 if number else key for key, number in re.findall(r"([^.\[\]]+)(?=\.|\[|$)|\[([0-9]+)\]", place)
    ]


def at(case: Any, way: list[Any]) -> Any:
    for step in way:
        case = case.setdefault(step, {}) if isinstance(case, dict) else case[step]
    return case


def left_out(name: str) -> Iterator[tuple[tuple[Any, ...], Case]]:
    """A package without one value of its file after another."""
    whole = OFFICE.engine.read(package(name))
    for part in ("paket", "pejabat", "penyedia", "isian"):
        known = part == "isian"  # what papers do not get is None in a case that was read
        for way in _values(package(name)[part]):
            yield (part, *way), evolve(whole, **{part: _without(getattr(whole, part), *way, known=known)})


def _values(part: Any, *way: Any) -> Iterator[tuple[Any, ...]]:
    """The way to every single value that stands under a key."""
    for key, value in part.items() if isinstance(part, dict) else enumerate(part):
        if isinstance(value, dict | list):
            yield from _values(value, *way, key)
        elif isinstance(part, dict):
            yield (*way, key)


def _without(part: Any, step: Any, *way: Any, known: bool) -> Any:
    """A copy of what a case holds, without a value; ``known``: whether its key stays."""
    if not isinstance(part, Mapping):
        return (*part[:step], _without(part[step], *way, known=known), *part[step + 1 :])
    left = {key: value for key, value in part.items() if key != step}
    if way:
        return {**left, step: _without(part[step], *way, known=known)}
    return {**left, step: None} if known else left
