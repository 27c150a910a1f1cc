"""Rules, checks and the schedule count working days by one calendar, the office's."""

from datetime import date, timedelta
from random import Random

import pytest

from pbj_rules import Engine
from tests.engine.evaluation.calculating.holidays import add_working_days, read_holidays
from tests.engine.evaluation.calculating.procedures import (
    build_case,
    build_sop,
    declare,
    get_results,
    list_awaited,
    load_procedure,
    open_office,
    write_procedure,
)
from tests.engine.regulation.amendments.authoring import write_rules
from tests.support.yaml_files import load_yaml

ANSWER_PERIOD = """parameter: [{id: masa_jawab, judul: Masa jawab, tipe: hari, nilai: 10, satuan: hari kerja}]
tenggat:
  - id: batas-jawab
    judul: Batas jawaban
    baris: informasi/2
    batas: paling-lambat
    parameter: masa_jawab
    sejak: [informasi/1]
pemeriksaan:
  - id: batas-sendiri
    tingkat: periksa
    dasar: [hitungan]
    nilai: {batas: tanggal + masa_jawab hari}
    bila: batas > tanggal
    pesan: "Jawab sampai {batas}."
sop:
  - sop: informasi
    judul: Informasi
    kolom: [{judul: PPID, peran: ppid}]
    baris:
      - {label: "1", kegiatan: Menerima, waktu: 30 menit}
      - label: "2"
        kegiatan: Menjawab
        waktu: 30 hari kerja
        keputusan:
          - id: jawaban
            judul: Jawaban
            cabang:
              - {aturan: jawab, nilai: jawab, jika: tanggal >= 2000-01-01, hasil: {batas: tanggal + masa_jawab hari}}
              - {aturan: usang, nilai: usang, jika: tanggal < 2000-01-01}
"""


@pytest.mark.usefixtures("no_fallback")
@pytest.mark.parametrize("evaluator", ["plain", "durable"])
def test_random_date_sums_equal_a_count_of_the_days(evaluator, tmp_path):
    facts = [declare("awal", "tanggal"), declare("lama", "hari"), declare("batas", "tanggal", "awal + lama hari kerja")]
    results = {"kerja": "batas", "kembali": "hari kerja dari awal sampai batas", "kalender": "awal + lama kali 2 hari"}
    results["campur"] = "awal + 3 hari + lama hari kerja + 1 hari"
    folder = write_procedure(tmp_path, fakta=facts, sop=[build_sop("hitung", results, "batas >= awal")])
    engine = Engine.from_directory(folder, evaluator=evaluator)
    holidays = read_holidays()
    random = Random(128)
    for _ in range(60):
        first = date(2020, 1, 1) + timedelta(random.randrange(2700))
        number = random.randrange(60)
        expected = {
            "kerja": str(add_working_days(first, number, holidays)),
            "kembali": number,
            "kalender": str(first + timedelta(2 * number)),
            "campur": str(add_working_days(first + timedelta(3), number, holidays) + timedelta(1)),
        }
        assert get_results(engine.evaluate(build_case(fakta={"awal": first, "lama": number}))) == expected


def test_a_day_beyond_the_known_holidays_or_the_calendar_makes_the_case_wait(tmp_path):
    sops = [build_sop("kerja", {"x": "tanggal + lama hari kerja"}), build_sop("jauh", {"x": "batas"})]
    facts = [declare("lama", "hari"), declare("batas", "tanggal", "tanggal + lama hari")]
    engine = load_procedure(tmp_path, fakta=facts, sop=sops)
    for sop, day, days, awaited, advice in [
        ("kerja", "2090-03-01", 1, "hasil-kerja-ya-x", "kalender.libur"),
        ("kerja", "2026-03-02", 1001, "hasil-kerja-ya-x", "di luar batas"),
        ("jauh", "2026-03-02", 10**6, "batas", "melampaui"),
    ]:
        result = engine.evaluate(build_case(sop, tanggal=day, fakta={"lama": days}))
        assert list_awaited(result) == [awaited]
        assert advice in " ".join(result.peringatan)


def test_a_fact_that_adds_to_working_days_is_counted_like_its_expression(tmp_path):
    parameters = [declare("masa", "hari") | {"nilai": 10, "satuan": "hari kerja"}]
    sops = [build_sop("hitung", {"langsung": "tanggal + (masa + 7) hari", "lewat_fakta": "tanggal + lama hari"})]
    engine = load_procedure(tmp_path, parameter=parameters, fakta=[declare("lama", "hari", "masa + 7")], sop=sops)
    assert get_results(engine.evaluate(build_case())) == {"langsung": "2027-01-18", "lewat_fakta": "2027-01-18"}


def test_a_shipped_period_counts_working_days_once_its_unit_says_so(tmp_path):
    for unit, expected in (("hari kerja", "2026-11-30"), ("hari kalender", "2026-11-22")):
        rules = "sejak: 2026-10-01\ndasar_hukum: Perbup 4/2026\n"
        rules += f"parameter: [{{id: masa_audit_hari, nilai: 20, satuan: {unit}}}]\n"
        engine = Engine.default(write_rules(tmp_path / unit, audit=rules))
        assert list(engine.decide("masa-audit", {"tanggal": "2026-11-02"}).hasil.values()) == [expected]
        assert list(engine.decide("masa-audit", {"tanggal": "2026-09-30"}).hasil.values()) == ["2026-10-30"]


def test_a_rule_a_check_and_the_schedule_follow_the_offices_calendar(tmp_path):
    for calendar, day in (("", 7), ("kalender: {libur: {2026-12-21: Hari Jadi}}\n", 8)):
        office = open_office(tmp_path / str(day), calendar, **load_yaml(ANSWER_PERIOD.encode()))
        case = build_case("informasi")
        result = office.evaluate(case)
        assert get_results(result) == {"batas": f"2027-01-0{day}"}
        assert f"Jawab sampai {day} Januari 2027." in [finding.pesan for finding in result.pemeriksaan]
        assert [deadline.selesai for deadline in office.schedule(case)["informasi/2"].tenggat] == [date(2027, 1, day)]


def test_two_offices_with_the_same_rules_keep_their_own_calendars(tmp_path):
    calendars = {
        "2027-01-07": "",
        "2027-01-08": "kalender: {libur: {2026-12-21: Hari Jadi}}\n",
        "2027-01-06": "kalender: {masuk: [2026-12-19]}\n",
    }
    facts = [declare("batas", "tanggal", "tanggal + 10 hari kerja")]
    sops = [build_sop("hitung", {"x": "batas", "y": "tanggal + 10 hari kerja"})]
    offices = {}
    for day, calendar in calendars.items():
        offices[day] = open_office(tmp_path / day, calendar, fakta=facts, sop=sops)
    for day, office in [*offices.items()] * 2:
        assert get_results(office.evaluate(build_case())) == {"x": day, "y": day}
        assert office.decide("hitung", build_case()).hasil == {"x": day, "y": day}
