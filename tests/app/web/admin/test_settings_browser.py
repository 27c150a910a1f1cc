"""The set-up and the office's pages in Chromium."""

import pytest
from playwright.sync_api import expect

from pbj_rules import Office
from tests.app.web.inspections import inspect
from tests.app.web.new_office import GROUP, UNIT, serve_empty_folder, set_up_office

pytestmark = pytest.mark.needs("Chromium")
SCREENS = ("/kantor", "/kantor/kop", "/kantor/unit", "/kantor/pejabat?peran=ppk", "/kantor/pola", "/bantuan")


@pytest.mark.lama
def test_an_empty_folder_becomes_another_district(chromium, tmp_path):
    with serve_empty_folder(tmp_path / "baru") as address:
        page = chromium.new_page(base_url=address.partition("?")[0])
        page.goto(address)
        page.get_by_label("Nama daerah").fill("Kota <Uji>")
        expect(page.locator(".kop")).to_contain_text("PEMERINTAH KOTA <UJI>")
        page.screenshot(path=tmp_path / "lambang.jpg", clip={"x": 300, "y": 60, "width": 80, "height": 90})
        page.get_by_label("Lambang").set_input_files(tmp_path / "lambang.jpg")
        expect(page.locator(".kop img")).to_be_visible()
        inspect(page, tmp_path / "0")
        set_up_office(page)
        page.request.post(
            "/baru", form={"nama": "Laptop", "perangkat_daerah": UNIT, "jenis": "barang", "pagu": "850 juta"}
        )
        for number, screen in enumerate((*SCREENS, "/paket/1/hukum"), 1):
            assert page.goto(screen).ok
            inspect(page, tmp_path / str(number))
        expect(page.locator("main")).to_contain_text("Sekarang: Hukum yang berlaku")
    profile = Office.open(tmp_path / "baru").profile
    assert profile.logo.startswith(b"\x89PNG")
    assert not profile.examples.places
    assert [one["jabatan"] for one in profile.kelompok_kerja[GROUP]] == ["Ketua", "Anggota", "Anggota"]
