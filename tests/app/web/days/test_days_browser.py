"""In Chromium, while the calendar runs: officials take turns at a package, and its pages suit every screen."""

from contextlib import contextmanager

import pytest

from tests.app.web.application import KEY
from tests.app.web.days import checks
from tests.app.web.days.clerks import PunctualClerk
from tests.app.web.days.diary import Diary
from tests.app.web.days.walks import START, WALKS
from tests.app.web.outcomes.clerk import PACKAGE
from tests.app.web.outcomes.conditions import check_end, check_papers, read_papers
from tests.app.web.outcomes.notebook import Notebook
from tests.app.web.outcomes.offices import set_up_office
from tests.app.web.outcomes.turns import GROUP, HOME, ChromiumTab, find_owner, separate_duties
from tests.app.web.servers import serve
from tests.support.trials import subset

pytestmark = pytest.mark.needs("Chromium")

MOST_TASKS = 45


@contextmanager
def seat_clerk(chromium, folder, name, *, checks_access=False):
    """Yield the clerk of a walk in a new office. Afterwards no paper may be misdated, nor any page too wide."""
    walk, diary = WALKS[name], Diary(START)
    with diary.run_clock():
        desk = set_up_office(folder / "kantor", walk.law).desk
        with serve(desk) as address, chromium.new_context(base_url=address) as context:
            context.set_default_timeout(60_000)
            tab = ChromiumTab(context.new_page(), folder, checks_access=checks_access)
            clerk = PunctualClerk(tab, desk, walk.build_plan(), Notebook(START), diary)
            yield clerk
    assert checks.list_dated_ahead(diary) == checks.list_backdated(diary) == []
    assert check_papers(clerk.plan, read_papers(desk)) == []
    assert tab.too_wide == tab.barriers == []


def take_turns(clerk, last_paper=""):
    """Separate the duties, and let each top task's owner do it. Return who issued each paper, by its name."""
    tab, diary = clerk.tab, clerk.diary
    separate_duties(clerk.desk)
    tab.sign_in("ppk")
    clerk.begin_package()
    tab.sign_in("ukpbj").open(HOME).press("Tugaskan", {"kelompok": GROUP})
    while not diary.has_issued(last_paper):
        diary.sitting += 1
        assert diary.sitting < MOST_TASKS
        tab.open(HOME)
        diary.day = clerk.notebook.day = clerk.choose_day()
        tab.sign_in(tab.login)  # days may have passed
        owner = find_owner(tab)
        if owner is None:
            break
        if owner != tab.login:
            tab.sign_in(owner)
        clerk.do_top_task()
        assert clerk.notebook.faults == []
    history = clerk.desk.history(PACKAGE)
    assert not any(change.acting_for for change in history)
    return {change.issued: change.who for change in history if change.issued}


@pytest.mark.lama
@pytest.mark.sample(1)
@pytest.mark.parametrize("name", ["goods-tender", "perbup-works-objection", "selection"])
def test_each_official_issues_on_the_day_and_in_turn(chromium, tmp_path, name):
    with seat_clerk(chromium, tmp_path, name) as clerk:
        issuers = take_turns(clerk, "sppbj")
    assert issuers["hps"] == issuers["sppbj"] == "ppk"
    assert issuers["pengumuman-pemenang"] == issuers["bahp"] == "pokja"
    assert issuers["sk-pokja"] == "ukpbj"
    assert "PT Rekaan A" in read_papers(clerk.desk)["sppbj"]
    assert checks.list_within_periods(clerk.diary, clerk.plan.story.kind) == []


@pytest.mark.lama
def test_a_tender_fails_when_no_bid_passes(chromium, tmp_path):
    with seat_clerk(chromium, tmp_path, "failed-tender-late") as clerk:
        issuers = take_turns(clerk)
    assert check_end(clerk.plan, clerk.desk) == []
    assert issuers["hps"] == "ppk"
    assert issuers["ba-tender-gagal"] == "pokja"
    assert "sppbj" not in issuers


@pytest.mark.parametrize("name", subset(["e-purchasing-late", "direct-works-late"], ["e-purchasing-late"]))
def test_every_page_up_to_payment_is_usable(chromium, tmp_path, name):
    with seat_clerk(chromium, tmp_path, name, checks_access=True) as clerk:
        clerk.tab.open(f"/?kunci={KEY}")
        clerk.work("ba-pembayaran")
    assert clerk.diary.faults == []
    assert clerk.diary.has_issued("ba-pembayaran")
