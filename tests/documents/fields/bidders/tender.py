"""A road tender with five fictitious bidders, of which the cheapest is blacklisted."""

from functools import cache
from io import BytesIO
from pathlib import Path

import docx

from pbj_rules import Office
from pbj_rules.inputs.places import with_values
from tests.support.yaml_files import load_yaml

INPUTS = Path(__file__).parent / "inputs"
NAMES = ("PT Aspal Nusa", "CV Bina Jalan", "PT Batu Hitam Perkasa", "CV Delta Karya", "PT Eka Marga")
AWARD = ("ba-evaluasi", "bahp", "ba-penetapan-pemenang", "pengumuman-pemenang")
_LATER_FACTS = ("ada_sanggah", "sanggah_diterima", "sanggah_banding", "hasil_disetujui", "anggaran_tersedia")
_LATER_PAPERS = (
    "kontrak", "adendum-kontrak", "ba-uang-muka", "ba-pembayaran", "sppbj", "perhitungan-denda", "bast-pertama", "spmk",
    "jawaban-sanggah", "laporan-hasil-pemilihan", "tembusan-hasil", "keputusan-reviu-hasil", "ba-pemeriksaan-hasil",
)  # fmt: skip


@cache
def open_office():
    """Return the tender's office without a folder, so that nothing is numbered or kept."""
    return Office.open(profile=str(INPUTS / "profil.yaml"))


def load_tender(values=None):
    """Return the whole package, to its payment, changed by place."""
    return with_values(load_yaml((INPUTS / "tender.yaml").read_text("utf-8")), values or {})


def load_award(values=None):
    """Return the package as far as its winner's announcement. No bidder has a result, and each has an agent."""
    case = load_tender()
    for name in (*_LATER_FACTS, "hasil_sesuai"):
        del case["fakta"][name]
    for name in _LATER_PAPERS:
        del case["isian"][name]
    del case["sumber_daftar_hitam"]
    for number, kind in enumerate(("sk-pokja", "pengumuman-tender", "bapp", *AWARD, "ba-klarifikasi-negosiasi"), 1):
        case["isian"][kind]["nomor"] = f"027/{number}/2026"  # so that each can be issued alone
    for bidder in case["penyedia"]:
        bid = {key: value for key, value in bidder["penawaran"].items() if "gugur" not in key}
        bidder |= {"penawaran": bid, "wakil": {"nama": f"Direktur {bidder['nama'][3:]}", "jabatan": "Direktur"}}
        bidder.pop("kualifikasi", None)
        bidder.pop("pembuktian", None)
    return with_values(case, values or {})


def pass_bids(*numbers):
    """Return the values that state that those bids passed."""
    return {f"penyedia[{number}].penawaran.memenuhi": True for number in numbers}


def list_rows(paper):
    rows = (row for table in docx.Document(BytesIO(paper.content)).tables for row in table.rows)
    return [[cell.text.strip() for cell in row.cells] for row in rows]
