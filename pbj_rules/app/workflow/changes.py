"""Writes a change to a package. An error rolls the whole change back."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from typing import Any

from attrs import evolve

from pbj_rules.app.packages.copies import paper_named
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.recovery import MOVED
from pbj_rules.app.packages.summaries import save_summary
from pbj_rules.app.permissions.access import Access, require_reason
from pbj_rules.app.permissions.loading import StaleError
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.follow_ups import apply_follow_ups
from pbj_rules.app.workflow.impact import preview_impact
from pbj_rules.app.workflow.known_values import carry_values
from pbj_rules.app.workflow.planned_days import fix_planned_days
from pbj_rules.app.workflow.rounds import ROUND_ACTS
from pbj_rules.documents.papers.issuing import describe_missing_original
from pbj_rules.documents.papers.rendering import Paper
from pbj_rules.engine.case.model import Case
from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs.places import values_at_places, with_values
from pbj_rules.office.date_doubts import require_confirmed_date
from pbj_rules.office.store import Change

__all__ = ["fill_package", "issue_paper", "move_to_current_rules", "save_change", "undo_change"]


def fill_package(
    session: Session,
    number: int | str,
    who: str,
    values: Callable[[Package], Mapping[str, Any]],
    seen: int | None = None,
) -> Package:
    """Set the values that a function derives from the package, which nobody else changes meanwhile."""
    with session.edit(number, who, seen) as (access, package):
        given = values(access.view(package))
        access.refuse_secrets(package.stored, given)
        case = carry_values(package, with_values(package.file, given), lambda: access.kept.cases.history(package.id))
        return save_change(access, package, session.now(), case)


def save_change(access: Access, before: Package, now: datetime, case: Case, undoes: int | None = None) -> Package:
    """Validate, authorize and store a changed case with what follows from it."""
    kept, stored = access.kept, before.stored
    entered, case = case, case if undoes else apply_follow_ups(access, before, case)
    after = Package(kept.cases.change(stored, case, access.who, now, undoes=undoes), access.office, case)
    try:
        after.bound.validate()
        after.corrected.validate()
    except Exception:
        if undoes is None and not before.faults:  # a broken package is repaired step by step
            raise
    # What follows from an answer is nobody's act.
    own = after if case is entered else Package(evolve(after.stored, file=entered.to_dict()), access.office, entered)
    kept.cases.annotate(after.stored, **access.authorize_change(before, own))
    # Typing in a paper must stay fast and cannot move the turn; the next list updates the due date.
    is_typing = {**stored.file, "isian": None} == {**after.stored.file, "isian": None}
    return access.view(after if is_typing else save_summary(kept, after))


def undo_change(session: Session, number: int | str, who: str, seen: int | None = None) -> Package:
    """Undo the caller's latest change that still stands."""
    with session.edit(number, who, seen) as (access, package):
        stored, history = package.stored, access.kept.cases.history(package.id)
        change = _to_undo(history, access.who)
        places = dict(values_at_places(stored.file))
        _refuse_changed_again(change, places, history)
        places |= {place: old for place, (old, _) in change.values.items()}
        before = with_values({}, {place: value for place, value in places.items() if value is not None})
        case = Package(evolve(stored, file=before), access.office).typed
        return save_change(access, package, session.now(), case, undoes=change.revision)


def issue_paper(
    session: Session,
    number: int | str,
    who: str,
    paper: str,
    seen: int | None = None,
    *,
    confirmed_date: str | None = None,
) -> Paper:
    """Issue a paper, and record it unless it was issued before.

    A doubtful date is refused unless it is ``confirmed_date``; with None it only gets a warning.
    """
    with session.edit(number, who, seen) as (access, package):
        kept, note = access.kept, access.authorize_issue(package, paper)
        left, today = kept.numbers.issued_in(package.id), session.now().date()
        (made,) = package.prepared.issue(["{}.{}".format(*paper_named(paper))], kept.numbers, today=today)
        if made.dibuat_ulang:
            raise InputError([describe_missing_original(made.id)])
        if kept.numbers.issued_in(package.id) != left:
            if confirmed_date is not None:
                require_confirmed_date(made, package.typed, today, confirmed_date)
            dated = fix_planned_days(package, *paper_named(paper))
            kept.cases.change(package.stored, dated, access.who, session.now(), issued=paper, **note)
        return made


def move_to_current_rules(
    session: Session, number: int | str, who: str, reason: str, seen: int | None, to: str | None
) -> Package:
    """Pin a package to the office's current rules, which must still have the digest ``to``."""
    reason = require_reason(reason)
    with session.edit(number, who, seen) as (access, package):
        rules = access.office.pins.validate_current()
        if to not in (None, rules.digest):
            raise StaleError
        if package.stored.rules == rules.digest:
            return access.view(package)
        impact = preview_impact(package, access.office)
        if impact.obstacles:
            raise InputError(impact.obstacles)
        access.kept.snapshots.pin(package.id, rules)
        moved, duty = (
            Package(evolve(package.stored, rules=rules.digest), access.office),
            "memindahkan paket ke aturan baru",
        )
        return session.record_act(
            access, moved, MOVED, impact.summarize(), duty=duty, reason=reason, case=impact.after.typed
        )


def _to_undo(history: Sequence[Change], who: str) -> Change:
    """How a package began, a paper that left, and all before a new round or other rules are not taken back."""
    undone = {change.undoes for change in history}
    for change in history[:-1]:
        if change.act in (MOVED, *ROUND_ACTS):
            break
        if change.who == who and change.values and change.undoes is None and change.revision not in undone:
            return change
    raise InputError.of("belum ada yang dapat diurungkan", kode="tidak-ada-yang-diurungkan")


def _refuse_changed_again(change: Change, now: Mapping[str, Any], history: Sequence[Change]) -> None:
    """Raises InputError for the places of a change that say something else by now, with who changed them."""
    again = [place for place, (_, new) in change.values.items() if new != {} and now.get(place) != new]
    if again:
        by = {place: next(one.who for one in history if place in one.values) for place in again}
        raise InputError(
            Problem(f"{by[place]} sudah mengubahnya lagi, jadi tidak diurungkan", path=place, kode="sudah-berubah")
            for place in again
        )
