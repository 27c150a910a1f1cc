"""In Chromium: upload a letter, match its marks, preview and save."""

import re

import pytest
from playwright.sync_api import expect

from tests.app.web.admin.letters import create_letter, runs
from tests.app.web.inspections import inspect
from tests.app.web.servers import serving

pytestmark = pytest.mark.needs("Chromium")

LETTER = create_letter(runs("Paket [nama paket], rapat di [ruang rapat] [sic]."), runs("Biaya [nilai] ([terbilang])"))


@pytest.mark.lama
def test_a_letter_becomes_a_paper_of_the_office(chromium, tmp_path):
    with serving(tmp_path) as address, chromium.new_context(base_url=address.partition("?")[0]) as context:
        page = context.new_page()
        page.set_default_timeout(120_000)
        page.goto(address)
        page.goto("/templat")
        page.get_by_role("link", name="Buat templat dari surat").click()
        page.set_input_files("#berkas", {"name": "nota.docx", "mimeType": "application/zip", "buffer": LETTER})
        page.get_by_label("Nama naskah baru").fill("Nota rapat")
        inspect(page, tmp_path / "unggah")
        page.get_by_role("button", name="Cocokkan tanda").click()
        expect(page.locator("#isian-2")).to_have_value("nama_paket", timeout=120_000)
        page.locator("#judul-3").fill("tempat pertemuan")
        page.locator("#isian-4").select_option(label="Biarkan sebagai teks")
        expect(page.locator("#judul-4")).to_be_hidden()
        page.get_by_role("button", name="Perbarui pratinjau").click()
        expect(page.locator("#lembar")).to_contain_text(
            re.compile(r"di \W*tempat pertemuan\W* \[sic\]\."), timeout=120_000
        )
        blank = page.locator("#lembar").get_by_text("tempat pertemuan")
        expect(blank).not_to_have_css("background-color", "rgba(0, 0, 0, 0)")
        inspect(page, tmp_path / "cocok")
        expect(page.locator("#isian-5")).to_have_value("")
        expect(page.locator("#isian-6 :checked")).to_have_text("Terbilang dari [nilai]")
        page.get_by_role("button", name="Simpan templat").click()
        expect(page.locator("#isian-5")).to_be_focused()
        page.locator("#isian-5").select_option("pagu")
        page.get_by_role("button", name="Simpan templat").click()
        expect(page.locator(".pasti-uang")).to_contain_text(re.compile(r"Rp[\d.]+,00"), timeout=120_000)
        inspect(page, tmp_path / "uang")
        page.locator(".pasti-uang input").check()
        page.get_by_role("button", name="Simpan templat").click()
        page.wait_for_url("**/templat/nota-rapat*")
        assert page.request.post("/api/kasus/1/pelengkap", data={"naskah": "nota-rapat"}).ok
        page.goto("/paket/1/naskah/nota-rapat")
        expect(page.locator('#lembar [data-p="isian.nota-rapat.isi_tempat_pertemuan"]')).to_be_visible()
