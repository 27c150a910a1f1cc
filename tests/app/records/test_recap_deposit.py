"""The recap has what the tax deposit and the year's end need."""

from decimal import Decimal
from io import BytesIO

import pytest
from attrs import evolve
from openpyxl import load_workbook

from tests.app.questions import CHANGED, issue_asked
from tests.app.records.purchases import buy
from tests.app.stage_forms.contract_stories import (
    RETENTION,
    begin_advanced,
    begin_instalments,
    begin_maintenance,
    retain_last,
)
from tests.app.workflow.money import NOW, WHO

HELD, OWED = "Retensi yang ditahan", "Utang penyedia"
# As in 0.10.0.
OLD_SHEETS = [
    "Pembayaran", "Per bulan", "Per perangkat daerah", "Per kode rekening", "Per penyedia", "PPh dan denda",
    "Keterangan",
]  # fmt: skip
OLD_COLUMNS = [
    "Tanggal", "Nomor", "Naskah", "Paket", "Perangkat daerah", "Kode rekening", "Penyedia", "NPWP", "Bruto", "PPN",
    "PPh", "Potongan lain", "Bersih", "Catatan", "Jenis PPh", "Denda dalam potongan lain",
]  # fmt: skip
OLD_KEYS = [
    "kasus", "nama_kasus", "paket", "naskah", "judul", "nomor", "tanggal", "perangkat_daerah", "kode_rekening",
    "penyedia", "npwp", "bruto", "ppn", "pph", "potongan_lain", "bersih", "catatan", "sebab", "jenis_pph", "denda",
    "pph_menurut_jenis",
]  # fmt: skip


@pytest.fixture
def desk(desk):
    return evolve(desk, now=lambda: NOW)


def read_sheet(desk, name, year=2026, **filters):
    titles, *rows = load_workbook(BytesIO(desk.recap.export(year, **filters)))[name].values
    return [dict(zip(titles, cells, strict=True)) for cells in rows]


def read_outstanding(desk, **filters):
    """Return the amounts of the one package by their titles, once the totals are seen to agree."""
    rows = read_sheet(desk, "Retensi dan utang", **filters)
    amounts = {row["Hal"]: row["Sisa"] for row in rows if row["Paket"]}
    assert [row["Sisa"] for row in rows if not row["Paket"]] == list(amounts.values())
    return amounts


def test_old_sheets_columns_and_keys_keep_their_places(desk):
    buy(desk)
    book = load_workbook(BytesIO(desk.recap.export(2026)))
    (entry,) = desk.recap.read(2026).to_dict()["pembayaran"]
    assert book.sheetnames == [*OLD_SHEETS, "Retensi dan utang"]
    assert [cell.value for cell in book.active[1]][: len(OLD_COLUMNS)] == OLD_COLUMNS
    assert list(entry)[: len(OLD_KEYS)] == OLD_KEYS


def test_a_receipt_gives_its_way_bases_and_rates(desk):
    buy(desk)
    (row,) = read_sheet(desk, "Pembayaran")
    assert (row["Cara pembayaran"], row["Pajak daerah dalam potongan lain"]) == ("UP", None)
    assert (row["Dasar PPN"], row["Tarif PPN (%)"], row["PPN"]) == (20_000_000, 11, 2_200_000)
    assert (row["Dasar PPh"], row["Tarif PPh (%)"], row["PPh"]) == (20_000_000, 1.5, 300_000)
    assert (row["Koreksi atas"], row["Selisih PPN"]) == (None, None)


def test_a_catered_meal_gives_its_regional_tax(desk):
    meal = {"paket.jenis": "jasa-lainnya", "isian.belanja.jenis": "jasa boga", "penyedia[1].perorangan": False}
    buy(desk, changes=meal | {"isian.kuitansi.pajak_daerah": 2_200_000}, issue=False)
    issue_asked(desk, 1, ["kuitansi"], "jenis-belanja-belum-dipastikan")  # the sample's HPS has PPN
    (row,) = read_sheet(desk, "Pembayaran")
    assert (row["Pajak daerah dalam potongan lain"], row["Potongan lain"]) == (2_200_000, 2_200_000)
    assert (row["Dasar PPN"], row["Tarif PPN (%)"], row["PPN"]) == (None, None, 0)
    assert (row["Dasar PPh"], row["Tarif PPh (%)"], row["PPh"]) == (20_000_000, 2, 400_000)


