"""The evaluation takes two steps, and the forms and check pages show what a clerk must see."""

from typing import ClassVar

import pytest

from tests.app.web.days.clerks import PunctualClerk
from tests.app.web.days.diary import Diary, WatchingTab
from tests.app.web.days.walks import START, WALKS
from tests.app.web.outcomes.clerk import PACKAGE
from tests.app.web.outcomes.notebook import Notebook
from tests.app.web.outcomes.offices import open_shared_office

BIDDERS = """Nama\tNPWP\tHarga penawaran\tNomor penawaran\tTanggal penawaran\tNama wakil\tJabatan wakil
PT Murah\t007014567735000\t1.600.000.000\t1/M\t3/5/2027\tWakil Murah\tDirektur
PT Sedang\t007024567735000\t1.700.000.000\t2/S\t3/5/2027\tWakil Sedang\tDirektur
PT Mahal\t007034567735000\t1.740.000.000\t3/M\t3/5/2027\tWakil Mahal\tDirektur"""


class RememberingClerk(PunctualClerk):
    """Keeps the text of each form and check page."""

    texts: ClassVar = []  # only one walk is taken

    def _issue_papers(self, papers):
        self.texts.append(self.tab.text)
        super()._issue_papers(papers)


@pytest.fixture(scope="module")
def steps(tmp_path_factory):
    """The pages of a tender whose cheapest bid fails: the check pages before it, and its evaluation's three."""
    walk, diary = WALKS["perbup-goods-late"], Diary(START)
    with diary.run_clock():
        office = open_shared_office(tmp_path_factory, walk.law)
        tab = WatchingTab(office.client, diary)
        clerk = RememberingClerk(tab, office.desk, walk.build_plan(), Notebook(START), diary)
        clerk.work("bapp")
        office.desk.answer(PACKAGE, "Sari", "jumlah_penawaran", 3)
        tab.open(f"/paket/{PACKAGE}")
        clerk.come()
        pages = {"earlier": clerk.texts, "bidders": tab.open(f"/paket/{PACKAGE}/tahap").page}
        pages["first"] = list(tab.fields)
        nothing = tab.find_visible("input[@name='tanpa_butir']/@value")
        tab.press("Periksa", {"tempel:penyedia": BIDDERS, "isian.dok-pemilihan.nomor": "7/DOK", "tanpa_butir": nothing})
        pages["results"], pages["second"] = tab.page, tab.fields
        pages["red"] = tab.read("*[@id='temuan']")
        failure = {"memenuhi": "tidak", "tahap_gugur": "teknis", "gugur": "spesifikasi tidak sesuai"}
        typed = {f"penyedia[1].penawaran.{name}": value for name, value in failure.items()}
        for number in (2, 3):
            typed |= {f"penyedia[{number}].penawaran.memenuhi": "ya", f"penyedia[{number}].pembuktian.sesuai": "ya"}
        typed |= {"penyedia[2].alamat": "Jl. Rekaan 12", "penyedia[3].penawaran.harga_terkoreksi": "1.745.000.000"}
        tab.press("Periksa", typed | {"isian.ba-klarifikasi-negosiasi.alasan_tanpa_negosiasi": "ada dua yang lulus"})
        assert tab.has_element("periksa"), tab.text
        pages["check"] = tab
    return pages


def test_the_paste_box_comes_before_the_boxes_that_it_replaces(steps):
    assert steps["first"].index("tempel:penyedia") < steps["first"].index("penyedia[1].nama")
    assert "isian.ba-klarifikasi-negosiasi.alasan_tanpa_negosiasi" not in steps["first"]


def test_one_table_has_results_proof_corrected_prices_and_representatives(steps):
    names = set(steps["results"].xpath("//*[@id='hasil-peserta']//table//@name"))
    columns = ("penawaran.memenuhi", "pembuktian.sesuai", "penawaran.harga_terkoreksi", "wakil.nama", "wakil.jabatan")
    assert {f"penyedia[{number}].{column}" for number in (1, 2, 3) for column in columns} <= names
    assert steps["second"]["penyedia[2].wakil.nama"] == "Wakil Sedang"
    assert steps["red"] == ""


def test_the_negotiated_price_is_offered_beside_the_reason_for_none(steps):
    assert "isian.ba-klarifikasi-negosiasi.alasan_tanpa_negosiasi" in steps["second"]
    assert "penyedia[2].penawaran.harga_negosiasi" in steps["second"]


def test_a_period_begins_before_it_ends(steps):
    names = list(steps["second"])
    assert names.index("isian.pengumuman-pemenang.sanggah_mulai") < names.index(
        "isian.pengumuman-pemenang.sanggah_akhir"
    )


def test_the_check_page_says_who_failed_and_why_and_names_each_bidder_once(steps):
    table = steps["check"].read("*[@id='peserta-diperiksa']")
    assert "PT Murah Rp1.600.000.000,00 Gugur pada tahap teknis : spesifikasi tidak sesuai" in table
    assert "PT Sedang Rp1.700.000.000,00 Pemenang" in table
    assert "PT Murah" not in steps["check"].read("*[@id='uang-dan-pihak']")


def test_the_check_page_of_an_announcement_shows_its_requirements(steps):
    (page,) = [text for text in steps["earlier"] if "Persyaratan yang diumumkan" in text]
    assert "memiliki izin usaha" in page


def test_the_members_of_a_group_are_folded_while_the_profile_has_groups(desk, program):
    case = {"kasus": "uji", "sop": "persiapan-pemilihan", "tanggal": "2020-04-01", "fakta": {"dokumen_lengkap": True}}
    desk.begin(case, "Sari")
    tab = WatchingTab(program, Diary(START)).open("/paket/1/tahap")
    assert "paket.kelompok_kerja" in tab.fields
    assert [name for name in tab.fields if name.startswith("pejabat.pokja")] == []
    members = tab.page.xpath("//*[@id='anggota-pokja']//input[starts-with(@name, 'pejabat.pokja')]")
    assert members
    assert not any(member.get("aria-required") for member in members)


def test_a_question_shows_no_note_on_a_reading(desk, program):
    package = {"jenis": "barang", "pagu": 120_000_000, "hps": 116_550_000, "metode": "pengadaan-langsung"}
    facts = {"katalog_elektronik": "tidak-tersedia", "dokumen_lengkap": True, "informasi_harga_tersedia": False}
    case = {"kasus": "uji", "sop": "proses-utama", "regulasi": "berlaku", "tanggal": "2026-10-05"}
    assert desk.begin(case | {"paket": package, "fakta": facts}, "Sari").questions[0].fakta == "hasil_penawaran"
    assert "Tersurat" not in WatchingTab(program, Diary(START)).open("/paket/1").text
