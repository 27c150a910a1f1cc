"""A form's one date: on the stage's form, and on a paper's own page."""

from datetime import date, timedelta

import lxml.html
import pytest
from starlette.testclient import TestClient

from pbj_rules import Desk, with_values
from pbj_rules.app.packages.work import find_work
from pbj_rules.app.purchases.service import Purchases
from pbj_rules.app.stage_forms.form_day import FormDay
from pbj_rules.documents.fields.typed_papers import TypedPapers
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.inputs.places import value_at
from pbj_rules.office.model import get_parts
from tests.app.journeys import shared_journey
from tests.app.offices import borrow_office
from tests.app.packages_in_work import load_unnumbered
from tests.app.records.paper_review.steps import GENSET
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.app.web.days.clerks import SavingClerk
from tests.app.web.days.diary import Diary, WatchingTab
from tests.app.web.days.walks import START, WALKS
from tests.app.web.outcomes.clerk import PACKAGE
from tests.app.web.outcomes.notebook import Notebook
from tests.app.web.outcomes.offices import _copy_store, _restore_store, open_shared_office
from tests.app.web.outcomes.plans import spell
from tests.app.web.outcomes.tab import ALERT, Tab, find_dates
from tests.documents.reading_word import whole_text
from tests.support.answering import issue_stored
from tests.support.trials import subset

DAY = "tanggal_naskah"
HOME = f"/paket/{PACKAGE}"
FORM = f"{HOME}/tahap"
TUESDAY, FRIDAY, SUNDAY = date(2027, 4, 6), date(2027, 4, 9), date(2027, 4, 11)
INVITATION = "undangan-langsung"
SIGNED = {"isian.kontrak.tanggal": "2026-10-22", "penyedia[1].penawaran.memenuhi": True}


def hire(kind, office, diary):
    plan = WALKS["direct-goods"].build_plan()
    return kind(WatchingTab(office.client, diary), office.desk, plan, Notebook(START), diary)


@pytest.fixture(scope="module")
def prepared(tmp_path_factory):
    """An office, and its store with a direct procurement whose first form is filled in up to the invitation."""
    diary = Diary(START)
    with diary.run_clock():
        office = open_shared_office(tmp_path_factory, WALKS["direct-goods"].law)
        clerk = hire(SavingClerk, office, diary)
        clerk.begin_package()
        plan = clerk.plan
        while INVITATION not in office.desk.package(PACKAGE).produced:
            fact = office.desk.package(PACKAGE).questions[0].fakta
            office.desk.answer(PACKAGE, "Sari", fact, plan.get_answer(fact, default=plan.story.estimate))
        clerk.tab.open(HOME)
        clerk.do_top_task()
        assert clerk.tab.has_element("periksa")
    return office, _copy_store(office.desk)


@pytest.fixture
def diary():
    diary = Diary(TUESDAY)
    with diary.run_clock():
        yield diary


@pytest.fixture
def desk(prepared):
    office, store = prepared
    _restore_store(office.desk, store)
    return office.desk


@pytest.fixture
def tab(prepared, desk, diary):
    assert desk is prepared[0].desk  # with its store put back
    return WatchingTab(prepared[0].client, diary)


def read_days(desk):
    return {copy.name: copy.day for copy in desk.list_issued(PACKAGE)}


def read_planned(desk):
    package = desk.package(PACKAGE)
    return {name: draft.context["tanggal"] for name, draft in package.drafts.items()}


def read_form(tab):
    sent = {}
    for name, value in tab.page.get_element_by_id("tahap").form_values():
        sent.setdefault(name, []).append((value or "").removeprefix("\n"))
    return sent


def test_an_untouched_box_is_stored_only_on_issue(tab, desk, diary):
    tab.open(FORM).press("Simpan")
    assert TUESDAY.isoformat() not in str(desk.package(PACKAGE).stored.file)
    diary.day = FRIDAY
    tab.open(FORM).press("Periksa").press("Terbitkan")
    assert set(read_days(desk).values()) == {FRIDAY}
    assert len(read_days(desk)) > 3


def test_a_changed_box_dates_all_papers_and_survives_the_way_back(tab, desk, diary):
    diary.day = FRIDAY
    tab.open(FORM).press("Periksa", {DAY: "7 April 2027"})
    tab.open(tab.page.xpath("//a[@class='kembali']/@href")[0])
    tab.press("Periksa").press("Terbitkan")
    assert set(read_days(desk).values()) == {date(2027, 4, 7)}


