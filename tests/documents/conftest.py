"""Fixtures of the papers' tests: the shipped office, and papers rendered once per session."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any

import pytest
from attrs import evolve

from pbj_rules import Office, Paper
from pbj_rules.documents.papers.profile import Profile, Verification
from pbj_rules.office.model import get_parts
from tests.documents.cases import name_papers
from tests.documents.reading_word import whole_text
from tests.support.internals import get_view, give_no_number
from tests.support.office_fixtures import profile_as_office  # noqa: F401

Render = Callable[..., tuple[Paper, ...]]


def paper(papers: Iterable[Paper], kind: str, number: int = 1) -> Paper:
    """The ``number``-th paper of a kind, wherever it stands among the others."""
    return [one for one in papers if one.id == kind][number - 1]


def text_of_paper(papers: Iterable[Paper], kind: str, number: int = 1) -> str:
    """The words of that paper."""
    return whole_text(paper(papers, kind, number).content)


def bearing_qr(office: Profile) -> Profile:
    """An office whose papers bear a QR code."""
    return evolve(office, verifikasi=Verification(qr=True))


@pytest.fixture(scope="session")
def render(office: Profile) -> Render:
    """Renders the papers of a case given as a mapping; the shipped office's only once, unless ``afresh``."""
    shipped, cached = Office.open(), {}

    def rendered(
        case: Mapping[str, Any], *, final: bool = False, by: Profile = office, afresh: bool = False
    ) -> tuple[Paper, ...]:
        key, is_cached = repr((case, final)), by is office and not afresh
        if is_cached and key in cached:
            return cached[key]
        chosen = shipped if by is office else Office(get_parts(shipped).using(profile=by))
        prepared = chosen.prepare(case, numbers=give_no_number)
        only = name_papers(get_view(prepared).productions)
        papers = prepared.render(only, final)
        if is_cached:
            cached[key] = papers
        return papers

    return rendered
