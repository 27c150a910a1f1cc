"""Whom a paper calls the winner: the firm whose turn it is on that day, with the details that addenda gave it."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from typing import Any, NamedTuple

from attrs import frozen

from pbj_rules.documents.fields.declared import Entry, entry_at
from pbj_rules.documents.fields.definitions import Winner
from pbj_rules.documents.fields.revisions import has_value, select_revisions
from pbj_rules.documents.fields.typed_papers import TypedPapers
from pbj_rules.engine.case.exits import Succession, find_succession
from pbj_rules.engine.case.model import Case, PlannedDay


@frozen
class Appointments:
    """Counts, for each paper, the winners who had left before it."""

    typed: TypedPapers
    terms: Winner
    succession: Succession

    @classmethod
    def of(cls, typed: TypedPapers, terms: Winner, scored: Case) -> Appointments:
        """Return those of a case whose bids are ``scored``."""
        signed = _get_stated_day(typed, typed.holder(terms.contract), 1)
        return cls(typed, terms, find_succession(scored.penyedia, signed, sole_bidder=terms.sole_bidder))

    def count_left(self, paper: str, number: int) -> int:
        """Return how many had left. A paper whose date is open or only proposed comes after them all."""
        if paper in self.terms.selection:
            return 0
        days, day = self.succession.days, _get_stated_day(self.typed, paper, number)
        left = sum(day is None or exit_day <= day for exit_day in days)
        at_dawn = left - sum(exit_day == day for exit_day in days)
        is_preparing = paper in (self.terms.appointment, *self.terms.preparations)
        as_issued = dict(self.typed.case.turns).get((paper, number))
        if is_preparing and as_issued is not None and at_dawn <= as_issued <= left:
            return as_issued
        appointments = self.typed.made.get(self.terms.appointment, 0)
        if paper == self.terms.appointment and number < appointments:
            left = max(0, min(left, self.count_left(paper, number + 1) - 1))  # each appoints another firm
            while left >= number and days[left] == days[left - 1]:  # that reserve was gone when its turn came
                left -= 1
        elif paper in self.terms.preparations and appointments > 1:
            appointed = _get_stated_day(self.typed, self.terms.appointment, appointments)
            if appointed != day or number < self.typed.count(paper):  # the firm left at this meeting, or after it
                return at_dawn
        return left

    def find_appointment(self, paper: str, number: int) -> int:
        """Return the position of the appointment that was in force for a paper."""
        kind, left = self.terms.appointment, self.count_left(paper, number)
        positions = range(1, self.typed.count(kind) + 1)
        return max((position for position in positions if self.count_left(kind, position) <= left), default=1)


def _get_stated_day(typed: TypedPapers, paper: str, number: int) -> date | None:
    day = typed.get_date(paper, number)
    return None if isinstance(day, PlannedDay) else day


class DetailChange(NamedTuple):
    """An addendum's new value for the supplier's detail ``name``. ``doubt``: the place of a date that is missing."""

    name: str
    entry: Entry
    value: Any
    place: str
    doubt: str


def list_detail_changes(typed: TypedPapers, paper: str, number: int) -> Iterator[DetailChange]:
    """Yield the changes that hold for a paper, oldest first. An addendum is signed under its own."""
    for shared, declared in typed.fields.shared.items():
        revision = declared.revision
        if revision is None or not typed.count(revision.paper):
            continue
        changes: dict[int, list[DetailChange]] = {}
        for at in range(1, typed.count(revision.paper) + 1):
            for name, source in revision.supplier.items():
                given, path = typed.given(revision.paper, at, source)
                entry = entry_at(typed.fields.entries_of(revision.paper), source)
                if given and entry is not None and has_value(given.get(source)):
                    changes.setdefault(at, []).append(DetailChange(name, entry, given[source], f"{path}.{source}", ""))
        if not changes:  # so that the paper does not depend on any date
            continue
        own = [(number, "")] if paper == revision.paper else []
        for at, doubt in (*select_revisions(typed, shared, paper, number), *own):
            yield from (change._replace(doubt=doubt) for change in changes.get(at, ()))
