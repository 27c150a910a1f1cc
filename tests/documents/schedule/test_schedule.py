"""The schedule of a case: as the law counts it, as it was, and in files that other programs open."""

from __future__ import annotations

import io
import json
from datetime import date, timedelta
from pathlib import Path
from typing import Any

import icalendar
import jsonschema
import pytest
from lxml import etree
from openpyxl import load_workbook

from pbj_rules import Office
from pbj_rules.cli.main import main
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import rules_directory, samples_directory
from tests.support.office_fixtures import example_as_office  # noqa: F401

SAMPLES = samples_directory()
WAITING = SAMPLES / "tender-seleksi" / "jumlah-penawaran-ditunggu.yaml"
GOODS = SAMPLES / "proses-utama" / "pengadaan-lengkap-barang.yaml"


def tender(day: str, **more: Any) -> dict[str, Any]:
    return {"kasus": "contoh", "sop": "tender-seleksi", "tanggal": day, **more}


def test_a_case_that_waits_is_planned_on_along_the_usual_way(office: Office) -> None:
    schedule = office.schedule(WAITING)
    assert schedule["tender-seleksi/8"].keadaan == "berjalan"
    assert schedule["tender-seleksi/10"].keadaan == "rencana"
    assert schedule.tahap[-1].baris == "tender-seleksi/16"
    assert [(one.baris, one.nilai) for one in schedule.dianggap] == [
        ("tender-seleksi/8", "terpenuhi"),
        ("tender-seleksi/13", "tidak-ada"),
    ]
    with pytest.raises(KeyError):
        _ = schedule["tender-seleksi/9"]


def test_nothing_is_reported_before_the_objection_period_is_over(office: Office) -> None:
    schedule = office.schedule(WAITING)
    announced, window = schedule["tender-seleksi/12"].selesai, schedule.limit("masa-sanggah")
    assert announced is not None
    assert window.mulai == announced + timedelta(days=1)
    assert (window.selesai - announced).days >= 5
    assert (schedule["tender-seleksi/13"].mulai or announced) > window.selesai


def test_the_other_end_is_shown_where_the_regulation_leaves_it_open(office: Office) -> None:
    announcement = office.schedule(WAITING)["tender-seleksi/2"]
    assert (announcement.hari_kalender, announcement.hari_kerja) == (7, 5)
    assert [(end.selesai, end.anomali) for end in announcement.ujung_lain] == [(date(2020, 4, 9), ("AN-55",))]
    under_the_guideline = office.schedule(tender("2026-12-02", regulasi="berlaku"))["tender-seleksi/2"]
    assert not under_the_guideline.ujung_lain, "the guideline says that they are calendar days"


def test_a_main_table_that_contradicts_its_details_shows_both_ends(office: Office) -> None:
    selection = office.schedule(GOODS)["proses-utama/5"]
    assert selection.selesai == date(2020, 8, 24)
    assert [(end.selesai, end.anomali) for end in selection.ujung_lain] == [(date(2020, 8, 15), ("AN-52",))]


def test_what_the_papers_say_of_their_days_stands(office: Office) -> None:
    schedule = office.schedule(GOODS)
    assert schedule["tender-seleksi/11"].selesai == date(2020, 8, 7)
    assert schedule["tender-seleksi/2"].mulai == date(2020, 7, 20), "an announcement begins on the day that it bears"
    assert schedule["pelaksanaan-kontrak/9"].tercatat
    days = [stage.selesai for stage in schedule.tahap if stage.tercatat and stage.baris != "tender-seleksi/2"]
    assert days == sorted(days, key=str)


def test_silence_that_has_a_legal_effect_is_told_with_its_day(office: Office) -> None:
    facts = {"perubahan_dokumen": [], "jumlah_penawaran": 3, "sebab_gagal": "tidak-ada"}
    package = {"jenis": "barang", "pagu": 150_000_000_000}
    schedule = office.schedule(tender("2026-12-02", regulasi="berlaku", paket=package, fakta=facts))
    proposed, answer = schedule["tender-seleksi/11"].selesai, schedule.limit("penetapan-pa")
    assert proposed is not None
    assert answer.selesai == get_parts(office).calendar.open_from(proposed + timedelta(days=14))
    assert answer.bila_lewat == "PA dianggap menyetujui usulan Pokja Pemilihan"


def test_rows_after_a_contract_without_days_have_none(office: Office) -> None:
    case = {"kasus": "contoh", "sop": "pelaksanaan-kontrak", "tanggal": "2026-03-02", "paket": {"jenis": "barang"}}
    schedule = office.schedule(case)
    assert schedule["pelaksanaan-kontrak/9"].selesai is not None
    assert schedule["pelaksanaan-kontrak/13"].selesai is None
    assert schedule.selesai is None


def test_a_year_whose_holidays_are_not_decided_is_warned_of(office: Office) -> None:
    assert "2029" in " ".join(office.schedule(tender("2029-02-01")).peringatan)
    assert not office.schedule(tender("2026-02-02")).peringatan


@pytest.mark.parametrize("sop", ["proses-utama", "pengelolaan-kinerja", "pengelolaan-risiko", "registrasi-penyedia"])
def test_every_sop_can_be_planned_from_its_first_day_alone(office: Office, sop: str) -> None:
    schedule = office.schedule({"kasus": "contoh", "sop": sop, "tanggal": "2026-03-02"})
    assert schedule.tahap
    assert all(stage.mulai is None or stage.mulai >= date(2026, 3, 2) for stage in schedule.tahap)


def test_the_files_open_elsewhere(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    files = {name: tmp_path / f"jadwal.{name}" for name in ("xlsx", "ics", "svg")}
    options = [word for name, file in files.items() for word in (f"--{name}", str(file))]
    assert main(["schedule", str(WAITING), "--json", *options]) == 0
    told = json.loads(capsys.readouterr().out)
    schema = json.loads((rules_directory() / "skema" / "jadwal.schema.json").read_text(encoding="utf-8"))
    jsonschema.Draft202012Validator(schema, format_checker=jsonschema.FormatChecker()).validate(told)

    sheet = load_workbook(io.BytesIO(files["xlsx"].read_bytes()))["Jadwal"]
    assert sheet["E2"].value.date() == date(2020, 4, 1), "a day, not a text"
    calendar = icalendar.Calendar.from_ical(files["ics"].read_bytes())
    window = next(event for event in calendar.walk("VEVENT") if event["SUMMARY"] == "Tenggat: Masa sanggah")
    assert (window.decoded("DTSTART"), window.decoded("DTEND")) == (date(2020, 4, 24), date(2020, 4, 29))
    assert not [event.errors for event in calendar.walk() if event.errors]
    assert len({event["UID"] for event in calendar.walk("VEVENT")}) == len(calendar.walk("VEVENT"))
    drawn = etree.fromstring(files["svg"].read_bytes())
    assert "Masa sanggah 24–28 Apr" in "".join(drawn.itertext())


def test_a_person_reads_it_in_sentences(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["schedule", str(WAITING)]) == 0
    said = " ".join(capsys.readouterr().out.split())
    assert "1 sampai 7 April 2020 (7 hari, 5 di antaranya hari kerja)" in said
    assert "Masa sanggah: 24 sampai 28 April 2020" in said
    assert "Ada atau tidaknya sanggah (baris tender-seleksi/13): tidak-ada." in said
