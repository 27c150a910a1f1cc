"""What issued papers said of the bidders. The blacklist changes without any edit, and must not undo them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from pbj_rules.documents.fields.bid_results import is_passed
from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.engine.case.bids import ScreenedBidder, find_failure, find_screened
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.result import Peserta
from pbj_rules.engine.sanctions.screening import screen_bidders
from pbj_rules.office.binding.older_papers import infer_screened


def collect_screened(issued: Sequence[IssuedPaper]) -> tuple[ScreenedBidder, ...]:
    """Return the blacklist's part in the latest verdicts. ``issued``: oldest first."""
    for paper in reversed(issued):
        screened = select_screened(paper.values.verdicts if paper.values else ())
        if screened:
            return screened
    return infer_screened(issued)


def select_screened(verdicts: Sequence[Peserta]) -> tuple[ScreenedBidder, ...]:
    """Return the blacklist's part in some verdicts. It fails no sole supplier."""
    if len(verdicts) < 2:
        return ()
    bids = [verdict for verdict in verdicts if verdict.hasil != "tidak-menawar"]
    return tuple(ScreenedBidder(bid.nama, bid.npwp, bid.alasan if bid.daftar_hitam else "") for bid in bids)


def find_overturned(
    paper: IssuedPaper, issued: Sequence[IssuedPaper], now: tuple[ScreenedBidder, ...], case: Case
) -> dict[str, bool]:
    """Return, by place, whether a paper passed each firm that is ``now`` screened otherwise."""
    then = collect_screened(issued[: issued.index(paper) + 1])
    if then == now:
        return {}
    failed_by_hand = {find_screened(then, one) for one in case.penyedia if find_failure(one)}
    overturned = {}
    for number, bidder in enumerate(_list_bidders(paper), 1):
        old, new = find_screened(then, bidder), find_screened(now, bidder)
        if old is None or find_failure(bidder) or is_passed(bidder.get("penawaran", {})):
            continue  # the list did not decide its result
        if old not in failed_by_hand and bool(old.reason) != bool(new and new.reason):
            overturned[f"penyedia[{number}].penawaran.memenuhi"] = not old.reason
    return overturned


def _list_bidders(paper: IssuedPaper) -> Sequence[Mapping[str, Any]]:
    return (paper.values.stated.get("penyedia") if paper.values else None) or ()


def reopen_screened(screened: Sequence[ScreenedBidder], case: Case) -> tuple[ScreenedBidder, ...]:
    """Return the failures that a corrected evaluation keeps: those of which today's list says nothing certain.

    A newer list leaves out a sanction that has ended, and that does not revoke it.
    """
    failed = [one for one in screened if one.reason]
    if not failed:
        return ()
    decided = {find_screened(screened, match.firm) for match in screen_bidders(case) if match.is_listed is not None}
    return tuple(one for one in failed if one not in decided)
