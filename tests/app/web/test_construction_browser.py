"""In Chromium: construction in a new district. An SPK by stages; a re-tender with addenda and instalments."""

import re
from datetime import UTC, datetime
from pathlib import Path

import pytest
from axe_playwright_python.sync_playwright import Axe
from lxml.html import fromstring
from playwright.sync_api import expect

from pbj_rules import Desk
from pbj_rules.office.setup import create_blank_office
from tests.app.web import laptop_tender as tender
from tests.app.web.application import KEY
from tests.app.web.clerk import KIND
from tests.app.web.controls import unfold
from tests.app.web.new_office import UNIT, set_up_office
from tests.app.web.pages import list_places
from tests.app.web.servers import serve
from tests.app.web.stage_clerk import StageClerk
from tests.app.web.viewports import photograph

pytestmark = pytest.mark.needs("Chromium")

PACKAGE = {"Nama paket": "Pagar Puskesmas", "Perangkat daerah": UNIT, "Pagu": "850 juta"}
ANSWERS = {
    "penyedia_terdekat": "kabupaten-kota",
    "jumlah_penawaran_perpanjangan": "0",
    "penawaran_ulang": "tidak",
    "tender_ulang": "tidak",
}
VALUES = tender.VALUES | {
    KIND: "pekerjaan konstruksi",
    "*.rincian[1].uraian": "Panel pagar beton",
    "*.uraian_singkat": "Pembangunan pagar puskesmas",
    "*.syarat_peserta[1].uraian": "memiliki sertifikat badan usaha konstruksi",
    "*.pertanyaan": "Apakah pengecatan termasuk?",
    "*.waktu_penggunaan": "Oktober 2027",
    "*.ba-tender-gagal.tanggal": "22/2/2027",
    "*.tindak_lanjut[1].uraian": "Tender ulang",
    "*.tempat": "Sukarimba",
    "penyedia[1].nama": "CV Aruna",
    "*.penawaran.harga": "799.200.000",
    "*.penawaran.tanggal": "25/2/2027",
    "*.alasan_tanpa_negosiasi": "harga sudah wajar",
    "*.masa_hari": "120",
    "*.justifikasi": "Batas tanah bergeser",
    "*.hasil_periksa[1].uraian": "Panel pagar beton",
    "*.permohonan_tanggal": "31/8/2027",
    "isian.bast-pertama.tanggal": "31/8/2027",
    "isian.kontrak.termin_terakhir": "prestasi pekerjaan",
    "*.catatan_mutu": "Baik",
    "*.sertifikat_konstruksi": "ya",
    "*.cacat_kecil[1].uraian": "Cat mengelupas",
    "*.cacat_kecil[1].batas": "17/9/2027",
    "*.cara_retensi": "retensi 5% ditahan",
    "*.skala": "kecil",
}
BOND = {
    "jenis": "pelaksanaan",
    "penerbit": "Bank Rimba",
    "nomor": "BG-7/2027",
    "nilai": "42 juta",
    "mulai": "1/4/2027",
    "selesai": "31/8/2027",
}
ITEM = {"uraian": "Panel pagar beton", "satuan": "unit", "harga_satuan": "15.984.000"}

