"""Values of a case file by their places, as people name them: ``isian.hps.nomor``, ``penyedia[2].npwp`` from 1."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from copy import deepcopy
from datetime import date
from functools import lru_cache
from typing import Any, Final, TypeAlias

from pbj_rules.errors import InputError, Problem

__all__ = [
    "copy_values",
    "describe_shifted",
    "flatten_merge_patch",
    "list_dropped",
    "list_enclosing",
    "steps_to",
    "strip_indexes",
    "value_at",
    "values_at_places",
    "with_values",
]

_INDEX: Final = re.compile(r"\[[0-9]+\]")
_PLACE: Final = re.compile(r"[^.\[\]]+(?:\[[1-9][0-9]{0,3}\])*(?:\.[^.\[\]]+(?:\[[1-9][0-9]{0,3}\])*)*")
_STEP: Final = re.compile(r"\[?[^.\[\]]+")
_IMMUTABLE: Final = frozenset({str, int, bool, date, type(None)})
_REMOVED: Final = object()  # keeps a removed row's position until all values are set
_Steps: TypeAlias = tuple[str | int, ...]


def with_values(file: Mapping[str, Any], values: Mapping[str, Any]) -> dict[str, Any]:
    """Return a copy of a case mapping with values set by path, such as ``penyedia[2].npwp``. None removes one.

    Every index refers to the case as it was. Raises InputError.

    >>> with_values({"a": ["A", "B", "C"]}, {"a[1]": None, "a[2]": "b", "a[4]": "D"})
    {'a': ['b', 'C', 'D']}
    """
    made: dict[str, Any] = copy_values(dict(file))
    if "regulasi" in values:  # the law is now chosen, even if it is the default
        made.pop("regulasi_bawaan", None)
    problems: list[Problem] = []
    shortened: list[list[Any]] = []
    unshared: dict[int, Any] = {id(made): made}
    plan, parents = _plan_order(tuple(values))
    for place, outer in plan:
        value = values[place]
        if outer and (others := [one for one in outer if _contradicts(file, one, values[one], place, value)]):
            message, remedy = f"bertentangan dengan `{others[0]}` dalam perubahan yang sama", "kirim salah satunya saja"
            problems.append(Problem(message, path=place, remedy=remedy, kode="perubahan-bertentangan"))
        elif outer and value is None and values[outer[-1]] is None:  # it goes with its parent
            continue
        elif problem := _put(made, place, copy_values(value) if place in parents else value, shortened, unshared):
            problems.append(problem)
    if problems:
        raise InputError(problems)
    for rows in shortened:
        rows[:] = [row for row in rows if row is not _REMOVED]
    return made


def describe_shifted(values: Mapping[str, Any]) -> list[str]:
    """Return a warning for each removed row with a later one that the change also addresses.

    Release 0.2.0 counted such a row after the removal.
    """
    warnings = []
    for removed in (place for place, value in values.items() if value is None and place.endswith("]")):
        *table, row = steps_to(removed) or ("",)
        for place in values:
            steps = steps_to(place)
            other = steps[len(table)] if list(steps[: len(table)]) == table and len(steps) > len(table) else None
            if isinstance(row, int) and isinstance(other, int) and other > row:
                warnings.append(f"`{place}` dihitung menurut urutan sebelum `{removed}` dihapus.")
                break
    return warnings


def flatten_merge_patch(target: Mapping[str, Any], patch: Mapping[str, Any], parent: str = "") -> dict[str, Any]:
    """Return the values by path that have the effect of a JSON merge patch (RFC 7386). Raises InputError."""
    values: dict[str, Any] = {}
    for name, value in patch.items():
        place, old = f"{parent}{name}", target.get(name)
        if steps_to(str(name)) != (name,):
            message, expected = "kunci ini tidak dikenal", 'objek bersarang, mis. `{"paket": {"lokasi": "Paringin"}}`'
            raise InputError.of(message, path=place[:200], expected=expected, kode="kunci-tidak-dikenal")
        if value == [] and isinstance(old, Mapping):  # PHP's `{}`, which changes nothing
            continue
        if isinstance(value, Mapping) and isinstance(old, Mapping):
            values |= flatten_merge_patch(old, value, f"{place}.")
        else:
            values[place] = _strip_nulls(value)
            if old is None:  # they have no effect, but one may be misspelt
                values |= dict.fromkeys(_list_nulls(value, place))
    return values


def list_dropped(file: Mapping[str, Any], values: Mapping[str, Any]) -> dict[str, list[str]]:
    """Return, for each object or table that ``values`` replaces, the places in it that the new one lacks."""
    named = {_normalize(steps_to(place)) for place in values}
    dropped: dict[str, list[str]] = {}
    for place, new in values.items():
        old, depth = value_at(file, place), len(_normalize(steps_to(place)))
        if new is None or not any(isinstance(one, Mapping) for one in (old if isinstance(old, list) else [old])):
            continue
        for inner, value in values_at_places(old, place):
            steps = _normalize(steps_to(inner))
            is_named = any(steps[:end] in named for end in range(depth + 1, len(steps) + 1))
            if value not in (None, {}, []) and not is_named and _follow(new, steps[depth:]) in (None, "", {}, []):
                dropped.setdefault(place, []).append(inner)
    return dropped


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


def list_enclosing(place: str) -> list[str]:
    """Return the places that hold a place, the outermost first, and then the place itself."""
    return [place[: end.start()] for end in re.finditer(r"[.\[]|$", place)]


def strip_indexes(place: str) -> str:
    """Return a place without its row numbers: ``penyedia.npwp`` for ``penyedia[2].npwp``."""
    return _INDEX.sub("", place) if "[" in place else place


def value_at(file: Mapping[str, Any], place: str) -> Any:
    """What a file says at a place; None where it says nothing."""
    steps = steps_to(place)
    return _follow(file, steps) if steps else None


def _follow(found: Any, steps: _Steps) -> Any:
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


def _list_nulls(value: Any, place: str) -> Iterator[str]:
    for name, part in value.items() if isinstance(value, Mapping) else ():
        if steps_to(str(name)) == (name,):
            yield from [f"{place}.{name}"] if part is None else _list_nulls(part, f"{place}.{name}")


def _strip_nulls(value: Any) -> Any:
    if not isinstance(value, Mapping):
        return value
    return {name: _strip_nulls(part) for name, part in value.items() if part is not None}


def _normalize(steps: _Steps) -> _Steps:
    """Spell every record as the first of a list, so that ``a.b`` and ``a[1].b`` compare equal."""
    spelled: list[str | int] = []
    for step in steps:
        spelled += (0, step) if spelled and isinstance(step, str) and isinstance(spelled[-1], str) else (step,)
    return tuple(spelled)


@lru_cache(maxsize=32)  # every row of a batch has the same columns
def _plan_order(places: tuple[str, ...]) -> tuple[tuple[tuple[str, tuple[str, ...]], ...], frozenset[str]]:
    """Return each place with the others that contain or equal it, parents first and rows ascending; and the parents."""
    paths = {place: _normalize(steps_to(place)) for place in places}
    first_seen: dict[_Steps, int] = {}

    def rank(place: str) -> list[int]:
        steps = paths[place]
        return [
            step if isinstance(step, int) else first_seen.setdefault(steps[:end], len(first_seen))
            for end, step in enumerate(steps, 1)
        ]

    earlier: dict[_Steps, list[str]] = {}
    plan = []
    for place in sorted(places, key=rank):
        steps = paths[place]
        plan.append((place, tuple(one for end in range(len(steps)) for one in earlier.get(steps[: end + 1], ()))))
        earlier.setdefault(steps, []).append(place)
    return tuple(plan), frozenset(one for _, outer in plan for one in outer)


def _contradicts(file: Mapping[str, Any], outer: str, whole: Any, inner: str, value: Any) -> bool:
    """A path may refine the object that another path sets around it, and nothing else."""
    steps, depth = _normalize(steps_to(inner)), len(_normalize(steps_to(outer)))
    if depth < len(steps) and whole in (None, []) and isinstance(steps_to(outer)[-1], str):
        return False  # emptied, and then filled anew
    if whole is None or depth == len(steps):
        return bool(whole != value)
    for end in range(depth, len(steps)):
        part = _follow(whole, steps[depth:end])
        if isinstance(steps[end], str) and not isinstance(part, Mapping | None):
            return True
        # An index names a row of the old list, and the new list may have another row there.
        is_row = isinstance(steps[end], int) and isinstance(_follow(file, steps[:end]), list)
        if is_row and _follow(file, steps[: end + 1]) not in (None, _follow(part, steps[end : end + 1])):
            return True
    return False


def _put(
    file: dict[str, Any], place: str, value: Any, shortened: list[list[Any]], unshared: dict[int, Any]
) -> Problem | None:
    """Set one value, or return why it has no place. A list that is to lose a row is added to ``shortened``.

    ``unshared``: the records and lists that stand in one place only, by their identity.
    """
    steps = steps_to(place)
    if not steps:
        expected = "tempat seperti `isian.hps.nomor` atau `penyedia[2].npwp`, dihitung dari 1"
        return Problem(f"`{place:.80}` bukan tempat dalam berkas kasus", expected=expected, kode="kunci-tidak-dikenal")
    holder: Any = {"": file}
    key: str | int = ""
    for step in steps:
        rows = holder.get(key) if isinstance(holder, dict) else None
        if isinstance(step, str) and isinstance(rows, list) and len(rows) > 1:
            message, expected = f"`{key}` ada {len(rows)}", f"yang dimaksud, mis. `{key}[1].{step}`"
            expected = f"nomor dalam kurung siku, dihitung dari 1: `{key}[1]`" if step.isdecimal() else expected
            return Problem(message, path=place, expected=expected, kode="kunci-tidak-dikenal")
        holder, key = _entered(holder, key, step, unshared), step
        if holder is None:
            expected = "butir yang ada, atau yang berikutnya"
            return Problem("daftarnya tidak sepanjang itu", path=place, expected=expected, kode="kunci-tidak-dikenal")
    if value is None and isinstance(key, int):
        if key == len(holder):
            return Problem(
                "daftarnya tidak sepanjang itu", path=place, expected="butir yang ada", kode="kunci-tidak-dikenal"
            )
        value = _REMOVED
        shortened.append(holder)
    _set(holder, key, value)
    return None


def _entered(holder: Any, key: str | int, step: str | int, unshared: dict[int, Any]) -> Any:
    """What stands under a key, made fit to hold the next step; None where a list would get a gap."""
    present = key < len(holder) if isinstance(key, int) else key in holder
    inner = _unshare(holder, key, unshared) if present else None
    if isinstance(step, int):
        if not isinstance(inner, list):  # one record is a list of one
            inner = [] if inner is None else [inner]
            unshared[id(inner)] = inner
            _set(holder, key, inner)
        return inner if step <= len(inner) else None
    if isinstance(inner, list) and len(inner) == 1:
        inner = _unshare(inner, 0, unshared)
    if not isinstance(inner, dict):
        inner = {}
        _set(holder, key, inner)
    return inner


def _unshare(holder: Any, key: str | int, unshared: dict[int, Any]) -> Any:
    """Return what stands under a key, copied first: a YAML anchor puts one table in several places."""
    inner = holder[key]
    if type(inner) in (dict, list) and id(inner) not in unshared:
        inner = holder[key] = inner.copy()
        unshared[id(inner)] = inner
    return inner


def _set(holder: Any, key: str | int, value: Any) -> None:
    if isinstance(key, int) and key == len(holder):
        holder.append(value)
    elif value is not None:
        holder[key] = value
    else:
        holder.pop(key, None)
