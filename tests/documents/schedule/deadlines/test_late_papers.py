"""Who is told of a missed deadline, what still issues, and who may lengthen a period."""

from datetime import date

import pytest

from pbj_rules import Desk, Office, with_values
from pbj_rules.office.model import get_parts
from tests.documents.reading_word import whole_text
from tests.documents.schedule.deadlines.scenes import EXAMPLE, MISSED, PERBUP, REQUEST, date_case, write_own_office
from tests.office.hosting.cases import TENDER, create_office
from tests.support.answering import issue_stored, plan_answers, refuse
from tests.support.trials import subset

ANNOUNCEMENT, ANSWER = "pengumuman-pemenang", "jawaban-sanggah"
LATE_ANSWER, LATE_OBJECTION = "jawaban-sanggah-terlambat", "sanggah-di-luar-masa-sanggah"
OBJECTED = {
    "kasus": "t",
    "sop": "tender-seleksi",
    "tanggal": "2026-10-05",
    "regulasi": PERBUP,
    "paket": {"nama": "Genset", "jenis": "barang", "pagu": 900_000_000, "hps": 880_000_000},
    "fakta": {"perubahan_dokumen": [], "jumlah_penawaran": 3, "ada_sanggah": True, "sanggah_diterima": False},
    "isian": {"jadwal": {}, ANNOUNCEMENT: {"tanggal": "2026-10-28"}, ANSWER: {"tanggal_sanggah": "2026-10-30"}},
}
OWN_CHECK = """\
pemeriksaan:
  - id: jawaban-terlambat
    tingkat: periksa
    dasar: [hitungan]
    bila: hari kerja dari tanggal sampai surat.tanggal > 10
    pesan: Dijawab terlambat.
"""


def list_checks(paper):
    return [warning.pemeriksaan for warning in paper.peringatan if warning.kode == "temuan"]


def read_end(case):
    return EXAMPLE.prepare(case, issued=()).context(ANNOUNCEMENT)["sanggah_akhir"]


@pytest.mark.parametrize(("answered", "expected"), [("2026-11-04", []), ("2026-11-27", [LATE_ANSWER])])
def test_a_late_answer_warns_its_own_signer_and_leaves_the_period_alone(answered, expected):
    case = with_values(OBJECTED, {f"isian.{ANSWER}.tanggal": answered})
    assert read_end(case) == date(2026, 11, 2)
    assert [finding.id for finding in EXAMPLE.check(case)] == expected
    told = {paper.id: list_checks(paper) for paper in EXAMPLE.render(case) if list_checks(paper)}
    assert told == ({ANSWER: expected} if expected else {})


def test_each_late_answer_is_found():
    answers = [{"tanggal": "2026-11-20"}, {"tanggal": "2026-11-03"}]
    (finding,) = EXAMPLE.check(with_values(OBJECTED, {f"isian.{ANSWER}": answers}))
    assert f"isian.{ANSWER}[1].tanggal" in finding.tempat


@pytest.mark.parametrize(
    "lengthened",
    [
        {f"isian.{ANNOUNCEMENT}.sanggah_akhir": "2026-11-24"},
        {"isian.jadwal.diubah": [{"baris": "masa-sanggah", "mulai": "2026-10-29", "selesai": "2026-11-24"}]},
    ],
)
def test_a_person_lengthens_a_period(lengthened):
    case = with_values(OBJECTED, {f"isian.{ANSWER}.tanggal": "2026-11-27"} | lengthened)
    assert (read_end(case), EXAMPLE.check(case)) == (date(2026, 11, 24), ())


def test_a_period_runs_from_its_typed_first_day():
    days = {f"isian.{ANNOUNCEMENT}.sanggah_mulai": "2026-11-02", f"isian.{ANSWER}": {"tanggal": "2026-11-27"}}
    assert read_end(with_values(OBJECTED, days)) == date(2026, 11, 6)


@pytest.mark.parametrize("answered", ["2026-11-27", "2026-12-28", "2027-01-06"])
def test_a_proposed_announcement_moves_with_its_whole_period(answered):
    days = {"jadwal.pengumuman": "2026-10-05", f"{ANSWER}.tanggal": answered}
    prepared = EXAMPLE.prepare(date_case(OBJECTED | {"isian": {}}, days, is_scheduled=False), issued=())
    printed = prepared.context(ANNOUNCEMENT)
    announced = printed["tanggal"]
    calendar = get_parts(EXAMPLE).calendar
    assert printed["sanggah_mulai"] == calendar.after(announced, 1)
    assert printed["sanggah_akhir"] == calendar.open_from(calendar.after(announced, 5))
    assert prepared.findings == ()


