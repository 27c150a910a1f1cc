"""A revocation whose day cannot be read, or stands in another cell, asks about the days that it may not cover."""

from datetime import date
from pathlib import Path

import pytest

from pbj_rules import InputError, Office
from pbj_rules.bulk.listed import read_blacklist
from pbj_rules.importing.tables.sources import open_source

FIRM = {"nama": "CV Kenanga Contoh", "npwp": "00.222.333.4-735.000"}
HEAD = "Nama Penyedia;NPWP;Tanggal Mulai;Tanggal Selesai;Status"
ROW = f"{FIRM['nama']};{FIRM['npwp']};16/02/2026;15/02/2027"
OFFICE = Office.open()


def decide(table, day="2026-09-15", listed_on=None):
    blacklist, account = read_blacklist(table if isinstance(table, Path) else open_source(table), listed_on)
    case = {"tanggal": day, "penyedia": [FIRM], "daftar_hitam": list(blacklist.entries)}
    try:
        return OFFICE.decide("daftar-hitam", case | {"sumber_daftar_hitam": dict(blacklist.source)}).nilai, account
    except InputError as error:
        assert "masuk_daftar_hitam" in str(error)  # noqa: PT017
        return "ditanyakan", account


@pytest.mark.parametrize("listed_on", [None, date(2026, 9, 1), date(2026, 11, 10)])
@pytest.mark.parametrize(
    ("heading", "cells"),
    [
        *((";Tanggal Pencabutan", f"Dicabut;{day}") for day in ("20/10/2026 (SK 12)", "Oktober 2026", "31/09/2026")),
        (";Tanggal Pencabutan", "Dicabut;#REF!"),
        (";Tanggal Pencabutan", "Dicabut;31/12/9999"),
        ("", "Dicabut 20/10/2026"),
        ("", "Dicabut?"),
        *((f";{heading}", "Dicabut;20/10/2026") for heading in ("Keterangan", "Tanggal SK Pencabutan", "Tgl. Cabut")),
        (";TMT Pencabutan", "Dicabut;20/10/2026"),
        (";Keterangan", "Dicabut;31/09/2026"),
    ],
)
def test_the_case_asks(heading, cells, listed_on):
    answer, account = decide(f"{HEAD}{heading}\n{ROW};{cells}\n", listed_on=listed_on)
    assert answer == "ditanyakan"
    assert len(account.list_open()) <= 1


def test_a_half_converted_date_asks_until_its_later_reading():
    table = Path(__file__).with_name("inputs") / "hitam-cabut-setengah-diubah.xlsx"
    assert [decide(table, day)[0] for day in ("2026-09-15", "2026-11-03")] == ["ditanyakan", "tidak-masuk"]


def test_a_plain_date_decides_and_one_in_another_cell_clears_from_then_on():
    plain, apart = (f"{HEAD};{heading}\n{ROW};Dicabut;20/10/2026\n" for heading in ("Tanggal Pencabutan", "Tgl. Cabut"))
    assert decide(plain)[0] == "masuk"
    assert decide(plain, "2026-10-20")[0] == decide(apart, "2026-10-20")[0] == "tidak-masuk"


def test_a_name_with_lost_letters_and_no_number_counts_as_unread():
    blacklist, account = read_blacklist(
        open_source(f"{HEAD}\nCV K\ufffdn\ufffdng\ufffd;;16/02/2026;15/02/2027;Aktif\n")
    )
    assert (blacklist.unread, account.taken, len(blacklist.entries)) == (1, 0, 1)
