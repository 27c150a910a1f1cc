"""The text of a case's paper as everything stands: that of its issued file, else that of its draft."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any

from attrs import evolve

from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.inputs.places import values_at_places
from pbj_rules.office.binding.model import Binding
from pbj_rules.office.case_view import CaseView
from pbj_rules.review.approval.current_text import CurrentText


def read_current(binding: Binding, load_content: Callable[[IssuedPaper], bytes], key: PaperKey) -> CurrentText | None:
    """Return a paper as it was issued, until its correction is begun; None if the case does not make it."""
    if key.name not in binding.bound.papers.names:
        return None
    issued = binding.in_force.get(key)
    if issued is None or binding.is_begun(key):
        return read_draft(binding, binding.get_view(key), key)
    return evolve(read_draft(binding, binding.bound, key), issued=(issued, load_content(issued)))


def read_draft(binding: Binding, view: CaseView, key: PaperKey) -> CurrentText:
    """Return a paper as one view of the case prints it."""
    (draft,) = view.render_drafts([key.name])
    return CurrentText(view.papers, view.regulation, draft, list_settled(binding.in_force.values()))


def list_settled(papers: Iterable[IssuedPaper]) -> dict[str, Any]:
    """Return the single values that were proposed or computed when these papers were issued, by place."""
    settled: dict[str, Any] = {}
    for values in (paper.values for paper in papers if paper.values is not None):
        stated = dict(values_at_places(values.stated))
        settled |= {place: value for place, value in values_at_places(values.settled) if stated.get(place) is None}
    return settled