def list_saved_days(desk):
    """Return the typed date of each unissued paper that has one."""
    package = desk.package(PACKAGE)
    typed = TypedPapers(package.typed, package.office.templates.fields)
    days = {name: typed.get_date(*paper.key) for name, paper in package.produced.items()}
    return {name: day for name, day in days.items() if day and name not in read_days(desk)}


def list_ticked(tab):
    return tab.page.xpath("//input[@name='naskah'][@checked]/@value")


@pytest.mark.parametrize("button", ["Simpan", "Periksa"])
@pytest.mark.parametrize("typed", subset([date(2027, 4, 7), FRIDAY, date(2027, 4, 13)], slice(1)))
def test_a_changed_box_is_saved_and_shown_again_on_another_day(tab, desk, diary, button, typed):
    diary.day = date(2027, 4, 8)
    ticked = list_ticked(tab.open(FORM))
    tab.press(button, {DAY: spell(typed)})
    assert "Tersimpan" in tab.text
    assert "hari=" not in lxml.html.tostring(tab.page, encoding="unicode")
    assert list_saved_days(desk) == dict.fromkeys(ticked, typed)
    diary.day = date(2027, 4, 16)
    tab.open(HOME).open(FORM)
    assert (find_dates(tab.fields[DAY]), list_ticked(tab)) == ([typed], ticked)
    tab.press("Periksa").press("Terbitkan")
    assert read_days(desk) == dict.fromkeys(ticked, typed)


def test_a_saved_day_can_be_changed_again_also_to_today_and_a_papers_own_date_stays(tab, desk, diary):
    diary.day = FRIDAY
    tab.open(FORM).press("Simpan", {DAY: "7/4/2027"})
    tab.press("Simpan", {"isian.hps.tanggal": "6/4/2027"})
    assert tab.fields[DAY] == "7 April 2027"
    tab.press("Simpan", {DAY: "9/4/2027"})
    assert "Tanggal naskah tidak berlaku bagi" in tab.text
    diary.day = date(2027, 4, 12)
    tab.open(FORM).press("Periksa").press("Terbitkan")
    days = read_days(desk)
    assert (days["hps"], days[INVITATION]) == (TUESDAY, FRIDAY)


@pytest.mark.parametrize("then", ["8/4/2027", ""])
def test_a_papers_own_date_stays_although_the_box_once_had_the_same_day(tab, desk, diary, then):
    diary.day = FRIDAY
    tab.open(FORM).press("Simpan", {"isian.hps.tanggal": "6/4/2027"}).press("Simpan", {DAY: "6/4/2027"})
    assert "tidak berlaku bagi" not in tab.text
    tab.press("Simpan", {DAY: then})
    assert list_saved_days(desk)["hps"] == TUESDAY


@pytest.fixture
def example_desk(tmp_path_factory):
    """The desk of the example office, which reads the office's clock."""
    with borrow_office(tmp_path_factory) as office:
        yield Desk(lambda: office, lambda: get_parts(office).now())  # a test may stop that clock later


@shared_journey
def issue_before_spk(desk):
    desk.begin(with_values(load_unnumbered("pengadaan-langsung/spk-lengkap-barang"), SIGNED), "Sari")
    names = list(desk.package(PACKAGE).produced)
    issue_stored(desk, PACKAGE, "Sari", names[: names.index("spk")])  # ahead of their days


@pytest.fixture
def signed(example_desk, diary):
    """A direct procurement up to its SPK, which the case does not name. The contract's date is typed, and past."""
    desk, diary.day = example_desk, date(2026, 10, 1)
    issue_before_spk(desk)
    diary.day = date(2026, 10, 28)
    client = TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}", "Origin": ADDRESS})
    return desk, WatchingTab(client, diary)


@pytest.mark.parametrize(
    "typed", subset([[], ["22/10/2026", "26/10/2026"], ["22/10/2026", ""], ["26/10/2026", "27/10/2026"]], slice(2, 3))
)
def test_the_box_neither_passes_over_nor_removes_a_contracts_typed_date(signed, typed):
    desk, tab = signed
    tab.open(f"{FORM}?hanya=spk")
    for day in typed:
        tab.press("Simpan", {DAY: day})
        assert ("tidak berlaku bagi" in tab.text) == (day not in ("", "22/10/2026"))
    tab.press("Periksa").press("Terbitkan")
    assert read_days(desk)["spk"] == desk.package(PACKAGE).typed.isian["kontrak"]["tanggal"] == date(2026, 10, 22)


