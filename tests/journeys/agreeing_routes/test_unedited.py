"""A paper whose case was not edited never says that it was, and one whose case was edited still does."""

import docx
import pytest

from pbj_rules import Desk, Office, with_values
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import templates_directory
from tests.documents.reading_word import whole_text
from tests.journeys.agreeing_routes.cases import AUDITOR, LISTED_APPLICANT
from tests.journeys.agreeing_routes.older_records import LACKED_KEYS, list_records
from tests.office.hosting.cases import (
    ACCOUNT,
    APPLICANT,
    AUDIT,
    AWARD,
    CLEARANCE,
    EXAMPLE,
    FAILED,
    FAILURE,
    SANCTION,
    TENDER,
    Numbers,
    create_office,
    list_codes,
)
from tests.releases.fixtures import RELEASES, unpack
from tests.releases.full_office import LATER, open_desk
from tests.support.answering import refuse
from tests.support.trials import subset

CHANGED = "kasus-berubah"
DATED_AUDIT = with_values(AUDIT, {"fakta.masa_audit_selesai": "2026-05-01"})
MEETING = {"tempat": "Ruang Pokja", "tindak_lanjut": [{"uraian": "tender ulang"}]}
CASES = {
    "audit": (AUDIT, [ACCOUNT]),
    "dated audit": (DATED_AUDIT, [ACCOUNT]),
    "guide's audit": (with_values(AUDITOR, {f"isian.{ACCOUNT}.tanggal": "2026-11-16"}), [ACCOUNT]),
    "cleared": (APPLICANT, [CLEARANCE]),
    "listed": (LISTED_APPLICANT, [CLEARANCE]),
    "failed": (with_values(FAILED, {f"isian.{FAILURE}": MEETING}), ["pengumuman-tender", "bapp", FAILURE]),
    "awarded": (TENDER, ["pengumuman-tender", "bapp", "ba-evaluasi", "ba-klarifikasi-negosiasi", "bahp", AWARD]),
}
EDITS = [
    ("audit", {"fakta.masa_audit_selesai": "2026-05-01"}),
    ("audit", {"fakta.sudah_pelatihan": False}),
    ("audit", {"parameter.masa_audit_hari": 60}),
    ("audit", {"pejabat.auditor.nama": "Auditor Lain"}),
    ("dated audit", {"fakta.masa_audit_selesai": "2026-05-11"}),
    ("dated audit", {"fakta.masa_audit_selesai": None}),
    ("cleared", {"daftar_hitam": [SANCTION]}),
    ("listed", {"daftar_hitam": []}),
    ("listed", {"daftar_hitam[1].selesai": "2027-12-31"}),
    ("failed", {"parameter.kuorum_penawaran": 4}),
    ("failed", {"fakta.jumlah_penawaran": 1}),
    ("awarded", {"penyedia[1].penawaran.harga": 700_000_000}),
]
PACKAGES = [("dff8f99", 1), ("194497f", 5)]  # a whole tender, and minutes of failure that were reworded since


@pytest.fixture(scope="module")
def office(tmp_path_factory):
    return create_office(tmp_path_factory.mktemp("kantor"))


@pytest.fixture(scope="module")
def reworded(tmp_path_factory):
    """The same office, after every template got another sentence."""
    folder = get_parts(create_office(tmp_path_factory.mktemp("diubah"))).folder
    (folder / "naskah").mkdir()
    for name in {name for _, names in CASES.values() for name in names}:
        template = docx.Document(templates_directory() / f"{name}.docx")
        template.add_paragraph("Kalimat ini baru.")
        template.save(folder / "naskah" / f"{name}.docx")
    return Office.open(folder)


@pytest.fixture(scope="module")
def issued(office):
    return {
        name: office.prepare(case, issued=(), numbers=Numbers()).render(papers, final=True)
        for name, (case, papers) in CASES.items()
    }


def list_changed(office, case, papers, release):
    """Return the ids of the issued papers that say, when fetched again, that their case has changed.

    Issuing them again must be refused if there is any, and else return them.
    """
    prepared = office.prepare(case, issued=list_records(papers, release), numbers=Numbers())
    names = [paper.id for paper in papers]
    again = prepared.render(names)
    assert [paper.content for paper in again] == [paper.content for paper in papers]
    changed = [paper.id for paper in again if CHANGED in list_codes(paper)]
    if changed:
        assert CHANGED in [problem.kode for problem in refuse(lambda: prepared.render(names, final=True))]
    else:
        assert [paper.content for paper in prepared.render(names, final=True)] == [paper.content for paper in papers]
    return changed


@pytest.mark.parametrize("release", subset(LACKED_KEYS, slice(1)))
def test_new_words_in_a_template_are_no_change_of_the_case(reworded, issued, release):
    changed = {name: list_changed(reworded, case, issued[name], release) for name, (case, _) in CASES.items()}
    assert changed == {name: [] for name in CASES}


@pytest.mark.parametrize("release", subset(LACKED_KEYS, slice(1)))
def test_an_edited_answer_setting_or_sanction_is_a_change(office, issued, release):
    unnoticed = []
    for name, edit in EDITS:
        papers = issued[name]
        if papers[-1].id not in list_changed(office, with_values(CASES[name][0], edit), papers, release):
            unnoticed.append((name, edit))
    assert unnoticed == []


