"""Purchases by receipt and through the catalogue: routes, papers, amounts and checks."""

import io
import re

import docx
import pytest

from pbj_rules import Office, with_values
from pbj_rules.inputs.paper_keys import find_paper
from pbj_rules.runtime.resources import samples_directory
from tests.support.answering import refuse
from tests.support.yaml_files import load_yaml

OFFICE = Office.open()
DAYS = ("2020-06-02", "2022-07-04", "2025-04-30", "2026-10-05")
SHOP, RECEIPT = "pembelian-lengkap-nota-toko", "pembelian-lengkap-kuitansi"
SMALL_ORDER, LARGE_ORDER = "katalog-lengkap-tanpa-hps", "katalog-lengkap-berjaminan"


def make_case(day, metode, pagu):
    listed = metode == "e-purchasing"
    if day >= "2025-04-30":
        facts = {"katalog_elektronik": "tersedia" if listed else "tidak-tersedia"}
    else:
        facts = {"katalog_tercantum": True} if listed else {"kebutuhan_strategis": False}
    if listed:
        facts |= {"katalog_disepakati": True, "anggaran_tersedia": True, "hasil_sesuai": True}
    paket = {"jenis": "barang", "metode": metode, "pagu": pagu}
    return {"kasus": "uji", "sop": "proses-utama", "tanggal": day, "paket": paket, "fakta": facts}


def evaluate_around(day, metode, limit):
    return [OFFICE.engine.evaluate(make_case(day, metode, value)) for value in (limit, limit + 1)]


def load_sample(name, changes=None):
    case = load_yaml(next(samples_directory().glob(f"*/{name}.yaml")).read_text(encoding="utf-8"))
    for place, value in (changes or {}).items():
        *steps, last = place.split(".")
        part = case
        for step in steps:
            part = part[step]
        part[last] = value
    return case


def read_text(paper):
    return "".join(docx.Document(io.BytesIO(paper.content)).element.body.xpath(".//w:t/text()"))


def render_text(case, paper):
    return read_text(OFFICE.prepare(case).render([paper])[0])


@pytest.mark.parametrize("day", DAYS)
def test_each_limit_changes_the_route_one_rupiah_above_it(day):
    at, above = evaluate_around(day, "pengadaan-langsung", 10_000_000)
    assert (at.status, [one.id for one in at.dokumen]) == ("selesai", ["nota-pesanan", "bast-pembelian", "kuitansi"])
    assert above.dokumen[0].id == "hps"
    for metode, limit, row in (
        ("pengadaan-langsung", 50_000_000, "pengadaan-langsung/1"),
        ("e-purchasing", 200_000_000, "e-purchasing/7"),
        ("e-purchasing", 100_000_000_000, "e-purchasing/10"),
    ):
        assert [row in one.jalur for one in evaluate_around(day, metode, limit)] == [False, True]


@pytest.mark.parametrize("name", [SHOP, RECEIPT, SMALL_ORDER, LARGE_ORDER])
def test_complete_samples_are_final_without_findings_or_tender_wording(name):
    prepared = OFFICE.prepare(load_sample(name))
    assert not prepared.findings
    for paper in prepared.render(final=True):
        assert not re.findall("(?i)pokja|kelompok kerja|kuorum|sanggah|tender|sppbj", read_text(paper)), paper.name
    for draft in prepared.render():
        assert {place for check in draft.tak_terperiksa for place in check.kurang} <= {"daftar_hitam"}


def test_a_volume_without_a_number_asks_for_its_amount():
    row = {"uraian": "Alat tulis", "volume": "selusin", "harga_satuan": 10_000}
    case = load_sample(SHOP, {"isian.nota-pesanan.rincian": [row]})
    assert "[jumlah harga" in render_text(case, "nota-pesanan")
    row["jumlah"] = 120_000
    assert not OFFICE.prepare(case).findings
    assert "Diterima bersih:Rp120.000,00" in render_text(case, "kuitansi")


def test_taxes_and_stamp_follow_the_amount():
    small, large = (render_text(load_sample(name), "kuitansi") for name in (SHOP, RECEIPT))
    assert "Diterima bersih:Rp1.665.000,00" in small
    assert "bukti pembelian terlampir" in small
    assert "Diterima bersih:Rp19.700.000,00" in large
    assert ("meterai" in small, "meterai" in large) == (False, True)
    assert "Nama Bendahara Contoh" in large


