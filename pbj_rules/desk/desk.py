"""The packages of an office: begun, answered, filled in, issued; every change is written down with who made it."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from os import PathLike
from typing import Any

from attrs import evolve, field, frozen

from pbj_rules.case.model import Case
from pbj_rules.desk.impact import Impact, preview_impact
from pbj_rules.desk.package import Package
from pbj_rules.desk.questioning import asked_again
from pbj_rules.documents.rendering import Paper
from pbj_rules.errors import InputError, PbjError, Problem
from pbj_rules.inputs import node_from_python
from pbj_rules.inputs.places import values_at_places, with_values
from pbj_rules.inputs.shapes import Text, parse_shape
from pbj_rules.office.backup import Inventory, back_up
from pbj_rules.office.model import Office
from pbj_rules.store import Change, Kept, StoredCase

__all__ = ["Desk", "StaleError", "UnknownPackageError"]

_MOVED = "pindah-aturan"


class UnknownPackageError(PbjError, LookupError):
    """There is no package with this id."""


class StaleError(PbjError):
    """The package was changed since whoever asks has seen it. ``changes``: how, the latest first, where it is known."""

    def __init__(self, changes: Iterable[Change] = ()) -> None:
        super().__init__()
        self.changes = tuple(changes)


@frozen
class _OfficeSource:
    """Gives the office after pinning the packages that a release left in its store."""

    get: Callable[[], Office]

    def __call__(self) -> Office:
        office = self.get()
        with suppress(InputError):  # tried again next time; whatever needs the store or the rules reports it
            office.pins.pin_release_packages()
        return office


def _wrap_source(get: Callable[[], Office]) -> Callable[[], Office]:
    return get if isinstance(get, _OfficeSource) else _OfficeSource(get)


@frozen
class Desk:
    """``office``: gives the office as its files are now; ``now``: the clock, which nothing else here looks at.

    ``seen``: the revision that a change was made for; where there is another by now, it is refused with StaleError.
    """

    office: Callable[[], Office] = field(converter=_wrap_source)
    now: Callable[[], datetime]

    def packages(self) -> tuple[Package, ...]:
        """Every package, the latest first."""
        office = self.office()
        with office.store.reading() as kept:
            return tuple(Package(stored, office) for stored in kept.cases.all())

    def package(self, number: int) -> Package:
        """A package. Raises UnknownPackageError."""
        office = self.office()
        with office.store.reading() as kept:
            return Package(_found(kept, number), office)

    def history(self, number: int) -> tuple[Change, ...]:
        """All that changed in a package, the latest first."""
        with self.office().store.reading() as kept:
            return kept.cases.history(number)

    def back_up(self, file: str | PathLike[str]) -> Inventory:
        """Write a verified backup of the whole office to a new file; see `pbj_rules.back_up`."""
        return back_up(self.office(), file)

    def begin(self, file: Mapping[str, Any], who: str) -> Package:
        """Takes in a case file. Raises InputError with all that is wrong with it."""
        office = self.office()
        rules, case = office.pins.validate_current(), office.engine.read(file)
        with office.store.writing() as kept:
            package = Package(kept.cases.begin(case, who, self.now(), kept.snapshots.save(rules)), office)
            package.prepared.validate()
            return package

    def fill(self, number: int, who: str, values: Mapping[str, Any], seen: int | None = None) -> Package:
        """Puts values in their places in the file. Raises InputError for those that do not fit."""
        return self.fill_by(number, who, lambda _: values, seen)

    def fill_by(
        self, number: int, who: str, values: Callable[[Package], Mapping[str, Any]], seen: int | None = None
    ) -> Package:
        """The same with values that follow from the package, which nobody else changes meanwhile."""

        def filled(package: Package) -> Case:
            return package.office.engine.read(with_values(package.file, values(package)))

        return self._change(number, who, seen, filled)

    def answer(self, number: int, who: str, fact: str, value: Any, seen: int | None = None) -> Package:
        """Answers a question that the package waits for. Raises InputError."""
        return self._change(number, who, seen, lambda now: now.office.engine.answer(now.file, fact, value))

    def reconsider(self, number: int, who: str, fact: str, visit: int, value: Any, seen: int | None = None) -> Package:
        """Answers a question anew; the answers of its later visits fall away. Raises InputError."""

        def changed(package: Package) -> Case:
            return package.office.engine.answer(asked_again(package, fact, visit).before, fact, value)

        return self._change(number, who, seen, changed)

    def undo(self, number: int, who: str) -> Package:
        """Takes back the latest change of somebody that they did not take back yet, as a change of its own.

        Raises InputError where there is none, or where it was changed again since.
        """
        office = self.office()
        with office.store.writing() as kept:
            stored, history = _found(kept, number), kept.cases.history(number)
            change = _to_undo(history, who)
            places = dict(values_at_places(stored.file))
            _refuse_changed_again(change, places, history)
            places |= {place: old for place, (old, _) in change.values.items()}
            before = with_values({}, {place: value for place, value in places.items() if value is not None})
            case = Package(evolve(stored, file=before), office).typed
            return Package(kept.cases.change(stored, case, who, self.now(), undoes=change.revision), office)

    def issue(self, number: int, who: str, paper: str, seen: int | None = None) -> Paper:
        """Gives a final paper its number and keeps it; one that was issued is given as it left."""
        office = self.office()
        with office.store.writing() as kept:
            stored = _found(kept, number, seen)
            package, left = Package(stored, office), kept.numbers.issued_in(number)
            (made,) = package.prepared.issue([paper], kept.numbers)
            if kept.numbers.issued_in(number) != left:
                kept.cases.change(stored, package.typed, who, self.now(), issued=paper)
            return made

    def preview_rules(self, number: int) -> Impact:
        """Return what the office's current rules would change in a package. Raises RuleError if they are invalid."""
        package = self.package(number)
        package.home.pins.validate_current()
        return preview_impact(package, package.home)

    def move_rules(
        self, number: int, who: str, reason: str, seen: int | None = None, *, to: str | None = None
    ) -> Package:
        """Move a package to the office's current rules and record it. Values that they do not know are removed.

        Raises:
            InputError: The reason is empty, or the rules cannot take the package.
            StaleError: The rules are no longer ``to``, the digest of the preview.
        """
        reason = parse_shape(Text(longest=1_000), node_from_python(reason.strip()), None, path="alasan")
        office = self.office()
        rules = office.pins.validate_current()
        with office.store.writing() as kept:
            stored = _found(kept, number, seen)
            if to not in (None, rules.digest):
                raise StaleError
            if stored.rules != rules.digest:
                impact = preview_impact(Package(stored, office), office)
                if impact.obstacles:
                    raise InputError(impact.obstacles)
                kept.snapshots.pin(number, rules)
                moved, case, details = evolve(stored, rules=rules.digest), impact.after.typed, impact.summarize()
                stored = kept.cases.change(moved, case, who, self.now(), act=_MOVED, reason=reason, details=details)
            return Package(stored, office)

    def _change(self, number: int, who: str, seen: int | None, change: Callable[[Package], Case]) -> Package:
        """Changes the package as it stands when this writer has the turn."""
        office = self.office()
        with office.store.writing() as kept:
            stored = _found(kept, number, seen)
            before = Package(stored, office)
            case = change(before)
            after = Package(kept.cases.change(stored, case, who, self.now()), office, case)
            try:
                after.prepared.validate()
            except Exception:
                if not before.faults:  # which rolls the change back; a broken package is repaired step by step
                    raise
            return after