SPK_PACKAGE = {
    "Nama paket": "Rehabilitasi Ruang Tunggu",
    "Perangkat daerah": UNIT,
    re.compile("konstruksi", re.IGNORECASE): True,
    "Pagu": "180 juta",
    "Tanggal mulai": "5/10/2026",
}
SPK_ANSWERS = {"katalog elektronik": "tidak-tersedia", "yang diundang": "disepakati", "?": "ya"}
SPK_PRICES = "450.000,00 1.200.472,86 28.500,00 385.250,00 268.400,00 48.650,00 325.000,00 385.000,00"  # before PPN
SPK_VOLUMES = "1 bh; 1 ls; 144 m2; 144 m2; 144 m2; 412,75 m2; 86,4 m1; 32 titik"
SPK_VALUES = {
    KIND: "pekerjaan konstruksi",
    "tempel:isian.hps.rincian": Path(__file__).with_name("rab.tsv").read_text(encoding="utf-8"),
    "paket.kode_rup": "61234567",
    "paket.lokasi": "Puskesmas Sukarimba",
    "paket.sumber_dana": "APBD",
    "paket.kode_rekening": "5.2.03.01.01.0006",
    "*.pejabat_pengadaan.nama": "Gita Meranti",
    "*.pejabat_pengadaan.sk": "800/3/2026",
    "*.pejabat_pengadaan.jabatan": "Pengelola Pengadaan",
    "*.pangkat": "Penata",
    "*.nip": "199001012015032001",
    "*.sumber_data[1].uraian": "Harga satuan kabupaten",
    "*.rka_dpa": "DPA/A.1/2026",
    "*.waktu_penggunaan": "Desember 2026",
    "*.sesuai": "ya",
    "*.harga[1].sumber": "Kontrak sejenis tahun 2025",
    "*.harga[1].harga": "179 juta",
    "penyedia[1].nama": "CV Aruna",
    "*.alamat": "Jalan Pinus 3, Sukarimba",
    "*.npwp": "012345678901000",
    "*.wakil.nama": "Indra Aruna",
    "*.wakil.jabatan": "Direktur",
    "*.undangan-langsung.uraian": "Lantai, plafon, cat, dan lampu",
    "*.tempat": "Sukarimba",
    "*.penawaran.harga": "179 juta",
    "*.harga_negosiasi": "178 juta",
    "*.penawaran.nomor": "01/PNW/2026",
    "*.penawaran.tanggal": "14/10/2026",
    "*.hal": "Jadwal kerja",
    "*.penjelasan": "Di luar jam layanan",
    "*.kesimpulan": "Dapat diterima",
    "*.perpajakan": "patuh",
    "*.masa_hari": "45",
    **{f"*.barang[{at}].harga_satuan": price for at, price in enumerate(SPK_PRICES.split(), 1)},
    "*.permohonan_nomor": "115/ARUNA/2026",
    "*.permohonan_tanggal": "1/12/2026",
    "isian.bast-pertama.tanggal": "1/12/2026",
    "*.mutu": "Baik",
    **{f"*.hasil_periksa[{at}].volume_diterima": one for at, one in enumerate(SPK_VOLUMES.split("; "), 1)},
    "*.cara_retensi": "retensi 5% ditahan",
    "*.cacat_kecil[1].uraian": "Cat mengelupas",
    "*.cacat_kecil[1].batas": "16/12/2026",
    "*.tagihan": "121/ARUNA/2026",
    "*.sertifikat_konstruksi": "ya",
    "*.skala": "kecil",
    "*.pkp": "ya",
    "*.rekening.bank": "Bank Rimba",
    "*.rekening.nomor": "1410002026",
    "*.rekening.atas_nama": "CV Aruna",
}


class SiteClerk(tender.FactClerk):
    def answer_until(self, stop="", **answers):
        super().answer_until(stop, **(ANSWERS | answers))

    def fill_paper(self):
        super().fill_paper()
        tender.TenderClerk.press_offers(self, ".temuan .tulis button")
        super().fill_paper()

    def click(self, role, name):
        self.follow(self.page.get_by_role(role, name=name, exact=True))

    def list_fields(self, place, fields):
        """Enter values on the open paper's form. A list is the rows of a table."""
        page, paper = self.page, self.page.url
        self.click("link", "Formulir")
        for name, given in fields.items():
            cells = {f"{place}.{name}": given}
            for at, row in enumerate(given if isinstance(given, list) else [None], 1):
                if row:
                    cells = {f"{place}.{name}[{at}].{column}": text for column, text in row.items()}
                    if (add := page.locator(f'[name="tambah"][value="{place}.{name}[{at}]"]')).count():
                        self.follow(unfold(add))
                for cell, text in cells.items():
                    self.enter(unfold(page.locator(f'[name="{cell}"]')), cell, text)
        self.click("button", "Simpan")
        expect(page.locator("main")).to_contain_text("Tersimpan.")
        page.goto(paper)

    def add_paper(self, name, **fields):
        """Add a supplementary paper and issue it."""
        kind, _, number = name.partition(".")
        self.page.goto(self.package_url)
        menu = self.page.locator("details", has_text="Tambah naskah")
        menu.locator("summary").click()
        self.follow(menu.locator(f'button[name="naskah"][value="{name}"]'))
        self.list_fields(f"isian.{kind}[{number}]" if number else f"isian.{kind}", fields)
        self.fill_paper()
        self.issue_paper()

    def pay(self, suffix, day, progress):
        request = f"{progress}/ARUNA/2027"
        work = [{"kini": progress}]
        self.add_paper(
            f"ba-pemeriksaan-termin{suffix}", tanggal=day, permohonan=request, rencana=progress, pekerjaan=work
        )
        self.add_paper(f"ba-pembayaran{suffix}", tanggal=day, tagihan=request)

    def check_screen(self):
        check_screen(self.page)


