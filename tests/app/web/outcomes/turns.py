"""Officials with separated duties, who take turns in one tab of Chromium."""

import re

from axe_playwright_python.sync_playwright import Axe

from tests.app.web.outcomes.clerk import PACKAGE, UNIT
from tests.app.web.outcomes.tab import StuckError, Tab
from tests.app.web.sittings.readers import ChromiumReader
from tests.app.web.viewports import PHONE, TABLET, photograph
from tests.support.staff import PASSWORD

GROUP = "Pokja 1"
HOME = f"/paket/{PACKAGE}"
LAPTOP = 1280
# By account, what the top task calls its owner.
OWNERS = {
    "ppk": "PPK|Penandatangan kontrak",
    "pokja": "Pokja|Kelompok Kerja",
    "pa-kpa": "PA|KPA",
    "ukpbj": "UKPBJ|Kepala UKPBJ|Kepala Bagian",
}


class ChromiumTab(ChromiumReader, Tab):
    """The clerk's tab in Chromium. Each page is inspected before its form is sent.

    ``too_wide``: the pages that scroll sideways. ``barriers``: what axe finds serious, if ``checks_access``.
    """

    def __init__(self, tab, pictures, *, checks_access=False):
        super().__init__(tab, self.inspect_page)
        self.pictures = pictures
        self.login = ""
        self.inspected = 0
        self.checks_access = checks_access
        self.too_wide = []
        self.barriers = []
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
        for width in (PHONE, TABLET, LAPTOP):
            self.tab.set_viewport_size({"width": width, "height": 900})
            if self.tab.evaluate("document.documentElement.scrollWidth") > width:
                self.too_wide.append(f"{self.tab.url} at {width} px")
            photograph(self.tab, self.pictures / f"{self.inspected:02}-{self.login}-{width}.png")
            if self.checks_access and width != TABLET:
                self._note_barriers(width)

    def _note_barriers(self, width):
        for violation in Axe().run(self.tab).response["violations"]:
            if violation["impact"] in ("serious", "critical"):
                self.barriers.append(f"{self.tab.url} at {width} px: {violation['help']}")


def separate_duties(desk):
    """Give each official an account, and separate their duties."""
    for role in ("administrator", *OWNERS):
        desk.accounts.add(role, role, PASSWORD, [role], [UNIT], [GROUP])
    desk.accounts.separate_duties("administrator")


def find_owner(tab):
    """Return the account whose turn the package's page announces, or None if nothing can be done now."""
    turn = tab.open(HOME).read("li[contains(@class, 'berikut')]/p[contains(@class, 'giliran')]")
    if not turn.startswith("Berikutnya"):
        return None
    for login, names in OWNERS.items():
        if re.search(rf"Giliran ({names})\b", turn):
            return login
    raise StuckError(f"no official owns the top task: {turn}")
