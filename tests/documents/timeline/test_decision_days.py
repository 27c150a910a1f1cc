"""Each visit to a decision is judged on the day that its paper prints."""

import re
from datetime import date

import pytest

from pbj_rules import Desk
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from tests.documents.timeline.cases import WHO, load, view_package

CHECK, ACCOUNT = "hasil-daftar-hitam", "surat-info-akun"
CHECKED, MADE = f"isian.{CHECK}.tanggal", f"isian.{ACCOUNT}.tanggal"
CLEAN = "tidak masuk dalam daftar hitam"


@pytest.mark.parametrize(
    ("opened", "sanction", "checked", "verdict"),
    [
        ("2020-09-14", ("2020-09-17", "2021-03-31"), "21 September 2020", "masuk"),
        ("2020-09-21", ("2020-09-23", "2021-03-31"), "25 September 2020", "masuk"),
        ("2026-12-14", ("2026-12-16", "2027-12-15"), "21 Desember 2026", "masuk"),
        ("2026-12-14", ("2025-12-17", "2026-12-16"), "21 Desember 2026", "tidak-masuk"),
    ],
)
def test_a_firm_is_judged_on_the_day_of_the_check(run, opened, sanction, checked, verdict):
    case = load("blacklist-day", {"tanggal": opened, CHECKED: checked})
    case["daftar_hitam"][0].update(mulai=sanction[0], selesai=sanction[1])
    outcome = run(case)
    assert outcome.list_values("daftar-hitam") == [verdict]
    text = outcome.read(CHECK)
    assert re.search(rf"Tanggal Pengecekan\D*{checked}", text)
    assert (CLEAN in text) is (verdict == "tidak-masuk")


@pytest.mark.parametrize(
    ("values", "first", "last"),
    [
        ({}, "19 Oktober 2020", "18 November 2020"),
        ({MADE: None}, "19 Oktober 2020", "18 November 2020"),  # the day of the checklist
        ({"tanggal": "2020-09-08", MADE: "2020-09-14"}, "14 September 2020", "14 Oktober 2020"),
        ({"tanggal": "2026-12-27", MADE: "2026-12-22"}, "22 Desember 2026", "21 Januari 2027"),
        ({"tanggal": "2026-11-02", MADE: "2026-12-07"}, "7 Desember 2026", "6 Januari 2027"),
    ],
)
def test_the_audit_period_runs_from_the_day_of_the_letter(run, values, first, last):
    letter = run(load("audit-day", values)).read(ACCOUNT)
    assert f"Paringin, {first}" in letter
    assert re.search(rf"Masa Audit\D*{first}\D+{last}", letter)


def test_an_audit_period_that_ends_before_the_letter_blocks_it(run):
    outcome = run(load("audit-day", {"fakta.masa_audit_selesai": "2020-10-14"}))
    assert "14 Oktober 2020" in outcome.blocking["batas-waktu-sebelum-naskahnya"]


def test_a_second_visit_sees_a_sanction_that_began_after_the_first(run):
    visits = [{"tanggal": "2020-09-15"}, {"tanggal": "2020-09-21"}]
    outcome = run(load("blacklist-day", {"fakta.berkas_sesuai": False, "isian": {CHECK: visits}}))
    assert outcome.list_values("daftar-hitam") == ["tidak-masuk", "masuk"]
    assert CLEAN in outcome.read(f"{CHECK}.1")
    assert CLEAN not in outcome.read(f"{CHECK}.2")


def test_a_match_by_name_on_the_day_of_the_check_is_asked_about(run):
    outcome = run(load("blacklist-day", {"daftar_hitam[1].npwp": "N/A"}))
    assert [one.fakta for one in outcome.result.menunggu] == ["masuk_daftar_hitam"]
    assert "CV Contoh Sembilan" in " ".join(outcome.result.peringatan)


@pytest.mark.parametrize(
    ("opened", "listed", "is_stale"),
    [("2027-01-04", "2026-12-15", True), ("2027-07-01", "2026-12-15", True), ("2027-01-04", "2027-07-19", False)],
)
def test_a_list_ages_until_the_bidders_are_screened(run, opened, listed, is_stale):
    case = load("early-tender", {"tanggal": opened, "sumber_daftar_hitam": {"tanggal": listed}})
    case["daftar_hitam"] = load("blacklist-day")["daftar_hitam"]
    case["isian"]["jadwal"]["pengumuman"] = case["fakta"]["tanggal_pengumuman"] = "2027-07-19"
    for firm in case["penyedia"]:
        firm["penawaran"]["tanggal"] = "2027-07-28"
    result = run(case).result
    said = [*result.peringatan, *(one.pesan for one in result.pemeriksaan)]
    assert ("usang" in " ".join(said)) is is_stale


@pytest.mark.parametrize("schedule", [None, {}])
@pytest.mark.parametrize(
    ("name", "paper", "day"), [("blacklist-day", CHECK, date(2020, 9, 14)), ("audit-day", ACCOUNT, date(2020, 10, 19))]
)
def test_issuing_stores_the_day(desk, begin, schedule, name, paper, day):
    number = begin(load(name, {f"isian.{paper}.tanggal": None, "isian.jadwal": schedule}))
    decided = [(one.nilai, one.hasil) for one in desk.package(number).result.keputusan]
    assert desk.issue(number, WHO, paper).tanggal == day
    package = desk.fill(number, WHO, {"tanggal": "2020-10-26"})
    assert str(package.stored.file["isian"][paper]["tanggal"]) == str(day)
    assert [(one.nilai, one.hasil) for one in package.result.keputusan] == decided
    assert not package.pending


def import_list(folder, day, firm):
    table = folder.parent / "hitam.csv"
    table.write_text(f"nama,npwp,mulai,selesai,nomor_sk\n{firm},2020-09-01,2021-03-31,7/SK/2020\n")
    assert main(["blacklist", str(table), "--tanggal", day, "--kantor", str(folder)]) == 0
    return Desk.open(folder)


@pytest.mark.parametrize("is_issued", [False, True])
def test_a_newer_list_serves_the_second_visit_and_leaves_the_first(tmp_path, is_issued):
    folder = tmp_path / "kantor"
    write_office(folder)
    desk = import_list(folder, "10 September 2020", "PT Lain,01.999.888.7-735.000")
    number = desk.begin(load("blacklist-day", {"daftar_hitam": None, "fakta": None}), WHO).id
    if is_issued:
        desk.issue(number, WHO, CHECK)
    first = view_package(desk, number).read(CHECK)
    desk = import_list(folder, "21 September 2020", "CV Contoh Sembilan,00.999.111.2-735.000")
    assert not desk.answer(number, WHO, "berkas_sesuai", False).pending
    outcome = view_package(desk, number)
    assert outcome.list_values("daftar-hitam") == ["tidak-masuk", "masuk"]
    assert outcome.read(f"{CHECK}.1") == first
