"""A damaged entry that may be the firm is a doubt; other unread rows only warn."""

from datetime import date

import pytest
from openpyxl import Workbook

from pbj_rules.bulk.listed import read_blacklist
from pbj_rules.engine.evaluation.blacklist_excerpt import attach_excerpt
from tests.engine.sanctions.firms import INPUTS, OFFICE, OTHER, registration, verdict

FIRM = {"nama": "CV Contoh Jaya", "npwp": "02.222.333.4-735.000"}
PERSON = {"nama": "Budi Contoh", "npwp": "9901010101800001"}
HEAD = ["Nama Penyedia", "NPWP", "Mulai", "Selesai"]
DAYS = [date(2025, 6, 1), date(2026, 5, 31)]
FIRST = ["PT Misal Satu", "03.333.444.5-735.000", *DAYS]


def screen(file, firm):
    case = OFFICE.engine.read(registration(firm, tanggal="2026-02-03"))
    case = attach_excerpt(case, read_blacklist(file)[0], OFFICE.engine.regulation)
    result = OFFICE.engine.evaluate(case).to_dict()
    return verdict(result), " ".join(result["peringatan"])


def save(tmp_path, *sheets):
    book = Workbook()
    for rows in sheets:
        sheet = book.create_sheet()
        for row in rows:
            sheet.append(row)
    book.save(tmp_path / "hitam.xlsx")
    return tmp_path / "hitam.xlsx"


@pytest.mark.parametrize(
    ("name", "firm", "cause"),
    [
        ("hitam-npwp-dalam-nama.csv", FIRM, "di antara teks lain"),
        ("hitam-nik-terpotong.csv", PERSON, "diubah Excel"),
        ("hitam-lembar-lanjutan.xlsx", FIRM, "tidak terbaca"),
    ],
)
def test_damaged_entry_is_asked_about(name, firm, cause):
    answer, warnings = screen(INPUTS / name, firm)
    assert (answer, cause in warnings) == ("tanya", True)
    assert screen(INPUTS / name, OTHER)[0] == "tidak-masuk"


@pytest.mark.parametrize(
    "row",
    [
        ["CV Nama Lama (NPWP 022223334735000)", None],
        ["CV Nama Lama 2 - 02 222 333 4 735 000", None],
        ["CV Contoh Jaya NPWP: **.***.333.*-*35.***", None],
        ["CV Contoh Jaya\nJl. Contoh 5 Paringin", None],
        ["CV Contoh Jaya 02.222.333.4-735.000", "07.111.222.3-735.000"],
        ["CV Nama Lama", "07.111.222.3-735.000 / 02.222.333.4-735.000"],
        ["02.222.333.4-735.000", "CV Contoh Jaya"],
    ],
)
def test_text_beside_a_name_or_an_npwp_clears_nobody(tmp_path, row):
    file = save(tmp_path, [HEAD, FIRST, row + DAYS])
    assert (screen(file, FIRM)[0], screen(file, OTHER)) == ("tanya", ("tidak-masuk", ""))


@pytest.mark.parametrize(
    "sheet",
    [
        [[2, "Contoh Jaya", None, *DAYS]],
        [["CV Contoh Jaya"]],
        [["Nama Lama", "07.111.222.3-735.000", 22223334735000]],
        [[*FIRM.values(), *DAYS], HEAD, FIRST],
    ],
)
def test_rows_outside_the_table_are_doubts_and_warn_everybody(tmp_path, sheet):
    file = save(tmp_path, [HEAD, FIRST], sheet)
    assert screen(file, FIRM)[0] == "tanya"
    answer, warnings = screen(file, OTHER)
    assert (answer, "1 baris daftar hitam tidak terbaca" in warnings) == ("tidak-masuk", True)


def test_sheet_of_notes_warns_and_stops_nothing(tmp_path):
    answer, warnings = screen(save(tmp_path, [["Daftar PT dan CV"], HEAD, FIRST], [["Disusun oleh UKPBJ"]]), FIRM)
    assert (answer, "1 baris daftar hitam tidak terbaca" in warnings) == ("tidak-masuk", True)


def test_another_nik_is_another_person():
    assert screen(INPUTS / "hitam-nik-terpotong.csv", PERSON | {"npwp": "9901010101800011"})[0] == "tidak-masuk"


@pytest.mark.parametrize("mark", ["sda", "S.D.A.", "idem", '"', '-"-', "- ,, -", "sama dgn di atas"])
def test_ditto_marks_repeat_the_firm_above(tmp_path, mark):
    ended = [*FIRM.values(), date(2020, 1, 1), date(2021, 1, 1)]
    assert screen(save(tmp_path, [HEAD, FIRST, ended, [mark, mark, *DAYS]]), FIRM)[0] == "masuk"


def test_ditto_marks_reach_no_further_than_the_row_above(tmp_path):
    rows = [HEAD, ["sda", "sda", *DAYS], FIRST, [FIRM["nama"], None, "sda", "sda"], ["sda", "sda", *DAYS]]
    listed = read_blacklist(save(tmp_path, rows))[0]
    assert [(one["nama"], one.get("npwp"), one["mulai"]) for one in listed.entries[1:]] == [
        (FIRM["nama"], None, DAYS[0])
    ] * 2
    assert listed.unread == 1
