"""An office and a backup written by each release since 0.2.0 open whole, and work in them goes on."""

import json
import shutil
from collections import Counter
from datetime import UTC, datetime
from io import BytesIO

import docx
import pytest
from attrs import evolve

from pbj_rules import InputError, Office, restore
from pbj_rules.cli.main import main
from pbj_rules.documents.papers.numbering import spell_number
from pbj_rules.store.counting.listing import SeriesListing
from pbj_rules.store.units import Roster
from tests.app.questions import issue_asked, issue_confirming
from tests.journeys.customised_office.office import read_profile, write_profile
from tests.releases.fixtures import HERE, RELEASES, unpack
from tests.releases.full_office import (
    LATER,
    LOGIN,
    PASSWORD,
    WHO,
    buy_on_plan_line,
    describe_office,
    describe_work,
    list_papers,
    open_desk,
)
from tests.support.trials import subset

EVERY_RELEASE = pytest.mark.parametrize("release", RELEASES)
# The ids of the packages that `build_office` adds since 0.3.0.
WAITING, FAILED, PAID_ORDER, OWN_RULES, PLAN_LINE = 4, 5, 6, 7, 8
ANNOUNCED = datetime(2020, 7, 20, 3, tzinfo=UTC)  # the day of their tenders' announcement


@pytest.fixture
def release():
    return "194497f"


@pytest.fixture
def home(release, same_path):
    return unpack(f"{release}/office.tar.xz", same_path)


@pytest.fixture(params=["kantor", "dipulihkan"])
def folder(request, home):
    """The office as the release left it, and as its backup restores it. At one path, both share the cache."""
    if request.param == "dipulihkan":
        shutil.rmtree(home / "kantor")
        restore(home / "cadangan.sqlite", home / "kantor")
    return home / "kantor"


def test_every_frozen_office_is_listed():
    assert sorted(RELEASES) == sorted(archive.parent.name for archive in HERE.glob("*/office.tar.xz"))


# The oldest store takes every step of the upgrade, and the newest holds the most. Every run of the trials has all.
@pytest.mark.parametrize("release", subset(RELEASES, [RELEASES[0], RELEASES[-1]], past_faults=RELEASES))
def test_every_record_is_kept(home, folder):
    desk = open_desk(folder)
    assert describe_office(desk) == json.loads((home / "expected.json").read_text())
    assert [(one.agreed, one.note) for one in desk.review(2).signed] == [(True, "Sudah sesuai")]
    assert not desk.rule_changes.read(1)["usang"]
    with desk.office().store.reading() as store:
        assert store.people.with_password(LOGIN, PASSWORD).name == "Hukum Contoh"


@pytest.mark.parametrize("release", ["8b91a20"])
def test_the_review_of_one_paper_leaves_an_old_approval_alone(home):
    desk, only = open_desk(home / "kantor"), ["pengumuman-tender"]
    signed, review = desk.review(2).signed, desk.review(2, only)
    assert review.state == "belum-ditinjau"
    assert desk.sign(2, WHO, review.seal, agreed=False, note="Ubah judul", only=only).state == "dikembalikan"
    assert (desk.review(2).state, desk.review(2).signed) == ("disetujui", signed)


@pytest.mark.parametrize("release", ["e8163de"])
def test_a_legal_approval_outlasts_the_corrected_planned_dates(folder):
    """An approval of 0.3.0 is left out: it rightly lapses when the wording of a draft changes."""
    review = open_desk(folder).review(2)
    assert (review.state, list(review.differences()), review.has_changed) == ("disetujui", [], False)


@pytest.mark.parametrize(("release", "next_number", "asked"), [("e8163de", "3", []), ("194497f", "4", ["tinjauan"])])
def test_ended_rounds_stay_ended_and_numbers_continue(home, next_number, asked):
    """The approval of 0.3.0 has lapsed with the wording."""
    desk = open_desk(home / "kantor", ANNOUNCED)
    ended, current = desk.list_issued(1)
    assert (ended.ended_round, current.ended_round) == (1, 0)
    assert desk.download(1, "pengumuman-tender") == current.paper.content
    (paper,) = issue_confirming(desk, 2, ["pengumuman-tender"], *asked, who=WHO)
    assert paper.nomor.split("/")[1] == next_number


@EVERY_RELEASE
@pytest.mark.parametrize("pattern", [None, "027/{urut}/PBJ"], ids=["own patterns", "one book"])
def test_the_next_numbers_leave_no_gap_and_repeat_none_of_its_own(home, pattern):
    folder = home / "kantor"
    if pattern:
        write_profile(folder, read_profile(folder) | {"nomor": {"pola": pattern}})
    office = Office.open(folder)
    issued = [paper for paper in office.store.issued() if paper.number]
    printed = [paper.number for paper in issued]
    highest = max(given.number for given in office.numbers())
    with office.store.numbering() as numbers:
        numbers.use_profile(office.profile)
        for position, paper in enumerate(issued):
            letter = evolve(paper.letter, case=f"baru-{position}", corrects="", ended_round=0)
            listing = SeriesListing(numbers.connection, Roster.load(numbers.connection), office.profile, letter.day)
            series = listing.find_series(letter.office, letter.paper, letter.day.year)
            running = numbers.write(letter, letter.day.year)
            assert running == series.berikut
            assert running in (series.terakhir + 1, 41)  # the office was told to continue from 41
            number = spell_number(office.profile, letter.paper, letter.day, str(running), letter.office)
            assert number not in printed
            assert not pattern or "/PBJ/" in number or running > highest  # some kinds add the unit
            printed.append(number)
    assert len(printed) > len(issued)


