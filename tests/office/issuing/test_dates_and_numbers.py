"""The doubts about a paper's date and number."""

from datetime import date

import pytest

from pbj_rules import with_values
from pbj_rules.documents.fields.levels import Level
from pbj_rules.office.issuing.doubts import BACKDATED, DATE, FINDING
from tests.office.issuing.cases import (
    CATALOGUE,
    ORDER,
    PURCHASE,
    TODAY,
    begin_correction,
    find_doubts,
    issue_first,
    load,
    pass_gate,
    purchase,
)
from tests.support.answering import plan_answers, refuse

HANDOVER = "bast-pembelian"
EARLY = "bertanggal 31 Desember 2025, sebelum Tahun Anggaran 2026"
LATE = "di luar Tahun Anggaran 2026"


def ask(days, today=TODAY):
    """Return the doubts about the dates of papers of the fiscal year 2026, given those dates by id."""
    case = load(PURCHASE, {f"isian.{paper}.tanggal": day for paper, day in days.items()})
    return find_doubts(DATE, case, *days, today=today)


@pytest.mark.parametrize("day", [None, date(2026, 10, 5), date(2026, 10, 6)])
def test_a_paper_dated_up_to_today_is_not_doubted(day):
    assert ask({ORDER: day}, today=date(2026, 10, 6)) == []


def test_each_future_date_is_doubted_once_with_all_its_papers():
    days = {"hps": date(2026, 10, 7), ORDER: date(2026, 10, 7), HANDOVER: date(2027, 1, 1)}
    doubts = ask(days, today=date(2026, 10, 6))
    assert [(doubt.level, doubt.text, doubt.papers, doubt.day) for doubt in doubts] == [
        (Level.ASK, "bertanggal 7 Oktober 2026, sesudah hari ini", ("hps", ORDER), "2026-10-07"),
        (Level.ASK, f"bertanggal 1 Januari 2027, sesudah hari ini dan {LATE}", (HANDOVER,), "2027-01-01"),
    ]


@pytest.mark.parametrize(
    ("paper", "day", "texts"),
    [
        ("hps", date(2025, 12, 31), [EARLY]),
        (HANDOVER, date(2025, 12, 31), [EARLY]),
        (HANDOVER, date(2026, 1, 1), []),
        (HANDOVER, date(2026, 12, 31), []),
        (HANDOVER, date(2027, 1, 1), [f"bertanggal 1 Januari 2027, {LATE}"]),
    ],
)
def test_the_fiscal_year_includes_its_first_and_last_day(paper, day, texts):
    assert [one.text for one in ask({paper: day})] == texts


@pytest.mark.parametrize(
    ("day", "words"), [(date(2025, 12, 31), "belum dimulai"), (date(2027, 1, 1), "sudah berakhir")]
)
def test_a_payment_outside_the_fiscal_year_is_stopped_instead_of_asked_about(day, words):
    assert ask({"kuitansi": day}) == []
    doubts = find_doubts(FINDING, load(PURCHASE, {"isian.kuitansi.tanggal": day}), "kuitansi")
    assert [doubt.level for doubt in doubts if f"tahun anggaran yang {words}" in doubt.text] == [Level.STOP]


def test_an_issued_date_is_confirmed_again_only_by_its_correction(kept):
    case = purchase()
    issued = issue_first(kept, case, ORDER)
    for asked, level in ((case, Level.NOTE), (begin_correction(case, issued[0]), Level.ASK)):
        (doubt,) = find_doubts(DATE, asked, ORDER, issued=issued, today=date(2026, 10, 5))
        assert doubt.level is level


@pytest.mark.parametrize(("number", "is_far"), [(101, False), (102, True), (103, True)])
def test_skipping_a_hundred_numbers_needs_an_answer(kept, number, is_far):
    (first,) = issue_first(kept, purchase(name="pertama"), ORDER)
    case = with_values(purchase(), {f"isian.{ORDER}.nomor": first.number.replace("/1/", f"/{number}/")})
    if is_far:
        (problem,) = refuse(lambda: pass_gate(kept, case, ORDER))
        assert f"Nomor urut {number} jauh melampaui nomor berikutnya, 2," in problem.message
        case = with_values(case, plan_answers([problem]))
    (paper,) = pass_gate(kept, case, ORDER)
    assert ("jauh melampaui" in paper.catatan) is is_far


def test_an_addendum_is_backdated_if_it_precedes_and_changes_an_issued_handover(kept):
    issued = issue_first(kept, load(CATALOGUE), "bast")  # of 3 November

    def amend(day, **changes):
        addendum = {"tanggal": day, "sebab": "kondisi lapangan", "justifikasi": "Ruang bertambah", **changes}
        case = load(CATALOGUE, {"isian.adendum-kontrak": addendum})
        return find_doubts(BACKDATED, case, "adendum-kontrak", issued=issued)

    (doubt,) = amend("2026-11-02", nilai_baru=34_000_000)
    assert doubt.level is Level.ASK
    assert "2 November 2026 mendahului naskah terbit yang nilainya ikut berubah: `bast` nomor 027/42/BAST" in doubt.text
    assert amend("2026-11-03", nilai_baru=34_000_000) == []
    assert amend("2026-11-04", nilai_baru=34_000_000) == []
    assert amend("2026-11-02", perubahan=[{"hal": "Warna", "semula": "Biru", "menjadi": "Hijau"}]) == []