def check_screen(page, picture=""):
    for width in (360, 390, 768, 1366):
        page.set_viewport_size({"width": width, "height": 900})
        assert page.evaluate("document.documentElement.scrollWidth") <= width
        if picture:
            photograph(page, f"{picture}-{width}.png")
    found = Axe().run(page).response["violations"]
    assert [one for one in found if one["impact"] in ("serious", "critical")] == []


def fail_and_retender(clerk):
    clerk.begin(PACKAGE | {re.compile("konstruksi", re.IGNORECASE): True})
    clerk.choose_method("tender")
    clerk.answer_until(jumlah_penawaran="0")
    expect(clerk.page.locator(".akhir.berhenti h2")).to_have_text("Tender/seleksi gagal")
    clerk.check_screen()
    clerk.issue_papers()
    clerk.page.goto(clerk.package_url)
    clerk.click("link", "Tender/seleksi ulang")
    clerk.check_screen()
    clerk.click("button", "Mulai putaran 2")
    clerk.click("link", "Putaran sebelumnya")
    clerk.check_screen()


def sign_contract(clerk):
    clerk.answer_until("hasil_sesuai", jumlah_penawaran="1")
    clerk.page.goto(f"{clerk.package_url}/naskah/kontrak")
    stages = [{"tahapan": f"Kemajuan {done}%", "persen": part} for done, part in ((30, "30"), (60, "30"), (100, "40"))]
    clerk.list_fields("isian.kontrak", {"barang": [ITEM | {"kuantitas": "50"}], "termin": stages, "jaminan": [BOND]})
    clerk.issue_papers()


def build_and_pay(clerk):
    clerk.pay("", "24/5/2027", "30")
    more = [ITEM | {"semula": "50", "menjadi": "52"}]
    clerk.add_paper("adendum-kontrak", tanggal="7/6/2027", sebab="kondisi lapangan", volume=more)
    clerk.add_paper(
        "adendum-kontrak.2",
        tanggal="21/6/2027",
        sebab="perubahan jadwal",
        selesai_baru="31/8/2027",
        jaminan_baru="30/9/2027",
    )
    clerk.pay(".2", "5/7/2027", "60")
    clerk.values = VALUES | {"*.volume*": "52 unit"}
    clerk.answer_until()
    clerk.issue_papers()
    clerk.add_paper("ba-pembayaran.3", tanggal="20/9/2027", tagihan="130/ARUNA/2027")


def release_retention(clerk):
    clerk.add_paper("bast-akhir", tanggal="6/3/2028", permohonan="5/ARUNA/2028", perbaikan=[{"selesai": "ya"}])
    clerk.add_paper("ba-pembayaran.4", tanggal="13/3/2028", tagihan="6/ARUNA/2028")


def archive(clerk):
    clerk.page.goto(clerk.package_url)
    clerk.click("link", "Arsipkan")
    clerk.check_screen()
    clerk.enter(clerk.page.get_by_label("Alasan"), "alasan", "Tiga termin sudah dibayar")
    clerk.click("button", "Tutup paket")
    expect(clerk.page.locator(".akhir h2")).to_have_text("Paket diarsipkan")
    clerk.check_screen()


