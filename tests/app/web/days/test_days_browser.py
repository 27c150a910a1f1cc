"""In Chromium: officials with separated duties take a tender and a selection to the SPPBJ while the calendar runs."""

import pytest

from tests.app.web.days import checks
from tests.app.web.days.clerks import PunctualClerk
from tests.app.web.days.diary import Diary
from tests.app.web.days.walks import START, WALKS
from tests.app.web.outcomes.clerk import PACKAGE
from tests.app.web.outcomes.notebook import Notebook
from tests.app.web.outcomes.offices import set_up_office
from tests.app.web.outcomes.turns import GROUP, HOME, ChromiumTab, find_owner, separate_duties
from tests.app.web.servers import serve

pytestmark = [pytest.mark.lama, pytest.mark.needs("Chromium")]

MOST_TASKS = 45


def take_turns(clerk):
    tab, diary = clerk.tab, clerk.diary
    tab.sign_in("ppk")
    clerk.begin_package()
    tab.sign_in("ukpbj").open(HOME).press("Tugaskan", {"kelompok": GROUP})
    while not diary.has_issued("sppbj"):
        diary.sitting += 1
        assert diary.sitting < MOST_TASKS
        tab.open(HOME)
        diary.day = clerk.notebook.day = clerk.choose_day()
        tab.sign_in(tab.login)  # days may have passed
        owner = find_owner(tab)
        if owner != tab.login:
            tab.sign_in(owner)
        clerk.do_top_task()
        assert clerk.notebook.faults == []


@pytest.mark.parametrize("name", ["perbup-works-objection", "selection"])
def test_each_official_issues_on_the_day_and_in_turn(chromium, tmp_path, name):
    walk, diary = WALKS[name], Diary(START)
    with diary.run_clock():
        desk = set_up_office(tmp_path / "kantor", walk.law).desk
        separate_duties(desk)
        with serve(desk) as address, chromium.new_context(base_url=address) as context:
            context.set_default_timeout(60_000)
            tab = ChromiumTab(context.new_page(), tmp_path)
            take_turns(PunctualClerk(tab, desk, walk.build_plan(), Notebook(START), diary))
    assert checks.list_dated_ahead(diary) == checks.list_backdated(diary) == []
    assert checks.list_within_periods(diary, walk.story.kind) == []
    assert not any(change.acting_for for change in desk.history(PACKAGE))
    assert tab.too_wide == []
