"""The earlier states of a package, rebuilt from its history."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import islice, pairwise
from typing import Final

from attrs import evolve

from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.recovery import MOVED, build_earlier, list_earlier
from pbj_rules.errors import InputError
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.inputs.places import with_values
from pbj_rules.review.remarks.reader import Versions
from pbj_rules.review.verification.by_case import CaseReference
from pbj_rules.store import Change
from pbj_rules.store.lookup import find_package

__all__ = ["list_versions"]

MAX_CHANGES: Final = 200  # each costs a rendering


def list_versions(package: Package, history: Sequence[Change]) -> Versions:
    """Return each state with and without the numbers of issued papers: the page's drafts cite them, others do not."""
    sheet = Sheet(package, "")
    current = [package.reference]
    if package.left:
        current += [view.reference for view in dict.fromkeys((package.prepared, package.bound, package.corrected))]
    names = {one.values["kasus"][1] for one in history if "kasus" in one.values}
    with package.home.store.reading() as kept:
        unused = [name for name in names if find_package(kept.connection, name) is None]
    return Versions(current, lambda: _list_earlier(package, history, dict(sheet.numbers)), unused)


def _list_earlier(package: Package, history: Sequence[Change], numbers: dict[str, str]) -> Iterator[CaseReference]:
    states = list(list_earlier(package.stored, history))
    pairs = ((change, before) for (change, _), (_, before) in pairwise(states))
    for change, before in islice(
        (one for one in pairs if one[0].values or one[0].issued or one[0].act == MOVED), MAX_CHANGES
    ):
        if change.issued:
            numbers.pop(f"{package.place_of(*PaperKey.from_name(change.issued))}.nomor", None)
        for cited in (numbers, {}) if numbers else ({},):
            with suppress(InputError):  # the package was broken then
                stored = build_earlier(before)
                then = Package(evolve(stored, file=with_values(stored.file, cited)), package.home, view=("earlier",))
                result = evolve(then.result, pemeriksaan=then.findings)  # a review names every finding
                yield CaseReference(then.case, result, then.prepared.profile, then.regulation)
