"""The earlier states of a package, rebuilt from its history."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import islice
from typing import Any, Final

from attrs import evolve

from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.packages.copies import paper_named
from pbj_rules.app.packages.package import Package
from pbj_rules.app.workflow.changes import MOVED
from pbj_rules.documents.remarks.reader import Versions
from pbj_rules.documents.verification.by_case import CaseReference
from pbj_rules.errors import InputError
from pbj_rules.inputs.places import steps_to, values_at_places, with_values
from pbj_rules.office.store import Change
from pbj_rules.office.store.lookup import find_package

__all__ = ["list_versions"]

MAX_CHANGES: Final = 200  # each costs a rendering


def list_versions(package: Package, history: Sequence[Change]) -> Versions:
    """Return each state with and without the numbers of issued papers: the page's drafts cite them, others do not."""
    sheet = Sheet(package, "")
    current = [one.prepared.reference for one in ((package, sheet.shown) if sheet.numbers else (package,))]
    names = {one.values["kasus"][1] for one in history if "kasus" in one.values}
    with package.home.store.reading() as kept:
        unused = [name for name in names if find_package(kept.connection, name) is None]
    return Versions(current, lambda: _list_earlier(package, history, dict(sheet.numbers)), unused)


def _list_earlier(package: Package, history: Sequence[Change], numbers: dict[str, str]) -> Iterator[CaseReference]:
    stored, places = package.stored, dict(values_at_places(package.stored.file))
    for change in islice((one for one in history[:-1] if one.values or one.issued or one.act == MOVED), MAX_CHANGES):
        places |= {place: old for place, (old, _) in change.values.items()}
        if change.act == MOVED:
            stored = evolve(stored, rules=change.details["dari"])
        if change.issued:
            numbers.pop(f"{package.place_of(*paper_named(change.issued))}.nomor", None)
        for cited in (numbers, {}) if numbers else ({},):
            with suppress(InputError):  # the package was broken then
                file = with_values(_build_file(places), cited)
                then = Package(evolve(stored, file=file), package.home, view=("earlier",))
                yield CaseReference(then.case, then.evaluated, then.prepared.profile, then.regulation)


def _build_file(places: Mapping[str, Any]) -> dict[str, Any]:
    """A list takes its rows only in order."""
    order = sorted(places, key=lambda place: [step for step in steps_to(place) if isinstance(step, int)])
    return with_values({}, {place: places[place] for place in order if places[place] is not None})
