"""A paper as it was issued, or as it would be issued now, beside the text that somebody saw."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import date
from functools import cached_property
from typing import Any, Final

from attrs import evolve, field, frozen

from pbj_rules.documents.ooxml.markup import parse, w
from pbj_rules.documents.ooxml.packing import BODY
from pbj_rules.documents.ooxml.shown_words import paragraphs_of, read_words
from pbj_rules.documents.papers.case_papers import CasePapers
from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.documents.papers.printed_values import index_place, write_places
from pbj_rules.documents.papers.rendering import Rendered
from pbj_rules.documents.templates.body_words import squeeze
from pbj_rules.engine.case.model import Case, PlannedValue
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.errors import InputError, reraise_outage
from pbj_rules.inputs.paper_keys import find_paper
from pbj_rules.inputs.places import value_at, values_at_places
from pbj_rules.review.approval.decided_days import mark_counted
from pbj_rules.review.approval.open_text import OpenText, drop_marks
from pbj_rules.review.approval.reviewed_text import ReviewedText, read_text
from pbj_rules.values.provisional import START, ProvisionalDay

_OPEN_NUMBER: Final = re.compile(r"[^\s(]*\[nomor[^\[\]]*\](?:\S*\w)?")  # where a review recorded only the text


@frozen(eq=False)
class CurrentText:
    """``settled``: the values that nobody typed and that issued papers have fixed, by place.

    ``issued``: the paper in force with its file, whose words then count in place of the ``draft``'s.
    """

    papers: CasePapers
    regulation: Regulation
    draft: Rendered
    settled: Mapping[str, Any] = field(factory=dict)
    issued: tuple[IssuedPaper, bytes] | None = None

    @cached_property
    def text(self) -> ReviewedText:
        """What a review would record now."""
        text = ReviewedText.of_draft(self.draft, self.papers.result, self.regulation)
        return text if self.issued is None else text.as_issued(*self.issued)

    def find_change(self, seen: ReviewedText) -> tuple[str, str] | None:
        """Return both texts, alike in their open numbers and days; None if nothing else differs."""
        now = self.text
        if squeeze(seen.kata) == squeeze(now.kata):
            return None
        then = self._open_text(seen).fill(seen.kata)
        return None if squeeze(then) == squeeze(now.kata) else (then, now.kata)

    def list_open_days(self, seen: ReviewedText) -> dict[str, date]:
        """Return the case's days that may have moved since, by place.

        They are those that nobody has typed, and a paper's own if it was open then: its form types that.
        """
        days = {}
        for place, day in values_at_places(self.papers.case.isian, "isian"):
            if not isinstance(day, date):
                continue
            indexed = index_place(place)
            was_open = find_paper(place, "tanggal") is not None and seen.nomor.get(indexed, "").startswith("[")
            if was_open or isinstance(day, PlannedValue) or self.settled.get(indexed) == day:
                days[indexed] = day
        return days

    def _open_text(self, seen: ReviewedText) -> OpenText:
        """Print the draft once more with its open days marked, which marks those that follow from them too."""
        numbers = [number for place, number in self.text.nomor.items() if find_paper(place, "nomor")]
        blanks = [number for place, number in seen.nomor.items() if find_paper(place, "nomor") and "[" in number]
        text = OpenText(self.text.kata, {}, numbers, blanks or _OPEN_NUMBER.findall(seen.kata))
        if self._has_other_terms(seen):
            return text
        papers = self._mark_open_days(seen)
        try:
            drafts = [self._print(papers)]
            if composed := self._list_composed():
                drafts.append(self._print(evolve(papers, case=write_places(papers.case, dict.fromkeys(composed)))))
        except InputError as error:  # an own template looks something up by a spelt day, which the marks spoil
            reraise_outage(error)
            return text
        marked: dict[str, str] = {}
        for draft in drafts:
            marked |= {drop_marks(line): line for line in read_text(draft).split("\n") if START in line}
        return evolve(text, marked=marked, rows=_list_dated_rows(drafts[0]))

    def _mark_open_days(self, seen: ReviewedText) -> CasePapers:
        """Return the papers with the open days of their case provisional, and what the rules count from those."""
        days, own = self.list_open_days(seen), self.draft.production
        marked = mark_counted(own, days, seen.nomor, self.regulation)
        productions = [marked if paper.key == own.key else paper for paper in self.papers.productions]
        return evolve(self.papers, case=_make_provisional(self.papers.case, days), productions=productions)

    def _print(self, papers: CasePapers) -> Rendered:
        (draft,) = papers.draft([self.draft.production.key.name])
        return draft

    def _list_composed(self) -> list[str]:
        """Return the places of the texts that a formula gave and issuing fixed. Made anew, they mark their days."""
        places = []
        for source in self.draft.sources:
            if source.entry is None or not any(formula.name == source.entry.name for formula in source.formulas):
                continue
            given = values_at_places(source.stated, index_place(source.place))
            texts = {place: value for place, value in given if isinstance(value, str)}
            if texts and all(self.settled.get(place) == value for place, value in texts.items()):
                places.append(source.place)
        return places

    def _has_other_terms(self, seen: ReviewedText) -> bool:
        """Return whether a typed day or a length has changed. A day that moves with it is then a change too."""
        for place, value in seen.nomor.items():
            is_firm = "[" not in value and not find_paper(place, "nomor")
            if not is_firm:
                continue
            now = self.text.nomor.get(place) or value_at({"isian": self.papers.case.isian}, place) or value
            if str(now).strip("[]") != value:
                return True
        return False


def _list_dated_rows(draft: Rendered) -> list[list[str]]:
    """Return the paragraphs of each table row that has a marked day, without the row's running number."""
    rows = []
    for row in parse(draft.parts[BODY]).iter(w("tr")):
        words = read_words(row).words
        if START in words:
            first, *others = paragraphs_of(words)
            rows.append(others if first.rstrip(".").isdigit() else [first, *others])
    return rows


def _make_provisional(case: Case, days: Mapping[str, date]) -> Case:
    """Return a case in which some days are provisional, with those that only its timeline has."""
    case = write_places(case, {place: _mark(day) for place, day in days.items()})
    if case.timeline is None:
        return case
    closings = dict(case.timeline.closings)
    for stage, closing in closings.items():
        if closing.day is not None and (closing.is_proposed or index_place(closing.place) in days):
            closings[stage] = closing._replace(day=_mark(closing.day))
    unasked = {paper: _mark(day) for paper, day in case.timeline.unasked.items()}
    return evolve(case, timeline=case.timeline._replace(closings=closings, unasked=unasked))


def _mark(day: date) -> date:
    return ProvisionalDay.fromordinal(day.toordinal())
