"""What the recap says of a payment for the tax deposit: the way of payment, bases, rates, and corrections."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal
from typing import Any, Final

from pbj_rules.app.records.recap_model import CHANGED_AMOUNTS
from pbj_rules.store.package_list.summaries import from_sen
from pbj_rules.store.payments.queries import PaymentRow

__all__ = ["describe_correction", "describe_taxes", "recover_details"]

_ROUNDING: Final = 100  # rupiah; a paper takes a typed tax this close for the calculated one


def describe_taxes(row: PaymentRow) -> dict[str, Any]:
    """Return the tax details of a `RecapEntry`."""
    details = row.details or {}
    parts_pph = row.parts_pph or 0
    taxes = (
        ("dasar_ppn", "ppn_persen", row.ppn),
        ("dasar_pph", "pph_persen", (row.pph or 0) - parts_pph),
        ("dasar_pph_bahan", "pph_bahan_persen", parts_pph),
    )
    described: dict[str, Any] = {"cara_pembayaran": details.get("cara_pembayaran")}
    for base_name, rate_name, sen in taxes:
        if not sen:
            continue
        base, rate = _read_number(details, base_name), _read_number(details, rate_name)
        described[base_name] = base
        if base is not None and rate is not None and abs(Decimal(base) * rate - sen) <= _ROUNDING * 100:
            described[rate_name] = rate
    for name in ("ppnbm", "pajak_daerah"):
        described[name] = _read_number(details, name)
    return described


def describe_correction(row: PaymentRow, number: str, *earlier: int | None) -> dict[str, Any]:
    """Return what a correction replaces. ``earlier``: that paper's gross amount, PPN and PPh in sen."""
    differences = {}
    for name, now, before in zip(CHANGED_AMOUNTS, (row.gross, row.ppn, row.pph), earlier, strict=True):
        if now is not None and before is not None:
            differences[name] = from_sen(now - before)
    return {"koreksi_atas": number, "selisih": differences}


def recover_details(row: PaymentRow, variables: Mapping[str, str], values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the details of a payment from before version 12, from the ``values`` that were stored with its paper."""
    details = {name: values[variable] for name, variable in variables.items() if values.get(variable) is not None}
    if "dasar_pph" in details and row.ppn:  # the base of the PPN was not stored, but its parts were
        base = details["dasar_pph"] + details.get("dasar_pph_bahan", 0) + details.get("pajak_daerah", 0)
        details["dasar_ppn"] = base
        if base:
            details["ppn_persen"] = round(Decimal(row.ppn) / base, 2)
    if row.parts_pph and details.get("dasar_pph_bahan"):
        details["pph_bahan_persen"] = round(Decimal(row.parts_pph) / details["dasar_pph_bahan"], 2)
    return details


def _read_number(details: Mapping[str, str], name: str) -> int | Decimal | None:
    if name not in details:
        return None
    number = Decimal(details[name])
    return number.normalize() if number % 1 else int(number)
