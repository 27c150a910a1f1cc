"""Instalments in Chromium: the contract's tables, a second inspection, and a removed draft."""

import pytest
from playwright.sync_api import expect

from pbj_rules import Desk
from tests.app.web.inspections import inspect
from tests.app.web.new_office import serve_empty_folder, set_up_office
from tests.app.web.workflow.drafts import begin

pytestmark = pytest.mark.needs("Chromium")


@pytest.mark.lama
def test_instalments_are_no_dead_end(chromium, tmp_path):
    with serve_empty_folder(tmp_path / "kantor") as address:
        page = chromium.new_page(base_url=address.partition("?")[0])
        page.set_default_timeout(90_000)  # the first page compiles the templates
        page.goto(address)
        set_up_office(page)
        desk = Desk.open(tmp_path / "kantor")
        begin(desk, anggaran_tersedia=True)
        page.goto("/paket/1/naskah/kontrak")
        page.get_by_role("button", name="Tabel tahapan pembayaran").click()
        page.get_by_role("textbox", name="Tahapan pekerjaan, baris 1").wait_for()

        page.goto("/paket/1")
        page.get_by_text("Tambah naskah", exact=True).click()
        page.get_by_role("button", name="pemeriksaan kemajuan").click()
        page.locator("#samping").get_by_role("link", name="daftar barang").click()
        page.get_by_role("group", name="Daftar barang").get_by_role("button", name="Tambah baris").click()
        page.get_by_label("Jenis barang").fill("Galian")
        with page.expect_navigation():
            page.keyboard.press("Enter")
        inspect(page, tmp_path / "formulir")
        page.locator("#pilihan-naskah summary").click()
        chosen = page.locator("#pilihan-naskah .naskah:has(:checked)")
        page.goto(chosen.get_by_role("link", name="Buka").get_attribute("href"))
        expect(page.locator("#lembar")).to_contain_text("Galian")

        page.get_by_role("button", name="Tambah satu lagi").click()
        page.wait_for_url("**/ba-pemeriksaan-termin.2")
        page.get_by_text("Naskah ini tidak diperlukan?").click()
        inspect(page, tmp_path / "kedua")
        page.get_by_role("button", name="Hapus konsep").click()
        page.wait_for_url("**/paket/1")
        assert "ba-pemeriksaan-termin.2" not in desk.package(1).produced
