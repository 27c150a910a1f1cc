"""Every card of the gallery, and what a real office sees of its own rules, templates and letterhead."""

from datetime import date

import pytest
from docx import Document
from lxml.html import fromstring

from pbj_rules import Desk, Office
from pbj_rules.app.gallery.scenarios import list_scenarios, read_sample
from pbj_rules.app.gallery.trials import list_texts, try_sample
from pbj_rules.documents.papers.production import list_names
from pbj_rules.engine.explanation.short_names import ShortNames
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import templates_directory
from tests.app.web.admin.settings_forms import connect
from tests.app.web.workflow.cards import list_edits, open_real_office
from tests.documents.reading_word import highlighted, whole_text
from tests.support.trials import subset

TODAY = date(2026, 12, 28)
MARK = "CONTOH, bukan naskah resmi"
AMENDMENT = """
sejak: 2027-01-01
dasar_hukum: Pasal 3 Peraturan Wali Kota Nomor 5 Tahun 2026
parameter:
  - {id: kuorum_penawaran, nilai: 2}
fakta:
  - {id: sekda_setuju, judul: Persetujuan Sekda, tipe: ya-tidak, pertanyaan: "Apakah Sekda menyetujui drafnya?"}
sop:
  - sop: laporan-pemilihan
    baris:
      - label: "3z"
        kegiatan: Sekretaris Daerah memeriksa draf
        keputusan:
          - id: persetujuan-sekda
            judul: Persetujuan Sekretaris Daerah
            cabang:
              - {aturan: sekda-ya, nilai: setuju, jika: sekda_setuju = ya}
              - {aturan: sekda-tidak, nilai: ditolak, jika: sekda_setuju = tidak, lanjut: "3"}
"""


@pytest.fixture(scope="module")
def real(tmp_path_factory):
    return open_real_office(tmp_path_factory.mktemp("baru"))


@pytest.fixture(scope="module")
def amended(tmp_path_factory):
    """A client of a real office with an amendment, and a template of its own."""
    folder = tmp_path_factory.mktemp("diubah")
    open_real_office(folder)
    (folder / "aturan").mkdir(exist_ok=True)
    (folder / "aturan" / "perubahan.yaml").write_text(AMENDMENT, "utf-8")
    template = Document(templates_directory() / "surat-info-akun.docx")
    template.add_paragraph("Akun {{ user_id }} tidak boleh dipinjamkan.")
    (folder / "naskah").mkdir(exist_ok=True)
    template.save(folder / "naskah" / "surat-info-akun.docx")
    return connect(Desk.open(folder))


def read_page(client, address):
    return fromstring(client.get(address).raise_for_status().text)


def submit(client, page, values):
    (form,) = page.xpath("//main//form[@method='get']")
    assert values.keys() <= set(form.fields)
    response = client.get(form.action, params=dict(form.form_values()) | values)
    return fromstring(response.raise_for_status().text)


def read_decision(page):
    return page.get_element_by_id("keputusan").text_content()


def test_every_sop_is_named_by_a_card():
    office = Office.open()
    names = ShortNames(office.engine.regulation, office.templates.fields.words)
    openings = {card.uraian.partition(".")[0] for card in list_scenarios().values() if card.uraian.startswith("SOP")}
    assert openings == {f"SOP {names.sop(sop)}" for sop in office.engine.sops}


@pytest.mark.parametrize("name", subset(list_scenarios(), slice(None, None, 2)))
@pytest.mark.parametrize(
    ("is_real", "day"),
    [
        (True, "2026-12-28"),
        pytest.param(False, "", marks=pytest.mark.lama),
        pytest.param(False, "2030-08-17", marks=pytest.mark.lama),  # a Saturday and a holiday
    ],
)
def test_one_input_reaches_every_outcome_with_filled_papers(real, name, is_real, day):
    office = real.office() if is_real else get_parts(Office.open())
    card = list_scenarios()[name]
    unreached = {outcome["artinya"]: list_names(outcome["naskah"]) for outcome in card.hasil}
    assert len(unreached) > 1
    place, texts = list_edits(office, card)
    for text in texts:
        trial = try_sample(office, card, card.contoh, list_texts(office, card, card.contoh, day) | {place: text}, TODAY)
        assert not trial.problems
        assert trial.decisions[-1].kutipan
        decision = trial.decisions[-1]
        (words,) = [outcome["artinya"] for outcome in card.hasil if outcome["nilai"] == decision.nilai]
        assert trial.verdict == words.format_map(decision.parameter)
        expected = [PaperKey.from_name(paper).id for paper in unreached.pop(words)]
        assert [paper.id for paper in trial.papers] == expected
        for paper in trial.papers:
            words = whole_text(paper.content)
            assert highlighted(paper.content) == []
            assert (MARK in words, "PEMERINTAH KOTA RIMBA" in words) == (is_real, is_real)
    assert unreached == {}
    assert (real.packages(), real.office().store.numbers()) == ((), ())


