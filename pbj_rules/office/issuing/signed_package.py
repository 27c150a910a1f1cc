"""Compares a stored package with the review of the whole that somebody signed."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import cached_property, partial
from typing import TYPE_CHECKING, Final

from attrs import evolve, frozen

from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.binding.model import Binding
from pbj_rules.office.binding.texts import read_current
from pbj_rules.review.approval.current_text import CurrentText
from pbj_rules.review.approval.lapses import Comparison, ReviewedCase

if TYPE_CHECKING:
    from pbj_rules.store import Change, Kept, SignOff

FORM_DAY: Final = "hari_terbit"  # in the history: the change stores the day that a form gave its papers


@frozen
class SignedPackage:
    """A package as it is now. ``entered``, ``confirmed``: from `list_entered`; ``form_days``: from `list_form_days`."""

    binding: Binding
    entered: frozenset[str]
    confirmed: frozenset[str]
    read_current: Callable[[PaperKey], CurrentText | None]
    form_days: frozenset[str] = frozenset()

    @classmethod
    def load(cls, binding: Binding, kept: Kept, case: int) -> SignedPackage:
        """Return that of a case in an open transaction."""
        history = kept.cases.history(case)
        read_paper = partial(read_current, binding, kept.numbers.content_of)
        return cls(binding, *list_entered(history), read_paper, list_form_days(history))

    @cached_property
    def case(self) -> ReviewedCase:
        """The case as typed, so that the numbers and values of issued papers change nothing."""
        typed = self.binding.prepared
        if screened := self.binding.bound.typed.screened:  # nobody types the blacklist, and it must not name the winner
            typed = typed.with_values(evolve(typed.typed, screened=screened), "tinjauan")
        edited = [key for key in self.binding.pending if not self.binding.is_begun(key)]
        return ReviewedCase(
            typed.case, typed.result, typed.profile, typed.regulation, typed.drafts, self.read_current, edited
        )

    def compare(self, verdict: SignOff) -> Comparison:
        """Return what has changed since a signature."""
        signed = verdict.basis
        if "kata" not in signed:
            # Earlier releases guessed dates that are now asked for. A blank cannot be issued; the answer is compared.
            known, facts = {*self.case.basis["fakta"], *self.entered}, signed.get("fakta", {})
            stated = {place: facts[place] for place in facts if place in known or not place.startswith("isian.")}
            signed = {**signed, "fakta": stated}
        days = dict.fromkeys(self.form_days, "[]")  # up to 0.5.0 a review did not record which days were open
        return self.case.compare(signed, verdict.papers, days, confirmed=self.confirmed)


def list_entered(history: Sequence[Change]) -> tuple[frozenset[str], frozenset[str]]:
    """Return every place that a case's file ever held, and those last written by issuing a paper."""
    by_issue = {place: bool(change.issued) for change in reversed(history) for place in change.values}
    return frozenset(by_issue), frozenset(place for place, is_confirmed in by_issue.items() if is_confirmed)


def list_form_days(history: Sequence[Change]) -> frozenset[str]:
    """Return the places of the dates that forms gave to the papers which they issued, and that nobody has changed."""
    is_given = {}
    for change in reversed(history):
        for place in change.values:
            is_given[index_place(place)] = bool(change.details.get(FORM_DAY))
    return frozenset(place for place in is_given if is_given[place] and place.endswith(".tanggal"))
