"""While papers wait, their form says so first, folds the later questions away, and tells once before going ahead."""

from datetime import date

import pytest

from tests.app.web.days.clerks import HurriedClerk, SavingClerk
from tests.app.web.days.diary import Diary, WatchingTab
from tests.app.web.days.walks import START, WALKS
from tests.app.web.outcomes.clerk import PACKAGE
from tests.app.web.outcomes.notebook import Notebook
from tests.app.web.outcomes.offices import _copy_store, _restore_store, set_up_office
from tests.support.trials import subset

FORM = f"/paket/{PACKAGE}/tahap"
WAIT, LATER = "*[@id='masa-tunggu']", "//details[@id='pertanyaan-nanti'][not(@open)]"
NEXT_DAY = date(2027, 4, 6)


def walk_until(folder, name, paper, diary):
    office = set_up_office(folder / "kantor", WALKS[name].law)
    tab = WatchingTab(office.client, diary)
    clerk = HurriedClerk(tab, office.desk, WALKS[name].build_plan(), Notebook(START), diary)
    clerk.work(paper)
    assert diary.faults == []
    return office, clerk


def answer_until(clerk, last_fact):
    """Answer, ahead of their papers, the questions before one."""
    while (fact := clerk.desk.package(PACKAGE).questions[0].fakta) != last_fact:
        clerk.desk.answer(PACKAGE, "Sari", fact, clerk.plan.get_answer(fact, default=clerk.plan.story.estimate))


@pytest.fixture(scope="module", params=subset(["direct-goods", "direct-works-late"], slice(1)))
def invited(request, tmp_path_factory):
    """A direct procurement whose price is agreed, approved and funded on the day after the invitation."""
    diary = Diary(START)
    with diary.run_clock():
        office, clerk = walk_until(tmp_path_factory.mktemp("tunggu"), request.param, "undangan-langsung", diary)
        diary.day = NEXT_DAY
        answer_until(clerk, "hasil_sesuai")
    return office, clerk, _copy_store(office.desk)


@pytest.fixture
def clerk(invited):
    office, clerk, store = invited
    _restore_store(office.desk, store)
    clerk.diary.day = NEXT_DAY
    with clerk.diary.run_clock():
        yield clerk


def test_the_form_says_first_what_it_waits_for_and_ticks_nothing(clerk):
    tab = clerk.tab.open(FORM)
    assert tab.page.xpath("//input[@name='naskah'][@checked]") == []  # nor the proof of qualification
    first_heading = tab.page.xpath("//main//h2")[0].text_content()
    assert first_heading.startswith("Menunggu batas penawaran")
    assert first_heading.endswith("mulai 7 April 2027")
    assert tab.page.xpath(f"{LATER}//input[@name='fakta']/@value") == ["hasil_sesuai"]
    assert "sesuai" not in tab.read("*[@id='pertanyaan']")


def test_a_folded_question_is_still_answered(clerk):
    (asked,) = clerk.tab.open(FORM).page.xpath(f"{LATER}//input[@name='fakta']")
    clerk.tab.send_form(asked, {"nilai": "ya"})
    assert clerk.desk.package(PACKAGE).typed.fakta["hasil_sesuai"] == (True,)


def test_nothing_waits_on_the_first_day_that_the_form_named(clerk):
    clerk.diary.day = date(2027, 4, 7)
    tab = clerk.tab.open(FORM)
    assert "ba-evaluasi" in tab.page.xpath("//input[@name='naskah'][@checked]/@value")
    assert not tab.find_visible(WAIT)


def test_going_ahead_early_keeps_today_and_is_told_once(clerk):
    names = clerk.tab.open(FORM).page.xpath("//input[@name='naskah']/@value")
    tab = clerk.tab.open(f"{FORM}?hanya={','.join(names)}")
    assert tab.fields["tanggal_naskah"] == "6 April 2027"
    SavingClerk(tab, clerk.desk, clerk.plan, Notebook(NEXT_DAY), clerk.diary).fill_open_form()
    doubts = [doubt.text_content() for doubt in tab.page.xpath("//*[@id='ragu']//li")]
    assert len(names) > 4
    assert sum("baru dapat terbit" in doubt for doubt in doubts) == 1


@pytest.mark.lama
def test_an_objections_outcome_is_folded_away_while_its_answer_waits(tmp_path):
    diary = Diary(START)
    with diary.run_clock():
        _, clerk = walk_until(tmp_path, "perbup-works-objection", "pengumuman-pemenang", diary)
        answer_until(clerk, "sanggah_diterima")
        tab = clerk.tab.open(FORM)
        assert "akhir masa sanggah" in tab.read(WAIT)
        assert tab.page.xpath(f"{LATER}//input[@name='fakta']/@value") == ["sanggah_diterima"]


@pytest.mark.lama
def test_a_wait_that_a_check_demands_a_reason_for_is_not_asked_again(tmp_path):
    diary = Diary(START)
    with diary.run_clock():
        _, clerk = walk_until(tmp_path, "goods-tender", "pengumuman-pemenang", diary)
        answer_until(clerk, "anggaran_tersedia")
        tab = clerk.tab.open(f"{FORM}?hanya=laporan-hasil-pemilihan,tembusan-hasil")
        assert "sebelum masa sanggah berakhir" in tab.text
        assert "baru dapat terbit" not in tab.text


@pytest.mark.parametrize("own_reason", ["", "Kontrak harus ditandatangani tahun ini"])
@pytest.mark.lama
def test_one_reason_lets_a_report_and_an_award_go_ahead_early(tmp_path, own_reason):
    diary, reason = Diary(START), "Semua peserta menyatakan tidak menyanggah"
    with diary.run_clock():
        _, clerk = walk_until(tmp_path, "goods-tender", "pengumuman-pemenang", diary)
        answer_until(clerk, "hasil_sesuai")
        tab = clerk.tab.open(f"{FORM}?hanya=laporan-hasil-pemilihan,sppbj")
        boxes = "textarea[starts-with(@name, 'alasan:')]"
        (asked,) = tab.page.xpath(f"//{boxes}[not(ancestor::details[not(@open)])]")
        (folded,) = tab.page.xpath(f"//details[not(@open)]//{boxes}")
        tab.send_form(asked, {asked.get("name"): reason, folded.get("name"): own_reason})
        assert clerk.desk.package(PACKAGE).typed.alasan == {
            "laporan-hasil-sebelum-sanggah-selesai": reason,
            "sppbj-dalam-masa-sanggah": own_reason or reason,
        }
        assert not tab.page.xpath(f"//{boxes}")