@pytest.mark.parametrize("release", LACKED_KEYS)
def test_a_firm_that_is_now_listed_is_noticed_under_new_words_too(reworded, issued, release):
    assert list_changed(reworded, APPLICANT | {"daftar_hitam": [SANCTION]}, issued["cleared"], release) == [CLEARANCE]


def test_a_case_that_was_saved_and_read_again_is_unedited(reworded, issued):
    for name, (case, _) in CASES.items():
        assert list_changed(reworded, EXAMPLE.engine.read(case).to_dict(), issued[name], "today") == [], name


@pytest.mark.parametrize(("release", "only"), subset([*PACKAGES, *((release, None) for release in RELEASES)], PACKAGES))
@pytest.mark.sample(2)
def test_the_papers_of_a_release_come_back_without_the_warning(release, only, tmp_path):
    desk = open_desk(unpack(f"{release}/office.tar.xz", tmp_path) / "kantor", LATER)
    changed, fetched = [], 0
    for package in [desk.package(only)] if only else desk.packages():
        names = [paper["id"] for paper in package.to_dict()["naskah"] if paper["keadaan"] == "terbit"]
        if names:
            papers = Office(desk.office()).prepare(package.stored.file).render(names)
            # The first release recorded no values, so its papers can only say that the words differ.
            changed += [(package.id, paper.id) for paper in papers if "kasusnya berubah" in paper.catatan]
            fetched += sum("sudah-terbit" in list_codes(paper) for paper in papers)
    assert (changed, fetched > 0) == ([], True)


def test_an_award_is_refused_for_the_failure_minutes_that_still_stand(office):
    numbers = Numbers()
    failed = CASES["failed"][0]
    (minutes,) = office.prepare(failed, issued=(), numbers=numbers).render([FAILURE], final=True)
    awarded = with_values(TENDER, {"kasus": failed["kasus"]})
    prepared = office.prepare(awarded, issued=list_records([minutes], "today"), numbers=numbers)
    (problem,) = refuse(lambda: prepared.render(CASES["awarded"][1], final=True))
    assert problem.kode == "keputusan-berbalik"
    assert minutes.nomor in problem.message


def test_a_correction_takes_the_edited_end_of_a_sanction(office, issued):
    (paper,) = issued["listed"]
    correction = {"nomor": paper.nomor, "sebab": "Salah ketik"}
    edit = {"daftar_hitam[1].selesai": "2027-12-31", f"isian.{CLEARANCE}.koreksi": correction}
    edit[f"isian.{CLEARANCE}.nomor"] = "2/KOREKSI/2026"
    prepared = office.prepare(with_values(LISTED_APPLICANT, edit), issued=[paper.record], numbers=Numbers())
    (corrected,) = prepared.render([CLEARANCE], final=True)
    assert "31 Desember 2027" in whole_text(corrected.content)


def test_a_newer_shared_list_is_no_edit_of_the_case(office):
    case, (entry,) = with_values(LISTED_APPLICANT, {"daftar_hitam": None}), LISTED_APPLICANT["daftar_hitam"]
    folder = get_parts(office).folder
    before, after = (Office.open(folder, blacklist=[entry | end]) for end in ({}, {"selesai": "2027-12-31"}))
    papers = before.prepare(case, issued=(), numbers=Numbers()).render([CLEARANCE], final=True)
    assert list_changed(after, case, papers, "today") == []


def test_a_warm_desk_notices_an_edited_sanction_as_an_empty_one_does(tmp_path):
    desk = Desk.open(get_parts(create_office(tmp_path)).folder)
    desk.begin(LISTED_APPLICANT, "Staf")
    desk.issue(1, "Staf", CLEARANCE)
    assert not desk.package(1).corrections
    for start, count in (("2026-05-10", 1), ("2026-05-04", 0)):
        warm = desk.fill(1, "Staf", {"daftar_hitam[1].mulai": start})
        assert len(warm.corrections) == count
        assert warm.warnings == Desk.open(tmp_path).package(1).warnings


@pytest.mark.parametrize(
    ("edit", "words"),
    [
        ({"daftar_hitam[1].mulai": "2026-05-10"}, "awal masa sanksi (baris 1): “4 Mei 2026”, kini “10 Mei 2026”"),
        ({"daftar_hitam[1].selesai": "2027-12-31"}, "kini “31 Desember 2027”"),
        ({"daftar_hitam[1].nomor_sk": "9/SK/2026"}, "“4 Mei 2026”, kini “kosong”"),  # the typed number finds no entry
        ({"daftar_hitam[1].penetap": "PA Dinas Lain"}, "kini “PA Dinas Lain”"),
        ({"daftar_hitam[1].penetap": None}, "pejabat yang menetapkan sanksi (baris 1): “PA Dinas Contoh”"),
    ],
)
def test_the_warning_quotes_the_edited_part_of_a_sanction(tmp_path, edit, words):
    desk = Desk.open(get_parts(create_office(tmp_path)).folder)
    desk.begin(with_values(LISTED_APPLICANT, {"daftar_hitam[1].penetap": "PA Dinas Contoh"}), "Staf")
    desk.issue(1, "Staf", CLEARANCE)
    (pending,) = desk.fill(1, "Staf", edit).pending
    assert words in pending.pesan
