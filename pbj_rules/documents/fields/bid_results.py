"""Writes each bidder's result into its bid, whichever record it comes from, so that formulas read one place."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from attrs import evolve

from pbj_rules.engine.case.bids import ORIGIN, QUALIFICATION, Failure, find_failure
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.sanctions.screening import screen_bidders

__all__ = ["find_evaluation_day", "mark_results"]


def find_evaluation_day(case: Case, papers: Sequence[str]) -> date:
    """Return the date of the first of these papers that has one, else the day of the case."""
    for paper in papers:
        given = case.isian.get(paper) or {}
        latest = given[-1] if isinstance(given, list | tuple) else given
        if isinstance(day := latest.get("tanggal"), date):
            return day
    return case.tanggal


def mark_results(case: Case, day: date, *, is_prequalified: bool) -> Case:
    """Return the case with `gugur` in each bid that a record fails, and `memenuhi` in each that one passes.

    ``day``: when the blacklist counts. A prequalification comes before the bids, so it passes none.
    """
    listed = _find_listed(case, day)
    bidders = []
    for number, bidder in enumerate(case.penyedia, 1):
        bid = bidder.get("penawaran")
        if bid and bid.get("gugur") is None:
            failure = find_failure(bidder, f"penyedia[{number}]") or listed.get(number)
            if failure is not None:
                bid = _mark_failed(bid, failure)
            elif _is_passed(bid) or (_is_qualified(bidder) and not is_prequalified):
                bid = {**bid, "memenuhi": True}
        bidders.append({**bidder, "penawaran": bid} if bid else bidder)
    return evolve(case, penyedia=tuple(bidders))


def _mark_failed(bid: Mapping[str, Any], failure: Failure) -> dict[str, Any]:
    marked = {**bid, "gugur": failure.reason, ORIGIN: failure.place}
    if failure.stage is not None:
        marked.setdefault("tahap_gugur", failure.stage)
    return marked


def _is_passed(bid: Mapping[str, Any]) -> bool:
    """Ranking a bid passes it too."""
    return bid.get("memenuhi") is True or bid.get("peringkat") is not None


def _is_qualified(bidder: Mapping[str, Any]) -> bool:
    return True in (bidder.get("kualifikasi", {}).get("lulus"), bidder.get("pembuktian", {}).get("sesuai"))


def _find_listed(case: Case, day: date) -> dict[int, Failure]:
    """Return the failures from the blacklist, by the bidder's number.

    A sole supplier, and a bid that somebody passed, are statements against the list: checks report those.
    """
    found: dict[int, Failure] = {}
    if len(case.penyedia) < 2:
        return found
    for match in screen_bidders(case):
        if match.is_listed and match.first <= day <= match.last and not _is_passed(match.firm.get("penawaran", {})):
            decree = f" (Keputusan Nomor {match.entry['nomor_sk']})" if "nomor_sk" in match.entry else ""
            reason = f"Sedang dikenai sanksi daftar hitam{decree}"
            found[match.bidder] = Failure(QUALIFICATION, reason, f"daftar_hitam[{match.number}]")
    return found
