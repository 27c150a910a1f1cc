"""Which tax fields a purchase shows, and whether the shop's remembered tax status still counts."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from pbj_rules.app.packages.package import Package
from pbj_rules.app.purchases.form import Form
from pbj_rules.documents.papers.sources import drop_blanks
from pbj_rules.inputs.places import value_at
from pbj_rules.office.purchase_terms import load_definition

__all__ = ["TAXES", "forget_status", "list_unconcerned"]

TAXES: Final = "pajak"
_PURCHASE: Final = "belanja"


def list_unconcerned(form: Form, package: Package | None) -> set[str]:
    """Return the tax fields that do not concern a purchase. ``package``: None while its kind is not chosen."""
    values = _read_purchase(package) if package else {}
    unconcerned = set()
    for box in load_definition()["bagian"][TAXES]:
        field = form.fields.get(box["tempat"])
        if field is None or field.text or field.is_missing:
            continue
        if not _concerns(box, values):
            unconcerned.add(field.place)
    return unconcerned


def _read_purchase(package: Package) -> dict[str, Any]:
    graph = package.prepared.papers.build_graph()
    if _PURCHASE not in graph.fields.shared:  # an office's own templates may lack it
        return {}
    node = graph.get_shared(_PURCHASE)
    boxes = load_definition()["bagian"][TAXES]
    names = {path.partition(".")[0] for box in boxes for path in box.get("untuk", ())}
    return {name: drop_blanks(node.read(name)) for name in names if name in node.names}


def _concerns(box: Mapping[str, Any], values: Mapping[str, Any]) -> bool:
    if not values:
        return bool(box.get("sejak_awal"))
    if "untuk" not in box:
        return False
    return all(value_at(values, path) == wanted for path, wanted in box["untuk"].items())


def forget_status(form: Form, shop: str, year: int) -> str:
    """Drop a remembered tax status that was typed over or no longer holds. Return the question to ask, if any.

    ``year``: that of the payment.
    """
    terms, place = load_definition()["status_pph"], f"{shop}.status_pph"
    status, _ = form.known.get(place, (None, ""))
    remembered_year, _ = form.known.pop(f"{place}_tahun", (year, ""))
    if status in (None, terms["biasa"]):
        return ""
    if status == terms["tanpa_npwp"] and form.get_text(f"{shop}.npwp"):
        del form.known[place]
        return ""
    if remembered_year >= year:
        return ""
    del form.known[place]
    return f"Pada {remembered_year}: {status}. Pilih yang berlaku pada {year}"