def test_regional_tax_beside_ppn_leaves_the_base_and_rate_of_the_ppn(desk):
    buy(desk, changes={"isian.kuitansi.pajak_daerah": 12_345})
    (entry,) = desk.recap.read(2026).pembayaran
    assert (entry.dasar_ppn, entry.ppn_persen, entry.ppn) == (20_000_000, 11, 2_200_000)


def test_base_and_rate_give_the_tax_of_an_advance_and_an_instalment(desk):
    begin_advanced(desk)
    advance, instalment = desk.recap.read(2024).pembayaran
    for entry in (advance, instalment):
        assert entry.cara_pembayaran == "LS"
        assert Decimal(entry.dasar_ppn) * entry.ppn_persen / 100 == entry.ppn
        assert Decimal(entry.dasar_pph) * entry.pph_persen / 100 == entry.pph


def test_a_correction_names_what_it_replaces_and_the_difference(desk):
    number = buy(desk)
    for price, change in [(1_998_000, (-2_220_000, -220_000, -30_000)), (2_109_000, (1_110_000, 110_000, 15_000))]:
        (before,) = desk.recap.read(2026).pembayaran
        desk.corrections.begin(number, WHO, "kuitansi", "Salah harga")
        desk.fill(number, WHO, {"isian.nota-pesanan.rincian[1].harga_satuan": price})
        issue_asked(desk, number, ["kuitansi"], CHANGED)

        (entry,) = desk.recap.read(2026).to_dict()["pembayaran"]
        (row,) = read_sheet(desk, "Pembayaran")
        assert entry["koreksi_atas"] == row["Koreksi atas"] == before.nomor
        assert entry["selisih"] == dict(zip(("bruto", "ppn", "pph"), change, strict=True))
        assert (row["Selisih bruto"], row["Selisih PPN"], row["Selisih PPh"]) == change


def test_retention_is_outstanding_before_the_handover(desk):
    works, _ = begin_instalments(desk)
    assert read_outstanding(desk) == {HELD: 17_760_000}
    assert read_outstanding(desk, perangkat_daerah="Dinas Pekerjaan Umum dan Penataan Ruang") == {}
    works.inspect("2024-06-24", 75)
    works.draft("ba-pembayaran", "2024-06-26", tagihan="T-2", tagihan_tanggal="2024-06-26")
    assert read_outstanding(desk) == {HELD: 17_760_000}
    works.issue("ba-pembayaran.2")
    assert read_outstanding(desk) == {HELD: 33_300_000}


@pytest.mark.parametrize("terms", [{}, retain_last(95)], ids=["withheld", "last instalment"])
def test_retention_is_outstanding_after_the_handover_until_it_is_paid(desk, terms):
    works = begin_maintenance(desk, **terms)
    assert read_outstanding(desk) == {HELD: RETENTION}
    works.hand_over_finally()
    assert read_outstanding(desk) == {HELD: RETENTION}
    works.pay("2025-02-05", tahun_beban=2025)
    assert read_outstanding(desk) == {}


def test_a_debt_is_outstanding_after_a_termination_until_it_is_deposited(desk):
    works = begin_advanced(desk)
    works.inspect("2024-06-24", 55)
    works.terminate()
    assert read_outstanding(desk)[OWED] == 8_880_000
    works.cash("2024-07-11", "pelaksanaan")
    works.pay("2024-07-15")
    assert read_outstanding(desk)[OWED] == 8_880_000
    works.fill({"isian.kontrak.disetor": 880_000})
    assert read_outstanding(desk)[OWED] == 8_000_000
    works.fill({"isian.kontrak.disetor": 8_880_000})
    assert OWED not in read_outstanding(desk)
