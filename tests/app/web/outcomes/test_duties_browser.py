"""In Chromium: officials with separated duties take a tender from empty forms to its end, each at their own turn."""

import pytest

from tests.app.web.clock import fix_clock
from tests.app.web.outcomes.clerk import PACKAGE, Clerk
from tests.app.web.outcomes.conditions import check_end, check_papers, read_papers
from tests.app.web.outcomes.notebook import Notebook
from tests.app.web.outcomes.offices import set_up_office
from tests.app.web.outcomes.plans import find_plan
from tests.app.web.outcomes.stories import NATIONAL, NOW, START
from tests.app.web.outcomes.turns import GROUP, HOME, ChromiumTab, find_owner, separate_duties
from tests.app.web.servers import serve

pytestmark = [pytest.mark.lama, pytest.mark.needs("Chromium")]

MOST_TASKS = 40


@pytest.fixture
def desk(tmp_path):
    """A new office under national law, with an account for each official and duties separated."""
    with fix_clock(NOW):
        desk = set_up_office(tmp_path / "kantor", NATIONAL).desk
        separate_duties(desk)
        yield desk


@pytest.fixture
def tab(chromium, desk, tmp_path):
    with serve(desk) as address, chromium.new_context(base_url=address) as context:
        context.set_default_timeout(60_000)
        yield ChromiumTab(context.new_page(), tmp_path)


def take_turns(tab, desk, plan, last_paper=None):
    """Begin a package, and let the owner of each top task do it until ``last_paper`` is issued or no task is left."""
    notebook = Notebook(START)
    clerk = Clerk(tab, desk, plan, notebook)
    tab.sign_in("ppk")
    clerk.begin_package()
    tab.sign_in("ukpbj").open(HOME).press("Tugaskan", {"kelompok": GROUP})
    while last_paper not in find_issuers(desk) and (owner := find_owner(tab)):
        if owner != tab.login:
            tab.sign_in(owner)
        clerk.do_top_task()
        print(f"{owner}: {notebook.steps[-1]}")
        assert notebook.faults == []
        assert len(notebook.steps) <= MOST_TASKS
    assert not any(change.acting_for for change in desk.history(PACKAGE))
    assert check_papers(plan, read_papers(desk)) == []
    assert tab.too_wide == []


def find_issuers(desk):
    """Return the account that issued each paper, by the paper's name."""
    return {change.issued: change.who for change in desk.history(PACKAGE) if change.issued}


def test_a_tender_reaches_its_sppbj(tab, desk):
    take_turns(tab, desk, find_plan("national-tender-barang-2000jt-usual."), last_paper="sppbj")
    issuers = find_issuers(desk)
    assert issuers["hps"] == issuers["sppbj"] == "ppk"
    assert issuers["pengumuman-tender"] == issuers["bahp"] == "pokja"
    assert issuers["sk-pokja"] == "ukpbj"
    assert "PT Rekaan A" in read_papers(desk)["sppbj"]


def test_a_tender_fails_when_no_bid_passes(tab, desk):
    plan = find_plan("national-tender-barang-2000jt-sebab_gagal:tidak-ada-yang-lulus.")
    take_turns(tab, desk, plan)
    issuers = find_issuers(desk)
    assert check_end(plan, desk) == []
    assert issuers["hps"] == "ppk"
    assert issuers["ba-tender-gagal"] == "pokja"
    assert "sppbj" not in issuers
