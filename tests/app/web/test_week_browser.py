"""In Chromium: three small purchases, one corrected and one copied. No guess is issued unseen."""

from datetime import timedelta
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import expect

from pbj_rules import Desk
from pbj_rules.app.stage_forms.stage_screen import StageScreen
from pbj_rules.values.formatting import tanggal_panjang
from tests.app.web.application import KEY
from tests.app.web.clerk import DATE_TICK, KIND, Clerk
from tests.app.web.clock import NOW, fix_clock
from tests.app.web.controls import PASTE
from tests.app.web.places import find_value
from tests.app.web.viewports import photograph
from tests.app.web.workflow.purchases import STATIONERY

pytestmark = pytest.mark.needs("Chromium")

SET = ["nota-pesanan", "bast-pembelian", "kuitansi"]
ROWS = "isian.nota-pesanan.rincian"
SNACKS = "Nama Barang\tJumlah\tSatuan\tHarga Satuan\nKudapan\t75\tkotak\t20.000\nAir mineral\t25\tdus\t45.000\n"


class WatchfulClerk(Clerk):
    """Compares the proposals that the page shows with those that the issued paper rests on."""

    def __init__(self, page, folder, values):
        common = {
            "*tanggal": "hari ini",
            "*.pkp": "ya",
            "*.npwp": "00.222.333.4-735.000",
            "*.perorangan": "tidak",
            "paket.kode_rekening": "5.1.02.01.01.0025",
        }
        super().__init__(page, values | common, {"katalog elektronik": "tidak-tersedia"})
        self.headers, self.shown = {"Authorization": f"Bearer {KEY}"}, []
        self.desk = Desk.open(folder / "kantor")

    def order(self, name, kind, budget):
        self.begin({"Nama paket": name, "Perangkat daerah": "Dinas Kesehatan", kind: True, "Pagu": budget})
        self.choose_method("pengadaan-langsung")
        self.answer_questions()
        self.open(SET[0])

    def open(self, paper):
        self.page.goto(f"{self.package_url}/naskah/{paper}")

    def paste(self, table, last_words):
        self.page.locator(f'#lembar [data-p="{ROWS}[1].uraian"]').click()
        self.page.locator(".sunting > :is(input, textarea)").evaluate(PASTE, table)
        expect(self.page.locator("#lembar")).to_contain_text(last_words)
        self.page.reload()

    def overtype(self, place, text):
        self.page.locator(f'#lembar [data-p="{place}"]').first.click()
        field = self.page.locator(".sunting > :is(input, textarea)").element_handle()
        field.fill(text)
        field.press("Enter")
        self.page.wait_for_function("field => !field.isConnected", arg=field)
        self.page.reload()

    def fill_paper(self):
        super().fill_paper()
        if (link := self.page.get_by_role("link", name="Periksa salinannya")).count():
            self.check_copy(link)
            super().fill_paper()

    def check_copy(self, link):
        """Change the copied values that differ for this purchase, save the rest, and come back."""
        page, url = self.page, self.page.url
        self.follow(link)
        for place in page.locator('[name="disalin"]').input_value().split():
            if text := find_value(self.values, place):
                self.enter(page.locator(f'[name="{place}"]'), place, text)
        self.follow(page.get_by_role("button", name="Simpan", exact=True))
        page.goto(url)

    def issue_paper(self):
        items = self.page.locator("[data-usulan]:visible").all()
        shown = [place for item in items for place in item.get_attribute("data-usulan").split()]
        computed = self.list_computed()
        super().issue_paper()
        confirmed = next(one["usulan"] for one in self.read_state()["naskah"] if one["id"] == self.issued[-1])
        assert sorted(confirmed) == sorted(shown + computed)
        self.shown += shown

    def list_computed(self):
        """Return the places of the open paper's proposals that are no guesses."""
        package = self.desk.package(self.package_url.rpartition("/")[2])
        paper = urlsplit(self.page.url).path.rpartition("/")[2]
        places = []
        for proposal in StageScreen.propose(self.desk, package, [paper], "").preview.computed:
            places += proposal.item.places
        return places

    def read_state(self):
        return self.page.request.get(self.package_url.replace("/paket/", "/api/kasus/"), headers=self.headers).json()

    def read(self, paper):
        self.open(paper)
        return self.page.locator("#lembar").inner_text()


