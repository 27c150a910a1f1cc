"""Compares a stored package with the review of the whole that somebody signed."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import date
from functools import cached_property, partial
from typing import TYPE_CHECKING, Final

from attrs import evolve, field, frozen

from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.documents.ooxml.wording import paragraphs_in
from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.documents.papers.printed_values import index_place, read_place, write_places
from pbj_rules.documents.review.basis import Basis
from pbj_rules.documents.review.lapses import Comparison, ReviewedCase, key_papers
from pbj_rules.office.binding.model import Binding

if TYPE_CHECKING:
    from pbj_rules.office.store import Change, Kept

FORM_DAY: Final = "hari_terbit"  # in the history: the change stores the day that a form gave its papers
_NUMBER: Final = re.compile(r"\[nomor[^\[\]]*\]")


@frozen
class SignedPackage:
    """A package as it is now. ``entered`` and ``confirmed``: from `list_entered`; ``form_days``: from `list_form_days`.

    ``signed_days``: what to put back at those places, as the day of issue voids no approval.
    """

    binding: Binding
    entered: frozenset[str]
    confirmed: frozenset[str]
    read_contents: Callable[[Sequence[IssuedPaper]], Iterable[bytes]]
    form_days: frozenset[str] = frozenset()
    signed_days: Mapping[str, date | None] = field(factory=dict)

    @classmethod
    def load(cls, binding: Binding, kept: Kept, case: int) -> SignedPackage:
        """Return that of a case in an open transaction."""
        history = kept.cases.history(case)
        read_contents = partial(map, kept.numbers.content_of)
        return cls(binding, *list_entered(history), read_contents, list_form_days(history))

    @cached_property
    def case(self) -> ReviewedCase:
        """The case as typed, so that the numbers and values of issued papers change nothing."""
        typed = self.binding.prepared
        if self.signed_days:
            typed = typed.with_values(write_places(typed.typed, self.signed_days), "hari-ditinjau")
        if screened := self.binding.bound.typed.screened:  # nobody types the blacklist, and it must not name the winner
            typed = typed.with_values(evolve(typed.typed, screened=screened), "tinjauan")
        return ReviewedCase(typed.case, typed.result, typed.profile, typed.regulation, typed.drafts)

    def compare(self, signed: Basis) -> Comparison:
        """Return what has changed since a signature."""
        if days := self._list_moved_days(signed):
            return evolve(self, form_days=frozenset(), signed_days=days).compare(signed)
        if "kata" not in signed:
            # Earlier releases guessed dates that are now asked for. A blank cannot be issued; the answer is compared.
            known, facts = {*self.case.basis["fakta"], *self.entered}, signed.get("fakta", {})
            stated = {place: facts[place] for place in facts if place in known or not place.startswith("isian.")}
            return self.case.compare({**signed, "fakta": stated}, confirmed=self.confirmed)
        found = self.case.compare(signed, confirmed=self.confirmed)
        if {change.jenis for change in found.changes} - {"profil", "templat"} == {"naskah"}:
            return self.case.compare(signed, confirmed=self.confirmed, intact=set(self._list_issued_as_signed(signed)))
        return found

    def _list_moved_days(self, signed: Basis) -> dict[str, date | None]:
        """Return the days that the signature saw where a form has since given another."""
        facts = {index_place(place): value for place, value in signed.get("fakta", {}).items() if self.form_days}
        days = {}
        for place in self.form_days:
            day = date.fromisoformat(json.loads(facts[place])) if place in facts else None
            if day != read_place(self.binding.prepared.typed, place):
                days[place] = day
        return days

    def _list_issued_as_signed(self, signed: Basis) -> Iterator[str]:
        """Yield the files of the papers in force that have the signed words, which no template or profile changes."""
        before, now = key_papers(signed["naskah"]), key_papers(self.case.basis["naskah"])
        issued = {key: paper for key, paper in self.binding.in_force.items() if key in before and key in now}
        for (key, paper), content in zip(issued.items(), self.read_contents(list(issued.values())), strict=True):
            if key not in self.binding.pending and _has_words(content, paper.code, signed["kata"][before[key]]):
                yield now[key]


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


def _has_words(content: bytes, code: str, signed: str) -> bool:
    """Return whether an issued file has the signed paragraphs and no others, with numbers in place of their blanks."""
    issued = {"".join(text.replace(code, "").split()) for text in paragraphs_in(open_paper(content))} - {""}
    wanted = {"".join(text.split()) for text in signed.split("\n")} - {""}
    patterns = [re.compile(r"[^\[\]]+".join(map(re.escape, _NUMBER.split(text)))) for text in wanted - issued]
    matches = [{text for text in issued if pattern.fullmatch(text)} for pattern in patterns]
    return all(matches) and issued <= wanted.union(*matches)
