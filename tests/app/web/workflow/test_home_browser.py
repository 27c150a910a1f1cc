"""The home screens in three widths, and picking a supplier by keyboard."""

import pytest
from playwright.sync_api import expect

from tests.app.web.inspections import check_screen
from tests.app.web.servers import serving

pytestmark = [pytest.mark.needs("Chromium"), pytest.mark.lama]
SCREENS = ("/?urut=pagu", "/ringkasan", "/laporan", "/baru?perihal=pendaftaran")


def test_home_screens_and_picking(chromium, tmp_path):
    with serving(tmp_path) as address:
        page = chromium.new_page(base_url=address.partition("?")[0])
        page.goto(address)
        about = {
            "nama": "Rehabilitasi Jalan",
            "perangkat_daerah": "Dinas PUPR",
            "jenis": "konstruksi",
            "pagu": "900 juta",
        }
        page.request.post("/baru", form=about)
        page.request.post("/baru", form={"nama": "Pemohon", "sop": "registrasi-penyedia"})
        page.request.post("/paket/3/jawaban", form={"fakta": "masuk_daftar_hitam", "kunjungan": 1, "nilai": "tidak"})
        for number, path in enumerate(SCREENS):
            page.goto(path)
            for width in (360, 768, 1280):
                page.set_viewport_size({"width": width, "height": 700})
                assert page.evaluate("document.documentElement.scrollWidth") <= width
                check_screen(page, tmp_path / f"{number}-{width}.png")
        page.goto("/paket/3/naskah/hasil-daftar-hitam")
        page.locator('#lembar [data-p="penyedia[1].nama"]').first.click()
        page.keyboard.type("enam")
        offers = page.locator(".sunting button", has_text=" · ")
        expect(offers).to_have_count(1, timeout=30_000)
        name, npwp = offers.inner_text().split(" · ")
        page.screenshot(path=tmp_path / "pick.png")
        page.keyboard.press("ArrowDown")
        with page.expect_response("**/pihak"):
            page.keyboard.press("Enter")
        expect(page.locator("#lembar")).to_contain_text(name)
        assert page.request.get("/api/kasus/3").json()["kasus"]["penyedia"][0]["npwp"] == npwp
