"""What differs between two sets of rules, in every period that their dated changes make."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta

from attrs import evolve

from pbj_rules.engine.explanation.amendments import Amendment, amendments
from pbj_rules.engine.regulation.library import Library, in_force
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.values.formatting import tanggal_panjang

__all__ = ["list_amendments"]


def list_amendments(old: Library, new: Library) -> tuple[Amendment, ...]:
    """Compare the default regulations, and name each change once with its first and last day. Raises RuleError.

    An office's change to what only national law has comes last, at no row.
    """
    found: list[Amendment] = []
    standing: dict[tuple[object, ...], int] = {}  # the position of each in `found`
    days = sorted({date.min, *old.periods, *new.periods})
    for day in days:
        current = list(_compare(old.on(day), new.on(day), day))
        since = f", sejak {tanggal_panjang(day)}" if day > date.min else ""
        changed = {(change.jenis, change.id, change.baris) for change in current}
        for position in standing.values():
            if (found[position].jenis, found[position].id, found[position].baris) not in changed and _ends(new, day):
                last_day = tanggal_panjang(day - timedelta(days=1))
                found[position] = evolve(found[position], hal=f"{found[position].hal}, sampai {last_day}")
        kept = {}
        for change in current:
            if _identify(change) not in standing:
                found.append(evolve(change, hal=change.hal + since))
            kept[_identify(change)] = standing.get(_identify(change), len(found) - 1)
        standing = kept
    if len(days) > 1:  # readers group by SOP and row
        sops, rows = [one.sop for one in found], [one.baris for one in found]
        found.sort(key=lambda one: (one.sop is None, sops.index(one.sop), rows.index(one.baris)))
    return tuple(found)


def _ends(library: Library, day: date) -> bool:
    """Return whether a change had its last day just before this one."""
    last = day - timedelta(days=1)
    regulation = next(iter(library.on(last).values()))
    last_days = [act.sampai for act in regulation.perubahan]
    last_days += [setting.sampai for setting in regulation.setelan.values()]
    return last in last_days


def _identify(one: Amendment) -> tuple[object, ...]:
    """The words of a branch change with the numbers that it reads; its reasons do not."""
    return one.jenis, one.id, one.baris, one.sebab, None if one.jenis == "aturan" else (one.dahulu, one.kini)


def _compare(old: Library, new: Library, day: date) -> Iterator[Amendment]:
    before, after = (next(iter(side.values())) for side in (old, new))
    if before.versi == after.versi:
        return
    own = amendments(before, after)
    yield from own
    foreign = (_list_foreign(before) | _list_foreign(after)) - {(one.jenis, one.id) for one in own}
    if foreign and (law := in_force(new, day if day > date.min else date.max).top):
        changes = amendments(old[law], new[law])
        yield from (evolve(one, sop=None, baris=()) for one in changes if (one.jenis, one.id) in foreign)


def _list_foreign(regulation: Regulation) -> set[tuple[str, str]]:
    """Return the settings whose target a regulation lacks."""
    branches = {one.aturan for row in regulation.rows() for decision in row.keputusan for one in decision.cabang}
    own = {"parameter": {*regulation.parameter}, "pemeriksaan": {*regulation.pemeriksaan}, "aturan": branches}
    own["tenggat"] = {*regulation.tenggat}
    return {(sort, name) for sort, name in regulation.setelan if name not in own[sort]}
