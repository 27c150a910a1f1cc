"""A RAB gives the same items by paste and by upload."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from pbj_rules.errors import InputError
from pbj_rules.importing.headings import Headings
from pbj_rules.importing.incoming import load_source, read_rows
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.targets import target_named
from pbj_rules.office.model import get_parts
from pbj_rules.values.formatting import angka
from tests.app.web.admin.imports import workbook
from tests.importing.bills import HEAD, HPS, INPUTS, OFFICE, ROW, SECTION, paste

DIG = ("Galian", "10 m3", 100_000, 1_000_000)


def upload(content):
    target, account = target_named(get_parts(OFFICE), HPS), Account()
    records = read_rows(target, Headings(None, target).find_tables(load_source(content), account), account)
    assert [fault for record in records for fault in record.faults] == []
    places = [column.place for column in target.columns if column.place != SECTION]
    rows = [tuple(record.value[place] for place in places if place in record.value) for record in records]
    return rows, " ".join(account.lines())


def read(text):
    rows, _ = upload(text.replace("|", "\t").encode())
    assert paste(text) == rows
    return rows


@pytest.mark.parametrize(
    ("name", "items"),
    [
        ("subtotal", [DIG, ("Urugan", "20 m3", 100_000, 2_000_000)]),
        ("baris-kosong", [("Galian", "10", 100_000), ("Urugan", "20", 100_000)]),
        ("dua-baris", [("Laptop\nRAM 16 GB", "2", 12_000_000), ("Printer", "1", 3_000_000)]),
        ("singkatan", [DIG]),
        ("satuan-dahulu", [("Galian", "10 m3", 1_000_000)]),
        ("koma-ribuan", [("Meja", "1200 unit", 1_500_000)]),
    ],
)
def test_ordinary_bills(name, items):
    assert read((INPUTS / f"hps-{name}.tsv").read_text("utf-8")) == items


def test_number_cells_keep_their_value():
    rows, account = upload((INPUTS / "hps-pecahan.xlsx").read_bytes())
    assert [str(row[2]) for row in rows] == ["962.13", "200000", "65000.50"]
    assert all(" " in row[1] for row in rows)
    assert "dibulatkan ke sen" in account


@pytest.mark.parametrize(
    "text",
    [
        "RAB\nPekerjaan|:|Jalan\n" + HEAD + "1|2|3|4|5|6=3x5\nI|PEKERJAAN TANAH\n" + ROW,
        "No|Uraian|Volume|Satuan|Harga|Jumlah\n||||Satuan (Rp)|Harga (Rp)\na|b|c|d|e|f = (c x e)\n" + ROW,
        "No|Uraian|Volume||Harga (Rp)|\n||Jumlah|Satuan|Satuan|Jumlah\n" + ROW,
        "No|Uraian|Rincian Perhitungan|||Jumlah\n||Volume|Satuan|Harga Satuan|\n" + ROW,
        "No|Nama Alat|Jumlah|Satuan|Harga|Jumlah\n" + ROW,
        "No|U R A I A N|Vol.||Harga Sat.|Total\n" + ROW,
        "Uraian||Vol|Sat|Harga Satuan||Jumlah\na.|Galian|10|m3|Rp|100.000|Rp|1.000.000",
        "Uraian|Vol|Sat|Harga Satuan|||Total\n|||Bahan|Upah|Jumlah\nGalian|10|m3|60.000|40.000|100.000|1.000.000",
        HEAD + ROW + "Total||10||100.000|1.000.000\n```",
        HEAD + "I|Pekerjaan Tanah||||1.000.000\n" + ROW,
        HEAD + "1|Pekerjaan Tanah||||1.000.000\n1." + ROW,
        HEAD + ROW + "|||||1.000.000\n|Total Tanah||||1.000.000\n||||Jumlah I|1.000.000",
        HEAD + ROW + "B|PPN|11|%|1.000.000|110.000\n|(C) Jumlah + PPN||||1.110.000\n|Dibulatkan||||1.100.000",
        HEAD + ROW + "|P P N 11 %||||110.000\n|PPN11%||||110.000\n|J U M L A H  I||||1.110.000",
        HEAD + ROW + "|Harga sebelum PPN||||1.000.000\n|PPN (11%)||||110.000\n|Nilai HPS||||1.110.000",
        HEAD + ROW + "|Nilai Fisik||||1.000.000\n|PPN||||110.000\n|Biaya Konstruksi||||1.110.000",
        HEAD + ROW + "Terbilang: satu juta\n|Mengetahui|||Paringin, 3 Maret 2026\n|Kepala|||PPK\n|NIP. 1|||NIP. 2",
        HEAD + ROW + "|Jumlah||||1.000.000\n|Kepala Dinas|||Konsultan Perencana\n|Nama Contoh|||Nama Lain",
    ],
)
def test_only_the_item_is_taken(text):
    assert read(text) == [DIG]


@pytest.mark.parametrize(
    ("row", "item"),
    [
        ("2|Total Station|1|unit|1.000.000|1.000.000", ("Total Station", "1 unit", 1_000_000, 1_000_000)),
        ("2|Total Station||||75.000.000", ("Total Station", 75_000_000)),
        ("2|Pajak kendaraan|1|tahun|500.000|", ("Pajak kendaraan", "1 tahun", 500_000)),
        ("II|MOBILISASI||||5.000.000", ("MOBILISASI", 5_000_000)),
        ("2|Mobilisasi||||1.000.000", ("Mobilisasi", 1_000_000)),
        ("2|Urugan|5|m3|2.000|=C3*E3", ("Urugan", "5 m3", 2000)),
        ("2|Urugan|5|m3||0", ("Urugan", "5 m3")),
    ],
)
def test_an_item_that_resembles_a_summary_is_kept(row, item):
    assert read(HEAD + ROW + row) == [DIG, item]


def test_lump_sums_with_a_total():
    text = 'Uraian|Jumlah\n"Laptop\nRAM 16 GB"|10.000.000\nPrinter|2.000.000\nTotal|12.000.000\n'
    assert read(text) == [("Laptop\nRAM 16 GB", 10_000_000), ("Printer", 2_000_000)]


def test_a_total_that_differs_from_the_items_is_reported():
    assert "periksa butirnya" in upload(HEAD + ROW + "|Jumlah||||1.500.000")[1]
    assert upload(HEAD + ROW + "|Jumlah||||1.000.000")[1].endswith("butir Rp1.000.000,00.")


@pytest.mark.parametrize(
    "text",
    [ROW, "Galian|m3|10|100.000|1.000.000", "Galian|10 m3|100.000|1.000.000", f"I|TANAH\n{ROW}|Jumlah||||1.000.000"],
)
def test_a_paste_without_headings_finds_its_columns(text):
    assert paste(text) == [DIG]


def test_a_pasted_column_keeps_its_gaps():
    assert paste("1.000\n\n3.000", cursor="harga_satuan") == [(1000,), (), (3000,)]


def test_a_bill_past_the_limit_is_refused():
    with pytest.raises(InputError, match=r"1\.000 baris"):
        paste(HEAD + ROW * 1001)


NAMES = st.sampled_from(["Total Station", 'Pipa 3/4"', "Besi; polos, 8 mm", "Satuan", "Jumlah titik", "2 pintu"])


@settings(max_examples=25, deadline=None, derandomize=True)
@given(st.lists(st.tuples(NAMES, st.integers(1, 999), st.integers(1, 10**9)), min_size=1), st.permutations(range(4)))
def test_clipboard_and_workbook_agree(items, order):
    rows = [("Uraian", "Vol", "Harga Satuan", "Sat"), *((*item, "bh") for item in items)]
    rows = [[row[at] for at in order] for row in rows]
    text = "\n".join("|".join(cell if isinstance(cell, str) else angka(cell) for cell in row) for row in rows)
    assert read(text) == upload(workbook(*rows))[0] == [(name, f"{count} bh", price) for name, count, price in items]
