"""Corrects an issued paper together with those that repeat it."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any, Final

from attrs import frozen

from pbj_rules.app.packages.copies import one_paper
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.paper_states import PaperState
from pbj_rules.app.packages.standing import plan_correction
from pbj_rules.app.permissions.access import Access, require_reason
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.changes import fill_package, save_values
from pbj_rules.errors import InputError
from pbj_rules.inputs.paper_keys import PaperKey, find_paper

__all__ = ["OF_ALL", "Corrections", "list_repeating", "plan_joining"]

OF_ALL: Final = "semua_terdampak"  # in the history: the correction was begun for all affected papers


@frozen
class Corrections:
    """`Desk.corrections`. A correction is a new draft, which `Desk.issue` numbers."""

    session: Session

    def list_affected(self, number: int | str, paper: str) -> tuple[PaperState, ...]:
        """Return the other issued papers that a correction of this one leaves wrong, oldest first.

        Before a value has changed, that may be any paper that reads this one or shares a value, so all are listed.
        """
        package = self.session.package(number)
        package.require_paper(paper)
        name = one_paper(package, paper)
        return list_repeating(package, name, _list_exposed(package, PaperKey.from_name(name)))

    def begin(
        self,
        number: int | str,
        who: str,
        paper: str,
        reason: str,
        others: Collection[str] | None = None,
        seen: int | None = None,
    ) -> Package:
        """Begin the correction of a paper and of ``others``, by default all that are wrong. Raises InputError."""

        def plan(package: Package, names: Collection[str]) -> dict[str, Any]:
            values: dict[str, Any] = {}
            for name in (paper, *names):
                package.require_paper(name)
                key, place = PaperKey.from_name(name), package.place_of(*PaperKey.from_name(name))
                if key not in package.binding.in_force:
                    one_paper(package, name)
                    raise InputError.of(
                        f"`{name}` belum terbit, jadi cukup diubah", path=place, kode="naskah-belum-terbit"
                    )
                if not package.binding.is_begun(key):  # else somebody began already, or clicked twice
                    values |= plan_correction(
                        package.stored.file, package.binding.in_force[key], require_reason(reason)
                    )
            return values

        with self.session.edit(number, who, seen) as (access, package):
            visible = access.view(package)
            visible.require_paper(paper)
            affected = [state.id for state in list_repeating(visible, paper)]
            names = (
                affected if others is None else _omit_unrelated(visible, PaperKey.from_name(paper), others, affected)
            )
            values = plan(visible, names)
            is_of_all = set(map(PaperKey.from_name, affected)) <= set(map(PaperKey.from_name, names))
            details = {OF_ALL: True} if values and is_of_all else None
            return save_values(access, package, self.session.now(), values, details)

    def withdraw(self, number: int | str, who: str, seen: int | None = None) -> Package:
        """Drop the corrections that are begun and not issued. Values that were edited meanwhile stay."""

        def plan(package: Package) -> dict[str, Any]:
            values = {}
            for key, issued in package.binding.differences.issued.values.items():
                for name in ("koreksi", "nomor") if package.binding.is_begun(key) else ():
                    values[f"{package.place_of(*key)}.{name}"] = issued.stated[f"{key.place}.{name}"]
            return values

        return fill_package(self.session, number, who, plan, seen)


def list_repeating(package: Package, paper: str, also: Collection[PaperKey] = ()) -> tuple[PaperState, ...]:
    """Return the issued papers, other than this one, that disagree with the case or will after its correction."""
    binding, corrected = package.binding, PaperKey.from_name(paper)
    states = {
        PaperKey.from_name(state.id): state
        for state in package.papers
        if state.keadaan == "terbit" and state.id in package.produced
    }
    recalculated = binding.recalculated if corrected in binding.recalculated else ()
    affected = binding.differences.find_affected([corrected, *binding.pending, *also, *recalculated])
    return tuple(states[key] for key in affected if key != corrected and key in states)


def _list_exposed(package: Package, key: PaperKey) -> list[PaperKey]:
    """Return the papers that a coming edit may make wrong together with this one; none once the edit is made."""
    differences = package.binding.differences
    if key not in package.binding.in_force:
        return []
    citing = differences.find_citing(key)
    if any(map(differences.is_edited, (key, *citing))):
        return []
    return [*citing, *differences.find_sharing(key)]


def _omit_unrelated(package: Package, key: PaperKey, others: Collection[str], affected: Collection[str]) -> list[str]:
    """A caller who passes on all of `list_affected` did not choose the papers that only share a value."""
    exposed = _list_exposed(package, key)
    if not exposed or not set(exposed) <= set(map(PaperKey.from_name, others)):
        return list(others)
    citing = package.binding.differences.find_citing(key)
    unrelated = set(exposed) - {*citing, *map(PaperKey.from_name, affected)}
    return [name for name in others if PaperKey.from_name(name) not in unrelated]


def plan_joining(access: Access, package: Package, papers: Collection[str]) -> dict[str, Any]:
    """Return the values that add wrong papers to the correction of a paper which they read, or whose edit they share.

    A program may begin a correction before its edit. Which other papers go wrong is only known afterwards.
    """
    binding, differences = package.binding, package.binding.differences
    values: dict[str, Any] = {}
    for key in map(PaperKey.from_name, papers):
        if key not in binding.in_force or key not in binding.pending or binding.is_begun(key):
            continue
        begun = filter(binding.is_begun, binding.pending)
        for corrected in (*begun, *differences.issued.list_corrected_since(key)):
            reason = differences.read_entered(f"{corrected.place}.koreksi.sebab")
            is_joined = key in differences.find_citing(corrected) or differences.is_changed_with(key, corrected)
            if reason and is_joined and _was_begun_for_all(access, package, corrected):
                values |= plan_correction(package.stored.file, package.binding.in_force[key], reason)
    return values


def _was_begun_for_all(access: Access, package: Package, key: PaperKey) -> bool:
    """A caller that typed the correction, or left papers out, expects to get the others back as they were issued."""
    for change in access.kept.cases.history(package.id):
        if any(find_paper(place) == key and place.endswith(".koreksi.nomor") for place in change.values):
            return OF_ALL in change.details
    return False