@pytest.mark.parametrize(("day", "needed"), [("2025-04-29", False), ("2025-04-30", True)])
def test_a_large_order_needs_a_guarantee_since_2025(day, needed):
    case = make_case(day, "e-purchasing", 900_000_000) | {"isian": {"kontrak": {"nilai": 900_000_000}}}
    assert any("Rp45.000.000" in one.pesan for one in OFFICE.prepare(case).findings) == needed
    text = render_text(case, "surat-pesanan")
    assert ("menyerahkan jaminan pelaksanaan" in text) == needed
    assert "oleh Pejabat Pembuat Komitmen" in text


@pytest.mark.parametrize("name", [RECEIPT, SMALL_ORDER, LARGE_ORDER])
def test_the_schedule_dates_every_paper(name):
    case = load_sample(name, {"isian.jadwal": {}, "tanggal": "2026-10-07"})
    for entries in case["isian"].values():
        for key in ("tanggal", "mulai"):  # the supplier's letter keeps its date, which is never proposed
            entries.pop(key, None)
    prepared = OFFICE.prepare(case)
    assert not prepared.findings

    (guess,) = refuse(lambda: prepared.render(final=True))  # the day of the handover is only proposed
    handover = find_paper(guess.path)
    assert guess.kode == "belum-dipilih"
    assert handover.id in ("bast", "bast-pembelian")
    proposed = prepared.context(handover.name)["tanggal"]
    assert OFFICE.prepare(with_values(case, {guess.path: proposed})).render(final=True)


BLACKLIST = [
    {"nama": "CV Contoh Mebel", "npwp": "00.222.333.4-735.000", "mulai": "2026-01-05", "selesai": "2027-01-04"}
]


@pytest.mark.parametrize(
    ("name", "place", "value", "words"),
    [
        (SHOP, "paket.pagu", 1_664_999, "melebihi pagu"),
        (SHOP, "isian.nota-pesanan.nilai", 1_600_000, "berjumlah Rp1.665.000"),
        (SHOP, "isian.kuitansi.jumlah_pembayaran", 1_665_001, "melebihi nilai pesanan"),
        (SHOP, "isian.kuitansi.jumlah_pembayaran", 1_600_000, "potongan harga"),
        (SHOP, "isian.kuitansi.tanggal", "2026-12-01", "mendahului"),
        (RECEIPT, "isian.hps.tanggal", "2026-10-07", "mendahului"),
        (RECEIPT, "isian.nota-pesanan.rincian", [{"harga_satuan": 2_400_000}], "melebihi HPS"),
        (RECEIPT, "isian.nota-pesanan.rincian", [{"harga_satuan": 5_000_001}], "batas kuitansi"),
        (RECEIPT, "isian.nota-pesanan.rincian", [{"harga_satuan": 2_000, "jumlah": 2_000}], "= Rp20.000"),
        (RECEIPT, "daftar_hitam", BLACKLIST, "masih berlaku pada"),
        (LARGE_ORDER, "daftar_hitam", BLACKLIST, "masih berlaku pada"),
        (LARGE_ORDER, "isian.surat-pesanan.jaminan_nilai", 16_000_000, "yaitu Rp16.650.000"),
        (LARGE_ORDER, "isian.kontrak.nilai", 250_000_000, "yaitu Rp17.316.000"),
        (SMALL_ORDER, "isian.kontrak.nilai", 35_000_001, "melebihi pagu"),
        (SMALL_ORDER, "isian.surat-pesanan.produk", [{"asal": "dalam negeri", "tkdn": 425}], "paling tinggi 100%"),
    ],
)
def test_mistakes_are_found(name, place, value, words):
    assert words in " ".join(one.pesan for one in OFFICE.prepare(load_sample(name, {place: value})).findings)


def test_paying_a_whole_order_for_a_part_is_found():
    values = {"isian.bast-pembelian.rincian": [{"volume": "20 rim"}], "isian.kuitansi.jumlah_pembayaran": 1_665_000}
    assert "diterima, Rp1.110.000" in " ".join(one.pesan for one in OFFICE.prepare(load_sample(SHOP, values)).findings)
