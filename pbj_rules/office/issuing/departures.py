"""Compares a contract with the issued draft: its words, and the values that the draft no longer binds."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any

from pbj_rules.documents.fields.declared import REWORDINGS, Fields
from pbj_rules.documents.fields.places import find_entry
from pbj_rules.documents.ooxml.markup import parse
from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.documents.ooxml.package import write
from pbj_rules.documents.ooxml.packing import BODY
from pbj_rules.documents.ooxml.shown_words import paragraphs_of, read_words
from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.documents.papers.printed_values import PrintedValues, index_place
from pbj_rules.documents.templates.body_words import EMBEDDED
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.inputs.places import values_at_places
from pbj_rules.office.binding.model import Binding
from pbj_rules.office.binding.texts import read_draft
from pbj_rules.office.issuing.corrected_values import say_value
from pbj_rules.review.approval.word_changes import compare_words, quote_passage


def find_latest_draft(fields: Fields, key: PaperKey, in_force: Iterable[IssuedPaper]) -> IssuedPaper | None:
    """Return the last other issued paper that told bidders the terms which this one prints."""
    embedder = fields.find_embedder(key.id)
    drafts = [paper for paper in in_force if paper.letter.paper == embedder and paper.values is not None]
    if key.id == embedder:
        drafts = [paper for paper in drafts if paper.letter.key.number < key.number]
    return max(drafts, key=lambda paper: paper.letter.key.number, default=None)


def list_departures(fields: Fields, draft: IssuedPaper, now: PrintedValues, hides: Callable[[str], bool]) -> list[str]:
    """Return, in words, each term that a paper with the values ``now`` states otherwise than the draft."""
    assert draft.values is not None
    embedding = fields.embeddings[draft.letter.paper]
    replaced = [index_place(f"isian.{name}") for name in embedding.replaced]
    departures: dict[str, None] = {}
    for root in now.stated:
        is_wording = root.endswith(f".{REWORDINGS}")
        if not embedding.is_term(root) or (root not in draft.values.stated and not is_wording):
            continue
        printed = draft.values.get(root)
        names_form = root.endswith(f".{embedding.chosen_by}") and now.get(root) is not None
        if printed is None and names_form:
            printed = draft.values.get(f"{draft.letter.key.place}.{embedding.chosen_by}")
        if printed is None and now.stated[root] is None and root in replaced:
            continue  # the draft printed a stand-in for what later papers give
        old = dict(values_at_places({root: printed}))
        new = dict(values_at_places({root: now.get(root)}))
        for place in {**old, **new}:
            if old.get(place) == new.get(place):
                continue
            entry = find_entry(fields, root if is_wording else place)
            title = entry.title if entry else place.rpartition(".")[2].replace("_", " ")
            is_told = not is_wording and not hides(place)
            change = f" dari {_say(old.get(place))} menjadi {_say(new.get(place))}" if is_told else ""
            departures[title + change] = None
    return list(departures)


def list_reworded(binding: Binding, draft: IssuedPaper, content: bytes) -> list[str]:
    """Return, in words, each passage of an issued draft that today's templates print otherwise for the same values."""
    if not content:
        return []
    earlier = Binding(binding.prepared, binding.issued[: binding.issued.index(draft) + 1])
    current = read_draft(earlier, earlier.bound, draft.letter.key)
    change = current.find_change(current.text.as_issued(draft, content))
    if change is None:
        return []
    old = _select_terms(change[0], open_paper(content).parts[BODY])
    new = _select_terms(change[1], current.draft.parts[BODY])
    if not old:  # a draft of 0.8.0 only summed the terms up
        return []
    return [f"“{then}” menjadi “{now}”" for then, now in map(quote_passage, compare_words(old, new))]


def _select_terms(text: str, body: bytes) -> str:
    """Return the part of a draft's text that is the contract: without its cover, headers and footers."""
    if EMBEDDED.encode() not in body:
        return ""
    first = last = 0
    for block in parse(body)[-1]:
        if not first and EMBEDDED.encode() in write(block):
            first = last
        last += len(list(paragraphs_of(read_words(block).words)))
    return "\n".join(text.split("\n")[first:last])


def _say(value: Any) -> str:
    if isinstance(value, bool):
        return "ya" if value else "tidak"
    return "tidak ada" if value is None else say_value(value, is_money=False)
