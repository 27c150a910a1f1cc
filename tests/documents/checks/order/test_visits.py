"""Where dates do not say which paper is earlier, a paper reads nothing from a later visit of a row."""

import pytest

from pbj_rules import Office, with_values
from tests.documents.checks.packages import package
from tests.documents.conftest import text_of_paper

OFFICE = Office.open()


def read_paper(case, paper, number):
    return text_of_paper(OFFICE.prepare(case).render([f"{paper}.{number}"]), paper)


@pytest.mark.parametrize(("visit", "day"), [(1, "Senin, 7 Desember 2026"), (2, "Senin, 21 Desember 2026")])
def test_an_undated_checklist_takes_the_day_of_its_own_visit(visit, day):
    case = {
        "kasus": "daftar",
        "sop": "registrasi-penyedia",
        "tanggal": "2026-12-07",
        "fakta": {"masuk_daftar_hitam": [False, False], "berkas_sesuai": [False, True]},
        "isian": {"hasil-daftar-hitam": [{"tanggal": "2026-12-07"}, {"tanggal": "2026-12-21"}]},
    }
    assert day in read_paper(case, "checklist-penyedia", visit)


@pytest.mark.parametrize("is_dated", [True, False])
def test_a_payment_does_not_count_the_next_report(is_dated):
    case = package("swakelola-tipe-iv-lengkap")
    day = case["isian"]["pembayaran-swakelola"][1]["tanggal"] if is_dated else None
    unsettled = with_values(case, {"isian.laporan-swakelola[2].tanggal": day})
    assert read_paper(unsettled, "pembayaran-swakelola", 2) == read_paper(case, "pembayaran-swakelola", 2)
