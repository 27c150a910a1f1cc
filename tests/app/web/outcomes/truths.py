"""What the clerk knows about a walk: firms, prices and findings that agree with its answers. All of it is made up."""

from __future__ import annotations

import re
import zlib
from functools import cache
from typing import Any

from tests.app.web.outcomes.plans import Plan, spell
from tests.app.web.outcomes.stories import START

QUANTITY = 100
_ONE_SUPPLIER = ("pengadaan-langsung", "penunjukan-langsung", "e-purchasing")
_BY_KIND = {
    "jumlah": "1",
    "bilangan": "80",
    "ya-tidak": "ya",
    "ukuran": f"{QUANTITY} unit",
    "rupiah": "1.000.000",
    "npwp": "00.709.456.7-735.000",
}
_ALWAYS = {
    r"kode_rup": "61230001",
    r"kode_tender": "10040001000",
    r"sumber_dana": "APBD",
    r"kode_rekening": "5.2.02.05",
    r"tahun(_anggaran)?": START.year,
    r"masa_hari": 60,
    r"\.nib": "0000012345678",
    r"konsultansi_konstruksi": False,
    r"\.perorangan": False,
    r"\.penyanggah": "PT Rekaan B",
    r"katalog\.produk.*\.penyedia": "PT Rekaan A",
    r"^tempel:.*tim_pelaksana": "Nama\nPelaksana Rekaan",
    r"^tempel:.*kontrak-swakelola\.termin": "Pekerjaan dimulai\t40\nHasilnya diterima\t60",
    r"paket\.kelompok_kerja": "Pokja 1",
    r"\.jam": "10.00",
    r"rekening\.nomor": "1410002027",
    r"(surel|email)": "surat@rekaan.example",
    r"^tempel:.*pelaku_usaha": "PT Rekaan A\tJl. Rekaan 11\tSIKaP\tya\tsesuai",
}


@cache
def look_up(plan: Plan, place: str) -> str | None:
    """Return what is true at a place: None if any value of its kind will do, an empty text if there is none."""
    number = _find_number(place)
    if place.startswith("fakta."):
        fact = re.split(r"[.\[]", place)[1]
        answer = plan.get_answer(fact, visit=number)
        return None if answer is None else spell(answer)
    if re.match(r"penyedia\[\d+\]\.penawaran", place) and not _has_bid(plan, number):
        return ""
    truths = _describe_firm(plan, number) | _describe_prices(plan) | _describe_findings(plan, number) | _ALWAYS
    for ending, value in truths.items():
        if value is not None and re.search(f"{ending}$", place):
            return spell(value)
    return None


def invent_value(place: str, kind: str) -> str:
    """Return any value of a kind. Texts and NIPs differ by place, so that no two people are the same."""
    if kind == "nip":
        return f"198101012006011{zlib.crc32(place.encode()) % 1000:03}"
    if kind in _BY_KIND:
        return _BY_KIND[kind]
    if team := re.search(r"tim_(\w+)\[\d+\]\.nama$", place):
        return f"Anggota {team[1].title()}"
    words = re.findall(r"[a-z_]+|[0-9]+", place)
    return "-".join(["rekaan", *words[-2:]])


def name_firm(firm: int) -> str:
    return f"PT Rekaan {_letter(firm)}"


def _letter(number: int) -> str:
    return chr(ord("A") + number - 1)


def _find_number(place: str) -> int:
    """Return which firm, copy of a paper or visit of a question a place is about."""
    found = re.match(r"(?:penyedia|\w+\.[\w-]+)\[(\d+)\]", place)
    return int(found[1]) if found else 1


def _has_bid(plan: Plan, firm: int) -> bool:
    if plan.story.method in _ONE_SUPPLIER:  # each firm that is invited is one visit of the question
        return plan.get_answer("hasil_penawaran", visit=firm) != "tidak-menawar"
    return firm <= plan.get_answer("jumlah_penawaran_perpanjangan", "jumlah_penawaran", default=0)


def _find_failure(plan: Plan, firm: int) -> tuple[str | None, str | None]:
    """Return the stage at which a firm's bid fails, and why."""
    cause = plan.get_answer("sebab_gagal", "sebab_gagal_tender_cepat")
    passing = {"hanya-satu": 1, "dua-harga-terendah": 2}.get(plan.get_answer("penawaran_lulus"), firm)
    is_unfit = plan.get_answer("hasil_penawaran", visit=firm) == "tidak-memenuhi-syarat"
    if cause == "penawaran-di-atas-hps":
        return "harga", "harga di atas HPS"
    if plan.get_answer("pemilik_manfaat_sama") and firm > 1:
        return "kualifikasi", "pemilik manfaatnya sama"
    if cause == "tidak-ada-yang-lulus" or firm > passing or is_unfit:
        return "teknis", "spesifikasi tidak sesuai"
    return None, None


def _rank_firm(plan: Plan, firm: int) -> int:
    """The cheapest bid comes first. Of firms that are invited in turn, the one that agrees does."""
    first_result = plan.get_answer("hasil_penawaran", default="disepakati")
    if first_result == "disepakati":
        return firm
    return 1 if plan.get_answer("hasil_penawaran", visit=firm) == "disepakati" else 2