@pytest.mark.parametrize(
    ("sample", "paper", "place"),
    [
        ("spk-lengkap-barang", "spk", "isian.kontrak.tanggal"),
        ("spk-lengkap-barang", "spp", "isian.spmk.tanggal"),
        ("spk-lengkap-konstruksi-diulang", "spmk", "isian.spp.tanggal"),
        ("spk-lengkap-konstruksi-diulang", "bast-pertama", "isian.bast.tanggal"),
    ],
)
def test_the_box_does_not_date_a_paper_whose_date_is_typed_under_another_name(example_desk, sample, paper, place):
    desk, papers = example_desk, [PaperKey(paper, 1)]
    package = desk.begin(
        with_values(load_unnumbered(f"pengadaan-langsung/{sample}"), {f"isian.{paper}.tanggal": None}), "Sari"
    )
    day = package.drafts[paper].context["tanggal"]
    assert not FormDay.open(desk, package, papers).has_typed_date(papers[0])
    package = desk.fill(PACKAGE, "Sari", {place: day + timedelta(days=1)})
    assert package.drafts[paper].context["tanggal"] == day + timedelta(days=1)
    assert FormDay.open(desk, package, papers).plan_dates(papers) == {}


def test_a_papers_page_offers_no_box_for_a_typed_date_and_asks_about_one_that_is_sent(signed):
    desk, tab = signed
    tab.open(f"{HOME}/naskah/spk")
    assert not tab.find_visible(f"*[@id='{DAY}' or @id='tanggal-lampau']")
    (box,) = tab.page.xpath(f"//*[@id='{DAY}']")
    tab.send_form(box, {DAY: "26/10/2026"})
    assert "22 Oktober 2026 menurut tanggal lain yang diketik, bukan 26 Oktober 2026" in tab.text
    assert "spk" not in read_days(desk)


def test_a_page_with_a_saved_day_does_not_grow_old(tab, desk, diary):
    diary.day = date(2027, 4, 7)
    tab.open(FORM).press("Simpan", {DAY: "6/4/2027"}).press("Periksa", {DAY: "7/4/2027"})
    diary.day = FRIDAY
    tab.press("Terbitkan")
    assert set(read_days(desk).values()) == {date(2027, 4, 7)}


@pytest.mark.parametrize("first", [{}, {DAY: "7/4/2027"}])
def test_an_emptied_box_stays_empty(tab, desk, diary, first):
    diary.day, planned = date(2027, 5, 3), read_planned(desk)
    tab.open(FORM).press("Simpan", first).press("Simpan", {DAY: ""})
    assert list_saved_days(desk) == {}
    assert tab.open(HOME).open(FORM).fields[DAY] == ""
    tab.press("Periksa").press("Terbitkan")
    assert INVITATION in read_days(desk)
    assert read_days(desk).items() <= planned.items()
    assert "Tanggal naskah: menurut jadwal" in tab.open(f"{HOME}/riwayat").text or first


def test_undoing_takes_the_saved_day_back(tab, desk):
    tab.open(FORM).press("Simpan", {DAY: "5/4/2027"})
    desk.undo(PACKAGE, desk.history(PACKAGE)[0].who)
    assert (list_saved_days(desk), tab.open(FORM).fields[DAY]) == ({}, "6 April 2027")


def test_a_day_is_not_lost_with_a_refused_value(tab, desk):
    tab.open(FORM).press("Simpan", {DAY: "5/4/2027", "isian.hps.tanggal": "kemarin dulu sekali"})
    assert (tab.status, list_saved_days(desk)) == (422, {})
    tab.press("Simpan", {"isian.hps.tanggal": ""})
    assert set(list_saved_days(desk).values()) == {START}


def test_a_saved_day_off_is_still_told(tab, desk, diary):
    diary.day = date(2027, 4, 12)
    tab.open(FORM).press("Simpan", {DAY: spell(SUNDAY)})
    tab.open(FORM).press("Periksa")
    assert "bukan hari kerja" in tab.read("*[@id='ragu']")
    assert read_days(desk) == {}
    tab.press("Terbitkan")
    assert set(read_days(desk).values()) == {SUNDAY}


def test_a_day_typed_on_a_papers_own_page_is_kept_too(tab, desk, diary):
    diary.day = date(2027, 4, 12)
    tab.open(f"{HOME}/naskah/hps").press("Terbitkan", {DAY: spell(SUNDAY)})
    assert (read_days(desk), list_saved_days(desk)) == ({}, {"hps": SUNDAY})
    assert tab.open(f"{HOME}/naskah/hps").fields[DAY] == "11 April 2027"
    (link,) = tab.page.xpath("//a[contains(@href, 'konsep.docx')]/@href")
    assert "11 April 2027" in whole_text(tab.client.get(link).content)


