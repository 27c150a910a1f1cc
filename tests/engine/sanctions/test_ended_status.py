"""What a list states beats what its remarks and formats suggest."""

from datetime import date

import openpyxl
import pytest
from openpyxl.styles import Font

from pbj_rules.bulk.listed import read_blacklist
from tests.engine.sanctions.firms import ENTRY, INPUTS, OFFICE, registration, verdict

ENDED = (INPUTS / "hitam-berakhir.csv").read_text("utf-8")
APPLICANT = {"nama": "CV Contoh Dua", "npwp": "00.222.333.4-735.000"}


def screen(folder, status, day="2025-01-20"):
    (folder / "hitam.csv").write_text(ENDED.replace("EXPIRED", status), "utf-8")
    blacklist, _ = read_blacklist(folder / "hitam.csv", date(2025, 1, 19), folder)
    case = registration(APPLICANT, tanggal=day, daftar_hitam=[dict(one) for one in blacklist.entries])
    return verdict(OFFICE.evaluate(case).to_dict())


@pytest.mark.parametrize("status", ["EXPIRED", "expired", "Berakhir", "Selesai", "Tidak Aktif"])
def test_an_ended_status_beats_a_remark(tmp_path, status):
    assert screen(tmp_path, status) == "tidak-masuk"


@pytest.mark.parametrize("status", ["", "PUBLISHED", "Belum berakhir"])
def test_a_remark_is_asked_about_under_any_other_status(tmp_path, status):
    assert screen(tmp_path, status) == "tanya"


def test_an_ended_status_does_not_clear_the_days_of_the_sanction(tmp_path):
    assert screen(tmp_path, "EXPIRED", "2023-06-05") == "tanya"


def test_an_office_can_say_that_a_column_holds_no_remarks(tmp_path):
    (tmp_path / "impor.yaml").write_text('daftar_hitam: {keterangan_tambahan: "-"}\n', "utf-8")
    assert screen(tmp_path, "") == "tidak-masuk"


@pytest.mark.parametrize(("cell", "is_struck"), [("A2", True), ("E2", False)])
def test_only_a_used_column_strikes_an_entry(tmp_path, cell, is_struck):
    book = openpyxl.Workbook()
    book.active.append([*ENTRY, "Petugas"])
    book.active.append([*ENTRY.values(), "Sari"])
    book.active[cell].font = Font(strike=True)
    book.save(tmp_path / "hitam.xlsx")
    (entry,) = read_blacklist(tmp_path / "hitam.xlsx")[0].entries
    assert entry.get("dicoret", False) is is_struck
