"""Proposals follow what happened: an extension, a silent PA, an early request, a second visit."""

from datetime import date

import pytest

from tests.documents.checks.packages import OFFICE, changed
from tests.documents.timeline.cases import load, read_day

TOO_EARLY = "pa-dianggap-setuju-terlalu-dini"


def test_silence_is_consent_only_after_fourteen_days(run):
    outcome = run(load("silent-pa"))
    assert read_day(outcome.read("ba-penetapan-pemenang")) == date(2026, 12, 8)
    assert TOO_EARLY not in outcome.findings
    assert TOO_EARLY in run(load("silent-pa", {"isian.ba-penetapan-pemenang.tanggal": "2026-12-07"})).findings


def test_bids_are_opened_at_the_scheduled_hour(run):
    assert "pukul 14:01" in run(load("afternoon-opening")).read("ba-pembukaan-penawaran")


def test_bids_are_opened_when_their_extension_ends(run):
    extension = {"perpanjangan_penawaran": "2026-09-18", "pukul_perpanjangan": "15.00"}
    counts = {"fakta.jumlah_penawaran": 0, "fakta.jumlah_penawaran_perpanjangan": 3}
    minutes = run(load("afternoon-opening", {**counts, "isian.jadwal": extension})).read("ba-pembukaan-penawaran")
    assert read_day(minutes) == date(2026, 9, 18)
    assert "pukul 15.00 WITA, bertempat" in minutes


def test_prices_are_opened_on_the_day_of_the_second_file(run):
    outcome = run(load("two-files"))
    assert read_day(outcome.read("ba-pembukaan-penawaran.2")) == date(2026, 8, 4)
    assert "4 Agustus 2026" in outcome.read("pengumuman-hasil-teknis")
    assert "waktu-dokumen-kualifikasi-kurang" not in outcome.findings


def test_an_early_request_brings_the_handover_forward(run):
    assert date(2026, 10, 28) <= read_day(run(load("early-request")).read("bast")) <= date(2026, 11, 6)


def test_a_second_check_of_the_blacklist_follows_the_first_checklist(run):
    outcome = run(load("second-visit"))
    assert outcome.list_values("daftar-hitam") == ["tidak-masuk", "masuk"]
    assert not outcome.blocking
    assert run(load("second-visit", {"isian.checklist-penyedia.tanggal": "2020-09-18"})).blocking


@pytest.mark.parametrize(("day", "levels"), [("2020-10-21", []), ("2020-10-22", ["periksa"])])
def test_an_administrative_inspection_does_not_cite_a_later_order_unasked(day, levels):
    case = changed("jalan", {"isian.sp-pemeriksaan-administratif.tanggal": day})
    findings = OFFICE.prepare(case).findings
    assert [one.tingkat for one in findings if one.id == "surat-dirujuk-lebih-baru"] == levels
