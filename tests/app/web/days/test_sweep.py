"""While the calendar runs, each paper bears its day, granted periods are waited out, and nothing nags."""

from datetime import date
from functools import cache

import pytest

from tests.app.web.days import checks
from tests.app.web.days.clerks import HurriedClerk, LateClerk, PunctualClerk, RecordingClerk, WaitingClerk
from tests.app.web.days.diary import Diary, WatchingTab
from tests.app.web.days.walks import START, WALKS
from tests.app.web.outcomes.clerk import PACKAGE
from tests.app.web.outcomes.notebook import Notebook
from tests.app.web.outcomes.offices import open_shared_office
from tests.support import trials

MOST_FORMS = 125
IN_CI = ("perbup-works-objection", "e-purchasing-late", "perbup-supplier-late")
TENDERS = ("perbup-works-objection", "selection", "direct-goods")


@pytest.fixture(scope="module")
def walk(tmp_path_factory):
    """A function that takes a walk once, and returns its diary."""

    @cache
    def take(name, clerk=None, start=START, today=None):
        clerk = clerk or (LateClerk if name.endswith("-late") else PunctualClerk)
        planned, diary = WALKS[name], Diary(today or start)
        with diary.run_clock():
            office = open_shared_office(tmp_path_factory, planned.law)
            tab = WatchingTab(office.client, diary)
            clerk(tab, office.desk, planned.build_plan(), Notebook(start), diary).work(planned.last_paper)
        assert diary.faults == []
        assert diary.papers
        return diary

    return take


def check_periods(name, diary):
    if WALKS[name].has_objection_period:
        assert checks.list_within_periods(diary, WALKS[name].story.kind) == []


@pytest.mark.parametrize("name", trials.subset(WALKS, IN_CI))
def test_a_clerk_who_accepts_every_proposal_is_never_wrong_or_nagged(walk, name):
    diary = walk(name)
    red = ("finding",) if name.endswith("-late") else ("finding", "overdue")
    assert checks.list_dated_ahead(diary) == []
    assert checks.list_backdated(diary) == []
    assert checks.list_needless(diary, *red) == []
    assert checks.list_returning_findings(diary) == []
    assert checks.list_long_forms(diary) == []
    assert list(diary.list_notices("box")) == []
    check_periods(name, diary)


@pytest.mark.lama
@pytest.mark.parametrize(("name", "most"), [("goods-tender", 81), ("e-purchasing-late", 44)])
def test_a_package_is_paid_with_few_entered_values(walk, name, most):
    diary = walk(name)
    assert diary.has_issued("ba-pembayaran")
    assert len(diary.entered) <= most, diary.entered


def test_a_direct_procurement_is_paid_with_at_most_45_typed_values(walk):
    diary = walk("direct-goods")
    assert diary.has_issued("ba-pembayaran")
    assert 0 < len(diary.typed) <= 45, diary.typed


@pytest.mark.lama
def test_the_walks_take_few_forms(walk):
    assert sum(walk(name).count_forms() for name in WALKS) <= MOST_FORMS


def test_an_objection_is_answered_before_its_outcome_is_asked_and_the_report_cites_the_answer(walk):
    papers = {paper.name: paper for paper in walk("perbup-works-objection").papers}
    answer, report = papers["jawaban-sanggah"], papers["laporan-hasil-pemilihan"]
    number = next(line for line in answer.text.split() if "/2027" in line)
    assert report.sitting - answer.sitting == 2  # the question stands between them
    assert f"Jawaban Sanggah Nomor {number} tanggal" in report.text


def test_a_consultancy_announces_its_scores_and_then_negotiates_its_price(walk):
    papers = {paper.name: paper for paper in walk("perbup-selection").papers}
    assert "Nilai Teknis" in papers["pengumuman-pemenang"].text
    assert "Hasil Negosiasi" not in papers["pengumuman-pemenang"].text
    assert "Harga Hasil Negosiasi" in papers["ba-klarifikasi-negosiasi"].text
    assert papers["bahp"].dated == papers["ba-klarifikasi-negosiasi"].dated


@pytest.mark.parametrize("name", TENDERS)
@pytest.mark.sample(1)
@pytest.mark.lama
def test_a_hurried_clerk_breaks_no_period(walk, name):
    diary = walk(name, HurriedClerk)
    assert checks.list_dated_ahead(diary) == checks.list_backdated(diary) == []
    assert list(diary.list_notices("box")) == []
    check_periods(name, diary)


@pytest.mark.parametrize("name", TENDERS)
@pytest.mark.sample(1)
@pytest.mark.lama
def test_last_years_package_keeps_its_schedule_and_is_told_so(walk, name):
    diary = walk(name, RecordingClerk, date(2026, 10, 1), today=START)
    assert max(paper.dated for paper in diary.papers) < START
    # The clerk types the day of the handover itself.
    assert [paper for paper in checks.list_silently_backdated(diary) if not paper.startswith("bast ")] == []
    check_periods(name, diary)


@pytest.mark.parametrize("name", TENDERS)
@pytest.mark.sample(1)
@pytest.mark.lama
def test_papers_that_wait_for_legal_approval_bear_the_day_of_their_issue(walk, name):
    diary = walk(name, WaitingClerk)
    assert checks.list_dated_ahead(diary) == checks.list_backdated(diary) == []
    check_periods(name, diary)
    doubted = {page.sitting for page, text in diary.list_notices("doubt", "box") if "berubah sejak disetujui" in text}
    approved = {page.sitting for page, text in diary.list_notices("status") if "halaman ini dibuka" in text}
    assert approved - doubted, "the day alone voids no approval"


class DecemberClerk(PunctualClerk):
    """Tenders early, for next year's budget."""

    def begin_package(self):
        super().begin_package()
        self.desk.fill(PACKAGE, "Sari", {"paket.tahun_anggaran": START.year})
        self.tab.open("/")


@pytest.mark.parametrize("name", ["direct-goods", "goods-tender"])
@pytest.mark.lama
def test_a_package_of_mid_december_is_contracted_in_its_budget_year(walk, name):
    diary = walk(name, DecemberClerk, date(2026, 12, 14))
    assert checks.list_dated_ahead(diary) == checks.list_backdated(diary) == []
    assert checks.list_needless(diary, "finding", "box", "overdue") == []
    assert next(paper.dated for paper in diary.papers if paper.name in ("kontrak", "spk")).year == START.year
    check_periods(name, diary)
