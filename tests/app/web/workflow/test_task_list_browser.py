"""The gallery and a package's pages in Chromium, in three widths."""

from datetime import timedelta

import pytest
from playwright.sync_api import expect

from pbj_rules import Desk
from tests.app.packages_in_work import PURCHASE, WHO, load_unnumbered
from tests.app.web.application import KEY
from tests.app.web.clock import NOW, fix_clock
from tests.app.web.inspections import inspect
from tests.app.web.servers import serve

pytestmark = pytest.mark.needs("Chromium")


def test_everybody_can_use_the_gallery_and_the_pages_of_a_package(chromium, own_folder, tmp_path):
    desk = Desk.open(own_folder)
    with serve(desk) as address, chromium.new_context(base_url=address) as context:
        page = context.new_page()
        page.set_default_timeout(60_000)
        page.goto(f"/?kunci={KEY}")
        inspect(page, tmp_path / "galeri")
        with page.expect_navigation():
            page.get_by_role("link", name="Penetapan pemenang oleh PA/KPA").click()
        inspect(page, tmp_path / "hasil")

        desk.begin(load_unnumbered(PURCHASE), WHO)
        page.goto("/paket/1")
        expect(page.locator(".berikut.tugas-naskah")).to_be_visible()
        inspect(page, tmp_path / "paket")
        page.goto("/paket/1/tahap?hanya=nota-pesanan&p=isian.nota-pesanan.rincian[1]")
        inspect(page, tmp_path / "formulir")

        with fix_clock(NOW + timedelta(days=1)):  # the day of the order
            desk.paper_sets.issue(1, WHO, ["penilaian-katalog", "hps", "nota-pesanan"])
        desk.fill(1, WHO, {"paket.nama": "Belanja Kursi Rapat", "penyedia[1].nama": "CV Lain"})
        page.goto("/paket/1")
        expect(page.locator(".tugas-koreksi")).to_have_count(2)
        inspect(page, tmp_path / "koreksi")
        for name in ("hukum", "lampiran"):
            assert page.goto(f"/paket/1/{name}?ganti=1").ok
            inspect(page, tmp_path / name)
