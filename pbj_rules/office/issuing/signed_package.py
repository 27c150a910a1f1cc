"""Compares a stored package with the review of the whole that somebody signed."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cached_property
from typing import TYPE_CHECKING, Final

from attrs import evolve, frozen

from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.documents.ooxml.wording import paragraphs_in
from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.documents.review.basis import Basis
from pbj_rules.documents.review.lapses import Comparison, ReviewedCase, key_papers
from pbj_rules.office.binding.model import Binding

if TYPE_CHECKING:
    from pbj_rules.office.store import Change, Kept

_NUMBER: Final = re.compile(r"\[nomor[^\[\]]*\]")


@frozen
class SignedPackage:
    """A package as it is now. ``entered`` and ``confirmed``: from `list_entered`."""

    binding: Binding
    entered: frozenset[str]
    confirmed: frozenset[str]
    read_contents: Callable[[Sequence[IssuedPaper]], Iterable[bytes]]

    @classmethod
    def load(cls, binding: Binding, kept: Kept, case: int) -> SignedPackage:
        """Return that of a case in an open transaction."""
        history = kept.cases.history(case)
        return cls(binding, *list_entered(history), lambda papers: map(kept.numbers.content_of, papers))

    @cached_property
    def case(self) -> ReviewedCase:
        """The case as typed, so that the numbers and values of issued papers change nothing."""
        typed = self.binding.prepared
        if screened := self.binding.bound.typed.screened:  # nobody types the blacklist, and it must not name the winner
            typed = typed.with_values(evolve(typed.typed, screened=screened), "tinjauan")
        return ReviewedCase(typed.case, typed.result, typed.profile, typed.regulation, typed.drafts)

    def compare(self, signed: Basis) -> Comparison:
        """Return what has changed since a signature."""
        if "kata" not in signed:
            # Earlier releases guessed dates that are now asked for. A blank cannot be issued; the answer is compared.
            known, facts = {*self.case.basis["fakta"], *self.entered}, signed.get("fakta", {})
            stated = {place: facts[place] for place in facts if place in known or not place.startswith("isian.")}
            return self.case.compare({**signed, "fakta": stated}, confirmed=self.confirmed)
        found = self.case.compare(signed, confirmed=self.confirmed)
        if {change.jenis for change in found.changes} - {"profil", "templat"} == {"naskah"}:
            return self.case.compare(signed, confirmed=self.confirmed, intact=set(self._list_issued_as_signed(signed)))
        return found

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


def _has_words(content: bytes, code: str, signed: str) -> bool:
    """Return whether an issued file has the signed paragraphs and no others, with numbers in place of their blanks."""
    issued = {"".join(text.replace(code, "").split()) for text in paragraphs_in(open_paper(content))} - {""}
    wanted = {"".join(text.split()) for text in signed.split("\n")} - {""}
    patterns = [re.compile(r"[^\[\]]+".join(map(re.escape, _NUMBER.split(text)))) for text in wanted - issued]
    matches = [{text for text in issued if pattern.fullmatch(text)} for pattern in patterns]
    return all(matches) and issued <= wanted.union(*matches)
