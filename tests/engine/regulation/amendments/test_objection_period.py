"""Each way of changing the five days for objections reaches both the proposed date and the check."""

from datetime import timedelta

import pytest

from pbj_rules import with_values
from tests.engine.regulation.amendments.authoring import HEADING, create_office, load_sample
from tests.support.internals import get_view
from tests.support.trials import subset

PAPER = "pengumuman-pemenang"
DEADLINE = "tenggat: [{id: masa-sanggah, lama: %d}]"
CHECK = "pemeriksaan: [{id: masa-sanggah-kurang, bila: lama < %d dan banyaknya p dalam penawar != 1}]"
PARAMETER = "parameter: [{id: masa_sanggah_hari, nilai: %d, sejak: 2020-07-01, dasar_hukum: Perbup Contoh 9/2020}]"
# The files, the days that they set, and the findings for seven typed days.
WAYS = {
    "nothing": ({}, 5, []),
    "deadline": ({"waktu": DEADLINE % 10}, 10, ["periksa"]),
    "check": ({"pemeriksaan": CHECK % 10}, 10, ["salah"]),
    "both-shorter": ({"waktu": DEADLINE % 2, "pemeriksaan": CHECK % 2}, 2, []),
    "amendment": ({"perubahan": HEADING + DEADLINE % 10}, 10, ["salah"]),
    "parameter": ({"parameter": PARAMETER % 10}, 10, ["salah"]),
    "parameter-shorter": ({"parameter": PARAMETER % 2}, 2, []),
}


def type_period(case, start, end):
    return with_values(case, {f"isian.{PAPER}.tanggal": str(start), f"isian.{PAPER}.sanggah_akhir": str(end)})


def list_findings(office, case):
    return [finding for finding in office.check(case) if finding.id == "masa-sanggah-kurang"]


@pytest.mark.parametrize("way", subset(WAYS, ["check", "amendment"]))
def test_proposal_and_check_follow(tmp_path, way):
    files, days, levels = WAYS[way]
    office, case = create_office(tmp_path / "kantor", **files), load_sample("proses-utama/tender-yang-diketik")
    values = get_view(office.prepare(case)).render_drafts([PAPER])[0].context
    start = values["tanggal"]
    assert days <= (values["sanggah_akhir"] - start).days <= days + 3  # it ends on a working day
    assert list_findings(office, case) == []
    week = type_period(case, start, start + timedelta(7))
    assert [finding.tingkat for finding in list_findings(office, week)] == levels


def test_five_typed_days_fall_short_of_the_offices_seven(tmp_path):
    office = create_office(tmp_path / "kantor", waktu=DEADLINE % 7)
    for sample, start, end in [
        ("mulai/pemenang-oleh-pa", "2020-07-01", "2020-07-06"),
        ("proses-utama/tender-yang-diketik", "2020-08-13", "2020-08-18"),
    ]:
        (finding,) = list_findings(office, type_period(load_sample(sample), start, end))
        assert finding.tingkat == "periksa"
        assert "7 hari" in finding.pesan