@pytest.mark.lama
def test_stationery_is_corrected_as_a_set_and_copied_for_snacks(page, tmp_path):
    clerk = WatchfulClerk(page, tmp_path, {"penyedia[1].nama": "Toko Pena"})
    clerk.order("Alat tulis kantor", "Barang", "8,5 juta")
    clerk.paste(STATIONERY, "Amplop coklat")
    clerk.fill_paper()
    photograph(page, tmp_path / "usulan.png")
    clerk.issue_papers()
    assert (clerk.issued, bool(clerk.shown)) == (SET, True)
    assert "Rp8.031.500,00" in clerk.read("kuitansi")

    clerk.open(SET[0])
    page.get_by_text("Ada yang salah pada naskah ini?").click()
    page.get_by_label("Apa yang salah?").fill("Kertas A4 hanya 35 rim")
    expect(page.locator('[name="juga"]:checked')).to_have_count(0)  # no value has changed yet
    photograph(page, tmp_path / "koreksi.png")
    clerk.follow(page.get_by_role("button", name="Buat koreksi"))
    clerk.overtype(f"{ROWS}[1].volume", "35 rim")
    page.get_by_role("button", name="Tulis 2.170.000").click()  # the pasted row stated its total too
    expect(page.locator("#lembar")).to_contain_text("7.721.500")
    clerk.issue_paper()
    page.goto(clerk.package_url)
    expect(page.locator("#judul-akhir")).to_contain_text("Belum selesai")
    expect(page.locator("#pekerjaan .berikut.koreksi-tertunda")).to_be_visible()
    photograph(page, tmp_path / "tertunda.png")
    clerk.follow(page.get_by_role("button", name="Buat koreksi").first)
    clerk.issue_papers()
    state, receipt = clerk.read_state(), clerk.read("kuitansi")
    assert not state.get("koreksi_tertunda")
    assert ("Rp7.721.500,00" in receipt, "8.031.500" in receipt) == (True, False)
    assert next(one["nomor"] for one in state["naskah"] if one["id"] == SET[0]) in receipt

    six_weeks_later = NOW + timedelta(weeks=6)
    with fix_clock(six_weeks_later):
        copy_for_snacks(page, tmp_path, clerk.package_url.rpartition("/")[2], six_weeks_later.date())


def copy_for_snacks(page, tmp_path, original, today):
    handover = {"isian.bast-pembelian.tanggal": (today + timedelta(2)).isoformat()}
    values = {"penyedia[1].nama": "Warung Sedap", KIND: "makanan dari restoran atau warung", **handover}
    copier = WatchfulClerk(page, tmp_path, values)
    copier.begin({"Nama paket": "Kudapan rapat", "Pagu": "3 juta", "Seperti paket terdahulu": original})
    copier.answer_questions()
    copier.open(SET[0])
    copier.paste(SNACKS, "Air mineral")
    copier.fill_paper()
    order = page.locator("#lembar").inner_text()
    assert ("2.625.000" in order, "Kertas" in order) == (True, False)
    assert tanggal_panjang(today) in order
    expect(page.locator(".pertanyaan")).to_contain_text("tertulis barang biasa")  # the stationery's kind was copied
    copier.follow(page.get_by_role("link", name="Lihat Jenis belanja"))
    copier.enter(page.locator(f'[name="{KIND}"]'), KIND, values[KIND])
    copier.follow(page.get_by_role("button", name="Simpan", exact=True))
    copier.open(SET[0])
    copier.issue_paper()
    copier.open(SET[1])
    copier.fill_paper()
    expect(page.locator(f"form.tindakan {DATE_TICK}").first).not_to_be_checked()
    copier.issue_paper()
    with fix_clock(NOW + timedelta(weeks=6, days=2)):  # a receipt of today would precede that handover
        copier.issue_papers()
    assert "Rp2.625.000,00" in copier.read("kuitansi")


@pytest.mark.lama
def test_a_vehicle_service_is_typed_row_by_row(page, tmp_path):
    rows = {"[1].uraian": "Ganti oli", "[1].volume": "1 paket", "[1].harga_satuan": "850.000"}
    rows |= {"[2].uraian": "Ganti ban", "[2].volume": "4 buah", "[2].harga_satuan": "875.000"}
    cells = {ROWS + cell: text for cell, text in rows.items()}
    clerk = WatchfulClerk(page, tmp_path, {"penyedia[1].nama": "Bengkel Maju", KIND: "jasa biasa", **cells})
    clerk.order("Servis kendaraan dinas", "Jasa Lainnya", "5 juta")
    clerk.fill_paper()
    clerk.page.reload()
    clerk.page.get_by_label("Tambah baris (baris 1)").dispatch_event("click")
    expect(clerk.page.locator(f'[data-p="{ROWS}[2].uraian"]')).to_have_count(1)
    clerk.issue_papers()
    assert (clerk.issued, bool(clerk.shown)) == (SET, True)
    assert all("4.350.000" in clerk.read(paper) for paper in ("nota-pesanan", "kuitansi"))
