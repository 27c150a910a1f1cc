"""Values of a case file by their places, as people name them: ``isian.hps.nomor``, ``penyedia[2].npwp`` from 1."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from copy import deepcopy
from datetime import date
from functools import lru_cache
from typing import Any, Final

from pbj_rules.errors import InputError, Problem

__all__ = ["copy_values", "steps_to", "strip_indexes", "value_at", "values_at_places", "with_values"]

_PLACE: Final = re.compile(r"[^.\[\]]+(?:\[[1-9][0-9]{0,3}\])*(?:\.[^.\[\]]+(?:\[[1-9][0-9]{0,3}\])*)*")
_STEP: Final = re.compile(r"\[?[^.\[\]]+")
_IMMUTABLE: Final = frozenset({str, int, bool, date, type(None)})


def with_values(file: Mapping[str, Any], values: Mapping[str, Any]) -> dict[str, Any]:
    """Return a copy of a case mapping with values set by path, such as ``penyedia[2].npwp``.

    None removes a value. Missing parents are created; a single record counts as a list of one. Raises InputError for
    each invalid path.
    """
    made: dict[str, Any] = copy_values(dict(file))
    problems = [problem for place, value in values.items() if (problem := _put(made, place, value)) is not None]
    if problems:
        raise InputError(problems)
    return made


def copy_values(value: Any) -> Any:
    """Return a deep copy, several times faster than `deepcopy` for the plain values of a case."""
    return _copy(value, {})


def _copy(value: Any, copies: dict[int, Any]) -> Any:
    if type(value) not in (dict, list) or id(value) in copies:
        return deepcopy(value, copies)
    made = copies[id(value)] = value.copy()
    for key, part in value.items() if type(value) is dict else enumerate(value):
        if type(part) not in _IMMUTABLE:
            made[key] = _copy(part, copies)
    return made


@lru_cache(maxsize=4096)  # rows of a table, and issued papers, name the same places
def steps_to(place: str) -> tuple[str | int, ...]:
    """The keys, and positions from 0, that lead to a place; none where it cannot be one."""
    if not _PLACE.fullmatch(place):
        return ()
    return tuple(int(step[1:]) - 1 if step[0] == "[" else step for step in _STEP.findall(place))


def strip_indexes(place: str) -> str:
    """Return a place without its row numbers: ``penyedia.npwp`` for ``penyedia[2].npwp``."""
    return re.sub(r"\[[0-9]+\]", "", place)


def value_at(file: Mapping[str, Any], place: str) -> Any:
    """What a file says at a place; None where it says nothing."""
    steps = steps_to(place)
    found: Any = file if steps else None
    for step in steps:
        if isinstance(step, int):
            rows = found if isinstance(found, (list, tuple)) else [found]  # one record is a list of one
            found = rows[step] if step < len(rows) else None
        else:
            found = found.get(step) if isinstance(found, (dict, Mapping)) else None
    return found


def values_at_places(value: Any, place: str = "", *, beside: Any = None) -> Iterator[tuple[str, Any]]:
    """Every value that a file gives, by its place; without the parts that another ``beside`` it has just so."""
    if isinstance(value, Mapping) and value:
        others = beside if isinstance(beside, Mapping) else {}
        for name, item in value.items():
            if name not in others or item != others[name]:
                yield from values_at_places(item, f"{place}.{name}" if place else str(name), beside=others.get(name))
    elif isinstance(value, list | tuple) and value:
        for number, item in enumerate(value, 1):
            yield from values_at_places(item, f"{place}[{number}]")
    else:
        yield place, value


def _put(file: dict[str, Any], place: str, value: Any) -> Problem | None:
    """Puts one value in its place, or tells why it has none."""
    steps = steps_to(place)
    if not steps:
        expected = "tempat seperti `isian.hps.nomor` atau `penyedia[2].npwp`"
        return Problem(f"`{place:.80}` bukan tempat dalam berkas kasus", expected=expected, kode="kunci-tidak-dikenal")
    holder: Any = {"": file}
    key: str | int = ""
    for step in steps:
        rows = holder.get(key) if isinstance(holder, dict) else None
        if isinstance(step, str) and isinstance(rows, list) and len(rows) > 1:
            message, expected = f"`{key}` ada {len(rows)}", f"yang dimaksud, mis. `{key}[1].{step}`"
            return Problem(message, path=place, expected=expected, kode="kunci-tidak-dikenal")
        holder, key = _entered(holder, key, step), step
        if holder is None:
            expected = "butir yang ada, atau yang berikutnya"
            return Problem("daftarnya tidak sepanjang itu", path=place, expected=expected, kode="kunci-tidak-dikenal")
    _set(holder, key, value)
    return None


def _entered(holder: Any, key: str | int, step: str | int) -> Any:
    """What stands under a key, made fit to hold the next step; None where a list would get a gap."""
    present = key < len(holder) if isinstance(key, int) else key in holder
    inner = holder[key] if present else None
    if isinstance(step, int):
        if not isinstance(inner, list):  # one record is a list of one
            inner = [] if inner is None else [inner]
            _set(holder, key, inner)
        return inner if step <= len(inner) else None
    if isinstance(inner, list) and len(inner) == 1:
        inner = inner[0]
    if not isinstance(inner, dict):
        inner = {}
        _set(holder, key, inner)
    return inner


def _set(holder: Any, key: str | int, value: Any) -> None:
    if isinstance(key, int) and key == len(holder):
        holder.append(value)
    elif value is not None:
        holder[key] = value
    elif isinstance(key, int):
        del holder[key]
    else:
        holder.pop(key, None)
