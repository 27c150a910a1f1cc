"""The firms of a walk: as many as it answered, passing and failing as it decided."""

from __future__ import annotations

from typing import Any

from tests.documents.papers.outcomes.walks import Walk

Firm = dict[str, Any]

_NAMES = ("Satu", "Dua", "Tiga", "Empat", "Lima")
_PASSING = {"hanya-satu": 1, "dua-harga-terendah": 2}
_TECHNICAL = {"gugur": "Spesifikasi teknis tidak memenuhi syarat", "tahap_gugur": "teknis"}
_UNQUALIFIED = "Izin usaha tidak sesuai"


def list_firms(walk: Walk) -> list[Firm]:
    """Return the ``penyedia`` of a walk's case."""
    if walk.story.sop == "registrasi-penyedia":
        return [_make_firm(1)]
    if walk.story.sop == "prakualifikasi":
        return _list_applicants(walk)
    if not walk.story.kind or walk.story.method == "swakelola":
        return []
    if walk.story.method in ("pengadaan-langsung", "penunjukan-langsung", "e-purchasing"):
        return _list_invited(walk)
    return _list_bidders(walk)


def find_price(firms: list[Firm]) -> int:
    """Return the price of the first bid that passed, or 0."""
    for firm in firms:
        bid = firm.get("penawaran")
        if bid and "gugur" not in bid:
            return bid.get("harga_negosiasi", bid["harga"])
    return 0


def _make_firm(number: int) -> Firm:
    name = _NAMES[number - 1]
    return {
        "nama": f"PT Contoh {name}",
        "npwp": f"{number:015}",
        "nib": f"{number:013}",
        "alamat": f"Jalan Rekaan Nomor {number}, Paringin",
        "pkp": True,
        "skala": "kecil",
        "wakil": {"nama": f"Nama Direktur {name}", "jabatan": "Direktur"},
    }


def _make_bidder(walk: Walk, number: int) -> Firm:
    price = walk.case.paket["hps"] * (94 + number) // 100
    firm = _make_firm(number)
    firm["penawaran"] = {"nomor": f"{number}/PNW", "harga": price}
    if walk.story.kind == "konsultansi":
        firm["penawaran"]["nilai_teknis"] = 90 - number
    return firm


def _negotiate(walk: Walk, firm: Firm) -> None:
    firm["penawaran"]["harga_negosiasi"] = walk.case.paket["hps"] * 94 // 100


def _list_applicants(walk: Walk) -> list[Firm]:
    firms = []
    for number in range(1, walk.get_answer("jumlah_peserta_perpanjangan", "jumlah_peserta") + 1):
        firm = _make_firm(number)
        if number <= walk.get_answer("jumlah_lulus", default=number):
            firm["kualifikasi"] = {"lulus": True}
            firm["pembuktian"] = {"sesuai": True}
        else:
            firm["kualifikasi"] = {"lulus": False, "alasan": _UNQUALIFIED}
        firms.append(firm)
    return firms


def _list_invited(walk: Walk) -> list[Firm]:
    """One firm for each round of a direct method."""
    firms = []
    for number, answer in enumerate(walk.case.fakta.get("hasil_penawaran", ("disepakati",)), 1):
        firm = _make_bidder(walk, number)
        if answer == "tidak-menawar":
            del firm["penawaran"]
        elif answer == "tidak-memenuhi-syarat":
            firm["penawaran"] |= _TECHNICAL
        elif answer == "tidak-sepakat":
            firm["penawaran"] |= {"gugur": "Negosiasi harga tidak mencapai kesepakatan", "tahap_gugur": "harga"}
        elif "hasil_penawaran" in walk.case.fakta:
            _negotiate(walk, firm)
            firm["penawaran"]["peringkat"] = 1
            firm["pembuktian"] = {"sesuai": True}
        firms.append(firm)
    return firms


def _list_bidders(walk: Walk) -> list[Firm]:
    count = walk.get_answer("jumlah_penawaran_perpanjangan", "jumlah_penawaran", default=3)
    firms = [_make_bidder(walk, number) for number in range(1, count + 1)]
    passing = _PASSING.get(walk.get_answer("penawaran_lulus"), count)
    for firm in firms[passing:]:
        firm["penawaran"] |= _TECHNICAL
    if walk.get_answer("pemilik_manfaat_sama"):
        for firm in firms[-2:]:
            firm["penawaran"] |= {"gugur": "Pemilik manfaatnya sama", "tahap_gugur": "kualifikasi"}
    if walk.get_answer("negosiasi_tercapai") or walk.get_answer("penawaran_lulus") == "hanya-satu":
        _negotiate(walk, firms[0])
    if walk.get_answer("sebab_gagal_tender_cepat") == "tidak-ada":
        firms[0]["pembuktian"] = {"sesuai": True}
    for rank, firm in enumerate(firms, 1):
        _apply_failure(walk, firm)
        if "gugur" not in firm["penawaran"]:
            firm["penawaran"]["peringkat"] = rank
    return firms


def _apply_failure(walk: Walk, firm: Firm) -> None:
    """Change a bid as the cause of a failed tender says of all bids."""
    bid = firm["penawaran"]
    cause = walk.get_answer("sebab_gagal")
    if cause == "tidak-ada-yang-lulus":
        bid |= _TECHNICAL
    if cause == "penawaran-di-atas-hps":
        bid |= {"harga": bid["harga"] * 11 // 10, "gugur": "Harga penawaran di atas HPS", "tahap_gugur": "harga"}
    if walk.get_answer("sebab_gagal_tender_cepat") == "tidak-ada-yang-lulus":
        bid |= {"gugur": _UNQUALIFIED, "tahap_gugur": "kualifikasi"}
        firm["pembuktian"] = {"sesuai": False, "alasan": _UNQUALIFIED}
