"""In Chromium: what a registration costs the clerk of a set-up office, from the home page to issued papers."""

import pytest

from tests.app.web.inspections import check_screen
from tests.app.web.stage_clerk import StageClerk
from tests.app.web.workflow.known_values import BLACKLIST, CLEAN

pytestmark = pytest.mark.needs("Chromium")

VALUES = {
    "*tanggal": "hari ini",
    "*.nip": "199001012015032001",
    "*.nib": "0000000000099",
    "*.jam": "09.40",
    "*": "Contoh",
}
ANSWERS = {"LPSE lain": "tidak", "": "ya"}


class Registrar(StageClerk):
    """Answers the questions first, accepts proposals, and marks a checklist with its one button."""

    def register(self, sop, name, look=lambda: None):
        self.page.goto("/?perihal=paket")  # the example office opens with its gallery
        self.follow(self.page.locator('a[href*="perihal=pendaftaran"]').first)
        self.follow(self.page.get_by_role("link", name="Pendaftaran baru").first)
        if not (kind := self.page.locator(f'[name="sop"][value="{sop}"]')).is_checked():
            self.click(kind)
        self.enter(self.page.locator("#nama"), "nama", name)
        self.follow(self.page.get_by_role("button", name="Mulai"))
        if self.page.locator("#identitas").count():
            for place, text in (("penyedia[1].nama", name), ("penyedia[1].npwp", CLEAN)):
                self.enter(self.page.locator(f'[name="{place}"]'), place, text)
            look()
            self.follow(self.page.get_by_role("button", name="Periksa daftar hitam"))
        while self.page.locator("#pertanyaan").count():
            self.answer_question()
        self.work(look)
        assert (self.refusals, self.checks) == ([], 1)

    def click(self, control):
        self.clicks += 1
        control.click()

    def enter(self, field, name, value):
        if value is True:
            self.click(field)
        elif not field.input_value() and "Bila dikosongkan" not in field.locator("..").inner_text():
            super().enter(field, name, value)

    def fill_stage(self):
        for button in self.page.locator('[name="tandai"]').all():
            self.click(button)
        if (end := self.page.get_by_label("Masa akhir audit")).count():
            self.enter(end, "masa_audit_selesai", "20/11/2026")
        super().fill_stage()


def look_at(page, folder):
    for width in (390, 1280):
        page.set_viewport_size({"width": width, "height": 900})
        assert page.evaluate("document.documentElement.scrollWidth") <= width
        check_screen(page, folder / f"{'formulir' if '/tahap' in page.url else 'paket'}-{width}.png")


def test_a_second_auditor_takes_at_most_9_clicks_and_15_fields(page):
    for name in ("Auditor Satu", "Auditor Dua"):
        numbers = {"*tugas-audit.nomor": f"ST/{name}", "*.nomor": f"700/{name}"}
        clerk = Registrar(page, numbers | VALUES, ANSWERS)
        clerk.register("registrasi-auditor", name)
    assert "surat-info-akun" in clerk.issued
    assert clerk.clicks <= 9
    assert len(clerk.typed) <= 15, clerk.typed


def test_a_clean_supplier_takes_at_most_12_clicks_and_12_fields(page, tmp_path):
    upload = {"name": "hitam.csv", "mimeType": "text/csv", "buffer": BLACKLIST}
    assert page.request.post("/daftar-hitam", multipart={"berkas": upload}).ok
    clerk = Registrar(page, VALUES, ANSWERS)
    clerk.register("registrasi-penyedia", "PT Bersih", lambda: look_at(page, tmp_path))
    assert {"hasil-daftar-hitam", "checklist-penyedia"} <= set(clerk.issued)
    assert clerk.clicks <= 12
    assert len(clerk.typed) <= 12, clerk.typed
