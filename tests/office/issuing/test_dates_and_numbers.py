"""The doubts about a paper's date and number."""

from datetime import date

import pytest

from pbj_rules import InputError, with_values
from pbj_rules.office.binding.model import Binding
from pbj_rules.office.issuing.consent import Caller
from pbj_rules.office.issuing.doubts import BACKDATED, DATE, Candidate, Doubt, Level, Subject
from pbj_rules.office.issuing.finders.listing import list_doubts
from tests.office.issuing.cases import (
    CATALOGUE,
    OFFICE,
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
from tests.support.internals import get_view

EARLY = "bertanggal 31 Desember 2025, sebelum Tahun Anggaran 2026"
LATE = "di luar Tahun Anggaran 2026"


@pytest.fixture(scope="module")
def ask():
    """A function that gives the doubts about papers of the fiscal year 2026, given their dates by id."""
    binding = Binding(get_view(OFFICE.prepare(load(PURCHASE))), ())

    def ask_about(days, today=TODAY):
        papers = [Candidate((paper, 1), paper, day, (), "", (), ()) for paper, day in days.items()]
        return list_doubts(Subject(binding, papers, today))

    return ask_about


@pytest.mark.parametrize("day", [None, date(2026, 10, 5), date(2026, 10, 6)])
def test_a_paper_dated_up_to_today_is_not_doubted(ask, day):
    assert ask({ORDER: day}, today=date(2026, 10, 6)) == ()


def test_each_future_date_is_doubted_once_with_all_its_papers(ask):
    days = {"hps": date(2026, 10, 7), ORDER: date(2026, 10, 7), "kuitansi": date(2027, 1, 1)}
    assert ask(days, today=date(2026, 10, 6)) == (
        Doubt(DATE, Level.CONFIRM, "bertanggal 7 Oktober 2026, sesudah hari ini", ("hps", ORDER), "2026-10-07"),
        Doubt(
            DATE, Level.CONFIRM, f"bertanggal 1 Januari 2027, sesudah hari ini dan {LATE}", ("kuitansi",), "2027-01-01"
        ),
    )


@pytest.mark.parametrize(
    ("paper", "day", "texts"),
    [
        ("hps", date(2025, 12, 31), [EARLY]),
        ("kuitansi", date(2025, 12, 31), [EARLY]),
        ("kuitansi", date(2026, 1, 1), []),
        ("kuitansi", date(2026, 12, 31), []),
        ("kuitansi", date(2027, 1, 1), [f"bertanggal 1 Januari 2027, {LATE}"]),
    ],
)
def test_the_fiscal_year_includes_its_first_and_last_day(ask, paper, day, texts):
    assert [one.text for one in ask({paper: day})] == texts


def test_an_issued_date_is_confirmed_again_only_by_its_correction(kept):
    case = purchase()
    issued = issue_first(kept, case, ORDER)
    for asked, level in ((case, Level.NOTE), (begin_correction(case, issued[0]), Level.CONFIRM)):
        (doubt,) = find_doubts(DATE, asked, ORDER, issued=issued, today=date(2026, 10, 5))
        assert doubt.level is level


@pytest.mark.parametrize(("number", "is_far"), [(101, False), (102, True), (103, True)])
def test_skipping_a_hundred_numbers_needs_a_tick(kept, number, is_far):
    (first,) = issue_first(kept, purchase(name="pertama"), ORDER)
    case = with_values(purchase(), {f"isian.{ORDER}.nomor": first.number.replace("/1/", f"/{number}/")})
    if is_far:
        with pytest.raises(InputError, match=f"Nomor urut {number} jauh melampaui nomor berikutnya, 2,"):
            pass_gate(kept, case, ORDER, caller=Caller.PERSON)
    (paper,) = pass_gate(kept, case, ORDER, caller=Caller.PERSON, confirmed=["nomor"])
    assert ("jauh melampaui" in paper.catatan) is is_far


def test_an_addendum_is_backdated_if_it_precedes_and_changes_an_issued_handover(kept):
    issued = issue_first(kept, load(CATALOGUE), "bast")  # of 3 November

    def amend(day, **changes):
        addendum = {"tanggal": day, "sebab": "kondisi lapangan", "justifikasi": "Ruang bertambah", **changes}
        case = load(CATALOGUE, {"isian.adendum-kontrak": addendum})
        return find_doubts(BACKDATED, case, "adendum-kontrak", issued=issued)

    (doubt,) = amend("2026-11-02", nilai_baru=34_000_000)
    assert doubt.level is Level.JUSTIFY
    assert "2 November 2026 mendahului naskah terbit yang nilainya ikut berubah: `bast` nomor 027/42/BAST" in doubt.text
    assert amend("2026-11-03", nilai_baru=34_000_000) == []
    assert amend("2026-11-04", nilai_baru=34_000_000) == []
    assert amend("2026-11-02", perubahan=[{"hal": "Warna", "semula": "Biru", "menjadi": "Hijau"}]) == []
