"""The forms look alike: where hints stand, how proposals and schedules show, and which words are used."""

import pytest
from lxml.html import fromstring

from pbj_rules.app.workflow.beginning import new_package
from pbj_rules.app.workflow.sittings import get_sittings
from pbj_rules.values.formatting import tanggal_panjang
from tests.app.packages_in_work import WHO
from tests.app.web.forms import follow_schedule
from tests.app.web.laptops import AGREED, begin_procurement
from tests.app.web.pages import words_of
from tests.support.perbup_samples import RETURNED_REPORT, read_answers
from tests.support.staff import UNIT

CONTROL = "*[self::input[not(@type='hidden')] or self::select or self::textarea]"


def open_page(client, address):
    answer = client.get(address)
    assert answer.status_code == 200
    return fromstring(answer.text)


@pytest.mark.parametrize(
    "address", ["/baru", "/belanja", "/contoh/masa-audit", "/kantor/unit", "/paket/1/pagu", "/paket/1/tahap"]
)
def test_a_hint_stands_between_its_label_and_its_input(desk, program, address):
    begin_procurement(desk, "pengadaan-langsung", AGREED)
    page = open_page(program, address)
    hints = page.xpath(f"//*[label[@for]][{CONTROL}]/descendant::p[@class='petunjuk']")
    assert hints
    for hint in hints:
        (field,) = hint.xpath("ancestor::*[label[@for]][1]")
        parts = field.xpath(f"label | descendant::p[@class='petunjuk'] | {CONTROL}")
        assert [part.tag for part in parts[:2]] == ["label", "p"], hint.text_content()


def test_a_small_purchase_lists_omissions_only_once_something_is_sent(program):
    assert "Belum diisi" not in words_of(program.get("/belanja").text, "hasil")
    typed = program.post("/belanja", data={"penyedia[1].nama": "Toko Uji"})
    assert "Belum diisi" in words_of(typed.text, "hasil")


@pytest.fixture
def returned_report(desk, program):
    """The form of a report whose draft was returned once, so that there are several copies."""
    facts = read_answers(RETURNED_REPORT)
    desk.begin({"kasus": "uji", "sop": "laporan-pemilihan", "tanggal": "2020-04-01", "fakta": facts}, WHO)
    return program.get("/paket/1/tahap").text


def test_a_later_copy_of_a_paper_says_its_number_once(returned_report):
    headings = fromstring(returned_report).xpath("//legend/text() | //label/text()")
    assert max(heading.count(" ke-") for heading in headings) == 1


@pytest.mark.parametrize(
    ("place", "proposal", "typed"),
    [
        ("isian.undangan-langsung.pukul", "10.00 waktu setempat", "10.00 waktu setempat"),
        ("isian.undangan-langsung.batas_penawaran", "14 Oktober 2026", ""),  # typing the proposed day fixes it
    ],
)
def test_a_proposal_appears_once_and_in_its_input(desk, program, place, proposal, typed):
    begin_procurement(desk, "pengadaan-langsung", AGREED)
    follow_schedule(program)
    (item,) = open_page(program, "/paket/1/tahap").xpath("//*[@data-usulan=$place]", place=place)
    (field,) = item.xpath(CONTROL)
    assert (field.name, field.get("id"), field.value) == (place, place, typed)
    assert (field.value or field.get("placeholder")) == proposal
    assert proposal not in item.text_content()


def test_no_heading_lists_the_versions_of_a_paper(returned_report):
    assert "(draf, final, arsip)" not in words_of(returned_report, "main")


@pytest.mark.parametrize(
    ("method", "facts"), [("e-purchasing", {"katalog_elektronik": "tersedia"}), ("pengadaan-langsung", AGREED)]
)
def test_progress_shows_the_sittings(desk, program, method, facts):
    package = begin_procurement(desk, method, facts)
    steps = open_page(program, "/paket/1").xpath("//ol[@class='tahap']/li")
    assert [step.text_content() for step in steps] == [sitting.title for sitting in get_sittings(package)]
    # No paper is issued yet, so the work stands in the first sitting, whatever has been answered.
    assert [step.get("class") for step in steps] == ["kini"] + ["nanti"] * (len(steps) - 1)


@pytest.fixture
def tender(desk):
    """A tender whose schedule and announcement wait to be issued."""
    about = {"kode_rup": "1", "kode_tender": "2", "sumber_dana": "APBD", "tahun_anggaran": "2020", "kode_rekening": "5"}
    new_package(desk, WHO, nama="Laptop", perangkat_daerah=UNIT, jenis="barang", pagu="850 juta", **about)
    facts = {"perlu_asistensi": False, "spek_rab_disetujui": True, "perlu_pendampingan": False, "dokumen_lengkap": True}
    group = next(iter(desk.office().profile.kelompok_kerja))
    values = {"fakta": facts | {"metode_kualifikasi": "pascakualifikasi"}, "paket.kelompok_kerja": group}
    return desk.fill(1, WHO, values | {"paket.hps": 800_000_000})


def test_a_schedule_is_one_table_with_named_stages(program, tender):
    follow_schedule(program)
    page = open_page(program, "/paket/1/tahap")
    (table,) = page.xpath("//*[@id='ditawarkan']//table[@class='ceklis'][contains(thead, 'Tanggal')]")
    stages = tender.case.isian["jadwal-pemilihan"]["tahapan"]
    assert table.xpath("thead//th/text()") == ["Tahap", "Tanggal mulai", "Tanggal selesai"]
    assert table.xpath("tbody//th/text()") == [f"{number}. {row['tahap']}" for number, row in enumerate(stages, 1)]
    closing = table.get_element_by_id("isian.jadwal-pemilihan.tahapan[3].selesai")
    assert (closing.value, closing.get("placeholder")) == ("", tanggal_panjang(stages[2]["selesai"]))
    assert closing.get("aria-label") == "3. Pemasukan penawaran: tanggal selesai"
    assert "Butir ke-" not in page.get_element_by_id("ditawarkan").text_content()
    assert page.xpath("//details[not(@open)]//input[@name='isian.pengumuman-tender.jadwal[3].selesai']")


@pytest.mark.usefixtures("tender")
def test_an_announcement_that_is_issued_alone_shows_its_schedule(program):
    page = open_page(program, "/paket/1/tahap?hanya=pengumuman-tender")
    assert page.xpath("//*[@id='ditawarkan']//table//input[@name='isian.pengumuman-tender.jadwal[3].selesai']")


@pytest.mark.usefixtures("tender")
def test_the_check_page_shows_the_schedule_once(desk, program):
    cited = ("sk-pokja", "dok-persiapan-pengadaan", "penetapan-metode", "dok-pemilihan")
    values = {f"isian.{paper}.nomor": paper for paper in cited}
    desk.fill(1, WHO, values | {"isian.pengumuman-tender.uraian_singkat": "Laptop"})
    page = open_page(program, "/paket/1/tahap?hanya=jadwal-pemilihan,pengumuman-tender&periksa=1")
    assert page.xpath("//*[@id='periksa']")
    (table,) = page.xpath("//*[@id='periksa']//table")
    assert table.xpath("tbody/tr[3]/th/text()") == ["3. Pemasukan penawaran"]
    assert page.get_element_by_id("periksa").text_content().count("Pemberian penjelasan") == 1
