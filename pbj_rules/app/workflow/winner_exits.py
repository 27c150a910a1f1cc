"""A winner who leaves a stored package before its contract."""

from __future__ import annotations

from datetime import date

from attrs import evolve

from pbj_rules.app.packages.package import Package
from pbj_rules.engine.case.bids import find_screened
from pbj_rules.engine.case.exits import get_exit_day, has_exits
from pbj_rules.engine.case.model import Case
from pbj_rules.inputs.places import value_at, with_values
from pbj_rules.office.binding.verdicts import collect_screened
from pbj_rules.office.case_view import CaseView


def update_appointments(before: Package, case: Case) -> Case:
    """Add a draft appointment when the appointed firm leaves, and drop it when that record is taken back."""
    if not has_exits(case.penyedia) and not has_exits(before.file.get("penyedia") or ()):
        return case
    kind = before.office.templates.definitions.winner.appointment
    issued = [paper for paper in before.left if paper.letter.paper == kind]
    if not issued:
        return case
    last = max(reversed(issued), key=lambda paper: paper.letter.production)
    verdicts = last.values.verdicts if last.values else ()
    after = CaseView.of(before.office, case)
    bidders = evolve(after, typed=evolve(case, screened=collect_screened(before.left))).verdicts
    has_left = False
    for verdict, bidder in zip(bidders, case.penyedia, strict=False):
        then = find_screened(verdicts, bidder)
        if verdict.hasil == "keluar" and (then is None or then.hasil == "pemenang"):
            has_left |= last.letter.day <= (get_exit_day(bidder) or date.min)
    number = last.letter.production
    is_needed = has_left and any(verdict.hasil == "pemenang" for verdict in bidders)
    if is_needed == (after.count_papers(kind) > number):
        return case
    file = case.to_dict()
    if value_at(file, f"isian.{kind}") is None:
        file = with_values(file, {f"isian.{kind}": {}})
    place = f"isian.{kind}[{number + 1}]"
    if value_at(file, place):  # somebody has typed in it
        return case
    return before.office.engine.read(with_values(file, {place: {} if is_needed else None}))
