"""Compares a contract's terms with those of the issued draft, where that draft no longer binds them."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any

from pbj_rules.documents.fields.declared import REWORDINGS, Fields
from pbj_rules.documents.fields.places import find_entry
from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.documents.papers.printed_values import PrintedValues
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.inputs.places import values_at_places
from pbj_rules.office.issuing.corrected_values import say_value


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
    departures: dict[str, None] = {}
    for root in now.stated:
        is_wording = root.endswith(f".{REWORDINGS}")
        if not embedding.is_term(root) or (root not in draft.values.stated and not is_wording):
            continue
        old = dict(values_at_places({root: draft.values.get(root)}))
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


def _say(value: Any) -> str:
    if isinstance(value, bool):
        return "ya" if value else "tidak"
    return "tidak ada" if value is None else say_value(value, is_money=False)