@pytest.mark.parametrize(
    ("began", "is_empty"), subset([(date(2027, 4, 2), False), (date(2027, 3, 1), True), (START, False)], slice(1))
)
def test_the_box_starts_empty_only_for_old_work(tab, desk, diary, began, is_empty):
    desk.fill(PACKAGE, "Sari", {"tanggal": began.isoformat()})
    diary.day = START if began != START else date(2027, 6, 2)
    assert (tab.open(FORM).fields[DAY] == "") == is_empty
    tab.press("Periksa").press("Terbitkan")
    assert INVITATION in read_days(desk)
    assert max(read_days(desk).values()) <= diary.day


def test_today_is_saved_when_it_is_typed_into_an_empty_box(tab, desk, diary):
    desk.fill(PACKAGE, "Sari", {"tanggal": "2027-03-01"})
    tab.open(FORM).press("Simpan", {DAY: spell(TUESDAY)})
    diary.day = FRIDAY
    assert tab.open(FORM).fields[DAY] == "6 April 2027"


def test_an_unreadable_day_is_reported_and_kept(tab):
    tab.open(FORM).press("Periksa", {DAY: "31/2/2027"})
    assert tab.status == 422
    assert tab.list_alerted_places() == [DAY]
    assert tab.fields[DAY] == "31/2/2027"


def test_a_typed_date_wins_and_the_papers_before_it_are_told(tab, desk, diary):
    diary.day = FRIDAY
    tab.open(FORM).press("Periksa", {"isian.hps.tanggal": "6/4/2027"}).press("Terbitkan")
    days = read_days(desk)
    assert (days["hps"], days[INVITATION]) == (TUESDAY, FRIDAY)


def test_an_empty_box_keeps_the_schedule_and_names_the_past_days(tab, desk, diary):
    diary.day, planned = date(2027, 5, 3), read_planned(desk)
    tab.open(FORM).press("Periksa", {DAY: ""})
    assert "sebelum hari ini" in tab.read("*[@id='tanggal-lampau']")
    tab.press("Terbitkan")
    assert read_days(desk).items() <= planned.items()


def test_a_day_off_is_told_and_needs_no_tick(tab, desk, diary):
    diary.day = SUNDAY
    tab.open(FORM).press("Periksa")
    assert "bukan hari kerja" in tab.read("*[@id='ragu']")
    assert (tab.ticks, read_days(desk)) == ({}, {})
    tab.press("Terbitkan")
    assert set(read_days(desk).values()) == {SUNDAY}


def test_a_day_off_is_said_once_before_it_is_issued(tab, diary):
    diary.day = SUNDAY
    assert tab.open(FORM).press("Periksa").text.count("Minggu, 11 April") == 1
    assert tab.open(f"{HOME}/naskah/hps").text.count("Minggu, 11 April") == 1


def test_a_check_page_of_another_day_asks(tab, desk, diary):
    tab.open(FORM).press("Periksa")
    diary.day = FRIDAY
    tab.press("Terbitkan")
    assert "dibuka pada 6 April 2027" in tab.text
    assert read_days(desk) == {}
    tab.press("Terbitkan")
    assert set(read_days(desk).values()) == {FRIDAY}


def test_a_papers_own_page_has_the_day_too(tab, desk, diary):
    tab.open(f"{HOME}/naskah/hps")
    assert "6 April 2027" in tab.text
    diary.day = FRIDAY
    tab.press("Terbitkan")
    assert "dibuka pada 6 April 2027" in tab.read(ALERT)
    tab.press("Terbitkan")
    assert read_days(desk) == {"hps": FRIDAY}


def test_a_post_without_the_day_that_its_page_showed_issues_nothing(tab, desk):
    sent = read_form(tab.open(FORM).press("Periksa"))
    for name in (DAY, "hari_dibuka", "hari_semula"):
        del sent[name]
    tab.client.post(FORM, data=sent | {"terbitkan": ""})
    assert read_days(desk) == {}


def test_a_papers_post_without_the_digest_of_its_page_issues_nothing(tab, desk):
    refused = tab.client.post(f"{HOME}/naskah/hps/terbit")
    assert (refused.status_code, read_days(desk)) == (422, {})
    assert "berubah sejak terakhir ditampilkan" in refused.text


