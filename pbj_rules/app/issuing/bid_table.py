"""The table that asks for each bidder's result before a paper records the evaluation."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from attrs import frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.documents.fields.scoring import scored
from pbj_rules.engine.case.bids import ORIGIN, choose_price
from pbj_rules.values.formatting import rupiah

__all__ = ["BidRow", "list_bid_rows"]


@frozen
class BidRow:
    """A bidder's line.

    Attributes:
        texts: By place, what its three inputs say: result, stage and reason. Empty if ``origin`` settles the result.
        origin: The place of another record that fails the bidder, for ``reason``.
    """

    name: str
    price: str
    texts: Mapping[str, str]
    origin: str = ""
    reason: str = ""


def list_bid_rows(package: Package) -> tuple[BidRow, ...]:
    """Return a row for each bidder that has a bid."""
    templates = package.office.templates
    rows = []
    for number, bidder in enumerate(scored(package.case, templates.fields).case.penyedia, 1):
        if bid := bidder.get("penawaran"):
            price = bid.get(choose_price(bid, templates.definitions.prices.evaluated))
            name = bidder.get("nama") or f"Penyedia ke-{number}"
            typed = package.case.penyedia[number - 1]["penawaran"]
            rows.append(_build_row(name, "" if price is None else rupiah(price), f"penyedia[{number}]", bid, typed))
    return tuple(rows)


def _build_row(name: str, price: str, path: str, bid: Mapping[str, Any], typed: Mapping[str, Any]) -> BidRow:
    place = f"{path}.penawaran"
    if not bid.get(ORIGIN, place).startswith(place):
        return BidRow(name, price, {}, bid[ORIGIN], bid["gugur"])
    result = "ya" if bid.get("memenuhi") else ""
    if bid.get("gugur") is not None:
        result = "tidak"
    reason = typed.get("gugur") if ORIGIN in bid else bid.get("gugur")
    texts = {"memenuhi": result, "tahap_gugur": bid.get("tahap_gugur") or "", "gugur": reason or ""}
    return BidRow(name, price, {f"{place}.{key}": text for key, text in texts.items()})