def _compute_bid(plan: Plan, firm: int) -> int:
    lowest = 900 if plan.get_answer("sebab_gagal") == "penawaran-di-atas-hps" else 840
    return plan.story.ceiling * (lowest + 10 * firm) // 1000


def _compute_agreed_price(plan: Plan) -> int:
    is_negotiated = plan.get_answer("negosiasi_tercapai") or plan.get_answer("penawaran_lulus") == "hanya-satu"
    return _compute_bid(plan, 1) - (10**6 if is_negotiated else 0)


def _describe_firm(plan: Plan, firm: int) -> dict[str, Any]:
    stage, reason = _find_failure(plan, firm)
    score = 95 - 5 * firm
    is_proven = firm <= plan.get_answer("jumlah_lulus", default=firm)
    return {
        r"^penyedia\[\d\]\.nama": name_firm(firm),
        r"^penyedia.*npwp": f"00.70{firm}.456.7-735.000",
        r"^penyedia.*alamat": f"Jl. Rekaan {10 + firm}",
        r"wakil\.nama": f"Wakil Rekaan {_letter(firm)}",
        r"penawaran\.harga": _compute_bid(plan, firm),
        r"penawaran\.memenuhi": stage is None,
        r"penawaran\.tahap_gugur": stage,
        r"penawaran\.gugur": reason,
        r"kualifikasi\.nilai": score,
        r"nilai_teknis": score if plan.story.kind == "konsultansi" else None,
        r"peringkat": "" if stage else _rank_firm(plan, firm),
        r"pembuktian\.sesuai": "" if stage == "kualifikasi" else is_proven,
        r"kualifikasi\.lulus": plan.get_answer("jumlah_lulus") != 0,
    }


def _describe_prices(plan: Plan) -> dict[str, Any]:
    story = plan.story
    agreed = _compute_agreed_price(plan)
    is_consultancy = story.kind == "konsultansi"
    # The papers of a consultancy start with several rows.
    negotiated_rows, estimated_rows = (2, 3) if is_consultancy else (1, 1)
    has_three_items = is_consultancy and story.method in _ONE_SUPPLIER  # the contract takes them from the HPS
    goods = f"Uraian\tKuantitas\tSatuan\tHarga satuan\nPekerjaan\t{QUANTITY}\tunit\t{agreed // QUANTITY}"
    return {
        r"harga_negosiasi": agreed,
        r"negosiasi.*semula": _compute_bid(plan, 1) // negotiated_rows,
        r"negosiasi.*menjadi": agreed // negotiated_rows,
        r"nilai_rab": story.ceiling * 9 // 10,
        r"paket\.hps": story.estimate,
        r"hps\.rincian.*harga_satuan": story.net_estimate // QUANTITY // estimated_rows,
        r"kontrak\.barang\[[12]\]\.harga_satuan": agreed // QUANTITY // 4 if has_three_items else None,
        r"kontrak\.barang\[3\]\.harga_satuan": agreed // QUANTITY // 2 if has_three_items else None,
        r"kak-swakelola.*harga_satuan": story.net_estimate // QUANTITY,
        r"(harga_satuan|\]\.harga)": agreed // QUANTITY,
        r"surat-pesanan\.jaminan_nilai": agreed * 5 // 100,
        r"^tempel:.*kontrak\.barang": goods,
        r"metode_evaluasi": "Kualitas" if is_consultancy else "Harga terendah",
    }


def _describe_findings(plan: Plan, visit: int) -> dict[str, Any]:
    """Return what the checklists and replies must say to agree with the answers."""
    # With one supplier, only the review that passes has minutes.
    is_complete = plan.story.method in _ONE_SUPPLIER or plan.get_answer("dokumen_lengkap", visit=visit)
    return {
        r"surat-pesanan\.pelaksana": plan.story.buyer or None,
        r"surat-pesanan\.cara_pembelian": "mini kompetisi" if plan.story.buyer else None,
        r"laporan-swakelola.*\.kemajuan": 100 if plan.get_answer("swakelola_selesai", visit=visit) else 60,
        r"jawaban-sanggah\..*benar": plan.get_answer("sanggah_diterima"),
        r"sanggah-banding.*benar": plan.get_answer("sanggah_banding") == "diterima",
        r"sanggah-kualifikasi.*benar": plan.get_answer("sanggah_kualifikasi") == "diterima",
        r"ba-pemeriksaan-hasil.*\.sesuai": plan.get_answer("hasil_sesuai", visit=visit),
        r"ba-reviu-dpp.*reviu\[1\]\.sesuai": is_complete,
        r"keputusan-reviu-hasil.*reviu\[1\]\.sesuai": plan.get_answer("hasil_disetujui"),
        r"administratif.*\[1\]\.(ada|sesuai)": plan.get_answer("administrasi_sesuai", visit=visit),
        r"\.pelaku_usaha": bool(plan.get_answer("jumlah_pelaku_usaha_memenuhi")),
        r"checklist-berkas-auditor.*formulir\.ada": plan.get_answer("berkas_lengkap", visit=visit),
        r"checklist-penyedia.*akta\.sesuai_asli": plan.get_answer("berkas_sesuai", visit=visit),
    }
