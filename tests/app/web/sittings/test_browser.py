"""In Chromium: both journeys, with every page at three widths."""

import pytest
from axe_playwright_python.sync_playwright import Axe

from tests.app.web.new_office import serve_empty_folder
from tests.app.web.sittings.readers import ChromiumReader
from tests.app.web.sittings.walker import Walker, load_walk, set_up_office
from tests.app.web.viewports import DESK, PHONE, TABLET, photograph

pytestmark = pytest.mark.needs("Chromium")


def inspect_page(tab, folder):
    count = len(list(folder.glob("*.png")))
    for width in (PHONE, TABLET, DESK):
        tab.set_viewport_size({"width": width, "height": 900})
        assert tab.evaluate("document.documentElement.scrollWidth") <= width, f"{tab.url} scrolls at {width} px"
        photograph(tab, folder / f"{count:02}-{width}.png")
        violations = Axe().run(tab).response["violations"] if width != TABLET else []
        assert [found["help"] for found in violations if found["impact"] in ("serious", "critical")] == []


@pytest.mark.parametrize(("name", "rounds"), [pytest.param("works", 3, marks=pytest.mark.lama), ("order", 2)])
def test_a_journey_runs_and_every_page_is_usable(chromium, tmp_path, name, rounds):
    with (
        serve_empty_folder(tmp_path / "kantor") as address,
        chromium.new_context(base_url=address.partition("?")[0]) as context,
    ):
        tab = context.new_page()
        tab.set_default_timeout(60_000)
        tab.goto(address)
        set_up_office(ChromiumReader(tab, lambda: None))
        walker = Walker(ChromiumReader(tab, lambda: inspect_page(tab, tmp_path)), load_walk(name)).begin().finish()
    assert len(walker.rounds) == rounds
    assert walker.rounds[-1][-1] == "ba-pembayaran"
