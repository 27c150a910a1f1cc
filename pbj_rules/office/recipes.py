"""The functions of `pbj_rules.documents` that take a case, a result and a profile. They go through `Office.prepare`."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from functools import lru_cache

from attrs import define, evolve, field, frozen

from pbj_rules.documents.papers.letters import NumberSource
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.regulation.in_use import find_regulation
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Result
from pbj_rules.office.model import Office
from pbj_rules.office.prepared import PreparedCase
from pbj_rules.review.approval import cover_sheet, reviewing
from pbj_rules.review.verification import by_case
from pbj_rules.runtime.deprecation import OldMember, accept_old_calls

__all__ = ["CaseReference", "render_papers", "review_papers", "review_sheet"]


def _has_old_office(args: tuple[object, ...]) -> bool:
    return any(hasattr(arg, "letterhead") for arg in args)


@accept_old_calls("documents.render_papers", when=_has_old_office)
def render_papers(
    case: Case,
    result: Result,
    profile: Profile,
    *,
    only: Iterable[str] | None = None,
    final: bool = False,
    numbers: NumberSource | None = None,
) -> tuple[Paper, ...]:
    """Return the papers as `PreparedCase.render` does; without ``numbers`` the case must state those of final ones."""
    prepared = _prepare_case(case, result, profile)
    return prepared.issue(only, numbers) if final else prepared.render(only)


@accept_old_calls("documents.review_papers", when=_has_old_office)
def review_papers(case: Case, result: Result, profile: Profile, regulation: Regulation) -> tuple[reviewing.Review, ...]:
    """Return the review drafts as `PreparedCase.review` does."""
    return CaseReference(case, result, profile, regulation).reviews


@accept_old_calls("documents.review_sheet", when=_has_old_office)
def review_sheet(
    case: Case,
    result: Result,
    profile: Profile,
    regulation: Regulation,
    reviews: Sequence[reviewing.Review],
    *,
    file: str = "",
    profile_file: str = "",
) -> cover_sheet.ReviewSheet:
    """Return the sheet of a review. ``file``, ``profile_file``: named on it for whoever verifies it later."""
    now = CaseReference(case, result, profile, regulation)
    return cover_sheet.review_sheet(
        now.case, now.result, profile, now.regulation, reviews, file=file, profile_file=profile_file
    )


@accept_old_calls("documents.init_reference", when=_has_old_office)
@define(slots=False)
class CaseReference(by_case.CaseReference):
    """A case to compare files with, as `PreparedCase.reference` is."""

    office = OldMember("documents.reference_office")
    directory = OldMember("documents.reference_directory")
    compare = accept_old_calls("documents.compare_paper")(by_case.CaseReference.compare)

    def __attrs_post_init__(self) -> None:
        decides = self.result.regulasi == (self.regulation.daerah or self.regulation).id  # callers pass any default
        prepared = _prepare_case(self.case, self.result, self.profile, self.regulation if decides else None)
        self.case, self.result = prepared.case, prepared.result
        self.regulation = self.regulation if decides else prepared.regulation


def _prepare_case(case: Case, result: Result, profile: Profile, regulation: Regulation | None = None) -> PreparedCase:
    office = _open_office(_ProfileKey(profile))
    if regulation is None and result.regulasi not in office.engine.regulations:
        regulation = find_regulation(result.versi.aturan)  # the program's own, whose checks must run too
    if regulation is not None:
        known = office.engine.regulations
        if regulation.id not in known or known[regulation.id].versi != regulation.versi:
            office = office.using(engine=evolve(office.engine, regulation=regulation))
    return office.prepare(case, result, issued=())


@frozen
class _ProfileKey:
    """A profile by identity; it holds mappings, which have no hash."""

    profile: Profile = field(eq=id)


@lru_cache(maxsize=8)
def _open_office(key: _ProfileKey) -> Office:
    """Return the office that a profile was read from. Cached, because an office compiles its checks once."""
    return Office(key.profile.templates.own).using(profile=key.profile)