def test_neither_the_day_nor_a_deadline_that_moves_with_it_voids_an_approval(tab, desk, diary):
    desk.sign(PACKAGE, "Sari", desk.review(PACKAGE).seal, agreed=True)
    diary.day = date(2027, 4, 26)
    tab.open(FORM).press("Periksa")
    assert not tab.has_element("ragu")
    tab.press("Terbitkan")
    review = desk.review(PACKAGE)
    assert read_days(desk)[INVITATION] == diary.day
    assert [name for name, paper in review.by_paper.items() if paper.has_changed] == []
    assert not review.has_changed


def test_the_approval_of_the_package_outlasts_the_day_of_a_paper(tab, desk, diary):
    desk.sign(PACKAGE, "Sari", desk.review(PACKAGE).seal, agreed=True)
    diary.day = FRIDAY
    tab.open(f"{FORM}?hanya=hps").press("Periksa").press("Terbitkan")
    assert read_days(desk) == {"hps": FRIDAY}
    assert not desk.review(PACKAGE).has_changed


def test_a_waiting_paper_is_unticked_says_why_and_takes_no_input(tab, desk):
    tab.open(FORM).press("Periksa").press("Terbitkan")
    desk.answer(PACKAGE, "Sari", "hasil_penawaran", "disepakati")
    first_day = find_work(desk.package(PACKAGE)).tasks[0].mulai
    assert first_day > TUESDAY
    assert "Menunggu batas penawaran" in tab.open(HOME).text
    tab.open(FORM)
    assert tab.page.xpath("//input[@name='naskah'][@checked]") == []
    assert f"Mulai {first_day.day} April 2027" in tab.read("*[@id='menunggu']")
    tab.client.post(FORM, data=read_form(tab) | {"simpan": "", "penyedia[1].penawaran.harga": "120 juta"})
    assert value_at(desk.package(PACKAGE).stored.file, "penyedia[1].penawaran.harga") is None


def test_a_day_that_is_typed_in_the_schedule_is_waited_for(tab, desk):
    package = desk.package(PACKAGE)
    row = package.evaluated.dokumen[package.produced[INVITATION].index].baris
    form = {"baris": row, "kunjungan": 1, "revisi": package.revision, "mulai": "20/4/2027", "selesai": "20/4/2027"}
    tab.client.post(f"{HOME}/jadwal", data=form).raise_for_status()
    tab.open(FORM)
    assert INVITATION not in tab.page.xpath("//input[@name='naskah'][@checked]/@value")
    assert "Mulai 20 April 2027" in tab.read("*[@id='menunggu']")


def test_a_purchase_on_a_day_off_is_told_so_unless_its_date_is_typed(desk, diary):
    diary.day = SUNDAY
    typed = {"paket.nama": "Kertas", "paket.jenis": "barang", "tempelan": "Kertas\t10 rim\t50.000", "diterima": "ya"}
    typed |= {"fakta.katalog_elektronik": "tidak-tersedia", "fakta.kebutuhan_strategis": "tidak"}

    def count_doubts(texts):
        messages = Purchases(desk).review("Sari", texts).messages
        assert not any("bukan hari kerja" in message.text for message in messages if not message.is_note)
        return sum("yang bukan hari kerja" in message.text for message in messages)

    assert count_doubts(typed | {"hari_dibuka": SUNDAY.isoformat()}) == 1
    assert count_doubts(typed | {"hari_dibuka": SUNDAY.isoformat(), "tanggal": "11/4/2027"}) == 0
    assert count_doubts(typed) == 1
    doubts = Purchases(desk).review("Sari", typed | {"hari_dibuka": SUNDAY.isoformat()}).doubts
    assert sum("Minggu, 11 April" in doubt.text for doubt in doubts) == 1


def test_old_work_with_a_typed_handover_keeps_its_schedule(tmp_path_factory):
    with Diary(date(2027, 4, 14)).run_clock():
        office = open_shared_office(tmp_path_factory, WALKS["direct-goods"].law)
        office.desk.begin(load_unnumbered("pengadaan-langsung/spk-lengkap-barang"), "Sari")
        tab = Tab(office.client).open(FORM)
    assert tab.fields[DAY] == ""
    assert {"hps", "spk", "bast"} <= set(tab.page.xpath("//input[@name='naskah'][@checked]/@value"))


def test_no_task_is_overdue_by_a_day_that_is_only_planned(example_desk):
    desk = example_desk
    with Diary(date(2027, 9, 1)).run_clock():
        names = list(desk.begin(GENSET, "Sari").produced)
        issue_stored(desk, PACKAGE, "Sari", names[: names.index("sppbj") + 1])
        deadlines = {task.naskah: task.batas for task in find_work(desk.package(PACKAGE)).tasks}
    assert deadlines["kontrak"] is not None
    assert deadlines["spp"] is None
