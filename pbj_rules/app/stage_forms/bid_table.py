"""The bidders on a stage's form: a row for each, and the table that asks for their results."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.documents.fields.bid_results import is_carried_over
from pbj_rules.engine.case.bids import ORIGIN, PASSED_OVER, choose_price, find_failure
from pbj_rules.inputs.places import value_at
from pbj_rules.values.formatting import rupiah

__all__ = ["NOT_EVALUATED", "BidRow", "list_bid_rows", "spread_over_bidders"]

NOT_EVALUATED: Final = "tidak-dievaluasi"  # the third choice of a result, stored as `dievaluasi: tidak`
_BIDDERS: Final = "penyedia"
_MOST_NEW_BIDDERS: Final = 20
_BID_COLUMNS: Final = ("penawaran.harga", "penawaran.nomor", "penawaran.tanggal")


@frozen
class BidRow:
    """A bidder's line.

    Attributes:
        texts: By place, what its three inputs say: result, stage and reason. Empty if ``origin`` settles the result.
        origin: The place of another record that fails the bidder, for ``reason``.
        is_passed_over: Without a result, it is proposed to be not evaluated.
        place: Of the bidder.
    """

    name: str
    price: str
    texts: Mapping[str, str]
    origin: str = ""
    reason: str = ""
    is_passed_over: bool = False
    place: str = ""

    @property
    def is_running(self) -> bool:
        """Whether the bidder may still win."""
        result = next(iter(self.texts.values()), "tidak")
        return result == "ya" or not (result or self.is_passed_over)


def list_bid_rows(package: Package) -> tuple[BidRow, ...]:
    """Return a row for each bidder that has a bid."""
    templates = package.office.templates
    case = evolve(package.case, screened=package.corrected.typed.screened)
    rows = []
    for number, bidder in enumerate(package.prepared.profile.score_bids(case).case.penyedia, 1):
        if bid := bidder.get("penawaran"):
            price = bid.get(choose_price(bid, templates.definitions.prices.evaluated))
            name = bidder.get("nama") or f"Penyedia ke-{number}"
            typed = package.case.penyedia[number - 1]["penawaran"]
            place = f"{_BIDDERS}[{number}]"
            row = _build_row(name, "" if price is None else rupiah(price), place, bid, typed)
            rows.append(evolve(row, place=place))
    return tuple(rows)


def _build_row(name: str, price: str, path: str, bid: Mapping[str, Any], typed: Mapping[str, Any]) -> BidRow:
    place = f"{path}.penawaran"
    if not bid.get(ORIGIN, place).startswith(place):
        return BidRow(name, price, {}, bid[ORIGIN], bid["gugur"])
    result = "ya" if bid.get("memenuhi") else ""
    if typed.get("dievaluasi") is False:
        result = NOT_EVALUATED
    if bid.get("gugur") is not None:
        result = "tidak"
    reason = typed.get("gugur") if ORIGIN in bid and not is_carried_over(bid) else bid.get("gugur")
    texts = {"memenuhi": result, "tahap_gugur": bid.get("tahap_gugur") or "", "gugur": reason or ""}
    return BidRow(
        name, price, {f"{place}.{key}": text for key, text in texts.items()}, is_passed_over=PASSED_OVER in bid
    )


def spread_over_bidders(
    package: Package, places: Sequence[str], *, asks_results: bool, is_decided: bool
) -> Iterator[str]:
    """Yield the blanks, with a row for each bidder who was counted in an answer and has no name yet.

    A value that any one bidder must have, such as the winner's rank, is offered for each who has not failed.
    ``is_decided``: every bidder has a result.
    """
    case, counts = package.typed, package.office.templates.definitions.known.counts
    answered = {counts[fact]: answers[-1] for fact, answers in case.fakta.items() if fact in counts and answers}
    count = min(max(answered.values(), default=0), _MOST_NEW_BIDDERS)
    bidders = list(case.penyedia) or [{}]
    if f"{_BIDDERS}[{len(bidders) + 1}].nama" in places:  # the next firm that is invited
        bidders.append({})
    for place in places:
        if not place.startswith(_BIDDERS):
            yield place
        elif (count > 1 and not case.penyedia) or (not is_decided and ".pembuktian" in place):
            continue  # these are the winner's, and nobody has won yet
        elif place.startswith(f"{_BIDDERS}."):
            passed = (at for at, one in enumerate(bidders, 1) if find_failure(one) is None)
            yield from (place.replace(_BIDDERS, f"{_BIDDERS}[{at}]", 1) for at in passed)
        else:
            yield place
    if is_decided and (asks_results or any(".pembuktian" in place for place in places)):
        yield from _list_missing_proofs(package)
    if asks_results or any(place.startswith(_BIDDERS) for place in places):
        columns = ("nama", "npwp", *(_BID_COLUMNS if "penawaran" in answered else ()))
        columns += tuple(at.partition(".")[2] for at in places if at.startswith(f"{_BIDDERS}[1].kualifikasi."))
        for number, bidder in enumerate(bidders + [{}] * (count - len(bidders)), 1):
            yield from (f"{_BIDDERS}[{number}].{name}" for name in columns if "nama" not in bidder)


def _list_missing_proofs(package: Package) -> Iterator[str]:
    """Yield the proofs of qualification that a finding asks for. No paper has a blank for those of the reserves."""
    for finding in package.findings:
        for place in finding.tempat:
            if ".pembuktian." in place and value_at(package.stored.file, place) is None:
                yield place
