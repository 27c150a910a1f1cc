"""In Chromium: what a small purchase costs the clerk, from the home page to printed papers."""

import pytest
from playwright.sync_api import expect

from pbj_rules.app.desk import Desk
from pbj_rules.app.packages.places import called
from tests.app.web.inspections import check_widths
from tests.app.web.small_purchase import EVERY_TIME, FIRST_TIME, fill_screen

pytestmark = pytest.mark.needs("Chromium")


def test_a_repeat_purchase_takes_at_most_4_clicks_and_3_page_loads(page, tmp_path):
    fill_screen(page, EVERY_TIME | FIRST_TIME)
    page.get_by_label("Tanggal pesanan").fill("1/10/2026")  # the same amount on one day would be asked about
    expect(page.locator("#hasil")).not_to_have_attribute("aria-busy", "true")
    page.get_by_role("button", name="Terbitkan").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("3 naskah terbit")

    clicks, loads = [], []
    page.expose_function("count", lambda text: clicks.append(text))
    page.add_init_script("addEventListener('click', (e) => e.target.closest('a, button') && count(e.target.innerText))")
    page.goto("/")
    page.on("request", lambda one: one.is_navigation_request() and not one.redirected_from and loads.append(one.url))
    fill_screen(page, EVERY_TIME)
    shown = page.locator("#usulan").text_content().lower()  # what is computed is folded
    check_widths(page, tmp_path / "belanja")
    page.get_by_role("button", name="Terbitkan").click()
    with page.expect_download() as download:
        page.locator("a.utama").click()
    download.value.save_as(printed := tmp_path / download.value.suggested_filename)
    assert printed.read_bytes()[:4] in (b"%PDF", b"PK\x03\x04")  # the ZIP without LibreOffice
    print(f"{len(clicks)} clicks, {len(loads)} page loads, {len(EVERY_TIME)} values")
    assert 0 < len(clicks) <= 4, clicks
    assert 0 < len(loads) <= 3, loads
    check_widths(page, tmp_path / "terbit")

    package = Desk.open(tmp_path / "kantor").packages()[0]
    proposed = [place for paper in package.papers for place in paper.usulan]
    assert proposed
    assert [place for place in proposed if called(package, place).lower() not in shown] == []
