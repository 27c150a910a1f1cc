"""In Chromium: the administrator separates duties, and the Pokja gives its reasons."""

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from tests.app.web.test_browser import browser, photograph, serving  # noqa: F401
from tests.staff import GROUP, PASSWORD

pytestmark = pytest.mark.needs("Chromium")


def check_screen(page, picture):
    photograph(page, picture)
    assert [one["id"] for one in Axe().run(page).response["violations"]] == []


def test_the_editor_and_the_issue_button_ask_for_a_reason(browser, tmp_path):  # noqa: F811
    with serving(tmp_path) as address:
        page = browser.new_page(base_url=address.partition("?")[0])
        page.set_default_timeout(90_000)
        page.goto(address.replace("?", "orang?"))
        for field, text in (("#nama", "Budi"), ("#masuk", "budi"), ("#sandi", PASSWORD)):
            page.fill(field, text)
        page.get_by_label("Pokja Pemilihan").check()
        page.get_by_label(GROUP).check()
        page.get_by_role("button", name="Tambahkan").click()
        page.get_by_role("link", name="Atur pemisahan tugas").click()
        check_screen(page, tmp_path / "akun.png")
        page.get_by_role("button", name="Nyalakan").click()
        page.goto("/paket/1")
        page.get_by_label("Kelompok kerja").select_option(GROUP)
        check_screen(page, tmp_path / "paket.png")
        page.get_by_role("button", name="Tugaskan").click()

        page.request.post("/masuk", form={"nama": "budi", "sandi": PASSWORD}, max_redirects=0)
        page.goto("/paket/1/naskah/hps")
        page.once("dialog", lambda dialog: dialog.accept("Salah ketik"))
        page.locator('[data-p="isian.hps.rincian[1].uraian"]').click()
        page.locator(".sunting textarea").fill("Ambulans")
        page.keyboard.press("Tab")
        page.locator("[data-urung]").wait_for()
        page.get_by_role("button", name="Terbitkan").click()
        page.get_by_label("atas nama PPK").fill("PPK cuti")
        check_screen(page, tmp_path / "alasan.png")
        page.get_by_role("button", name="Catat alasan").click()
        page.goto("/paket/1/riwayat")
        for words in ("Budi atas nama PPK", "Alasan: Salah ketik", "Alasan: PPK cuti"):
            expect(page.locator("main")).to_contain_text(words)
