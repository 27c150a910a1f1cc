"""Headings are found, rows classified and columns converted."""

import pickle
from datetime import date
from decimal import Decimal
from io import BytesIO

import pytest
from openpyxl import Workbook

from pbj_rules.errors import InputError
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.reader import find_tables
from pbj_rules.importing.tables.sources import open_source
from tests.importing.tables.layouts import LAYOUT, read


@pytest.mark.parametrize(
    "text",
    [
        "DAFTAR PAKET\nNama Paket;:;semua\n\nNo;Nama Paket;Pagu\n(1);(2);(3)\n1;Meja;2.400.000\n;Jumlah;2.400.000",
        "Nama;Nilai\nPaket;Pagu\nMeja;2400000",
        "Nama Paket;Pagu\n;(Rp juta)\nMeja;2,4",
        "Nama Paket;Nilai (Rp juta);\n;Pagu;HPS\nMeja;2,4;-",
        ";Nilai (Rp juta);\nNama Paket;Pagu;HPS\nMeja;2,4;-",
        "Satker;Dinas Contoh\nNo;Nama Paket;Pagu\n1;Meja;2400000",
        "Nama Paket;Satker;Pagu\nMeja;;2400000\nTotal;180000006;2400000",
        "Data;;Anggaran\nNo;Nama Paket;Pagu\n1;Meja;2400000",
        "(dalam ribuan rupiah)\nNama Paket;Pagu\nMeja;2400",
        "namaPaket;pagu_juta\nMeja;2,4\nnamaPaket;pagu_juta\nSumber: SIRUP;",
        "No;Nama Paket;Pagu\nI;DINAS CONTOH;\n1;Meja;2400000\n;Sub Total I;2400000\n;Mengetahui,;\n;Kepala Contoh;",
        "Nama Paket;Pagu\nMeja;2400000;\nTotal;=SUM(B2:B2);\n;Paringin, 3 Maret 2026\n;Kepala Contoh",
    ],
)
def test_only_the_data_row_is_read(text):
    assert read(text)[0] == [{"nama": "Meja", "pagu": 2_400_000}]


@pytest.mark.parametrize("name", ["Total Station", "Pajak Kendaraan", "Mengetahui Potensi Desa", "Paket", "Sumber Air"])
def test_a_name_that_resembles_a_label_is_data(name):
    assert read(f"Nama Paket;Pagu\n{name};5000")[0] == [{"nama": name, "pagu": 5000}]


def test_columns_are_read_as_a_whole():
    rows, account = read(
        "nama,tanggal,hps,jenis\nA1,6/1/2026,1399.61,Barang;Barang\nB1,6/15/2026,N/A,Jasa Konsultansi Perorangan"
    )
    assert rows == [
        {"nama": "A1", "tanggal": date(2026, 6, 1), "hps": Decimal("1399.61"), "jenis": "barang"},
        {"nama": "B1", "tanggal": date(2026, 6, 15), "jenis": "konsultansi"},
    ]
    assert "bulan/hari/tahun" in account.notes[0]


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("nama,pagu\nJalan,2,4 miliar", "selnya lebih banyak"),
        ("nama,pagu,hps\nMeja,5000,\nJalan,2,4 miliar,", "selnya lebih banyak"),
        ("nama,pagu,hps\nMeja,5000,4000\nnama,hps,pagu\nKursi,4000,5000", "tabel lain"),
    ],
)
def test_shifted_cells_are_refused(text, reason):
    assert reason in read(text)[0][-1]


@pytest.mark.parametrize(
    ("text", "reason"), [("", "judul kolom"), ("pagu;hps\n1;2", "`nama` belum ada"), ("nama;pagu;Pagu", "ada dua")]
)
def test_unusable_headings_are_an_error(text, reason):
    with pytest.raises(InputError, match=reason):
        read(text)


def test_a_cover_sheet_is_named_and_merged_names_are_filled():
    book, file = Workbook(), BytesIO()
    book.active.append(["Nama Paket", "semua"])
    sheet = book.create_sheet("Data")
    for row in (["Satker", "Nama Paket", "Pagu"], ["Dinas", "Meja", 5000], [None, "Kursi"]):
        sheet.append(row)
    sheet.merge_cells("A2:A3")
    sheet.merge_cells("C2:C3")
    book.save(file)
    rows, account = read(file.getvalue())
    assert rows[1:] == [{"perangkat_daerah": "Dinas", "nama": "Kursi"}]
    assert list(account.unread) == ["Sheet"]


def test_the_converter_survives_pickling():
    (table,) = find_tables(open_source("nama;Pagu (Rp juta)\nMeja;2"), LAYOUT, Account())
    converter = pickle.loads(pickle.dumps(table.converter))
    assert converter.convert(next(table.rows(Account()))).values["pagu"] == 2_000_000
