"""In Chromium and LibreOffice, with separated duties: from a request for review to the penalty letter."""

import pytest
from playwright.sync_api import expect

from pbj_rules import Desk
from tests.app.questions import issue_asked
from tests.app.records.paper_review.steps import read
from tests.app.records.paper_review.wordings import LETTER, UNTIL, load_late_spk
from tests.app.web.clerk import TICK
from tests.app.web.inspections import inspect
from tests.app.web.records.remark_forms import upload
from tests.app.web.servers import serving
from tests.support.reviewer import Draft, save_in_libreoffice
from tests.support.staff import PASSWORD, UNIT

pytestmark = [pytest.mark.needs("Chromium"), pytest.mark.needs("LibreOffice"), pytest.mark.lama]

NEW_END = "tanggal berita acara serah terima"


def open_from_queue(page, state):
    page.goto("/?cari=")
    page.get_by_role("link", name="Giliran saya").click()
    page.get_by_role("link", name=state).click()
    page.locator("#persetujuan-hukum").wait_for()


def open_check_page(page, paper):
    page.goto(f"/paket/2/tahap?hanya={paper}")
    page.get_by_role("button", name="Periksa dan terbitkan").click()
    page.locator("#periksa").wait_for()


def issue_checked(page):
    for box in page.locator(TICK).all():
        box.check()
    page.get_by_role("button", name="Terbitkan").click()
    page.locator("#periksa").wait_for(state="detached")


def test_an_edited_penalty_clause_reaches_the_signer_of_the_penalty(chromium, tmp_path):
    with serving(tmp_path) as address:
        desk = Desk.open(tmp_path / "kantor")
        names = list(desk.begin(load_late_spk(), "Budi").produced)
        issue_asked(desk, 2, names[: names.index("spk")], "tanggal", who="Budi")  # the server's clock is earlier
        staff, lawyer = (chromium.new_page(base_url=address.partition("?")[0]) for _ in range(2))
        desk.accounts.add("admin", "Admin", PASSWORD, ["administrator"])
        for name, role, page in (("sari", "hukum", lawyer), ("budi", "ppk", staff)):
            desk.accounts.add(name, name.title(), PASSWORD, [role], [UNIT])
            page.set_default_timeout(60_000)
            page.request.post("/masuk", form={"nama": name, "sandi": PASSWORD}, max_redirects=0)
        desk.accounts.separate_duties("Admin")

        staff.goto("/paket/2/naskah/spk/tinjau")
        staff.get_by_text("Minta tinjauan hukum").click()
        staff.get_by_label("Pesan untuk peninjau").fill("Mohon hari ini.")
        inspect(staff, tmp_path / "minta")
        staff.get_by_role("button", name="Minta tinjauan naskah ini").click()
        expect(staff.locator("#pekerjaan")).to_contain_text("Tinjauan diminta", timeout=60_000)

        open_from_queue(lawyer, "Tinjauan diminta")
        expect(lawyer.locator(".permintaan")).to_contain_text("Mohon hari ini.")
        with lawyer.expect_download() as download:
            lawyer.get_by_role("link", name="Unduh untuk dikomentari").click()
        draft = Draft(download.value.path().read_bytes()).edit(UNTIL, NEW_END)
        draft.edit("diwakili Nama Wakil <Mebel>", "Meubel")
        assert "2 catatan baru" in upload(lawyer, *save_in_libreoffice(tmp_path, {"spk.docx": draft.save()}))
        inspect(lawyer, tmp_path / "catatan")
        lawyer.get_by_role("button", name="Ubah kata di naskah ini").click()
        expect(lawyer.locator(".butir.diterima")).to_contain_text("Sudah tercetak", timeout=60_000)
        lawyer.get_by_label("Catatan", exact=True).fill("Periksa nama wakilnya.")
        lawyer.get_by_role("button", name="Kembalikan", exact=True).click()
        expect(lawyer.locator("#naskah-spk")).to_contain_text("Dikembalikan Sari", timeout=60_000)

        staff.goto("/paket/2")
        staff.locator("#pekerjaan").get_by_role("link", name="Dikembalikan").click()
        staff.get_by_label("Tindak lanjut atau alasan menolak").fill("Sesuai KTP. Nomor rekeningnya yang keliru.")
        staff.get_by_role("button", name="Tolak").click()
        staff.get_by_role("button", name="Buka lagi").last.wait_for()
        desk.as_account("budi").fill(2, "Budi", {"isian.kontrak.rekening": {"bank": "Bank Contoh", "nomor": "000222"}})

        open_from_queue(lawyer, "Diperbaiki sejak dikembalikan")
        expect(lawyer.locator(".banding ins")).to_contain_text(["000222"])
        lawyer.get_by_role("button", name="Setujui").click()
        lawyer.get_by_role("heading", name="Sudah disetujui").wait_for()
        assert desk.search(pelaku="bagian-hukum").kasus == ()

        open_check_page(staff, "spk")
        expect(staff.locator(".putusan-hukum")).to_contain_text("Disetujui Sari")
        issue_checked(staff)
        assert NEW_END in read(desk, "spk", 2)
        delivered = names[names.index("spk") + 1 : names.index("bast") + 1]
        issue_asked(desk.as_account("budi"), 2, delivered, "tanggal", who="Budi")

        open_check_page(staff, LETTER)
        expect(staff.locator("main")).to_contain_text(f"sampai dengan {NEW_END}")
        inspect(staff, tmp_path / "denda")
        staff.get_by_label("kontrak ini diubah").fill("Dendanya sudah dihitung sampai serah terima.")
        issue_checked(staff)
        assert desk.verify(desk.download(2, LETTER)).catatan_kantor == "terbit"
        assert "ketentuan Denda Keterlambatan" in read(desk, LETTER, 2)
