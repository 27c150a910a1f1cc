"""Finds the posts that a paper names although they have no certain holder on its date."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from typing import Final

from attrs import evolve

from pbj_rules.documents.papers.parties import describe_vacancy
from pbj_rules.engine.case.terms import TEAM
from pbj_rules.errors import InputError, reraise_outage
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.case_view import CaseView

_SOMEBODY: Final = "Pejabat Penguji Kekosongan"


def list_vacancies(view: CaseView, paper: PaperKey, day: date) -> Iterator[tuple[str, str]]:
    """Yield the place of each such post, and why it is empty."""
    for role, post in view.profile.defaults.find_dated_posts(view.case).items():
        if not post.find_holders(day) and _omits_holder(view, paper, role):
            yield f"pejabat.{role}", describe_vacancy(post, day, view.office.templates.fields.roles[role])


def _omits_holder(view: CaseView, paper: PaperKey, role: str) -> bool:
    """A paper may read a post that it does not print, so it is drafted once more with somebody in that post."""
    from pbj_rules.documents.ooxml.opened import open_paper
    from pbj_rules.documents.ooxml.wording import paragraphs_in

    place = f"pejabat.{role}"
    filled = evolve(view.case, pejabat={**view.case.pejabat, role: {"nama": _SOMEBODY}})
    try:
        (outline,) = view.list_outlines([paper.name])
        if place in outline.kosong:
            return True
        if role == TEAM or all(source.place != place for source in outline.sources):
            return False
        (draft,) = evolve(view.papers, case=filled).draft([paper.name])
    except InputError as error:  # rendering reports it
        reraise_outage(error)
        return False
    return any(_SOMEBODY.casefold() in line.casefold() for line in paragraphs_in(open_paper(draft.paper.content)))
