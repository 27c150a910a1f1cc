"""A clerk fills in a list in a real browser, and reads why the amount follows."""

import os

import pytest

from tests.app.web.application import KEY
from tests.app.web.servers import serve
from tests.journeys.calculating.offices import ITEMS, PAGES, WHO, load_case, open_desk, write_fee_office

pytestmark = pytest.mark.needs("Chromium")


def test_a_clerk_goes_from_an_empty_list_to_the_reasons(chromium, tmp_path):
    desk = open_desk(write_fee_office(tmp_path / "kantor"))
    desk.begin(load_case("fee", {ITEMS: None}), WHO)
    with serve(desk) as address, chromium.new_context(base_url=address) as context:
        page = context.new_page()
        page.set_default_timeout(60_000)
        page.goto(f"/?kunci={KEY}")
        page.goto("/paket/1")
        page.get_by_role("link", name="Isi daftar").click()
        page.get_by_role("button", name="Tambah baris").click()
        page.get_by_label("Uraian").fill("Laporan")
        page.get_by_label("Dikecualikan").select_option("tidak")
        page.get_by_label("Lembar").fill("banyak")
        page.get_by_label("Lembar").press("Enter")
        page.locator(".medan.salah").wait_for()
        take_picture(page, tmp_path / "daftar.png")
        assert page.get_by_label("Uraian").input_value() == "Laporan"
        page.locator(f'[name="{PAGES}"]').fill("120")
        page.get_by_role("button", name="Simpan").click()
        page.wait_for_url("**/paket/1*")
        folded = page.locator("details:not([open]):has(ol.hitungan) > summary")
        folded.first.wait_for()
        while folded.count():
            folded.first.click()
        take_picture(page, tmp_path / "mengapa.png")
        assert "lembar yang disalin (120) kali tarif per lembar (Rp500)" in page.inner_text("main")


def take_picture(page, file):
    if os.environ.get("PBJ_TEST_PICTURES"):
        page.screenshot(path=file, full_page=True)
