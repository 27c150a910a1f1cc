"""Rows that cannot be taken are named, and the others are taken."""

import pytest

from pbj_rules import InputError, Office
from pbj_rules.app.editor.pasting import parse_clipboard
from pbj_rules.importing.headings import Headings
from pbj_rules.importing.incoming import load_source, read_rows, validate_rows
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.targets import PACKAGES_PLACE, target_named
from pbj_rules.office.model import get_parts


def paste(rows):
    headings = Headings(None, target_named(get_parts(Office.open()), "isian.hps.rincian"))
    return parse_clipboard(f"Uraian\tVolume\tHarga Satuan\n{rows}", headings, "uraian")


def test_paste_without_data_rows_is_refused():
    with pytest.raises(InputError, match="0 baris ditempel"):
        paste("Jumlah\t\t1.000\n")


def test_paste_names_ten_bad_cells_and_counts_the_rest():
    pasted = paste("Galian\t10\t1x00\n" * 12)
    assert len(pasted.rows) == 12
    assert pasted.message.count(", Harga Satuan: ") == 10
    assert "2 baris lain juga tidak terbaca" in pasted.message


def test_nameless_package_is_refused_and_cancelled_one_is_marked():
    office, account = Office.open(), Account()
    target = target_named(get_parts(office), PACKAGES_PLACE)
    source = load_source("Nama Paket;Kode Tender;Pagu;Status Tender\nJalan;11;5000;Batal\n;12;7000;Selesai\n")
    records = read_rows(target, Headings(None, target).find_tables(source, account), account)
    found = validate_rows(
        get_parts(office), {"kasus": "a", "sop": "prakualifikasi", "tanggal": "2020-04-01"}, target, records
    )
    assert [(one.value["nama"], one.cancelled) for one in found.records] == [("Jalan", True)]
    assert [(one.row, one.problem.message) for one in found.faults] == [(3, "nama paket belum ada")]
