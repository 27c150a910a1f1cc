"""In Chromium: officials with separated duties take a tender from empty forms to its end, each at their own turn."""

import re

import pytest

from tests.app.web.clock import fix_clock
from tests.app.web.outcomes.clerk import PACKAGE, UNIT, Clerk
from tests.app.web.outcomes.conditions import check_end, check_papers, read_papers
from tests.app.web.outcomes.notebook import Notebook
from tests.app.web.outcomes.offices import set_up_office
from tests.app.web.outcomes.plans import find_plan
from tests.app.web.outcomes.stories import NATIONAL, NOW, START
from tests.app.web.outcomes.tab import StuckError, Tab
from tests.app.web.servers import serve
from tests.app.web.sittings.readers import ChromiumReader
from tests.app.web.viewports import PHONE, photograph
from tests.staff import PASSWORD

pytestmark = [pytest.mark.lama, pytest.mark.needs("Chromium")]

GROUP = "Pokja 1"
HOME = f"/paket/{PACKAGE}"
MOST_TASKS = 40
LAPTOP = 1280
# By account, what the top task calls its owner.
OWNERS = {
    "ppk": "PPK|Penandatangan kontrak",
    "pokja": "Pokja|Kelompok Kerja",
    "pa-kpa": "PA|KPA",
    "ukpbj": "UKPBJ|Kepala UKPBJ|Kepala Bagian",
}


class ChromiumTab(ChromiumReader, Tab):
    """The clerk's tab in Chromium. Each page is inspected before its form is sent."""

    def __init__(self, tab, pictures):
        super().__init__(tab, self.inspect_page)
        self.pictures = pictures
        self.login = ""
        self.inspected = 0
        self.too_wide = []
        tab.on("response", self._note_status)

    def _note_status(self, response):
        if response.request.is_navigation_request():
            self.status = response.status

    def _read(self):
        if self.status >= 500:
            raise StuckError(f"server error {self.status} at {self.tab.url}")
        return super()._read()

    def _enter(self, name, value):
        """Leave a list alone that already shows the value: it may be folded away."""
        lists = self.page.xpath("//select[@name=$name]", name=name)
        if not lists or lists[0].value != value:
            super()._enter(name, value if isinstance(value, list) else str(value))

    def sign_in(self, login):
        self.tab.context.clear_cookies()
        self.open("/masuk")
        self.tab.fill("#nama", login)
        self.tab.fill("#sandi", PASSWORD)
        with self.tab.expect_navigation():
            self.tab.get_by_role("button", name="Masuk").click()
        self.login = login
        return self._read()

    def send_form(self, inside, typed):
        """Answer in the form around an element. A yes or a no may be a button of its own."""
        form = self.tab.locator(f"xpath={inside.getroottree().getpath(inside)}/ancestor::form")
        button = form.locator("button:visible").first
        for name, value in typed.items():
            if self.page.xpath("//button[@name=$name]", name=name):
                button = form.locator(f'button[name="{name}"][value="{value}"]')
            else:
                self._enter(name, value)
        self.inspect_page()
        with self.tab.expect_navigation():
            button.click()
        self._read()

    def inspect_page(self):
        self.inspected += 1
        for width in (PHONE, LAPTOP):
            self.tab.set_viewport_size({"width": width, "height": 900})
            if self.tab.evaluate("document.documentElement.scrollWidth") > width:
                self.too_wide.append(f"{self.tab.url} at {width} px")
            photograph(self.tab, self.pictures / f"{self.inspected:02}-{self.login}-{width}.png")


@pytest.fixture
def desk(tmp_path):
    """A new office under national law, with an account for each official and duties separated."""
    with fix_clock(NOW):
        desk = set_up_office(tmp_path / "kantor", NATIONAL).desk
        for role in ("administrator", *OWNERS):
            desk.accounts.add(role, role, PASSWORD, [role], [UNIT], [GROUP])
        desk.accounts.separate_duties("administrator")
        yield desk


@pytest.fixture
def tab(chromium, desk, tmp_path):
    with serve(desk) as address, chromium.new_context(base_url=address) as context:
        context.set_default_timeout(60_000)
        yield ChromiumTab(context.new_page(), tmp_path)


def find_owner(tab):
    """Return the account whose turn the package's page announces, or None if nothing can be done now."""
    turn = tab.open(HOME).read("li[contains(@class, 'berikut')]/p[contains(@class, 'giliran')]")
    if not turn.startswith("Berikutnya"):
        return None
    for login, names in OWNERS.items():
        if re.search(rf"Giliran ({names})\b", turn):
            return login
    raise StuckError(f"no official owns the top task: {turn}")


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
