"""In Chromium and LibreOffice: a lawyer's remarks come back, staff close them, and the lawyer signs."""

import pytest
from playwright.sync_api import expect

from tests.app.web.inspections import inspect
from tests.app.web.records.remark_forms import close, upload
from tests.app.web.servers import serving
from tests.support.reviewer import Draft, save_in_libreoffice
from tests.support.staff import PASSWORD

pytestmark = [pytest.mark.needs("Chromium"), pytest.mark.needs("LibreOffice")]


@pytest.mark.lama
def test_the_review_loop_closes(chromium, tmp_path):
    with serving(tmp_path) as address:
        staff, lawyer = (chromium.new_page(base_url=address.partition("?")[0]) for _ in range(2))
        for page in (staff, lawyer):
            page.set_default_timeout(120_000)
        staff.goto(address)
        for name, role, page in (("sari", "hukum", lawyer), ("budi", "ppk", staff)):
            account = {"masuk": name, "nama": name.title(), "sandi": PASSWORD, "peran": [role]}
            assert staff.request.post("/api/akun", data=account).ok
            page.request.post("/masuk", form={"nama": name, "sandi": PASSWORD}, max_redirects=0)
        assert staff.request.patch("/api/kasus/1", data={"paket.pagu": 7_400_000_000}).ok
        case = staff.request.get("/api/kasus/1").json()["kasus"]
        assert staff.request.post("/api/kasus", data=case | {"kasus": "paket-kedua"}).ok
        (other := tmp_path / "lain.docx").write_bytes(staff.request.get("/api/kasus/2/naskah/hps.docx").body())

        lawyer.goto("/paket/1/naskah/hps/tinjau")
        with lawyer.expect_download() as download:
            lawyer.get_by_role("link", name="Unduh untuk dikomentari").click()
        edited = Draft(download.value.path().read_bytes()).edit("Rp7.4<0>0", "5")
        edited.comment("pendampingan UKPBJ", "Apa dasar <b>keputusan</b> ini?").comment("Rekapitulasi", "Ganti judul.")
        (draft,) = save_in_libreoffice(tmp_path, {"hps.docx": edited.save()})
        lawyer.goto("/paket/1/tinjauan")
        told = upload(lawyer, other, draft)
        assert "milik paket lain, paket-kedua" in told
        assert "3 catatan baru" in told
        expect(lawyer.locator(".butir")).to_contain_text(["Aturan: ", "templat hps.docx", "terlacak oleh Sari"])
        assert "<b>keputusan</b>" in told
        assert "tidak ada catatan baru, 3 sudah tercatat" in upload(lawyer, draft)
        expect(lawyer.get_by_role("button", name="Setujui")).to_have_count(0)

        staff.goto("/paket/1")
        staff.get_by_role("link", name="3 catatan peninjau").click()
        close(staff, 1, "Selesai", "Sesuai nota PPK.")
        inspect(staff, tmp_path / "catatan")
        close(staff, 2, "Tolak", "Judulnya baku.")
        staff.get_by_role("button", name="Terima: 7.450.000.000").click()
        for paper in ("hps", "permohonan-pemilihan"):
            staff.goto(f"/paket/1/naskah/{paper}")
            expect(staff.locator(".lembar")).to_contain_text("Rp7.450.000.000,00")

        told = upload(lawyer, draft)
        assert "keadaan lama" in told
        assert "0 dari 3 masih terbuka" in told
        lawyer.get_by_role("button", name="Setujui").click()
        expect(lawyer.locator("#persetujuan")).to_have_text("Disetujui Sari")

        lawyer.goto("/paket/1/naskah/hps/tinjau")
        lawyer.locator('.lembar [data-p="paket.pagu"]').select_text()
        lawyer.get_by_text("Tulis catatan").click()
        lawyer.get_by_label("Yang perlu ditindaklanjuti").fill("Lampirkan DPA.")
        inspect(lawyer, tmp_path / "tulis")
        lawyer.get_by_role("button", name="Simpan catatan").click()
        expect(lawyer.locator("#butir-4")).to_contain_text("Nilai: pagu")
        expect(lawyer.locator("#persetujuan")).to_have_text("Disetujui Sari")
        lawyer.goto("/paket/1/riwayat")
        expect(lawyer.locator("main")).to_contain_text("Judulnya baku.")
