"""Stage forms read from top to bottom, a second invitation is like the first, and each notice can be acted on."""

import re
from functools import cache

import pytest
from lxml.html import fromstring, tostring

from pbj_rules import Office
from pbj_rules.inputs.places import with_values
from tests.app.web.days.clerks import PunctualClerk
from tests.app.web.days.diary import Diary, WatchingTab, has_class, read_words
from tests.app.web.days.walks import NATIONAL, START, WALKS, DayWalk, buy
from tests.app.web.forms import load_sample, open_form, save
from tests.app.web.outcomes.clerk import PACKAGE
from tests.app.web.outcomes.notebook import Notebook
from tests.app.web.outcomes.offices import open_shared_office
from tests.app.web.workflow.purchases import draw, plan
from tests.app.workflow.money import WHO
from tests.journeys.letter_book.office import open_client, open_desk
from tests.support.trials import subset

GOODS = buy("pengadaan-langsung", "barang", 150)
OWN_WALKS = {
    "no-agreement": DayWalk(NATIONAL, GOODS, ("hasil_penawaran", "tidak-sepakat"), "spk"),
    "no-bid": DayWalk(NATIONAL, GOODS, ("hasil_penawaran", "tidak-menawar"), "spk"),
    "unfit": DayWalk(NATIONAL, GOODS, ("hasil_penawaran", "tidak-memenuhi-syarat"), "spk"),
    "works": DayWalk(
        NATIONAL, buy("pengadaan-langsung", "konstruksi", 150), ("hasil_penawaran", "tidak-sepakat"), "spk"
    ),
    "appointed": DayWalk(
        NATIONAL, buy("penunjukan-langsung", "barang", 2000), ("hasil_penawaran", "tidak-sepakat"), "sppbj"
    ),
}
REPEATED = "pengadaan-langsung/spk-lengkap-konstruksi-diulang"
UNRANKED = {
    "penyedia[1].penawaran.gugur": None,
    "penyedia[1].penawaran.tahap_gugur": None,
    "penyedia[2].penawaran.peringkat": None,
}
PKP = "penyedia[1].pkp"
MOST_ABREAST = """(markup) => {
    document.querySelector("main").outerHTML = markup;
    for (const fold of document.querySelectorAll("details")) fold.open = true;
    const inputs = [...document.querySelectorAll("#tahap :is(input, select, textarea)")];
    const boxes = inputs.filter((input) => input.offsetWidth && !input.closest("table") && input.type !== "radio");
    const bottoms = boxes.map((box) => Math.round(box.getBoundingClientRect().bottom));
    return Math.max(0, ...bottoms.map((bottom) => bottoms.filter((other) => other === bottom).length));
}"""


class KeepingTab(WatchingTab):
    """Also keeps every page."""

    def __init__(self, client, diary):
        super().__init__(client, diary)
        self.shown = []

    def _show(self, response):
        super()._show(response)
        self.shown.append(self.page)
        return self


@pytest.fixture(scope="module")
def walk(tmp_path_factory):
    """A function that takes a walk once, and returns its diary, its pages and its bidders."""

    @cache
    def take(name):
        planned, diary = (WALKS | OWN_WALKS)[name], Diary(START)
        with diary.run_clock():
            office = open_shared_office(tmp_path_factory, NATIONAL)
            tab = KeepingTab(office.client, diary)
            PunctualClerk(tab, office.desk, planned.build_plan(), Notebook(START), diary).work(planned.last_paper)
            assert diary.faults == []
            return diary, tab.shown, office.desk.package(PACKAGE).list_bidders()

    return take


@pytest.mark.parametrize("name", subset(OWN_WALKS, ["no-agreement"]))
def test_a_second_invitation_asks_for_no_rank_and_nothing_about_the_first_firm(walk, name):
    diary, _, bidders = walk(name)
    assert [bidder.hasil == "pemenang" for bidder in bidders] == [False, True]
    assert "PT Rekaan B" in diary.papers[-1].text
    assert [field for page in diary.pages for field in page.fields if field.endswith(".peringkat")] == []
    after_agreement = diary.entered[len(diary.entered) - diary.entered[::-1].index("hasil_penawaran") :]
    assert [place for place in after_agreement if place.startswith("penyedia[1]")] == []
    assert [text for _, text in diary.list_notices("finding") if "SPSE" not in text] == []


