"""A pasted hour in another zone is converted with its date, or reported. The office is in WITA."""

import pytest
from attrs import evolve

from pbj_rules import Office
from pbj_rules.app.editor.filling import Filling
from pbj_rules.app.editor.pasting import parse_clipboard
from pbj_rules.importing.headings import Headings
from pbj_rules.importing.targets import target_named
from pbj_rules.office.model import get_parts
from tests.app.packages_in_work import TENDER, WHO
from tests.app.workflow.cases import STAGES, begin
from tests.documents.reading_word import whole_text

OFFICE = Office.open()


def paste(heading, cell, zone="WITA", place=STAGES):
    target = evolve(target_named(get_parts(OFFICE), place), zone=zone)
    text = f"Tahap\tMulai\t{heading}\nPemasukan\t14 Juli 2020\t{cell}"
    pasted = parse_clipboard(text, Headings(None, target), target.columns[0].place)
    return pasted.rows[0], pasted.message


@pytest.mark.parametrize(
    ("heading", "cell", "day", "hour", "is_converted"),
    [
        ("Sampai", "21 Juli 2020 10:00", 21, "10.00", False),
        ("Sampai", "21 Juli 2020 10:00 WITA", 21, "10.00", False),
        ("Sampai", "2020-07-21T10:00:00+08:00", 21, "10.00", False),
        ("Sampai", "21 Juli 2020 10:00 WIB", 21, "11.00", True),
        ("Sampai", "2020-07-21T10:00:00+07:00", 21, "11.00", True),
        ("Sampai", "21 Juli 2020 23:59 WIB", 22, "00.59", True),
        ("Sampai", "21 Juli 2020 00.30 WIT", 20, "23.30", True),
        ("Sampai", "2020-07-21T17:00:00Z", 22, "01.00", True),
        ("Sampai", "2020-07-21T12:00:00-05:00", 22, "01.00", True),
        ("Sampai (WIB)", "21 Juli 2020 23:30", 22, "00.30", True),
        ("Sampai\tJam selesai", "21 Juli 2020\t23:30 WIB", 22, "00.30", True),
        ("Sampai\tJam selesai", "21 Juli 2020\t10.00 WITA", 21, "10.00", False),
    ],
)
def test_an_hour_keeps_its_meaning(heading, cell, day, hour, is_converted):
    row, message = paste(heading, cell)
    assert (str(row["selesai"]), row["jam_selesai"]) == (f"2020-07-{day}", hour)
    assert ("diubah ke WITA" in message) == is_converted


def test_without_the_offices_zone_the_hour_keeps_its_own():
    row, message = paste("Sampai", "21 Juli 2020 23:30 WIB", zone="")
    assert (str(row["selesai"]), row["jam_selesai"], "periksa" in message) == ("2020-07-21", "23.30 WIB", True)


def test_a_paper_that_prints_no_zone_gets_it_with_the_hour():
    row, _ = paste("Sampai", "21 Juli 2020 10:00 WIB", place="isian.pengumuman-tender.jadwal")
    assert row["waktu"] == "sampai 11.00 WITA"


@pytest.mark.parametrize(("zone", "printed"), [(None, "11.00 WITA"), ("WIT", "12.00 WIT")])
def test_the_schedule_prints_the_hour_in_its_own_zone(desk, zone, printed):
    number = begin(desk, TENDER, {"isian.jadwal-pemilihan.zona_waktu": zone})
    table = "Tahap\tMulai\tSampai\nUpload Dokumen Penawaran\t14 Juli 2020 08:00\t21 Juli 2020 10:00 WIB"
    Filling(desk, number, "jadwal-pemilihan", WHO).paste(f"{STAGES}[1].tahap", table, "ganti")
    assert printed in " ".join(whole_text(desk.download(number, "jadwal-pemilihan", draft=True)).split())
