"""In Chromium: attach a scan, open the auditor's ZIP, search the register, and watch a long import."""

import zipfile

import pytest
from playwright.sync_api import expect

from tests.app.web.inspections import inspect
from tests.app.web.servers import serving
from tests.app.web.viewports import photograph

pytestmark = [pytest.mark.needs("Chromium"), pytest.mark.lama]


def test_the_whole_file_is_kept_and_handed_over(chromium, tmp_path):
    with serving(tmp_path) as address:
        page = chromium.new_page(base_url=address.partition("?")[0])
        page.set_default_timeout(120_000)
        page.goto(address)
        assert page.request.post("/api/kasus/1/naskah/hps/terbit").ok
        page.goto("/paket/1")
        page.get_by_role("link", name="Berkas", exact=True).click()
        page.get_by_role("link", name="bertanda tangan").click()
        page.set_input_files("#berkas", {"name": "HPS – asli.pdf", "mimeType": "text/plain", "buffer": b"%PDF-1.4"})
        page.get_by_role("button", name="Unggah").click()
        expect(page.locator("#ada")).to_contain_text("bertanda tangan")
        inspect(page, tmp_path / "lampiran")
        with page.expect_download() as download:
            page.get_by_role("link", name="Unduh ZIP").click()
        with zipfile.ZipFile(download.value.path()) as archive:
            index = archive.read("indeks.html").decode()
        page.goto("/nomor?cari=hps")
        expect(page.locator("#register tbody tr")).to_have_count(1)
        inspect(page, tmp_path / "nomor")

        page.goto("/impor")
        table = "Kode RUP;Nama Paket\n" + "".join(f"{row};Meja {row}\n" for row in range(1000, 10_000))
        page.set_input_files("#berkas", {"name": "rup.csv", "mimeType": "text/csv", "buffer": table.encode()})
        page.get_by_role("button", name="Lihat isinya").click()
        page.get_by_role("button", name="Ambil 9000 paket").click()
        page.get_by_text("Menyimpan paket").wait_for()
        progress, job = page.content(), page.url
        assert page.request.patch("/api/kasus/1", data={"paket.lokasi": "Paringin"}).ok
        assert "Menyimpan paket" in page.request.get(job).text()
        page.get_by_role("link", name="Meja 9999").first.wait_for()
        page.set_content(progress)  # the live page would reload under the checks
        inspect(page, tmp_path / "proses")
        page.set_content(index)
        expect(page.get_by_role("link", name="HPS – asli.pdf")).to_be_visible()
        photograph(page, tmp_path / "indeks.png")
