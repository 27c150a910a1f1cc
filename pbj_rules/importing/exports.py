"""What the helper columns of SIRUP and SPSE exports mean for a row. Their places begin with `_` and are not stored."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from pbj_rules.tables.layout import Field
from pbj_rules.tables.vocabulary import matches
from pbj_rules.values.npwp import parse_npwp, restore_npwp

__all__ = [
    "BIDDER_HELPERS",
    "PACKAGE_HELPERS",
    "TENDER",
    "adjust_bidder",
    "adjust_package",
    "is_cancelled",
]

TENDER: Final = "_kode_tender"
PACKAGE_HELPERS: Final = (
    Field("_dihapus", title="dihapus dari RUP"),
    Field("_swakelola", title="tipe swakelola"),
    Field("_status", title="status tender"),
)
BIDDER_HELPERS: Final = (
    Field(TENDER, title="kode tender (penyaring)"),
    Field("_npwp_16", title="NPWP 16 angka"),
    Field("_pemenang", title="pemenang (peringkat 1)"),
)


def adjust_package(values: Mapping[str, Any], prefix: str = "") -> tuple[dict[str, Any], str]:
    """A package row without its helper columns, and the reason to skip it, if any. ``prefix`` leads each place."""
    package = {place: value for place, value in values.items() if not place.startswith(f"{prefix}_")}
    if f"{prefix}_swakelola" in values:
        package.setdefault(f"{prefix}metode_pemilihan", "Swakelola")
    return package, "sudah dihapus dari RUP" if matches("benar", values.get(f"{prefix}_dihapus", "")) else ""


def is_cancelled(values: Mapping[str, Any]) -> bool:
    """Whether a package row is a tender that failed or was cancelled."""
    return "_status" in values and matches("batal", values["_status"])


def adjust_bidder(values: Mapping[str, Any]) -> dict[str, Any]:
    """A bidder row without its helper columns. SPSE gives a price of 0 to firms that only registered."""
    bidder = {
        place: value
        for place, value in values.items()
        if not place.startswith("_") and not (place.startswith("penawaran.") and value == 0)
    }
    if parse_npwp(values.get("_npwp_16", "")):
        bidder.setdefault("npwp", restore_npwp(values["_npwp_16"]))
    if matches("benar", values.get("_pemenang", "")):
        bidder.setdefault("penawaran.peringkat", 1)
    return bidder
