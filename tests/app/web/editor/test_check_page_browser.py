"""In Chromium: the form, a refusal and the check page fit each width, and their links lead to fields."""

import pytest
from playwright.sync_api import expect

from tests.app.packages_in_work import PURCHASE, WHO, load_unnumbered
from tests.app.web.application import KEY
from tests.app.web.controls import press
from tests.app.web.inspections import check_widths
from tests.app.web.places import KIND
from tests.app.web.servers import serve

pytestmark = [pytest.mark.needs("Chromium"), pytest.mark.lama]


def test_the_links_of_a_refusal_and_of_the_check_page_focus_their_fields(chromium, desk, tmp_path):
    desk.begin(load_unnumbered(PURCHASE), WHO)
    desk.fill(1, WHO, {"penyedia[1].nama": None, KIND: "barang biasa"})
    with serve(desk) as address, chromium.new_context(base_url=address) as context:
        page = context.new_page()
        page.goto(f"/?kunci={KEY}")
        page.goto("/paket/1/tahap")
        check_widths(page, tmp_path / "formulir")
        press(page, "Periksa dan terbitkan")
        check_widths(page, tmp_path / "ditolak")
        page.get_by_role("alert").get_by_role("link", name="Nama penyedia").click()
        page.locator("[aria-invalid]:focus").fill("Toko Pena")
        press(page, "Periksa dan terbitkan")
        page.reload()
        check_widths(page, tmp_path / "periksa")
        links = page.locator(".diperiksa a").evaluate_all("links => links.map(link => link.href)")
        assert len(links) > 10
        for link in links:
            page.goto(link)
            expect(page.locator(":is(input, select, textarea):focus, fieldset:target"), link).to_be_in_viewport()