@pytest.mark.clock(datetime(2026, 12, 25, 9, tzinfo=UTC))  # the clerk records work that is finished
@pytest.mark.lama
def test_an_spk_reaches_payment_in_30_clicks_and_26_loads(chromium, tmp_path):
    create_blank_office(tmp_path / "kantor")
    desk = Desk.open(tmp_path / "kantor")
    with serve(desk) as address, chromium.new_context(base_url=address) as context:
        page = context.new_page()
        page.set_default_timeout(60_000)
        page.goto(f"/?kunci={KEY}")
        set_up_office(page)
        clerk = StageClerk(page, SPK_VALUES, SPK_ANSWERS)
        clerk.begin(SPK_PACKAGE)
        clerk.clicks += 1  # the link to the form
        clerk.choose_method("pengadaan-langsung")

        guessed, computed = set(), set()

        def look():
            if page.locator("#periksa").count():
                form = page.request.get(page.locator("a.kembali").get_attribute("href")).text()
                computed.update(list_places(form, "hitungan"))
                for places in fromstring(form).xpath("//@data-usulan"):
                    assert places.split()[0] in list_places(page.content(), "usulan")  # a table has one line
                    guessed.update(places.split())
            if not clerk.issued and not page.get_by_role("alert").count():
                check_screen(page, tmp_path / "tahap")

        clerk.work(look)
        check_screen(page, tmp_path / "terbit")
    print(f"{clerk.clicks} clicks, {clerk.loads} loads, {len(clerk.entered)} values, {len(clerk.issued)} papers")
    assert clerk.clicks <= 30
    assert clerk.loads <= 26
    papers = desk.package(1).papers
    assert {one.id for one in papers if one.keadaan == "terbit"} == set(clerk.issued) == {one.id for one in papers}
    confirmed = {place for one in papers for place in one.usulan}
    listed = clerk.shown | guessed | computed
    assert {place.rpartition("[")[0] for place in confirmed - listed} <= listed  # cells of a shown table
    assert "Rp179.442." in tender.read_text(desk.download(1, "hps"))
    payment = tender.read_text(desk.download(1, "ba-pembayaran"))
    assert "Rp178.000.000,00" in payment
    assert "Rp8.900.000,00" in payment  # the retention


@pytest.mark.lama
@tender.IN_JANUARY
def test_a_retendered_building_is_amended_twice_and_paid_in_three_instalments(chromium, tmp_path):
    create_blank_office(tmp_path / "kantor")
    desk = Desk.open(tmp_path / "kantor")
    with serve(desk) as address, chromium.new_context(base_url=address) as context:
        page = context.new_page()
        page.set_default_timeout(60_000)
        page.goto(f"/?kunci={KEY}")
        set_up_office(page)
        clerk = SiteClerk(page, VALUES, {})
        for stage in (fail_and_retender, sign_contract, build_and_pay, release_retention, archive):
            stage(clerk)
    print(f"{len(clerk.entered)} values, {len(clerk.issued)} papers")
    copies = desk.list_issued(1)
    papers = {(one.name, one.ended_round): one.paper for one in copies}
    assert len(papers) == len(clerk.issued)
    assert {("hps", 0), ("ba-tender-gagal", 1), ("adendum-kontrak.2", 0)} <= papers.keys()
    for ended, number in ((1, "147"), (0, "148")):
        assert number in papers["pengumuman-tender", ended].nomor
        assert desk.verify(papers["pengumuman-tender", ended].content).catatan_kantor == "terbit"
    texts = {key: tender.read_text(paper.content) for key, paper in papers.items()}
    for key, text in texts.items():
        assert not re.findall(r"(?i)(?<!Peraturan Bupati )balangan|paringin|contoh|\.example", text), key
    # 30% of Rp799.200.000, then up to 60% and 100% of the amended Rp831.168.000.
    for number, amount in enumerate(("Rp239.760.000", "Rp258.940.800", "Rp332.467.200"), 1):
        assert amount in texts[f"ba-pembayaran.{number}", 0]
        assert "Eka Kenari" in texts[f"ba-pembayaran.{number}", 0]
    # The proposed handover lies within the second addendum's term, and starts the maintenance period.
    assert "1 April 2027 sampai dengan 29 Juli 2027" in texts["kontrak", 0]
    assert "(31/08/2027)" in texts["bast-pertama", 0]
    assert all("Rp41.558.400" in texts[name, 0] for name in ("bast-pertama", "bast-akhir", "ba-pembayaran.4"))
    assert [one.id for one in desk.package(1).result.pemeriksaan if one.tingkat == "salah"] == []
    assert "nomor-urut-mundur" not in {one.id for one in desk.package(1).result.pemeriksaan}
