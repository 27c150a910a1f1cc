"""In Chromium: a hierarchy and a form with two volumes are put right on the grid, by keyboard."""

import pytest
from playwright.sync_api import expect

from tests.app.web.inspections import inspect
from tests.app.web.servers import serving

pytestmark = pytest.mark.needs("Chromium")

# No code or capital gives the heading away, and no heading the second volume.
PLAN = """Nama Paket,Satuan Kerja,Pagu
Rehabilitasi Saluran,Dinas Kesehatan,350000000
<img src=x onerror=alert(1)>,Dinas Kesehatan,150000000
Saluran Desa Dua,Dinas Kesehatan,200000000
"""
FORM = """Uraian,Satuan,Vol,Waktu,Lama,Harga
Tenaga kebersihan,Orang,5,Bulan,12,3000000
Sapu,Buah,20,,,35000
"""


def upload(page, address, table):
    page.goto(address)
    page.set_input_files("input[type=file]", {"name": "t.csv", "mimeType": "text/csv", "buffer": table.encode()})
    page.locator("form:has(input[type=file]) button").first.click()
    page.locator(".kisi").wait_for()


def test_rows_and_columns_are_put_right_without_editing_the_file(chromium, tmp_path):
    with serving(tmp_path) as address, chromium.new_context(base_url=address.partition("?")[0]) as context:
        page = context.new_page()
        page.set_default_timeout(120_000)
        page.goto(address)
        upload(page, "/impor", PLAN)
        expect(page.locator(".ragu")).to_contain_text("jumlah baris-baris di bawahnya")
        expect(page.get_by_role("cell", name="<img src=x")).to_be_visible()
        inspect(page, tmp_path / "rencana")
        page.get_by_label("Ambil baris 2").press("Space")
        page.get_by_role("button", name="Lihat hasilnya").press("Enter")
        expect(page.locator("#butir")).to_contain_text("2 baris, Rp350.000.000,00", timeout=120_000)
        page.get_by_role("button", name="Ambil 2 paket").press("Enter")
        expect(page.get_by_role("link", name="Saluran Desa Dua")).to_be_visible(timeout=120_000)

        upload(page, "/paket/1/impor?ke=isian.hps.rincian", FORM)
        page.get_by_label("Waktu", exact=True).select_option("_satuan")
        page.get_by_label("Lama", exact=True).select_option("volume")
        page.get_by_role("button", name="Lihat hasilnya").press("Enter")
        expect(page.locator("#butir")).to_contain_text("2 baris, Rp180.700.000,00", timeout=120_000)
        expect(page.get_by_role("cell", name="5 Orang x 12 Bulan")).to_be_visible()
        inspect(page, tmp_path / "rab")
        page.get_by_role("button", name="Ambil 2 baris").press("Enter")
        expect(page.locator("main")).to_contain_text("Rp180.700.000,00", timeout=120_000)
