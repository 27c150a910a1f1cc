"""A tender for laptops, and the clerk who works it in Chromium."""

import re
from datetime import UTC, datetime
from io import BytesIO
from zipfile import ZipFile

import pytest
from playwright.sync_api import expect

from tests.app.web.clerk import Clerk
from tests.app.web.controls import PASTE
from tests.app.web.new_office import GROUP, UNIT

# A tender takes months, and its contract must end within the budget year.
IN_JANUARY = pytest.mark.clock(datetime(2027, 1, 4, 9, tzinfo=UTC))
PACKAGE = {"Nama paket": "Pengadaan Laptop Puskesmas", "Perangkat daerah": UNIT, "Barang": True, "Pagu": "850 juta"}
ANSWERS = {
    "perlu_asistensi": "tidak",
    "spek_rab_disetujui": "ya",
    "perlu_pendampingan": "tidak",
    "katalog_elektronik": "tidak-tersedia",
    "dokumen_lengkap": "ya",
    "metode_kualifikasi": "pascakualifikasi",
    "perubahan_dokumen": None,
    "jumlah_penawaran": "3",
    "pemilik_manfaat_sama": "tidak",
    "sebab_gagal": "tidak-ada",
    "penawaran_lulus": "lainnya",
    "ada_sanggah": "tidak",
    "hasil_disetujui": "ya",
    "anggaran_tersedia": "ya",
    "hasil_sesuai": "ya",
}
BIDDERS = (("CV Aruna", "799.200.000"), ("CV Bayu", "810.000.000"), ("CV Candra", "820.000.000"))
VALUES = {
    "paket.kode_rup": "61234567",
    "paket.kode_tender": "10012345000",
    "paket.sumber_dana": "APBD",
    "paket.tahun_anggaran": "2027",
    "paket.kode_rekening": "5.2.02.10.01.0002",
    "paket.lokasi": "Gudang Dinas Kesehatan",
    "paket.kelompok_kerja": GROUP,
    "*.nilai_rab": "840 juta",
    "*.kesimpulan": "Dapat diterima",
    "*.persetujuan-spek-rab.nomor": "800/12/DINKES/2027",
    "*.sumber_data[1].uraian": "Survei tiga distributor",
    "*.rincian[1].uraian": "Laptop 14 inci",
    "*.volume*": "50 unit",
    "*.rincian[1].harga_satuan": "15 juta",
    "*.rka_dpa": "DPA/A.1/2027 tanggal 4 Januari 2027",
    "*.waktu_penggunaan": "Juni 2027",
    "*.ba-reviu-dpp.tempat": "Ruang Pokja",
    "*.metode_evaluasi": "Harga terendah",
    "*.uraian_singkat": "Pengadaan 50 laptop untuk puskesmas",
    "*.syarat_peserta[1].uraian": "memiliki izin usaha perdagangan komputer",
    "*.peserta": "CV Bayu",
    "*.pertanyaan": "Apakah tas termasuk?",
    "*.jawaban": "Termasuk.",
    "*.dok-pemilihan.nomor": "01/DOKPIL/2027",
    **{f"penyedia[{at}].npwp": f"0{at}2345678901000" for at in (1, 2, 3)},
    **{f"penyedia[{at}].penawaran.nomor": f"0{at}/PNW/2027" for at in (1, 2, 3)},
    "*.penawaran.tanggal": "16/2/2027",
    "penyedia[1].alamat": "Jalan Pinus 3, Sukarimba",
    "*.wakil.nama": "Indra Aruna",
    "*.wakil.jabatan": "Direktur",
    "*.pkp": "ya",
    "*.hal": "Garansi",
    "*.penjelasan": "Tiga tahun",
    "*.alasan_tanpa_negosiasi": "tiga penawaran bersaing",
    "*.hal_khusus[1].uraian": "Tidak ada",
    "*.masa_hari": "60",
    "*.rekening.bank": "Bank Rimba",
    "*.rekening.nomor": "1410002027",
    "*.permohonan_nomor": "115/ARUNA/2027",
    "*.permohonan_tanggal": "3/5/2027",
    "isian.bast.tanggal": "5/5/2027",
    "*.mutu": "Baik",
    "*.sesuai": "ya",
    "*.tagihan": "121/ARUNA/2027 tanggal 4 Juni 2027",
}


