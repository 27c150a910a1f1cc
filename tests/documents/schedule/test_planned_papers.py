"""Days that nobody types: a case with `isian.jadwal` has them from its schedule, in its papers and for its checks."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import date
from typing import Any

import pytest

from pbj_rules import Office
from pbj_rules.documents.fields.declared import entry_at
from pbj_rules.engine.case.model import PlannedDay
from pbj_rules.runtime.resources import samples_directory
from tests.documents.reading_word import whole_text
from tests.support.office_fixtures import example_as_office  # noqa: F401

SAMPLES = samples_directory() / "proses-utama"


def without_days(office: Office, name: str, **schedule: str) -> dict[str, Any]:
    """A complete sample in which the schedule alone has days; what only its typed days made sense of is gone."""
    case = office.engine.read(SAMPLES / f"pengadaan-lengkap-{name}.yaml").to_dict()
    for bidder in case["penyedia"]:
        bidder.get("penawaran", {}).pop("tanggal", None)
    case["isian"]["adendum"].pop("perubahan_jadwal", None)
    for paper, told in (("bahp", "ringkasan"), ("laporan-hasil-pemilihan", "kronologi")):
        case["isian"][paper].pop(told, None)  # which tell of the papers before them, unless somebody does
    case["isian"] = {**_undated(case["isian"]), "jadwal": schedule}
    return case


def _undated(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _undated(item) for key, item in value.items() if not _is_day(item)}
    return [_undated(item) for item in value] if isinstance(value, list) else value


def _is_day(value: Any) -> bool:
    return isinstance(value, str) and re.fullmatch(r"\d{4}-\d{2}-\d{2}", value) is not None


def _days(value: Any) -> Iterator[date]:
    if isinstance(value, dict | list):
        for item in value.values() if isinstance(value, dict) else value:
            yield from _days(item)
    elif isinstance(value, date):
        yield value


def test_one_day_dates_the_papers_of_a_whole_package(office: Office) -> None:
    case = office.engine.read(without_days(office, "konsultansi", pengumuman="2020-06-22"))
    papers = office.render(case)
    blank = {path for paper in papers for path in paper.kosong if not path.startswith("penyedia")}
    assert len(papers) == 39
    assert blank == {"isian.ba-pemeriksaan-hasil.permohonan_tanggal"}, "only suppliers say when they wrote"
    planned = office.planned(case).isian
    assert planned["pengumuman-prakualifikasi"]["tanggal"] == date(2020, 6, 22)
    assert planned["jadwal-pemilihan"]["tanggal"] == date(2020, 6, 19), "what precedes it lies right before it"
    assert planned["pengumuman-pemenang"]["sanggah_akhir"] < planned["laporan-hasil-pemilihan"]["tanggal"]


def test_what_is_typed_stays_and_the_rest_follows_it(office: Office) -> None:
    data = without_days(office, "konsultansi", pengumuman="2020-06-22")
    data["isian"]["sppbj"]["tanggal"] = "2020-10-01"
    isian = office.planned(office.engine.read(data)).isian
    assert isian["sppbj"]["tanggal"] == date(2020, 10, 1)
    assert not isinstance(isian["sppbj"]["tanggal"], PlannedDay)
    assert isian["kontrak"]["tanggal"] > date(2020, 10, 1)
    assert isinstance(isian["kontrak"]["tanggal"], PlannedDay)


def test_every_paper_prints_the_same_stages(office: Office) -> None:
    data = without_days(office, "barang", pengumuman="2020-07-20")
    del data["isian"]["jadwal-pemilihan"]["tahapan"], data["isian"]["pengumuman-tender"]["jadwal"]
    isian = office.planned(office.engine.read(data)).isian
    stages = {row["tahap"]: (row["mulai"], row["selesai"]) for row in isian["jadwal-pemilihan"]["tahapan"]}
    announced = {row["tahapan"]: (row["mulai"], row["selesai"]) for row in isian["pengumuman-tender"]["jadwal"]}
    assert "Pemasukan penawaran" in announced
    assert announced.items() <= stages.items()
    assert not any("prakualifikasi" in stage.lower() for stage in stages), "this package has none"


@pytest.mark.parametrize("name", ["konsultansi", "barang", "jalan"])
@pytest.mark.parametrize("day", ["2020-04-13", "2020-05-18", "2020-08-14", "2020-12-21"])  # Lebaran, the year's end
def test_planned_days_are_working_days_and_contradict_nothing(office: Office, name: str, day: str) -> None:
    data = without_days(office, name, pengumuman=day)
    data["paket"].pop("tahun_anggaran")
    found = office.check(data)
    assert not [one.pesan for one in found if one.tingkat == "salah" or one.id == "naskah-bertanggal-hari-libur"]


def test_a_schedule_makes_no_paper_that_nobody_asked_for(office: Office) -> None:
    data = office.engine.read(SAMPLES / "pengadaan-lengkap-jalan.yaml").to_dict()
    typed = [paper.name for paper in office.render(data)]
    data["isian"]["jadwal"] = {}
    assert [paper.name for paper in office.render(data)] == typed


def test_a_case_that_does_not_ask_keeps_its_blanks(office: Office) -> None:
    data = without_days(office, "konsultansi")
    del data["isian"]["jadwal"]
    case = office.engine.read(data)
    assert office.planned(case) is case
    assert not list(_days(case.isian))


def test_every_value_that_a_schedule_gives_is_one_of_a_paper(office: Office) -> None:
    fields = office.templates.fields
    for name in office.engine.regulation.hari_naskah:
        paper, _, key = name.partition(".")
        assert entry_at(fields.entries_of(paper) if paper not in fields.cited else fields.common, key), name


def test_the_briefing_takes_its_hours_from_the_announcement(office: Office) -> None:
    case = office.engine.read(samples_directory() / "mulai" / "kuorum-gagal.yaml").to_dict()
    del case["isian"]["jadwal-pemilihan"]
    del case["isian"]["bapp"]["waktu"]
    announcement, minutes = office.render(case, only=["pengumuman-tender", "bapp"])
    assert "09.00-11.00" in whole_text(announcement.content)
    assert "pukul 09.00-11.00" in whole_text(minutes.content)
    assert "isian.bapp.waktu" in minutes.usulan
