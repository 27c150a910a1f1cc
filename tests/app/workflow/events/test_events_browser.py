"""A clerk appoints the reserve, and pays to a new account, in the browser."""

import pytest
from playwright.sync_api import expect

from tests.app.web.application import KEY
from tests.app.web.servers import serve
from tests.app.web.stage_clerk import StageClerk
from tests.app.web.viewports import photograph
from tests.app.workflow.events.cases import NEW_ACCOUNT, OLD_ACCOUNT, PRICE, RESERVE, WINNER, monthly, sanction, tender
from tests.app.workflow.events.routes import StoredPackage

pytestmark = pytest.mark.needs("Chromium")


@pytest.fixture
def page(chromium, desk):
    with serve(desk) as address, chromium.new_context(base_url=address) as context:
        page = context.new_page()
        page.goto(f"/?kunci={KEY}")
        yield page


def issue_shown(clerk):
    """Send the form again if it asks for more."""
    while not clerk.page.locator("#terbit").count():
        clerk.fill_stage()
        clerk.issue_stage()


@pytest.mark.lama
def test_a_sanctioned_winner_gives_way_to_the_reserve(desk, page, tmp_path):
    package, clerk = StoredPackage.begin(desk, tender()), StageClerk(page, {"penyedia[2].pkp": "ya"}, {})
    names = [paper.id for paper in package.now.papers]
    first = package.issue(*names[: names.index("sppbj") + 1])
    package.fill(sanction(1, "2026-10-02") | {"isian.kontrak.tanggal": "2026-10-08"})
    page.goto("/paket/1")
    photograph(page, tmp_path / "sanksi.png")
    clerk.follow(page.locator(".temuan").get_by_role("link", name="Pemenang mundur").first)
    expect(page.locator("#pemenang-keluar")).to_contain_text(RESERVE)
    page.get_by_label("Tanggal keluar").fill("2026-10-02")
    page.get_by_label("Sebab, yang tercetak").fill("dikenai sanksi daftar hitam")
    photograph(page, tmp_path / "keluar.png")
    clerk.follow(page.get_by_role("button", name="Catat"))
    photograph(page, tmp_path / "sesudah.png")
    clerk.follow(page.locator(".temuan").get_by_role("link", name="daftar barang"))
    page.locator(".sunting :focus").press("Escape")
    page.locator(f'#lembar [data-p="{PRICE}"]').click()
    page.locator(".sunting :focus").fill("427.350.000")
    page.keyboard.press("Tab")
    expect(page.locator(".temuan")).to_have_count(0)
    page.goto("/paket/1/tahap")
    issue_shown(clerk)
    assert clerk.issued[:2] == ["sppbj.2", "kontrak"]
    assert f"{first.nomor} tanggal 1 Oktober 2026 dicabut" in package.read("sppbj.2")
    assert RESERVE in package.read("kontrak")
    assert WINNER not in package.read("kontrak")
    assert package.pending == []


def test_the_payment_after_an_addendum_goes_to_the_new_account(desk, page, tmp_path):
    package = StoredPackage.begin(desk, monthly(2))
    package.issue("spk", "ba-pembayaran")
    values = {"*.tanggal": "19/2/2026", "*.sebab": "administrasi", "*.justifikasi": "Rekening lama ditutup"}
    clerk = StageClerk(page, values, {})
    page.goto("/paket/1")
    page.get_by_text("Tambah naskah", exact=True).click()
    clerk.follow(page.locator('button[value="adendum-kontrak"]'))
    photograph(page, tmp_path / "adendum.png")
    page.goto("/paket/1/tahap?hanya=adendum-kontrak")
    photograph(page, tmp_path / "formulir.png")
    for summary in page.locator('details:not([open]):has([name$="rekening_baru.nomor"]) > summary').element_handles():
        summary.click()
    page.get_by_label("Bank rekening baru").fill("Bank Pengganti")
    page.get_by_label("Nomor rekening baru").fill(NEW_ACCOUNT)
    issue_shown(clerk)
    page.goto("/paket/1/naskah/ba-pembayaran.2")
    expect(page.locator("#lembar")).to_contain_text(NEW_ACCOUNT)
    photograph(page, tmp_path / "pembayaran.png")
    page.goto("/paket/1/tahap?hanya=ba-pembayaran.2")
    issue_shown(clerk)
    assert OLD_ACCOUNT not in package.read("ba-pembayaran.2")
    assert OLD_ACCOUNT in package.read("ba-pembayaran")
    assert package.pending == []
