"""What the approval of one paper rests on: its text and its decisions."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from typing import Final

from attrs import frozen

from pbj_rules.documents.checks.parameters import list_limits
from pbj_rules.documents.fields.blanks import MARKED
from pbj_rules.documents.fields.formulas.expressions import ExpressionFormula
from pbj_rules.documents.ooxml.page_text import PageText
from pbj_rules.documents.ooxml.seal import CODE_MARK
from pbj_rules.documents.ooxml.shown_words import words_of
from pbj_rules.documents.papers.contradicting import match_printed
from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.documents.papers.rendering import Rendered
from pbj_rules.documents.papers.sources import ValueSource
from pbj_rules.documents.schedule.planning import get_length
from pbj_rules.documents.templates.jinja.printout import VOCABULARY
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Keputusan, Result
from pbj_rules.inputs.paper_keys import find_paper
from pbj_rules.inputs.places import strip_indexes, value_at, values_at_places
from pbj_rules.review.approval.decided_days import record_counting
from pbj_rules.review.approval.provisional_days import is_provisional

_LIMITS: Final = "menurut_aturan."


@frozen
class ReviewedText:
    """A paper as a reviewer read it.

    Attributes:
        kata: Its paragraphs, one a line.
        nomor: The letter numbers, days and lengths that it reads, by place. What was still open is in brackets.
        keputusan: The outcomes that it rests on, by decision and visit.
    """

    judul: str
    kata: str
    nomor: Mapping[str, str]
    keputusan: Mapping[str, str]

    @classmethod
    def of_draft(cls, draft: Rendered, result: Result, regulation: Regulation) -> ReviewedText:
        """Return the record of a draft."""
        paper, graph = draft.production, draft.context[VOCABULARY].graph
        templates = graph.profile.templates
        cited = (source for source in draft.sources if find_paper(source.place, "nomor") and source.value is not None)
        numbers = {index_place(source.place): MARKED.sub(r"\1", str(source.value)) for source in cited}
        for source in draft.sources:
            numbers |= _list_days(source)
            numbers |= _list_lengths(source, graph.case, regulation)
            numbers |= _list_forecasts(source, graph.case, templates.definitions.stages.copies)
        if any(name in draft.compiled.variables for name in ("fakta", "hasil")):
            numbers = record_counting(paper, graph.case, regulation) | numbers
        reads = match_printed(paper, draft.compiled, templates)
        declared = {*templates.fields.collect_premises(paper.id), *templates.fields.papers[paper.id].decisions}
        standing = paper.conclusions.standing
        grounds = [standing[name] for name in standing if name in declared or reads(f"keputusan.{name}")]
        outcomes = {}
        for visit, decision in number_decisions(result):
            if decision in grounds:
                grounds = [other for other in grounds if other != decision]
                outcomes[visit] = decision.nilai
        return cls(paper.title, read_text(draft), numbers, outcomes)

    def as_issued(self, paper: IssuedPaper, content: bytes) -> ReviewedText:
        """Return it with the words of the issued file, which no later template or profile changes."""
        from pbj_rules.documents.ooxml.opened import open_paper

        stored = {**paper.values.stated, **paper.values.settled} if paper.values else {}
        numbers = {place: number for place, number in stored.items() if find_paper(place, "nomor") and number}
        numbers |= {place: str(day) for place, day in stored.items() if find_paper(place, "tanggal") and day}
        numbers[f"{paper.letter.key.place}.nomor"] = paper.number
        text = _join_pages(open_paper(content).pages, paper.code)
        return ReviewedText(self.judul, text, {**self.nomor, **numbers}, self.keputusan)

    def list_overturned(self, result: Result) -> list[tuple[str, str, str | None]]:
        """Return its decisions that have another outcome now, or none, with both outcomes."""
        now = {visit: decision.nilai for visit, decision in number_decisions(result)}
        return [(visit, then, now.get(visit)) for visit, then in self.keputusan.items() if now.get(visit) != then]


def number_decisions(result: Result) -> Iterator[tuple[str, Keputusan]]:
    """Yield each decision under its id and visit, as in ``sanggah[1]``."""
    visits: Counter[str] = Counter()
    for decision in result.keputusan:
        visits[decision.id] += 1
        yield f"{decision.id}[{visits[decision.id]}]", decision


def read_text(paper: Rendered) -> str:
    """Return its paragraphs, one a line: the body, then each different header, footer and part of notes."""
    return _join_pages(map(words_of, paper.parts.values()), CODE_MARK)


def _list_days(source: ValueSource) -> dict[str, str]:
    """Return the days in a value, in ISO form. One that may still move is in brackets."""
    if not source.place.startswith("isian.") or source.entry is None:
        return {}
    root = index_place(source.place)
    stated = dict(values_at_places(source.stated, root))
    days = {}
    for place, value in values_at_places(source.known, root):
        if isinstance(value, date) or find_paper(place, "tanggal"):
            is_open = stated.get(place) is None or is_provisional(stated[place])
            days[place] = f"[{value or ''}]" if is_open else str(value)
    return days


def _list_forecasts(source: ValueSource, case: Case, copies: Mapping[str, Sequence[str]]) -> dict[str, str]:
    """Return the stated end of the stage that a day repeats. A late announcement may move the day, but not that end."""
    edges = copies.get(strip_indexes(source.place).removeprefix("isian."))
    if not edges or case.timeline is None or not is_provisional(source.stated):
        return {}
    closing = case.timeline.closings.get(edges[0].partition(".")[0])
    place = closing.place if closing else ""
    end = value_at({"isian": case.isian}, place) if place else None
    return {index_place(place): str(end)} if type(end) is date else {}


def _list_lengths(source: ValueSource, case: Case, regulation: Regulation) -> dict[str, str]:
    """Return a count, or the length of the legal period that gives a date. A paper may print only where it ends."""
    if source.entry is None:
        return {}
    place, lengths = index_place(source.place), {}
    if type(source.value) is int and source.entry.kind == "jumlah":
        lengths[place] = str(source.value)
    moment = regulation.hari_naskah.get(strip_indexes(place).removeprefix("isian."))
    for name in moment.names if moment else ():
        if name in regulation.tenggat:
            lengths[f"{place}.{name}"] = str(get_length(case, regulation.tenggat[name]))
    for formula in source.formulas:
        how = formula.how
        days = how.period if formula.name == source.entry.name and isinstance(how, ExpressionFormula) else ""
        if days.startswith(_LIMITS):
            lengths[f"{place}.{days}"] = str(list_limits(case).get(days.removeprefix(_LIMITS)))
    return lengths


def _join_pages(pages: Iterable[PageText], code: str) -> str:
    from pbj_rules.documents.ooxml.shown_words import paragraphs_of

    texts = {(page.kind != "document", "\n".join(paragraphs_of(page.words.replace(code, "")))) for page in pages}
    return "\n".join(text for _, text in sorted(texts) if text)
