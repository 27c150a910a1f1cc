"""Ranking, winner and valid price: the one implementation behind rules, papers and checks."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

__all__ = ["choose_price", "find_winner", "rank_bidders"]


def rank_bidders(bidders: Sequence[Mapping[str, Any]]) -> list[tuple[int, int]]:
    """Return rank and index of every ranked bidder whose bid did not fail, best first."""
    bids = enumerate(bidder.get("penawaran", {}) for bidder in bidders)
    return sorted((bid["peringkat"], index) for index, bid in bids if bid.get("peringkat") and bid.get("gugur") is None)


def find_winner(bidders: Sequence[Mapping[str, Any]], *, sole_bidder: bool) -> int | None:
    """Return the index of the winner among the bidders of a scored case, or None while there is none."""
    ranked = rank_bidders(bidders)
    if ranked and ranked[0][0] == 1:
        return ranked[0][1]
    alone = len(bidders) == 1 and bidders[0].get("penawaran", {}).get("gugur") is None
    return 0 if alone and sole_bidder else None


def choose_price(bid: Mapping[str, Any], precedence: Sequence[str]) -> str:
    """Return the key of the first price that the bid has, else the last key."""
    return next((key for key in precedence if bid.get(key) is not None), precedence[-1])