def test_a_late_objection_and_answer_still_issue_one_by_one_unless_the_end_was_typed(tmp_path):
    answer = {"tanggal_sanggah": "2026-12-21", "tanggal": "2026-12-28", "penyanggah": TENDER["penyedia"][1]["nama"]}
    answer |= {"nomor_sanggah": "7/S/2026", "pokok_sanggah": [{"uraian": "Merek", "jawaban": "Sesuai", "benar": False}]}
    values = {"tanggal": "2026-10-05", "fakta.ada_sanggah": True, "fakta.sanggah_diterima": False}
    values |= {"isian.jadwal": {}, f"isian.{ANNOUNCEMENT}": {"tanggal": "2026-12-07"}, f"isian.{ANSWER}": answer}
    values["isian.penetapan-metode.katalog"] = "tidak tersedia"
    values |= {f"penyedia[{number}].pembuktian.sesuai": True for number in (1, 2, 3)}
    desk = Desk.open(get_parts(create_office(tmp_path)).folder)
    package = desk.begin(with_values(TENDER, values), "Staf")
    names = [paper.id for paper in package.papers if paper.id != "laporan-hasil-pemilihan"]
    issued = {name: desk.issue(1, "Staf", name) for name in names if name != ANSWER}
    (question,) = refuse(lambda: desk.issue(1, "Staf", ANSWER))
    assert LATE_OBJECTION in question.path
    desk.fill(1, "Staf", plan_answers([question]))
    issued[ANSWER] = desk.issue(1, "Staf", ANSWER)
    assert "14 Desember 2026" in whole_text(issued[ANNOUNCEMENT].content)
    assert sorted(list_checks(issued[ANSWER])) == [LATE_ANSWER, LATE_OBJECTION]
    typed = with_values(TENDER, values | {f"isian.{ANNOUNCEMENT}.sanggah_akhir": "2026-12-14"})
    assert {finding.id: finding.tingkat for finding in EXAMPLE.check(typed)}[LATE_OBJECTION] == "salah"


@pytest.fixture(scope="module")
def own_office(tmp_path_factory):
    return Office.open(write_own_office(tmp_path_factory.mktemp("tenggat") / "kantor", start_row="2"))


@pytest.mark.parametrize("is_scheduled", [True, False])
@pytest.mark.parametrize("day", subset(["2026-12-21", "2026-12-30", "2027-02-15"], slice(2, 3)))
def test_a_stored_letter_prints_its_deadline_and_warns_once(tmp_path, day, is_scheduled):
    desk = Desk.open(write_own_office(tmp_path / "kantor"))
    package = desk.begin(date_case(REQUEST, {"surat.tanggal": day}, is_scheduled=is_scheduled), "Staf")
    expected = [MISSED] if day == "2027-02-15" else []
    assert [finding.id for finding in package.result.pemeriksaan] == expected
    (letter,) = issue_stored(desk, 1, "Staf", ["surat"])  # a day that still lies ahead is asked about
    assert "paling lambat 7 Januari 2027" in whole_text(letter.content)
    assert list_checks(letter) == expected
    assert desk.package(1).pending == ()


def test_a_deadline_runs_from_an_issued_paper(tmp_path):
    desk = Desk.open(write_own_office(tmp_path / "kantor"))
    desk.begin(date_case(REQUEST | {"sop": "telaah", "tanggal": "2026-12-01"}, {}), "Staf")
    assert "Dicatat 4 Desember 2026" in whole_text(desk.issue(1, "Staf", "catatan").content)
    package = desk.fill(1, "Staf", {"isian.surat.tanggal": "2026-12-21"})
    assert [finding.id for finding in package.result.pemeriksaan] == [MISSED]
    assert "paling lambat 10 Desember 2026" in whole_text(desk.download(1, "surat"))


@pytest.mark.parametrize("is_scheduled", [True, False])
@pytest.mark.parametrize("sop", ["telaah", "teliti"])
def test_an_own_deadline_is_not_missed_while_its_start_is_only_planned(own_office, sop, is_scheduled):
    case = date_case(REQUEST | {"sop": sop}, {"surat.tanggal": "2027-02-15"}, is_scheduled=is_scheduled)
    assert own_office.check(case) == ()


def test_a_deadline_after_a_row_without_papers_stays_put_too(own_office):
    cases = [date_case(REQUEST | {"sop": "teliti"}, {"surat.tanggal": day}) for day in ("2026-12-28", "2027-02-15")]
    assert {own_office.prepare(case).context("surat")["batas"] for case in cases} == {date(2027, 1, 1)}


def test_a_typed_last_day_and_a_reason_are_used(own_office):
    late = date_case(REQUEST, {"surat.tanggal": "2027-01-12"})
    assert own_office.check(with_values(late, {"isian.surat.batas": "2027-01-18"})) == ()
    (finding,) = own_office.check(late | {"alasan": {MISSED: "Berkasnya terendam banjir"}})
    assert finding.alasan == "Berkasnya terendam banjir"


def test_an_own_check_of_the_same_days_is_not_repeated(tmp_path):
    office = Office.open(write_own_office(tmp_path / "kantor", more_rules=OWN_CHECK))
    findings = office.check(date_case(REQUEST, {"surat.tanggal": "2027-02-15"}))
    assert [finding.id for finding in findings] == ["jawaban-terlambat"]


def test_without_a_schedule_the_period_for_objections_is_counted_from_its_typed_announcement():
    dates = {
        ANNOUNCEMENT: {"tanggal": "2026-10-28"},
        ANSWER: {"tanggal_sanggah": "2026-10-30", "tanggal": "2026-11-27"},
    }
    case = OBJECTED | {"isian": dates}
    assert read_end(case) == date(2026, 11, 2)
    (finding,) = EXAMPLE.check(case)
    assert finding.id == LATE_ANSWER
    assert finding.pesan == EXAMPLE.check(case | {"isian": dates | {"jadwal": {}}})[0].pesan
