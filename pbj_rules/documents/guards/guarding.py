"""Runs the guard of each value's type over a case."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from typing import Any, Final

from attrs import frozen

from pbj_rules.documents.fields.declared import Entry
from pbj_rules.documents.fields.guard_terms import GuardTerms, is_named
from pbj_rules.documents.guards.amounts import doubt_amounts
from pbj_rules.documents.guards.declared_values import DeclaredValue, Slip, StatedValues
from pbj_rules.documents.guards.distances import Course
from pbj_rules.documents.guards.order import doubt_before_case, doubt_precedence, doubt_steps
from pbj_rules.documents.guards.periods import doubt_periods, pair_periods
from pbj_rules.documents.guards.quantities import doubt_quantities
from pbj_rules.documents.guards.revocations import doubt_revocations
from pbj_rules.documents.guards.rows import doubt_rows
from pbj_rules.documents.guards.texts import TEXT_KINDS, doubt_text
from pbj_rules.documents.guards.unit_prices import doubt_unit_prices
from pbj_rules.engine.case.bids import find_failure
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.result import ODD_AMOUNT
from pbj_rules.inputs.paper_keys import PaperKey, find_paper
from pbj_rules.inputs.places import value_at

__all__ = ["CasePath", "find_slips", "list_plain_slips"]

_CASE_DAY: Final = Entry(name="tanggal", title="tanggal kasus", kind="tanggal")


@frozen
class CasePath:
    """What the guards of dates need to know of the way that a case took. A lone decision has none of it.

    Attributes:
        made: The kinds of paper that it makes.
        steps: Its papers, step by step, if no check of its rules compares those.
        closing: The papers that end it.
        changes_decision: Tests whether a decision would fall otherwise if a paper bore the day of the case.
        read: Gives what a paper prints for a name such as ``kontrak.selesai``.
    """

    made: Collection[str] = ()
    steps: Sequence[Sequence[PaperKey]] = ()
    closing: Collection[PaperKey] = ()
    changes_decision: Callable[[str], bool] = lambda _: False
    read: Callable[[str], Any] = lambda _: None


def find_slips(stated: StatedValues, case: Case, terms: GuardTerms, path: CasePath) -> list[Slip]:
    """Return the doubts about the values that a case states."""
    slips = list_plain_slips(stated, terms, case.paket.get("metode"), path.read)
    days = [day for day in stated.values if day.entry.kind == "tanggal" and not is_named(day.name, terms.exempt)]
    if days:
        slips += _keep_first(_doubt_days(days, case, terms, path))
    if case.daftar_hitam:
        slips += doubt_revocations(case)
    return [_spare_failed_bid(slip, case) for slip in slips]


def _spare_failed_bid(slip: Slip, case: Case) -> Slip:
    """A bid that failed may have had no price."""
    if slip.id != ODD_AMOUNT or not slip.is_certain or not slip.places[0].startswith("penyedia["):
        return slip
    bidder = value_at({"penyedia": case.penyedia}, slip.places[0].partition(".")[0])
    return slip._replace(is_certain=find_failure(bidder) is None)


def list_plain_slips(
    stated: StatedValues, terms: GuardTerms, method: str | None = None, read: Callable[[str], Any] = lambda _: None
) -> list[Slip]:
    """Return the doubts about all values but dates. ``method``: the package's. ``read``: as in `CasePath`."""
    slips, amounts, quantities = [], [], []
    for value in stated.values:
        if terms.exempt and is_named(value.name, terms.exempt):
            continue
        if value.entry.kind == "rupiah":
            amounts.append(value)
        elif value.entry.kind in TEXT_KINDS and (slip := doubt_text(value, terms)):
            slips.append(slip)
        elif value.entry.kind == "ukuran" or _is_counting(value, terms):
            quantities.append(value)
    if quantities:
        slips += doubt_quantities(quantities, stated.lists, terms.quantities, read)
    if amounts:
        slips += doubt_amounts(amounts, terms.amounts, method)
        if stated.lists:
            slips += doubt_unit_prices(amounts, stated.lists, terms.amounts, read)
    for listed in stated.lists:
        if not is_named(listed.name, terms.exempt):
            slips += doubt_rows(listed, terms, read)
    return slips


def _is_counting(value: DeclaredValue, terms: GuardTerms) -> bool:
    """A rule's own number may be signed on purpose."""
    is_number = value.entry.kind == "bilangan" and value.record.startswith("isian.")
    return is_number and is_named(value.name, terms.quantities.numbers)


def _doubt_days(days: Sequence[DeclaredValue], case: Case, terms: GuardTerms, path: CasePath) -> Iterator[Slip]:
    """The distance comes first, since it alone tells which of two dates is the wrong one."""
    start = DeclaredValue("", "tanggal", "tanggal", _CASE_DAY, case.tanggal, "")
    periods = pair_periods(days, terms.dates)
    papers = {}
    for day in days:
        if day.key == "tanggal" and day.name.count(".") == 1 and (key := find_paper(day.place)):
            papers[key] = day
    closing = [day.place for key, day in papers.items() if key in path.closing]

    yield from Course(start, days, periods, path.made, path.read, terms.dates, closing).doubt_days()
    yield from doubt_periods(periods)
    method = case.paket.get("metode") if len(case.penyedia) > 1 else None  # a sole firm has no later round
    yield from doubt_precedence(days, [rule for rule in terms.dates.order if method not in rule.excepted_methods])
    for key, day in papers.items():
        if day.value >= case.tanggal:
            continue
        if key in path.closing:
            yield doubt_before_case(day, start, "naskah itu mengakhirinya")
        elif path.changes_decision(key.id):
            yield doubt_before_case(day, start, "pada hari kasus mulai keputusannya lain")
    yield from doubt_steps([[papers[key] for key in step if key in papers] for step in path.steps])


def _keep_first(slips: Iterable[Slip]) -> list[Slip]:
    """A wrong date breaks several rules, and only the first is told."""
    kept: list[Slip] = []
    doubted: set[str] = set()
    for slip in slips:
        if doubted.isdisjoint(slip.places):
            kept.append(slip)
            doubted.add(slip.places[0])
    return kept
