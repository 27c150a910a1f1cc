"""The margin and the review sheet name the real source of what they quote."""

from lxml.html import fromstring

from tests.app.packages_in_work import WHO
from tests.documents.reading_word import whole_text
from tests.journeys.guesses.cases import load_sample


def test_a_national_rule_stands_beside_its_article(desk, program):
    number = desk.begin(load_sample("spk-lengkap-barang"), WHO).id
    margin = fromstring(program.get(f"/paket/{number}/naskah/spk/tinjau").text)
    sources = [cite.text_content() for cite in margin.iter("cite")]
    assert any(source.startswith("Pasal 33 ayat (1)") for source in sources)
    assert "SOP Penentuan metode" not in margin.text_content()

    sheet = whole_text(desk.review(number).sheet().content)
    assert "Pasal 33 ayat (1)" in sheet
    assert "Alur Penentuan metode, baris 7" in sheet
    assert "SOP Penentuan" not in sheet


def test_the_margin_has_no_note_on_a_decision_that_was_never_taken(desk, program):
    number = desk.begin(load_sample("kuorum-gagal"), WHO).id
    margin = fromstring(program.get(f"/paket/{number}/naskah/ba-tender-gagal/tinjau").text)
    assert margin.xpath("//section[@class='catatan-tepi']")
    assert "tidak diputuskan" not in margin.text_content()