def test_decisions_payments_and_events_are_the_same(home, folder):
    recorded = json.loads((home / "work.json").read_text())
    found = describe_work(open_desk(folder, LATER))
    del found["peristiwa"][len(recorded["peristiwa"]) :]  # a restore or an upgrade adds its own
    assert found == recorded


def test_papers_keep_their_numbers_and_need_no_correction(home):
    desk = open_desk(home / "kantor", LATER)
    for number, recorded in json.loads((home / "papers.json").read_text()).items():
        package = desk.package(number)
        papers = list_papers(package)  # a later release may offer more drafts
        assert [paper for paper in recorded if paper not in papers] == []
        assert not package.pending


def test_issued_papers_verify(home):
    desk = open_desk(home / "kantor", LATER)
    verdicts = []
    for package in desk.packages():
        for issued in desk.list_issued(package.id):
            verdict = desk.verify(issued.paper.content)
            assert (verdict.putusan, verdict.nomor) == ("asli", issued.paper.nomor)
            verdicts.append(verdict.catatan_kantor)
    assert Counter(verdicts) == {"terbit": 33, "diganti": 3}


def test_a_waiting_tender_goes_on_under_its_own_rules(home):
    desk = open_desk(home / "kantor")
    with pytest.raises(InputError) as refusal:
        desk.fill(WAITING, WHO, {"paket.lokasi": "Juai"}, key="ubah-lokasi")
    assert refusal.value.problems[0].kode == "kunci-ulang-sudah-dipakai"
    package = desk.answer(WAITING, WHO, "jumlah_penawaran", 4)
    assert [one.fakta for one in package.questions] == ["ada_sanggah"]
    assert "nota-inspektorat" not in [paper.id for paper in package.papers]
    desk = evolve(desk, now=lambda: ANNOUNCED)
    assert desk.issue(WAITING, WHO, "pengumuman-tender").nomor.split("/")[1] == "4"
    moved = desk.move_rules(WAITING, WHO, "Mengikuti aturan kantor")
    assert "nota-inspektorat" in [paper.id for paper in moved.papers]
    assert not moved.pending


def test_a_failed_tender_is_tendered_again(home):
    desk = open_desk(home / "kantor")
    before = [issued.paper.content for issued in desk.list_issued(FAILED)]
    assert desk.rounds.start(FAILED, WHO, "tender-ulang").result.status == "menunggu"
    assert [issued.paper.content for issued in desk.list_issued(FAILED)] == before
    assert [issued.ended_round for issued in desk.list_issued(FAILED)] == [1, 1]


@pytest.mark.parametrize(("folder", "asked"), [("kantor", []), ("dipulihkan", ["nomor"])], indirect=["folder"])
def test_own_dated_rule_template_field_and_block_serve_a_new_package(folder, asked):
    desk = open_desk(folder, LATER)
    case = desk.package(OWN_RULES).case.to_dict() | {"kasus": "tender-berikutnya"}
    package = desk.begin(case, WHO)
    assert ("kuorum-penawaran", "terpenuhi") in [(one.id, one.nilai) for one in package.result.keputusan]
    (paper,) = issue_confirming(desk, package.id, ["nota-inspektorat"], *asked, who=WHO)
    assert [line.text for line in docx.Document(BytesIO(paper.content)).paragraphs[:3]] == [
        "Nomor: 027/42/NOTA-INSPEKTORAT/PBJ/II/2027",
        "Jembatan Contoh menerima 2 penawaran. Mohon diperiksa.",
        "Atas perhatian Saudara kami ucapkan terima kasih.",
    ]


def test_a_second_purchase_draws_on_what_is_left_of_the_plan_line(home):
    desk = open_desk(home / "kantor", LATER)
    reasons = {"tagihan-sudah-dibayar": "Belanja lain"}  # its shop, day and amount are those of the stored one
    assert "Rp2.500.000,00" in buy_on_plan_line(desk, PLAN_LINE, reasons)
    payments = desk.recap.read(2027).to_dict()["pembayaran"]
    assert sorted(one["nomor"].split("/")[1] for one in payments) == ["41", "42"]


def test_the_blacklist_is_kept(folder, capsys):
    assert main(["blacklist", "--kantor", str(folder)]) == 0
    assert "4 entri, data per 1 Juli 2026" in capsys.readouterr().out


def test_the_office_upgrades_and_passes_its_check(home):
    folder = str(home / "kantor")
    assert main(["upgrade", folder]) == 0
    assert main(["check", "--kantor", folder]) == 0
    assert describe_office(open_desk(folder)) == json.loads((home / "expected.json").read_text())


def test_an_upgrade_first_backs_up_the_store_in_its_old_format(home):
    assert main(["upgrade", str(home / "kantor")]) == 0
    (backup,) = (home / "kantor" / "cadangan-otomatis").glob("sebelum-*.sqlite")
    assert Office.open(register=backup).store.needs_migration()
    assert not Office.open(home / "kantor").store.needs_migration()


def test_correcting_a_contract_asks_before_its_terms_are_replaced(home):
    desk = open_desk(home / "kantor", LATER)
    desk.corrections.begin(PAID_ORDER, WHO, "spk", "salah ketik", others=())
    shown = desk.paper_sets.preview(PAID_ORDER, ["spk"])
    kinds = ["syarat-kontrak", "daftar-hitam-berbeda"]  # its firm's name or NPWP is also that of a listed firm
    assert [(doubt.kind, doubt.takes_tick) for doubt in shown.questions] == [(kind, False) for kind in kinds]
    (corrected,) = issue_asked(desk, PAID_ORDER, ["spk"], *kinds, who=WHO)
    assert "mengganti syarat umum" in corrected.catatan
    desk.corrections.begin(PAID_ORDER, WHO, "spk", "salah ketik lagi", others=())
    assert "syarat umum" not in desk.issue(PAID_ORDER, WHO, "spk").catatan
