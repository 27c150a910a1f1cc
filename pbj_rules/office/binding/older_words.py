"""Infers from its words whether a paper of 0.9.0 or earlier rests on other answers: it did not record them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import date
from typing import Any

from attrs import evolve

from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.documents.ooxml.wording import paragraphs_in
from pbj_rules.documents.papers.decision_papers import collect_outcomes
from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.documents.papers.production import Production
from pbj_rules.errors import Refusal
from pbj_rules.office.case_view import CaseView
from pbj_rules.values.formatting import jumlah_terbilang, tanggal_panjang


def shows_other_grounds(view: CaseView, paper: Production, issued: IssuedPaper, content: bytes) -> bool:
    """Return whether an issued file lacks an answer that its paper prints now, or has the words of another outcome."""
    written = set(paragraphs_in(open_paper(content)))
    current = _list_paragraphs(view, paper)
    conclusions = paper.conclusions
    for value in (*conclusions.facts.values(), *conclusions.parameters.values(), *conclusions.outcomes.values()):
        words = _spell(value)
        if words and _contains(current, words) and not _contains(written, words):
            return True
    if issued.values is not None and issued.values.outcomes:  # recorded since 0.9.0, and compared already
        return False
    for other in _list_other_outcomes(view, paper):
        alternative = _list_paragraphs(view, other)
        has_its_sentences = len((alternative - current) & written) > len((current - alternative) & written)
        # A reworded template may share a stray sentence with the other outcome.
        if has_its_sentences and _count_other_words(alternative, written) < _count_other_words(current, written):
            return True
    return False


def _count_other_words(paragraphs: set[str], others: set[str]) -> int:
    """Return how many words only one of two texts has."""
    words, other_words = (Counter(" ".join(text).split()) for text in (paragraphs, others))
    return (words - other_words).total() + (other_words - words).total()


def _spell(value: Any) -> str:
    """Return a date or a count as papers print it; empty for any other value."""
    if isinstance(value, date):
        return tanggal_panjang(value)
    return jumlah_terbilang(value) if type(value) is int else ""


def _contains(paragraphs: set[str], words: str) -> bool:
    return any(f" {words}" in f" {' '.join(paragraph.split())}" for paragraph in paragraphs)


def _list_other_outcomes(view: CaseView, paper: Production) -> Iterator[Production]:
    """Yield the paper as it would be after each other outcome that it can state in place of one of its own."""
    fields = view.office.templates.fields
    for name, outcome in collect_outcomes(paper, fields).items():
        for (decision, other), papers in fields.stated_by.items():
            if decision == name and other != outcome and paper.id in papers:
                conclusions = evolve(paper.conclusions, decisions={**paper.conclusions.decisions, name: other})
                yield evolve(paper, conclusions=conclusions)


def _list_paragraphs(view: CaseView, paper: Production) -> set[str]:
    """Return the paragraphs of a paper's draft; none if it cannot be made."""
    papers: Sequence[Production] = [paper if made.key == paper.key else made for made in view.productions]
    with Refusal():
        (draft,) = evolve(view.papers, productions=tuple(papers)).draft([paper.key.name])
        return set(paragraphs_in(open_paper(draft.paper.content)))
    return set()