@pytest.mark.parametrize("name", subset(["no-agreement", "goods-tender"], ["no-agreement"]))
def test_only_the_award_tells_of_a_skipped_check(walk, name):
    _, pages, _ = walk(name)
    (page,) = [page for page in pages if page.xpath("//*[@id='tak-terperiksa']")]
    assert "sppbj" in page.xpath("//input[@name='naskah']/@value")
    assert "Daftar Hitam Nasional" in read_words(page.get_element_by_id("tak-terperiksa"))


@pytest.mark.parametrize("name", subset(["no-agreement", "goods-tender"], ["no-agreement"]))
def test_every_form_of_a_walk_reads_from_top_to_bottom(walk, name):
    _, pages, _ = walk(name)
    forms = [page for page in pages if page.xpath("//form[@id='tahap']")]
    assert len(forms) > 10
    for page in forms:
        assert not page.xpath("//form[@id='tahap']//select[option[@value='ya']][not(ancestor::table)]")
        assert len(page.xpath(f"//main/*[@role='alert' or @role='status' or {has_class('kabar')}]")) <= 1
        assert not page.xpath("//*[@id='temuan']/preceding::*[@id='kosong' or @id='tanggal_naskah']")
        for control in page.xpath("//*[@id='kosong']//div[label]/*[self::input or self::select][@name]"):
            label = read_words(control.getparent().find("label"))
            if not control.name.startswith(("pihak:", "pejabat.pokja")):
                assert label.endswith("(opsional)") != bool(control.get("aria-required")), control.name


@pytest.mark.parametrize("name", subset(["no-agreement", "goods-tender"], ["no-agreement"]))
def test_a_hint_under_an_answer_says_what_happens_next(walk, name):
    _, pages, _ = walk(name)
    under_answers = "//*[@name='nilai']/..//span[@class='akibat' or parent::button]/text()"
    hints = {hint for page in pages for hint in page.xpath(under_answers)}
    assert hints
    assert [hint for hint in hints if not re.match("Lalu dibuat: |Kembali ke |Alur berakhir|Ubah metode", hint)] == []
    legends = {legend for page in pages for legend in page.xpath("//*[@class='menurut']//dd/text()")}
    assert [legend for legend in legends if not re.search("Lalu di|Kembali ke |Alur berakhir", legend)] == []


def test_the_list_counts_the_findings_that_the_package_shows(desk, program):
    case = load_sample("pengadaan-langsung/spk-lengkap-barang")
    del case["paket"]["kode_tender"]
    del case["fakta"]["hasil_penawaran"]
    desk.begin(case, WHO)
    shown = fromstring(program.get("/paket/1").text).xpath("//li[@class='temuan']")
    assert len(shown) < len(desk.package(1).findings)
    counted = re.findall(r"(\d+) hal perlu diperiksa", program.get("/").text)
    assert sum(map(int, counted)) == len(shown)


@pytest.mark.parametrize("terms", [None, "Pengadaan langsung, harga terendah"])
def test_the_agreed_firm_wins_although_the_first_was_cheaper(terms):
    cheaper = {"penyedia[1].penawaran.harga": 300_000_000, "paket.metode_pemilihan": terms}
    result = Office.open().prepare(with_values(load_sample(REPEATED), UNRANKED | cheaper)).result
    assert [bidder.hasil for bidder in result.peserta] == ["gugur", "pemenang"]
    assert [finding.id for finding in result.pemeriksaan] == []


def test_a_typed_rank_still_names_the_winner():
    ranked_first = UNRANKED | {"penyedia[1].penawaran.peringkat": 1}
    result = Office.open().prepare(with_values(load_sample(REPEATED), ranked_first)).result
    assert result.pemenang.ke == 1
    assert "hasil-langsung-tidak-cocok" in [finding.id for finding in result.pemeriksaan]


def test_every_check_that_can_be_skipped_has_plain_words():
    office = Office.open()
    definitions = office.templates.definitions
    laws = [office.engine.regulations[law] for law in office.engine.regulations]
    blocking = {check.id for law in laws for check in law.pemeriksaan.values() if check.tingkat == "salah"}
    assert definitions.findings.titles.keys() == blocking | set(definitions.events.money_checks)


