"""In Chromium: what a small purchase costs the clerk, from the home page to printed papers."""

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from pbj_rules.app.desk import Desk
from pbj_rules.app.packages.places import called
from pbj_rules.cli.init import write_office
from tests.app.web.clerk import Clerk
from tests.app.web.clock import NOW
from tests.app.web.conftest import KEY
from tests.app.web.test_browser import browser, photograph  # noqa: F401
from tests.app.web.test_tender_browser import serve
from tests.app.web.workflow.test_purchases import STATIONERY

pytestmark = pytest.mark.needs("Chromium")

VALUES = {
    "*tanggal": "hari ini",
    "penyedia[1].nama": "Toko Contoh",
    "penyedia[1].pkp": "ya",
    "penyedia[1].npwp": "00.222.333.4-735.000",
    "*.uraian": "Kertas HVS A4 80 gram",
    "*.volume": "100 rim",
    "*.harga_satuan": "55.500",
    "paket.kode_rekening": "5.1.02.01.01.0025",
}
# Above the limit of the Pejabat Pengadaan, with an HPS and a guarantee.
CATALOGUE_VALUES = {
    "*.permohonan_tanggal": "9/10/2026",  # the day after the order
    "isian.bast.tanggal": "9/10/2026",
    "isian.hps.*.harga_satuan": "3 juta",
    "*.harga_satuan": "3.330.000",
    **{place: text for place, text in VALUES.items() if "harga" not in place},
    "paket.hps": "333 juta",
    "paket.tahun_anggaran": str(NOW.year),
    "*.harga": "333 juta",
    "*.nilai": "333 juta",
    "*.jaminan_nilai": "16.650.000",
    "*.npwp": "00.222.333.4-735.000",
    "*.cara_pembelian": "negosiasi",
    "*.asal": "dalam negeri",
    "*.mulai": "hari ini",
    "*.masa_hari": "2",  # the day of the order counts
    "*.volume_diterima": "100 rim",
    "*.sesuai": "ya",
    "*.ba-pembayaran.cara_pembayaran": "LS",
    "*": "Contoh",
}


@pytest.fixture
def page(browser, tmp_path):  # noqa: F811
    write_office(tmp_path / "kantor")
    desk = Desk.open(tmp_path / "kantor")
    with serve(desk) as address, browser.new_context(base_url=address) as context:
        page = context.new_page()
        page.set_default_timeout(60_000)
        page.goto(f"/?kunci={KEY}")
        yield page


def buy(clerk, method, budget):
    clerk.begin({"Nama paket": "Kertas", "Perangkat daerah": "Dinas Kesehatan", "Barang": True, "Pagu": budget})
    clerk.choose_method(method)
    clerk.work()


EVERY_TIME = {
    "Nama toko": "Toko Contoh",
    "Untuk keperluan apa": "Alat tulis kantor",
    "Perangkat daerah": "Dinas Kesehatan",
    "Jenis pengadaan": "barang",
    "Apa yang dibeli": "barang biasa",
    "katalog elektronik": "tidak-tersedia",
    "Tempel tabel": STATIONERY,
    "sudah diterima": "ya",
}
FIRST_TIME = {
    "NPWP atau NIK": "00.222.333.4-735.000",
    "Pengusaha Kena Pajak": "ya",
    "Kode rekening": "5.1.02.01.01.0024",
}


def fill_screen(page, values):
    page.get_by_role("link", name="Belanja kecil").click()
    page.wait_for_load_state()
    for label, text in values.items():
        control = page.get_by_label(label)
        control.select_option(text) if control.evaluate("one => one.tagName") == "SELECT" else control.fill(text)
    expect(page.locator("#pajak")).to_contain_text("Rp7.127.052,00")
    expect(page.locator("#hasil")).not_to_have_attribute("aria-busy", "true")


def check_widths(page, path):
    for width in (1366, 768, 390):
        page.set_viewport_size({"width": width, "height": 900})
        assert page.evaluate("document.documentElement.scrollWidth") <= width
        photograph(page, f"{path}-{width}.png")
    found = Axe().run(page).response["violations"]
    assert [(one["id"], one["nodes"][0]["html"]) for one in found if one["impact"] in ("serious", "critical")] == []


def test_a_repeat_purchase_takes_at_most_4_clicks_and_3_page_loads(page, tmp_path):
    fill_screen(page, EVERY_TIME | FIRST_TIME)
    page.get_by_role("button", name="Terbitkan").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("3 naskah terbit")

    clicks, loads = [], []
    page.expose_function("count", lambda text: clicks.append(text))
    page.add_init_script("addEventListener('click', (e) => e.target.closest('a, button') && count(e.target.innerText))")
    page.goto("/")
    page.on("request", lambda one: one.is_navigation_request() and not one.redirected_from and loads.append(one.url))
    fill_screen(page, EVERY_TIME)
    shown = page.locator("#usulan").text_content().lower()  # what is computed is folded
    check_widths(page, tmp_path / "belanja")
    page.get_by_role("button", name="Terbitkan").click()
    with page.expect_download() as download:
        page.locator("a.utama").click()
    download.value.save_as(printed := tmp_path / download.value.suggested_filename)
    assert printed.read_bytes()[:4] in (b"%PDF", b"PK\x03\x04")  # the ZIP without LibreOffice
    print(f"{len(clicks)} clicks, {len(loads)} page loads, {len(EVERY_TIME)} values")
    assert 0 < len(clicks) <= 4, clicks
    assert 0 < len(loads) <= 3, loads
    check_widths(page, tmp_path / "terbit")

    package = Desk.open(tmp_path / "kantor").packages()[0]
    proposed = [place for paper in package.papers for place in paper.usulan]
    assert proposed
    assert [place for place in proposed if called(package, place).lower() not in shown] == []


@pytest.mark.lama
def test_a_catalogue_purchase_reaches_payment(browser, tmp_path):  # noqa: F811
    write_office(tmp_path / "kantor")
    desk = Desk.open(tmp_path / "kantor")
    with serve(desk) as address, browser.new_context(base_url=address) as context:
        page = context.new_page()
        page.set_default_timeout(60_000)
        page.goto(f"/?kunci={KEY}")
        clerk = Clerk(page, CATALOGUE_VALUES, {"katalog elektronik": "tersedia", "?": "ya"})
        buy(clerk, "e-purchasing", "350 juta")
        assert clerk.issued[2] == "surat-pesanan"
        assert clerk.issued[-1] == "ba-pembayaran"
        expect(page.locator("#lembar")).to_contain_text("Rp295.500.000,00")