def _found(kept: Kept, number: int, seen: int | None = None) -> StoredCase:
    stored = kept.cases.case(number)
    if stored is None:
        raise UnknownPackageError
    if seen is not None and seen != stored.revision:
        raise StaleError(change for change in kept.cases.history(number) if change.revision > seen)
    return stored


def _to_undo(history: Sequence[Change], who: str) -> Change:
    """How a package began, a paper that left, and all before a move to other rules are not taken back."""
    undone = {change.undoes for change in history}
    for change in history[:-1]:
        if change.act == _MOVED:
            break
        if change.who == who and change.values and change.undoes is None and change.revision not in undone:
            return change
    raise InputError.of("belum ada yang dapat diurungkan", kode="tidak-ada-yang-diurungkan")


def _refuse_changed_again(change: Change, now: Mapping[str, Any], history: Sequence[Change]) -> None:
    """Raises InputError for the places of a change that say something else by now, with who changed them."""
    again = [place for place, (_, new) in change.values.items() if new != {} and now.get(place) != new]
    if again:
        by = {place: next(one.who for one in history if place in one.values) for place in again}
        raise InputError(
            Problem(f"{by[place]} sudah mengubahnya lagi, jadi tidak diurungkan", path=place, kode="sudah-berubah")
            for place in again
        )