class FactClerk(Clerk):
    """Answers by the fact's name, from `ANSWERS`. A lone question that is not there keeps its proposed answer."""

    def answer_until(self, stop="", **answers):
        """Answer the questions before the one about ``stop``. ``answers`` replace the usual ones."""
        page = self.page
        page.goto(self.package_url)
        while (form := page.locator('form[action$="/jawaban"]')).count():
            fact = form.locator('[name="fakta"]').input_value()
            if fact == stop:
                return
            if form.locator("[data-sumber]").count():
                self.follow(form.locator("[data-sumber]"))
                self.fill_paper()
                page.goto(self.package_url)
                expect(page.locator("[data-sumber]")).to_have_count(0)
                continue
            if page.locator(".serentak").count():
                self._answer_together(form, ANSWERS | answers)
            else:
                self._answer_alone(form, fact, (ANSWERS | answers).get(fact))
            expect(page.locator(".tanya").get_by_role("alert")).to_have_count(0)
            if "/tahap" in page.url:  # a sitting's questions lead to its form
                page.goto(self.package_url)

    def _answer_together(self, form, answers):
        """Answer the questions of the present sitting, and leave the later ones in their fold."""
        for group in form.locator("fieldset[data-fakta]:visible").all():
            fact = group.get_attribute("data-fakta")
            self.enter(group.locator(f'input[value="{answers[fact]}"]'), fact, True)
        self.follow(form.get_by_role("button", name="Simpan"))

    def _answer_alone(self, form, fact, answer):
        button = form.locator("button.utama")
        if answer in ("ya", "tidak"):
            button = form.locator(f'button[value="{answer}" i]')
        if answer in ("ya", "tidak", None):
            self.entered.append(fact)
        elif form.locator(".pilihan").count():
            self.enter(form.locator(f'input[value="{answer}"]'), fact, True)
        else:
            self.enter(form.locator('[name="nilai"]'), fact, answer)
        self.follow(button)


class TenderClerk(FactClerk):
    """Also takes what the page offers: a column at once, pasting."""

    def answer_questions(self):
        self.answer_until()

    def _answer_alone(self, form, fact, answer):
        assert fact not in self.entered
        super()._answer_alone(form, fact, answer)

    def _answer_together(self, form, answers):
        for group in form.locator("fieldset[data-fakta]:visible").all():
            assert group.get_attribute("data-fakta") not in self.entered
        super()._answer_together(form, answers)

    def fill_paper(self):
        page = self.page
        if (blank := page.locator('.kosong[data-p="penyedia[1].nama"]')).count():
            blank.first.click()
            rows = (("Nama", "Harga penawaran"), *BIDDERS)
            page.locator(".sunting > input").evaluate(PASTE, "\n".join(map("\t".join, rows)))
            self.entered += [cell for row in BIDDERS for cell in row]
            expect(page.locator("#lembar")).to_contain_text(BIDDERS[-1][0], timeout=60_000)
        self.press_offers("[data-sekolom] button")
        super().fill_paper()
        self.press_offers(".temuan .tulis button")
        super().fill_paper()

    def press_offers(self, selector):
        while button := self.page.query_selector(selector):
            self.entered.append(button.inner_text())
            button.click()
            self.page.wait_for_function("button => !button.isConnected", arg=button)

    def close_bids(self, day):
        self.follow(self.page.get_by_role("link", name="Jadwal", exact=True))
        self.page.get_by_text("Ubah pemasukan penawaran").click()
        form = self.page.locator("main details[open]")
        self.enter(form.get_by_label("Selesai"), "jadwal", day)
        self.follow(form.get_by_role("button", name="Simpan"))


def read_text(content):
    with ZipFile(BytesIO(content)) as file:
        xml = "".join(file.read(name).decode() for name in file.namelist() if name.endswith(".xml"))
    return re.sub("<[^>]*>", "", xml.replace("</w:p>", "\n"))
