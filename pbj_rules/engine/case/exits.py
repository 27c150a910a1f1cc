"""Winners who leave before the contract, and the reserve who follows them. Leaving changes no result or rank."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any, Final, NamedTuple

from pbj_rules.engine.case.bids import find_winner, rank_bidders

EXIT: Final = "keluar"


class Succession(NamedTuple):
    """Who is to get the contract.

    Attributes:
        candidates: The indexes of the winner and its reserves, best first.
        days: For each of the first candidates who left, the day on which the next one took its place.
    """

    candidates: Sequence[int]
    days: Sequence[date]

    def get_candidate(self, left: int) -> int | None:
        """Return the index of the firm whose turn it is once so many have left; None if nobody remains."""
        return self.candidates[left] if left < len(self.candidates) else None

    @property
    def supplier(self) -> int | None:
        """The index of the best firm that has not left."""
        return self.get_candidate(len(self.days))


def has_exits(bidders: Sequence[Mapping[str, Any]]) -> bool:
    """Return whether anything is recorded about a bidder's leaving."""
    return any(bidder.get(EXIT) for bidder in bidders)


def get_exit_day(bidder: Mapping[str, Any]) -> date | None:
    """Return the day on which a bidder left."""
    day: date | None = (bidder.get(EXIT) or {}).get("tanggal")
    return day


def find_succession(
    bidders: Sequence[Mapping[str, Any]], signed: date | None = None, *, sole_bidder: bool = True
) -> Succession:
    """Return the succession among scored bidders. Nobody can leave after the contract is ``signed``."""
    winner = find_winner(bidders, sole_bidder=sole_bidder)
    if winner is None:
        return Succession((), ())
    candidates = [winner, *(index for _, index in rank_bidders(bidders) if index != winner)]
    days: list[date] = []
    for index in candidates:
        day = get_exit_day(bidders[index])
        if day is None or (signed is not None and day > signed):
            break
        days.append(max([day, *days]))  # a reserve may have left before its turn came
    return Succession(candidates, days)
