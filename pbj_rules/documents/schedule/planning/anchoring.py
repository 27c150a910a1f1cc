"""Compares the first date that a case states with the day that a plan would have proposed for it."""

from __future__ import annotations

from datetime import date
from typing import NamedTuple

from pbj_rules.documents.schedule.anchors import Anchor
from pbj_rules.documents.schedule.planning.model import ONE_DAY, Days, Progress, RowVisit, Terms
from pbj_rules.documents.schedule.planning.statements import Statement, find_edge, get_contract
from pbj_rules.engine.regulation.deadlines import Edge

__all__ = ["Proposal", "complete_proposal", "may_anchor", "measure_anchor"]


class Proposal(NamedTuple):
    """The days proposed for a row.

    Attributes:
        before: The day on which the rows before it ended, if known.
        is_in_contract: Whether the contract's end is known by then.
    """

    first: date
    last: date
    before: date | None
    is_in_contract: bool


def may_anchor(visit: RowVisit, statement: Statement) -> bool:
    """Return whether the case may state anything about a visit."""
    is_dated_by_papers = visit.timing.is_contract or bool(visit.timing.moments)
    return statement.is_recorded or statement.bid is not None or is_dated_by_papers


def complete_proposal(days: Days, progress: Progress) -> Proposal:
    """Return the proposed ``days`` of a row with any unknown day filled in, so that a stated date can be compared.

    The row then takes the day after the rows before it; if their end is unknown, the latest known end of any stage.
    """
    if days.first is not None:
        first = days.first
    elif progress.before is not None:
        first = progress.before + ONE_DAY
    else:
        first = max((stage.selesai for stage in progress.stages if stage.selesai), default=progress.start)
    return Proposal(first, days.last or first, progress.before, progress.contract_end is not None)


def measure_anchor(terms: Terms, visit: RowVisit, statement: Statement, proposal: Proposal) -> Anchor | None:
    """Return by how many working days the proposal for a row is late for its first stated date, and if that fits.

    That date is a bid's, else the row's start, else its paper's, else its end. None if the case states none of them.
    """
    if statement.bid is not None:
        return _measure_bid(terms, statement.bid, proposal)
    papers = terms.paper_days.get(visit.key, [])
    start = _find_start(terms, visit, statement, papers)
    if start is not None:
        return _judge_lateness(terms, _count_late(terms, start, proposal.first), papers, proposal)
    if papers:  # papers of a single day date the end of their row
        return _judge_lateness(terms, _count_late(terms, papers[0], proposal.last), papers, proposal)
    if statement.span.last is not None:
        return _measure_end(terms, statement.span.last, proposal)
    if visit.timing.is_contract:
        return _measure_contract(terms, visit, proposal)
    return None


def _measure_end(terms: Terms, end: date, proposal: Proposal) -> Anchor:
    """A stated end fits on any day from the proposed start on: it only changes the length of its stage."""
    return Anchor(_count_late(terms, end, proposal.last), fits=proposal.first <= end)


def _count_late(terms: Terms, stated: date, proposed: date) -> int:
    """Return by how many working days a proposed day follows the stated one; negative if it is earlier."""
    return terms.calendar.between(stated, proposed, working=True)


def _measure_bid(terms: Terms, bid: date, proposal: Proposal) -> Anchor:
    """A bid may come on any day from its invitation to the end of its row."""
    invited = proposal.before or proposal.first
    return Anchor(_count_late(terms, bid, proposal.last), fits=invited <= bid <= proposal.last)


def _find_start(terms: Terms, visit: RowVisit, statement: Statement, papers: list[date]) -> date | None:
    """Return the first day that the case states for a row, or None.

    Failing a stated start, the earliest paper gives it if the row's time runs from its paper or papers differ in date.
    Otherwise a single date marks the row's end.
    """
    start = statement.span.first or find_edge(terms.case, visit, Edge.FIRST)
    if start is not None or not papers:
        return start
    if visit.timing.time.opens or len(set(papers)) > 1:
        return min(papers)
    return None


def _judge_lateness(terms: Terms, late: int, papers: list[date], proposal: Proposal) -> Anchor:
    """Return the anchor of a date for which the proposal is so many days ``late``.

    It fits if it is the proposed day. So does a paper during the contract that is merely early: work that was
    finished ahead of time is no reason to start the whole plan earlier.
    """
    follows_start = bool(papers) and terms.case.tanggal <= min(papers)
    is_finished_early = proposal.is_in_contract and late > 0 and follows_start
    return Anchor(late, fits=late == 0 or is_finished_early)


def _measure_contract(terms: Terms, visit: RowVisit, proposal: Proposal) -> Anchor | None:
    """Return the anchor that the contract's stated end gives the row of the work; None if no end is stated.

    If its length is stated too, the two fix the start, and the plan must meet that to the working day.
    Otherwise the plan fits if the work is proposed to begin by that end.
    """
    contract = get_contract(terms.case)
    end = contract.get("selesai") or find_edge(terms.case, visit, Edge.LAST)
    if end is None:
        return None
    length = contract.get("masa_hari")
    if not length:
        return Anchor(_count_late(terms, end, proposal.first), fits=proposal.first <= end)
    work_start = end - (length - 1) * ONE_DAY
    # Day 1 of the contract is the eve of the row, as `DayCounter` counts it.
    late = _count_late(terms, work_start, proposal.first - ONE_DAY)
    return Anchor(late, fits=late == 0)
