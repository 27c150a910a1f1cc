"""Result, ranking, winner and valid price of bidders: the one implementation behind rules, papers and checks."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final, NamedTuple, Protocol, TypeVar

from pbj_rules.runtime.records import frozen
from pbj_rules.values.npwp import canonical_npwp

__all__ = [
    "AGREED",
    "ORIGIN",
    "PASSED_OVER",
    "QUALIFICATION",
    "UNAGREED",
    "Failure",
    "ScreenedBidder",
    "choose_price",
    "find_failed_invitation",
    "find_failure",
    "find_screened",
    "find_winner",
    "rank_bidders",
]

AGREED: Final = "disepakati"  # in one of several scored firms that were invited in turn: how its invitation ended
ORIGIN: Final = "asal_gugur"  # in a scored bid whose `gugur` nobody typed: the place of the record that fails it
PASSED_OVER: Final = "dilewati"  # in a scored bid that is only proposed to be "tidak dievaluasi"
QUALIFICATION: Final = "kualifikasi"
UNAGREED: Final = "undangan_gagal"  # in a scored firm without a typed rank whose invitation led to no agreement


@frozen
class Failure:
    """Why a bidder is out. ``stage``: None where nobody named it. ``place``: that of the record in the case file."""

    stage: str | None
    reason: str
    place: str


class ScreenedBidder(NamedTuple):
    """What the blacklist said of a firm when a paper was issued. ``reason``: why it failed; empty if it did not."""

    nama: str | None
    npwp: str | None
    reason: str


class _Firm(Protocol):
    @property
    def nama(self) -> str | None: ...
    @property
    def npwp(self) -> str | None: ...


_Record = TypeVar("_Record", bound=_Firm)


def find_screened(screened: Sequence[_Record], bidder: Mapping[str, Any]) -> _Record | None:
    """Return the record of a bidder, whose row, name or NPWP may have been corrected since."""
    if not screened:
        return None
    npwp = canonical_npwp(bidder.get("npwp", ""))
    same_npwp = [one for one in screened if npwp and canonical_npwp(one.npwp or "") == npwp]
    same_name = [one for one in screened if one.nama and one.nama == bidder.get("nama")]
    both = [one for one in same_npwp if one in same_name]
    return next(iter(both + same_npwp + same_name), None)


def find_failure(bidder: Mapping[str, Any], path: str = "penyedia") -> Failure | None:
    """Return the first record that fails the bidder at ``path``, or None if none does."""
    bid = bidder.get("penawaran") or {}
    qualification = bidder.get("kualifikasi") or {}
    proof = bidder.get("pembuktian") or {}
    if bid.get("gugur") is not None:
        return Failure(bid.get("tahap_gugur"), bid["gugur"], bid.get(ORIGIN, f"{path}.penawaran.gugur"))
    if qualification.get("lulus") is False:
        reason = qualification.get("alasan") or "Tidak lulus evaluasi kualifikasi"
        return Failure(QUALIFICATION, reason, f"{path}.kualifikasi.lulus")
    if proof.get("sesuai") is False:
        reason = proof.get("alasan") or "Tidak lulus pembuktian kualifikasi"
        return Failure(QUALIFICATION, reason, f"{path}.pembuktian.sesuai")
    if bid.get("memenuhi") is False:
        return Failure(bid.get("tahap_gugur"), "Tidak lulus evaluasi penawaran", f"{path}.penawaran.memenuhi")
    return None


def find_failed_invitation(bidder: Mapping[str, Any], path: str = "penyedia") -> Failure | None:
    """Return the failure of a firm that no record fails, but with which nothing was agreed.

    It is no part of `find_failure`, since the evaluation that passed the firm stays true.
    """
    if not bidder.get(UNAGREED) or find_failure(bidder) is not None:
        return None
    return Failure(None, "Pemilihan dengannya gagal", f"{path}.penawaran.gugur")


def rank_bidders(bidders: Sequence[Mapping[str, Any]]) -> list[tuple[int, int]]:
    """Return rank and index of every ranked bidder that did not fail, best first."""
    ranked = []
    for index, bidder in enumerate(bidders):
        rank = bidder.get("penawaran", {}).get("peringkat")
        if rank and find_failure(bidder) is None:
            ranked.append((rank, index))
    return sorted(ranked)


def find_winner(bidders: Sequence[Mapping[str, Any]], *, sole_bidder: bool) -> int | None:
    """Return the index of the winner among the bidders of a scored case, or None while there is none."""
    ranked = rank_bidders(bidders)
    if ranked and ranked[0][0] == 1:
        return ranked[0][1]
    for index, bidder in enumerate(bidders):
        if bidder.get(AGREED) and find_failure(bidder) is None:
            return index
    alone = len(bidders) == 1 and find_failure(bidders[0]) is None
    return 0 if alone and sole_bidder else None


def choose_price(bid: Mapping[str, Any], precedence: Sequence[str]) -> str:
    """Return the key of the first price that the bid has, else the last key."""
    return next((key for key in precedence if bid.get(key) is not None), precedence[-1])
