"""How a draft contract and its contract bind their terms, and when the tender's addendum releases them."""

from __future__ import annotations

from collections.abc import Iterable

from pbj_rules.documents.fields.declared import REWORDINGS, Fields
from pbj_rules.documents.fields.typed_papers import TypedPapers
from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.inputs.paper_keys import find_paper
from pbj_rules.office.case_view import CaseView


def select_terms(fields: Fields, paper: IssuedPaper, places: Iterable[str]) -> list[str]:
    """Return the places at which a paper binds even what it left empty."""
    embedder = fields.find_embedder(paper.letter.paper)
    if not embedder or not _binds_both_ways(paper):
        return []
    embedding = fields.embeddings[embedder]
    if paper.letter.paper != embedder:  # once it is signed, later papers add such details of the package
        places = [place for place in places if place.startswith("isian.")]
    return [place for place in places if embedding.is_term(place)]


def _binds_both_ways(paper: IssuedPaper) -> bool:
    """Up to 0.8.0 a term could be added without a correction. Those papers did not read each other's wording."""
    places = paper.values.stated if paper.values else ()
    return any(place.endswith(f".{REWORDINGS}") and find_paper(place) != paper.letter.key for place in places)


def is_released(paper: IssuedPaper, view: CaseView) -> bool:
    """Return whether a later, approved addendum may have changed the terms of an issued draft."""
    fields = view.profile.templates.fields
    embedding = fields.embeddings.get(paper.letter.paper)
    if embedding is None or embedding.release is None:
        return False
    key, release = paper.letter.key, embedding.release
    is_of_row = any(made.key == key and made.index is not None for made in view.productions)
    for addendum in view.productions:
        if addendum.id != release.paper or not release.is_approved(addendum.conclusions.decisions):
            continue
        if is_of_row:
            is_later = key.number <= addendum.earlier.get(key.id, 0)
        else:
            day = TypedPapers(view.typed, fields).get_date(*addendum.key)
            is_later = day is None or paper.letter.day <= day
        if is_later:
            return True
    return False
