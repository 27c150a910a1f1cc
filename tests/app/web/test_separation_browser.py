"""In Chromium: duties are separated, the Pokja gives its reasons, and everybody finds their turn."""

from datetime import UTC, datetime

import pytest
from attrs import evolve
from playwright.sync_api import expect

from tests.app.packages_in_work import load_unnumbered
from tests.app.web.clerk import Clerk
from tests.app.web.inspections import check_screen
from tests.app.web.servers import serve, serving
from tests.support.staff import GROUP, PASSWORD

pytestmark = pytest.mark.needs("Chromium")


def test_the_editor_and_the_issue_button_ask_for_a_reason(chromium, tmp_path):
    with serving(tmp_path) as address:
        page = chromium.new_page(base_url=address.partition("?")[0])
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
        expect(page.locator("#pemilik")).to_contain_text("Naskah ini tugas PPK")
        page.locator('[data-p="isian.hps.rincian[1].uraian"]').click()
        page.get_by_label("atas nama PPK").last.fill("Salah ketik")
        check_screen(page, tmp_path / "wakil.png")
        page.get_by_role("button", name="Catat alasan").click()
        page.locator(".sunting textarea").fill("Ambulans")
        page.keyboard.press("Tab")
        page.locator("[data-urung]").wait_for()
        page.get_by_role("button", name="Terbitkan").click()
        expect(page.locator(".maju")).to_contain_text("Unduh Word")
        page.goto("/paket/1/naskah/dok-persiapan-pengadaan.1")
        page.get_by_role("button", name="Terbitkan").click()
        page.locator("#alasan_wakil").fill("PPK cuti")
        check_screen(page, tmp_path / "alasan.png")
        page.get_by_role("button", name="Catat alasan").click()
        page.goto("/paket/1/riwayat")
        for words in ("Budi atas nama PPK", "Alasan: Salah ketik", "Alasan: PPK cuti"):
            expect(page.locator("main")).to_contain_text(words)


@pytest.mark.clock(datetime(2026, 12, 2, 3, tzinfo=UTC))  # the day of the sample's receipt
def test_three_accounts_take_a_purchase_to_its_receipt_by_their_turns(chromium, staffed, tmp_path):
    desk = evolve(staffed, now=staffed.office().now)
    desk.accounts.separate_duties("administrator")
    file = load_unnumbered("pembelian-langsung/pembelian-lengkap-nota-toko")
    del file["fakta"]
    del file["isian"]["belanja"]
    desk.as_account("ppk").begin(file, "ppk")
    with serve(desk) as address, chromium.new_context(base_url=address) as context:
        page = context.new_page()

        def list_turns(login):
            page.request.post("/masuk", form={"nama": login, "sandi": PASSWORD}, max_redirects=0)
            page.goto("/")
            page.get_by_role("link", name="Giliran saya").click()
            page.wait_for_url("**giliran=saya")
            links = page.locator("table.paket td:nth-child(2) a")
            expect(page.get_by_role("link", name="Giliran saya")).to_contain_text(str(links.count()))
            return links

        def take_turn(login, paper):
            assert list_turns(login).all_inner_texts() == [paper]
            page.get_by_role("link", name=paper).click()
            expect(page.locator("h1")).to_have_text(paper)
            expect(page.locator("#pemilik")).to_have_count(0)

        def issue():
            page.get_by_role("button", name="Terbitkan").click()
            expect(page.locator(".maju")).to_contain_text("Unduh Word")

        list_turns("ppk").click()
        page.locator('input[value="tidak-tersedia"]').check()
        page.get_by_role("button", name="Simpan", exact=True).click()
        expect(page.locator("#judul-akhir")).to_have_text("Belum selesai: 3 pekerjaan lagi")
        check_screen(page, tmp_path / "pekerjaan.png")
        assert list_turns("ppk").count() == list_turns("bendahara").count() == 0
        take_turn("pejabat-pengadaan", "Nota pesanan")
        issue()
        take_turn("ppk", "Berita acara serah terima pembelian")
        issue()
        take_turn("bendahara", "Kuitansi")
        Clerk(page, {}, {}).choose_kind()
        issue()
        assert list_turns("bendahara").count() == 0
    assert desk.search().kasus[0].keadaan == "selesai"
    assert not any(one.acting_for for one in desk.history(1))