def test_a_real_office_tries_cards_but_gets_no_practice_package(real):
    client = connect(real)
    assert len(read_page(client, "/contoh").xpath("//main//a[@class='nama']")) == len(list_scenarios())
    page = read_page(client, "/contoh/kuorum")
    assert MARK in page.get_element_by_id("lembar").text_content()
    assert page.xpath("//main//form[@method='post']") == []
    file = client.get("/contoh/kuorum?unduh=1")
    assert "contoh-" in file.headers["content-disposition"]
    assert "/CONTOH-1/" in whole_text(file.content)
    for address in ("/contoh", "/contoh/kuorum"):
        assert "hanya dibuka di kantor contoh" in client.post(address).text
    assert (real.packages(), real.office().store.numbers()) == ((), ())


@pytest.mark.lama
def test_an_amendment_decides_from_its_first_day(amended):
    page = read_page(amended, "/contoh/kuorum")
    page = submit(amended, page, {"fakta.jumlah_penawaran": "2", "tanggal": "31 Desember 2026"})
    assert "tender gagal" in read_decision(page)
    page = submit(amended, page, {"tanggal": "1 Januari 2027"})
    assert "Kuorum terpenuhi" in read_decision(page)
    assert "Peraturan Wali Kota Nomor 5 Tahun 2026" in read_decision(page)
    assert "2 (dua) penawaran" in page.get_element_by_id("lembar").text_content()
    assert page.find_class("nasional-kini") == []


def test_an_inserted_step_asks_its_question(amended):
    page = read_page(amended, "/contoh/laporan-pemilihan")
    assert "Apakah Sekda" not in page.text_content()
    page = submit(amended, page, {"tanggal": "4 Januari 2027"})
    assert "Apakah Sekda menyetujui drafnya?" in page.xpath("string(//main//*[@role='status'])")
    page = submit(amended, page, {"fakta.sekda_setuju": "ya"})
    assert "Laporan disahkan" in read_decision(page)
    (download,) = page.xpath("//a[.='Unduh Word']/@href")
    assert highlighted(amended.get(download).content) == []


def test_a_paper_has_the_offices_template_and_letterhead(amended):
    words = whole_text(amended.get("/contoh/masa-audit?unduh=1").content)
    assert "Akun AUDITORCONTOH01 tidak boleh dipinjamkan." in words
    assert "Jalan Ulin 1" in words


@pytest.mark.parametrize("address", ["/contoh/masa-audit", "/contoh/masa-audit/audit-sesuai-surat-tugas"])
def test_untouched_dates_move_with_the_start(real, address):
    client = connect(real)
    before = read_page(client, address)
    after = submit(client, before, {"tanggal": "4 Januari 2027"})
    assert after.get_element_by_id("isian.surat-info-akun.tanggal").value == "4 Januari 2027"
    assert after.get_element_by_id("tanggapan").text == before.get_element_by_id("tanggapan").text


def test_an_earlier_law_asks_its_own_question(real):
    client = connect(real)
    page = submit(client, read_page(client, "/contoh/pembelian-langsung"), {"tanggal": "3 Juni 2024"})
    page = submit(client, page, {"fakta.kebutuhan_strategis": "tidak"})
    assert "Boleh langsung dibeli di toko" in read_decision(page)


def test_a_card_says_what_the_packages_of_the_office_would_get(real):
    typed = {"fakta.jumlah_penawaran": "2", "tanggal": "1/12/2026"}
    page = fromstring(connect(real).get("/contoh/kuorum", params=typed).text)
    own = page.get_element_by_id("paket-kantor").text_content()
    assert "hasilnya lain: Kuorum terpenuhi: penawaran dievaluasi" in own
    assert "memakai aturan, templat" not in page.text_content()
    assert "adalah 2, kurang dari kuorum penawaran tender/seleksi, yaitu 3." in page.text_content()


@pytest.mark.parametrize("name", list_scenarios())
def test_every_card_agrees_with_the_law_of_the_office(real, name):
    office, card = real.office(), list_scenarios()[name]
    place, texts = list_edits(office, card)
    verdicts = {outcome["nilai"]: outcome["artinya"] for outcome in card.hasil} | dict(card.nasional)
    for text in texts:
        trial = try_sample(office, card, card.contoh, list_texts(office, card, card.contoh) | {place: text}, TODAY)
        if read_sample(card.contoh).get("regulasi") == "berlaku" or not trial.decisions:
            assert trial.own_verdict == ""
        elif trial.national:
            assert trial.own_verdict == verdicts[trial.national[0].nilai_berlaku] != trial.verdict
        else:
            assert trial.own_verdict
