"""Two columns for one field are told apart by the table, or asked about."""

from io import BytesIO

import pytest
from attrs import evolve
from openpyxl import Workbook

from pbj_rules.errors import InputError
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.reader import find_tables
from pbj_rules.importing.tables.rivals import Choice
from pbj_rules.importing.tables.sources import open_source
from tests.importing.tables.layouts import LAYOUT, read

MEJA = [{"nama": "Meja", "pagu": 450_000}]


@pytest.mark.parametrize(
    "text",
    [
        "Nama Paket;Pagu (Sebelum Perubahan);Pagu (Setelah Perubahan)\nMeja;150000;450000",
        "Nama Paket;Pagu;Pagu Sesudah Pergeseran\nMeja;150000;450000",
        "Nama Paket;Pagu Semula;Pagu\nMeja;150000;450000",
        "Nama Paket;Pagu;\n;Semula;Menjadi\nMeja;150000;450000",
        ";Sebelum Perubahan;Setelah Perubahan\nNama Paket;Pagu;Pagu\nMeja;150000;450000",
        "Nama Paket;Pagu;Nilai Pagu\nMeja;450000;450000",
        "Nama Paket;Pagu;Nilai Pagu\nMeja;;450000",
        "Nama Paket;Pagu Semula;Menjadi\nMeja;150000;450000",
        "Nama Paket;Pagu Semula;Pagu Menjadi\nMeja;450000;450000",
        "Nama Paket;Pagu sebelum PPN;Pagu (termasuk PPN)\nMeja;150000;450000",
        "Nama Paket;Pagu TA 2026\nMeja;450000",
    ],
)
def test_a_clear_choice_is_made(text):
    assert read(text)[0] == MEJA


@pytest.mark.parametrize(
    "headings", ["Pagu;Nilai Pagu", "Pagu (2025);Pagu (2026)", "Pagu;Pagu Perubahan", "Pagu Murni;Perubahan Pagu"]
)
def test_an_unclear_choice_is_asked_and_answered(headings):
    text = f"Nama Paket;{headings}\nMeja;150000;450000"
    with pytest.raises(InputError, match=r"`pagu` ada dua: “Pagu.*” \(B\) dan “.*” \(C\)"):
        read(text)
    for answer in ("c", headings.partition(";")[2]):
        (table,) = find_tables(evolve(open_source(text), choice=Choice((answer,))), LAYOUT, Account())
        assert [one.values for one in table.records(Account())] == MEJA


@pytest.mark.parametrize(
    ("heading", "cause"), [("Pagu (belum termasuk PPN)", "termasuk PPN"), ("Pagu Semula", "sebelum perubahan")]
)
def test_a_lone_column_with_other_amounts_is_asked_about(heading, cause):
    text = f"Nama Paket;{heading}\nMeja;450000"
    with pytest.raises(InputError, match=rf"\(B\) .*{cause}"):
        read(text)
    (table,) = find_tables(evolve(open_source(text), choice=Choice(("B",))), LAYOUT, Account())
    assert [one.values for one in table.records(Account())] == MEJA


def test_a_visible_column_beats_a_hidden_one():
    book, file = Workbook(), BytesIO()
    book.active.append(["Nama Paket", "Pagu", "Pagu"])
    book.active.append(["Meja", 150_000, 450_000])
    book.active.column_dimensions["B"].hidden = True
    book.save(file)
    rows, account = read(file.getvalue())
    assert rows == MEJA
    assert account.notes == ["Kolom “Pagu” (C) dipakai, bukan “Pagu” (B): yang lain disembunyikan."]
