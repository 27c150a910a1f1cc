"""In Chromium and LibreOffice: a contract is returned, mended, compared, approved and issued."""

import re

import pytest
from playwright.sync_api import expect

from pbj_rules import Desk
from tests.app.records.paper_review.steps import COPIES, DAYS, read
from tests.app.web.inspections import inspect
from tests.app.web.records.remark_forms import close, upload
from tests.app.web.servers import serving
from tests.support.reviewer import Draft, save_in_libreoffice
from tests.support.staff import PASSWORD, load_tender

pytestmark = [pytest.mark.needs("Chromium"), pytest.mark.needs("LibreOffice"), pytest.mark.lama]

CLAUSE = "Penyedia melatih tiga teknisi sebelum serah terima."


def read_contract(desk):
    """Return its text without its own serial number and code."""
    text = re.sub(r"027/[^/]+/KONTRAK", "027/N/KONTRAK", read(desk, "kontrak", 2))
    return re.sub(r"Kode verifikasi \S+", "", text)


def test_the_issued_contract_is_the_approved_one(chromium, tmp_path):
    with serving(tmp_path) as address:
        desk = Desk.open(tmp_path / "kantor")
        case = load_tender()
        del case["isian"]["belanja"]  # answered on the form, after the approval
        names = list(desk.begin(case, "Budi").produced)
        appointment = desk.paper_sets.issue(2, "Budi", names[: names.index("kontrak")])[-1]
        staff, lawyer = (chromium.new_page(base_url=address.partition("?")[0]) for _ in range(2))
        for name, role, page in (("sari", "hukum", lawyer), ("budi", "ppk", staff)):
            desk.accounts.add(name, name.title(), PASSWORD, [role])
            page.set_default_timeout(60_000)
            page.request.post("/masuk", form={"nama": name, "sandi": PASSWORD}, max_redirects=0)

        lawyer.goto("/paket/2/tinjauan")
        lawyer.check("#pilih-naskah [value=kontrak]")
        inspect(lawyer, tmp_path / "pilih")
        lawyer.get_by_role("button", name="Tinjau yang dicentang").click()
        with lawyer.expect_download() as download:
            lawyer.get_by_role("link", name="Unduh untuk dikomentari").click()
        draft = Draft(download.value.path().read_bytes()).edit(*DAYS).edit(*COPIES)
        draft.edit("hasilnya tepat waktu.<>", f" {CLAUSE}").comment("Dokumen Kontrak", "Apakah urutannya baku?")
        shown = upload(lawyer, *save_in_libreoffice(tmp_path, {"kontrak.docx": draft.save()}))
        assert "4 catatan baru" in shown
        assert f"{appointment.nomor} sudah terbit dengan nilai lama" in shown
        lawyer.locator(".butir", has_text="(tiga").get_by_role("button", name="Ubah kata di naskah ini").click()
        expect(lawyer.locator(".butir.diterima")).to_contain_text("Sudah tercetak", timeout=60_000)
        lawyer.get_by_label("Catatan", exact=True).fill("Perbaiki jangka waktunya.")
        lawyer.get_by_role("button", name="Kembalikan", exact=True).click()

        staff.goto("/paket/2")
        staff.get_by_role("link", name="Lihat tinjauannya").click()
        staff.wait_for_load_state()
        inspect(staff, tmp_path / "catatan")
        close(staff, 1, "Selesai", "Urutannya baku.")
        staff.get_by_role("button", name="Terima sebagai ketentuan tambahan").click()
        expect(staff.locator(".butir", has_text="Terima: 120")).to_contain_text("Bila diterima")
        staff.get_by_role("button", name="Terima: 120").click()
        expect(staff.get_by_text("Belum tercetak")).to_have_count(1)
        desk.corrections.begin(2, "Budi", "sppbj", "jangka waktu pelaksanaan")
        desk.issue(2, "Budi", "sppbj")

        lawyer.reload()
        expect(lawyer.get_by_text("Sudah tercetak")).to_have_count(3)
        expect(lawyer.locator(".banding del")).to_contain_text(["90 (sembilan"])
        expect(lawyer.locator(".banding ins")).to_contain_text(["120 (seratus dua", CLAUSE])
        inspect(lawyer, tmp_path / "banding")
        lawyer.get_by_role("button", name="Setujui").click()
        lawyer.get_by_role("heading", name="Sudah disetujui").wait_for()
        approved = read_contract(desk)

        staff.goto("/paket/2/tahap?hanya=kontrak")
        staff.get_by_label("Apa yang dibeli").select_option("barang biasa")
        staff.get_by_role("button", name="Periksa dan terbitkan").click()
        staff.locator("#periksa").wait_for()
        expect(staff.locator(".putusan-hukum")).to_contain_text("Disetujui Sari")
        inspect(staff, tmp_path / "terbit")
        staff.get_by_role("button", name="Terbitkan").click()
        staff.locator("#periksa").wait_for(state="detached")
        assert desk.verify(desk.download(2, "kontrak")).catatan_kantor == "terbit"
        assert read_contract(desk) == approved
        for words in (DAYS[1], COPIES[1], CLAUSE):
            assert words in approved

        account = {"bank": "Bank Contoh", "nomor": "000111"}
        desk.fill(2, "Budi", {"isian.ba-pembayaran.tagihan": "15/TAG/2020", "isian.kontrak.rekening": account})
        desk.paper_sets.issue(2, "Budi", ["spp", "ba-pemeriksaan-hasil.1", "ba-pemeriksaan-hasil.2", "bast"])
        desk.issue(2, "Budi", "ba-pembayaran")
        lawyer.reload()
        expect(lawyer.locator("#naskah-kontrak")).to_contain_text("Disetujui Sari")
        expect(lawyer.locator("#naskah-kontrak")).to_contain_text("Kata-katanya sama")
