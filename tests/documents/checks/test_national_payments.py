"""Swakelola's payments against its stages and budget year, and e-purchasing by the Pokja."""

import pytest

from pbj_rules import Desk
from pbj_rules.cli.init import write_office
from tests.documents.checks.packages import OFFICE, changed
from tests.documents.reading_word import whole_text

GROUP, OWN, ORDER = "swakelola-tipe-iv-lengkap", "swakelola-tipe-i-lengkap", "katalog-lengkap-berjaminan"
PAID, EARLY, LATE = "isian.pembayaran-swakelola", "swakelola-dana-mendahului-tahap", "swakelola-melewati-tahun-anggaran"
POKJA, WAY = {"isian.surat-pesanan.pelaksana": "pokja"}, "isian.surat-pesanan.cara_pembelian"


def read(case, kind):
    return [whole_text(paper.content) for paper in OFFICE.prepare(case).render([kind])]


@pytest.mark.parametrize(
    ("name", "change", "found"),
    [
        (GROUP, {f"{PAID}[1].jumlah": 140_000_000, f"{PAID}[2].jumlah": 0}, {EARLY: "periksa"}),
        (GROUP, {f"{PAID}[1].jumlah": 40_000_000, f"{PAID}[2].jumlah": 100_000_000}, {}),
        (GROUP, {"isian.kontrak-swakelola.termin": []}, {EARLY: "periksa"}),
        (GROUP, {"isian.kak-swakelola.selesai": "2027-02-26"}, {LATE: "periksa"}),
        (GROUP, {"isian.kak-swakelola.selesai": "2027-02-26", "paket.tahun_jamak": True}, {}),
        (GROUP, {f"{PAID}[3].tanggal": "2027-01-06"}, {}),  # money is paid back, not out
        (OWN, {f"{PAID}[1].tanggal": "2027-01-06"}, {LATE: "periksa"}),
        (ORDER, POKJA, {}),
        (ORDER, POKJA | {WAY: "mini kompetisi"}, {}),
        (ORDER, POKJA | {WAY: "pembelian langsung"}, {"pokja-membeli-langsung": "salah"}),
        (ORDER, {WAY: "mini kompetisi"}, {"mini-kompetisi-tanpa-pokja": "periksa"}),
        ("katalog-lengkap-tanpa-hps", {WAY: "mini kompetisi"}, {}),
    ],
)
def test_findings(name, change, found):
    assert {one.id: one.tingkat for one in OFFICE.check(changed(name, change))} == found


@pytest.mark.parametrize(("day", "buyer"), [("2025-04-30", "pokja"), ("2025-04-29", "ppk")])
def test_the_pokja_buys_from_the_catalogue_since_perpres_46_2025(day, buyer):
    case = changed(ORDER, POKJA, tanggal=day, regulasi="berlaku", fakta={})
    prepared = OFFICE.prepare(case)
    assert [one.nilai for one in prepared.result.keputusan if one.id == "pelaksana-pemilihan"] == [buyer]
    assert ("katalog-belum-oleh-pokja" in {one.id for one in prepared.findings}) is (buyer == "ppk")


def test_the_order_names_the_pokja():
    assert "Negosiasi, oleh Kelompok Kerja Pemilihan" in read(changed(ORDER, POKJA), "surat-pesanan")[0]


def test_a_swakelola_payment_has_its_year_its_checklist_and_no_negative_amount():
    first, second, last = read(changed(GROUP, {f"{PAID}[1].pajak": 90_000_000}), "pembayaran-swakelola")
    assert "Jumlah Diterima\n:\nRp0,00" in first
    assert "Tahun Anggaran\n:\n2026" in first
    attachments = ("Kontrak swakelola", "Permintaan dana", "Bukti belanja", "Kuitansi", "Bukti setor sisa")
    assert [[one in text for one in attachments] for text in (first, second, last)] == [
        [True, True, False, True, False],
        [True, True, True, True, False],
        [True, False, True, False, True],
    ]


def test_an_overspent_swakelola_report_prints_no_negative_amount():
    case = changed(GROUP, {"isian.laporan-swakelola[2].belanja[2].jumlah": 20_000_000})
    assert "Melampaui Anggaran\n:\nRp3.500.000,00" in read(case, "laporan-swakelola")[1]


def test_a_stored_order_is_handed_to_the_pokja(tmp_path):
    write_office(tmp_path / "kantor")
    desk = Desk.open(tmp_path / "kantor")
    desk.begin(changed(ORDER, {}).to_dict(), "Staf")
    result = desk.fill(1, "Staf", POKJA).result
    assert (result.status, "e-purchasing/6a" in result.jalur) == ("selesai", True)