def test_a_bidders_value_is_asked_where_the_bids_are_judged_and_not_of_one_who_failed(desk, program):
    unnamed = {"penyedia[2].wakil": None, "penyedia[3].wakil": None, "penyedia[3].penawaran.memenuhi": None}
    failed = {"penyedia[3].penawaran.gugur": "Spesifikasi tidak sesuai", "penyedia[3].penawaran.tahap_gugur": "teknis"}
    desk.begin(with_values(load_sample("mulai/kuorum-terpenuhi"), unnamed | failed), WHO)
    told = {}
    for paper in ("ba-evaluasi", "bahp", "ba-penetapan-pemenang"):
        page = open_form(program, f"pengumuman-tender,bapp,ba-evaluasi,ba-klarifikasi-negosiasi,{paper}").check().page
        told[paper] = page.xpath("//*[@id='tak-terperiksa']//a/text()")
    assert told["ba-evaluasi"] == told["bahp"] == ["Nama wakil penyedia PT Contoh Tujuh"]
    assert "dua peserta diwakili orang yang sama" in program.get("/paket/1/naskah/ba-evaluasi").text
    assert 'id="tak-terperiksa"' not in program.get("/paket/1/naskah/ba-penetapan-pemenang").text
    assert desk.package(1).prepared.find_skipped("ba-penetapan-pemenang")  # a program is still told


def test_a_yes_or_no_is_chosen_and_taken_back(desk, program):
    desk.begin(with_values(load_sample("pengadaan-langsung/spk-lengkap-barang"), {PKP: None}), WHO)
    form = open_form(program, "spk")
    assert form.page.xpath("//input[@name=$name]/@value", name=PKP) == ["ya", "tidak"]
    assert form.page.get_element_by_id(PKP).get("type") == "radio"
    form = save(form, {PKP: "tidak"})
    assert desk.package(1).typed.penyedia[0]["pkp"] is False
    (value,) = form.page.xpath("//fieldset[.//input[@name=$name]][@role='radiogroup']/button/@value", name=PKP)
    form.post("tulis", value=value)
    assert "pkp" not in desk.package(1).typed.penyedia[0]


@pytest.mark.parametrize(("button", "words"), [("simpan", "1 isian kosong"), ("terbitkan", "Belum diterbitkan")])
def test_one_message_says_what_was_saved_and_what_still_fails(desk, program, button, words):
    blanks = {"paket.lokasi": None, "paket.kode_rekening": None}
    desk.begin(with_values(load_sample("pengadaan-langsung/spk-lengkap-barang"), blanks), WHO)
    answer = open_form(program, "hps").send(button, {"paket.lokasi": "Paringin"})
    (message,) = answer.page.xpath("//main//*[@role='alert' or @role='status']")
    assert read_words(message).startswith("Tersimpan.")
    assert words in read_words(message)


@pytest.mark.needs("Chromium")
def test_at_most_two_inputs_stand_abreast_outside_tables(walk, screen):
    _, pages, _ = walk("no-agreement")
    screen.set_viewport_size({"width": 1280, "height": 900})
    screen.goto("/baru")
    screen.add_style_tag(url="/static/tahap.css")
    for page in pages:
        for main in page.xpath("//main[.//form[@id='tahap']]"):
            assert screen.evaluate(MOST_ABREAST, tostring(main, encoding="unicode")) <= 2


def test_a_line_without_a_method_is_bought_from_and_then_has_no_finding_anywhere(own_folder):
    desk = open_desk(own_folder, "2026-12-22")
    program = open_client(desk)
    line = plan(desk, 150_000_000, None)
    assert "1 hal perlu diperiksa" in program.get("/").text
    screen = draw(program, line, "2 juta")
    screen.send("konsep", dict.fromkeys(screen.tree.xpath("//*[@id='temuan']//input/@name"), "Sesuai rencana"))
    assert len(desk.packages()) == 2
    (row,) = fromstring(program.get("/").text).xpath(f"//tr[.//a[@href='/paket/{line}']]")
    assert "perlu diperiksa" not in row.text_content()
    assert fromstring(program.get(f"/paket/{line}").text).xpath("//li[@class='temuan']") == []
