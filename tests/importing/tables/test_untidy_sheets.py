"""The account says what was done with hidden rows, stray cells and other sheets."""

from io import BytesIO
from zipfile import ZIP_BZIP2, ZipFile

import pytest
from openpyxl import Workbook

from pbj_rules import InputError
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.layout import Field, Layout
from pbj_rules.importing.tables.reader import find_tables
from pbj_rules.importing.tables.sources import open_source

LAYOUT = Layout.from_fields([Field("nama"), Field("kode"), Field("pagu", "rupiah")], {}, ("nama",))


def make_book(*rows):
    book = Workbook()
    for row in (("nama", "kode", "pagu"), *rows):
        book.active.append(row)
    return book


def read(book):
    book.save(file := BytesIO())
    (table,) = find_tables(open_source(file.getvalue()), LAYOUT, account := Account())
    return [tuple(one.values.values()) for one in table.records(account)], account


def test_hidden_rows_are_read_and_noted_once():
    book = make_book(("Jalan", "A", 1), ("Pasar", "B", 2))
    book.active.row_dimensions.group(2, 3, hidden=True)
    rows, account = read(book)
    assert rows == [("Jalan", "A", 1), ("Pasar", "B", 2)]
    assert account.notes == ["Baris yang disembunyikan atau tersaring di Excel ikut dibaca."]


def test_ruled_lines_and_cells_without_heading_are_noted():
    rows, account = read(make_book(("Jalan", '="0012"', 1), ("-=-=-=",), ("Pasar", "#7", 2, "cek")))
    assert rows == [("Jalan", "0012", 1), ("Pasar", "#7", 2)]
    assert account.lines()[1].endswith("baris 3 dilewati: garis pemisah.")
    assert account.notes == ["Isi mulai kolom D tidak dibaca, karena kolomnya tidak berjudul."]


def test_charts_and_sheets_without_a_required_column_are_left():
    book = make_book(("Jalan", "A", 1))
    book.create_chartsheet("Grafik")
    book.create_sheet("Rekap").append(("kode", "pagu"))
    rows, account = read(book)
    assert (rows, account.unread) == ([("Jalan", "A", 1)], {"Rekap": "tidak ada kolom nama"})


def test_empty_and_horizontal_merges_copy_nothing():
    book = make_book(("Jalan", None, 1), ("Pasar",), ("Kantor", None, 3))
    book.active.merge_cells("A2:B2")
    book.active.merge_cells("B3:B4")
    assert read(book)[0] == [("Jalan", 1), ("Pasar",), ("Kantor", 3)]


def test_unusual_compression_is_refused():
    make_book().save(file := BytesIO())
    with ZipFile(file) as source, ZipFile(repacked := BytesIO(), "w", ZIP_BZIP2) as target:
        for name in source.namelist():
            target.writestr(name, source.read(name))
    with pytest.raises(InputError, match="dipadatkan dengan cara"):
        open_source(repacked.getvalue())
