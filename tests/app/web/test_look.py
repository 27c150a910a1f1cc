"""The forms look alike: where hints stand, how proposals and schedules show, and which words are used."""

import pytest
from lxml.html import fromstring

from pbj_rules.app.workflow.sittings import get_sittings
from tests.app.packages_in_work import WHO
from tests.app.web.laptops import AGREED, begin_procurement
from tests.app.web.pages import words_of

pytestmark = pytest.mark.slow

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
    facts = {"laporan_disetujui": [False, True]}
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
