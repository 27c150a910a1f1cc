"""Makes a walk into a case whose drafts have no blank."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from pbj_rules.documents.papers.rendering import Rendered
from pbj_rules.inputs.places import with_values
from pbj_rules.office.prepared import PreparedCase
from tests.documents.papers.outcomes.bidders import find_price, list_firms
from tests.documents.papers.outcomes.choosing import FIELDS, list_papers
from tests.documents.papers.outcomes.entries import ENTRIES, invent_value, substitute, type_paper
from tests.documents.papers.outcomes.walks import OFFICE, Walk
from tests.support.internals import get_view

_MOST_ROUNDS = 5  # filling one blank can show another
_UNITS = 4  # of the one item that every package buys


def compose_case(walk: Walk) -> tuple[dict[str, Any], PreparedCase]:
    """Return the filled case of a walk, and the same prepared. A blank that cannot be filled stays."""
    case = _type_case(walk)
    prepared = OFFICE.prepare(case)
    for _ in range(_MOST_ROUNDS):
        values = _fill_blanks(get_view(prepared).drafts, walk)
        if not values:
            break
        case = with_values(case, values)
        prepared = OFFICE.prepare(case)
    return case, prepared


def _type_case(walk: Walk) -> dict[str, Any]:
    case = walk.case.to_dict()
    day = walk.get_answer("tanggal_pengumuman", default=walk.case.tanggal)
    case["tanggal"] = day
    case["paket"] = _describe_package(walk)
    case["pejabat"] = ENTRIES["officials"]
    case["penyedia"] = list_firms(walk)
    case["isian"] = _type_papers(walk)
    case["alasan"] = ENTRIES["reasons"]
    price = find_price(case["penyedia"])
    amounts = {
        "item": case["paket"].get("nama"),
        "estimate": case["paket"].get("hps"),
        "unit_estimate": walk.story.net_estimate // _UNITS,
        "offer": price * 95 // 94,  # before a negotiation
        "price": price,
        "unit_price": price // _UNITS,
        "bond": price // 20,
    }
    return substitute(case, amounts)


def _describe_package(walk: Walk) -> dict[str, Any]:
    package = walk.story.start_case(walk.law)["paket"]
    package["tahun_anggaran"] = walk.case.tanggal.year
    if not walk.story.kind:
        return package
    if not walk.story.method:
        package["metode_pemilihan"] = "Seleksi" if walk.story.kind == "konsultansi" else "Tender"
    return package | ENTRIES["package"] | ENTRIES["package_by_kind"][walk.story.kind]


def _type_papers(walk: Walk) -> dict[str, Any]:
    isian: dict[str, Any] = {"jadwal": {}}
    typed_before = walk.story.start_case(walk.law).get("isian", {})
    for paper in list_papers(walk):
        typed = type_paper(paper) | typed_before.get(paper.id, {})
        if paper.id in FIELDS.shared:
            isian[paper.id] = typed
        else:
            isian.setdefault(paper.id, []).append(typed)
        for name in ENTRIES["shared_by"].get(paper.id, ()):
            isian.setdefault(name, ENTRIES["usual"][name])
    for order, document in enumerate(walk.result.dokumen, 1):
        if document.id in FIELDS.cited and document.salinan_dari is None:  # made elsewhere, and only cited here
            isian.setdefault(document.id, []).append({"nomor": f"600/{order}/CONTOH"})
    if not walk.story.method and walk.story.kind:
        method = isian.setdefault("penetapan-metode", [{}])[0]
        method |= ENTRIES["evaluation"][walk.story.kind]
    return isian


def _fill_blanks(drafts: Iterable[Rendered], walk: Walk) -> dict[str, Any]:
    """Return a value for each blank, by place. A missing date is that of the paper; a bid is a paper older."""
    values: dict[str, Any] = {}
    day = walk.case.tanggal
    for draft in drafts:
        day_before, day = day, draft.day or day
        for place in draft.kosong:
            value = invent_value(place, day_before if place.startswith("penyedia") else day)
            if value is not None and not any(_overlap(place, other) for other in values):
                values[place] = value
    return values


def _overlap(place: str, other: str) -> bool:
    shorter, longer = sorted((place, other), key=len)
    return longer == shorter or longer.startswith((f"{shorter}.", f"{shorter}["))
