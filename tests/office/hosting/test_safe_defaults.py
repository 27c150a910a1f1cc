"""Without any setting, a host gets no example in a real paper, and gives nothing stored or personal away."""

import logging

import pytest

from pbj_rules import Office, OfficeError, with_values
from pbj_rules.cli.init import write_office
from pbj_rules.documents import write_papers
from pbj_rules.documents.ooxml.packing import unpack
from pbj_rules.documents.ooxml.watermarks import DRAFT, SAMPLE, find_watermark
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import default_profile
from tests.documents.tampering import BODY, edited
from tests.office.hosting.cases import (
    ACCOUNT,
    AUDIT,
    BIDS,
    FAILED,
    FAILURE,
    PROFILE,
    SANCTION,
    TENDER,
    create_office,
    prepare_hosted,
)
from tests.support.answering import refuse

USER_ID = f"isian.{ACCOUNT}.user_id"
CHANGED = with_values(AUDIT, {USER_ID: "AUD2"})
SHORT_OF_BIDS = with_values(
    FAILED, {"regulasi": None, f"isian.{FAILURE}": {"tempat": "Ruang Pokja", "tindak_lanjut": [{"uraian": "ulang"}]}}
)


def issue_letter(office, case=AUDIT):
    (paper,) = office.render(case, [ACCOUNT], final=True)
    return paper


def read_watermark(paper):
    return find_watermark(unpack(paper.content))


@pytest.fixture(scope="module")
def story(tmp_path_factory):
    """An office, and the draft, the issued letter and the correction of one case."""
    office = create_office(tmp_path_factory.mktemp("kantor"))
    (draft,) = office.render(AUDIT, [ACCOUNT])
    replaced = issue_letter(office)
    correction = {f"isian.{ACCOUNT}.koreksi": {"nomor": replaced.nomor, "sebab": "salah ketik"}}
    return office, draft, replaced, issue_letter(office, with_values(CHANGED, correction))


def test_only_the_paper_in_force_is_valid(story):
    office, draft, replaced, current = story
    assert [bool(office.verify(paper.content)) for paper in (draft, replaced, current)] == [False, False, True]
    assert not office.verify(edited(current.content, BODY, "AUD2", "AUD3"))
    assert not office.prepare(AUDIT).verify(draft.content).is_valid


def test_an_office_without_a_register_calls_nothing_valid(story, tmp_path):
    _, *papers = story
    (tmp_path / "profil.yaml").write_text(PROFILE, "utf-8")
    for office in (Office.open(), Office.open(profile=tmp_path / "profil.yaml")):
        assert [office.verify(paper.content).is_valid for paper in papers] == [False] * 3


def test_a_guessed_name_reveals_nothing_that_was_issued(story, tmp_path):
    office, _, _, current = story
    guess, stranger = with_values(AUDIT, {USER_ID: "AUD9", "tanggal": "2026-03-10"}), create_office(tmp_path)
    assert office.evaluate(guess).to_dict() == stranger.evaluate(guess).to_dict()
    assert office.check(guess) == stranger.check(guess)
    (draft,), (strangers,) = office.render(guess, [ACCOUNT]), stranger.render(guess, [ACCOUNT])
    assert (draft.content, draft.peringatan) == (strangers.content, strangers.peringatan)
    assert office.prepare(guess).render([ACCOUNT])[0].content == current.content


def test_an_answer_from_the_case_alone_opens_no_store(story, monkeypatch):
    office, opened = Office.open(get_parts(story[0]).folder), []
    monkeypatch.setattr("sqlite3.dbapi2.connect", lambda *arguments, **_: opened.append(arguments))
    monkeypatch.setattr("sqlite3.connect", lambda *arguments, **_: opened.append(arguments))
    case = with_values(AUDIT, {"regulasi": None})
    office.evaluate(case)
    office.check(case)
    office.schedule(case)
    office.render(case)
    office.decide("masa-audit", {"kasus": case["kasus"], "tanggal": "2026-03-09"})
    assert opened == []


def test_writing_replaces_a_draft_but_no_issued_paper(story, tmp_path):
    _, draft, issued, _ = story
    (file,) = write_papers([draft], tmp_path)
    for _ in range(2):
        assert list(write_papers([issued], tmp_path)) == [file]
    (beside,) = write_papers([draft], tmp_path)
    assert beside.name == f"{file.stem}.baru.docx"
    assert (file.read_bytes(), beside.read_bytes()) == (issued.content, draft.content)


def test_writing_spares_the_paper_of_another_case(story, tmp_path):
    office, _, first, _ = story
    second = issue_letter(office, AUDIT | {"kasus": "lain"})
    files = [*write_papers([first], tmp_path), *write_papers([second], tmp_path)]
    assert first.name == second.name
    assert [file.read_bytes() for file in files] == [first.content, second.content]


def test_an_example_official_signs_nothing_under_an_own_letterhead(story):
    office = story[0]
    head = Office.open().profile.pejabat["kepala_ukpbj"]["nama"]
    case = with_values(AUDIT, {"kasus": "contoh", "pejabat.kepala_ukpbj.nama": head})
    given = office.numbers()
    (problem,) = refuse(lambda: issue_letter(office, case))
    assert (problem.kode, head in problem.message) == ("pejabat-contoh", True)
    assert office.numbers() == given


def test_the_example_office_marks_its_papers(story, tmp_path):
    _, draft, issued, _ = story
    write_office(tmp_path)
    samples = [issue_letter(office) for office in (Office.open(tmp_path), Office.open(None))]
    assert [read_watermark(paper) for paper in (draft, issued, *samples)] == [DRAFT, "", SAMPLE, SAMPLE]


@pytest.mark.parametrize("is_example_again", [False, True], ids=["lost", "example again"])
def test_an_office_that_has_issued_never_falls_back_to_the_example(tmp_path, is_example_again):
    issue_letter(create_office(tmp_path))
    (tmp_path / "profil.yaml").unlink()
    if is_example_again:
        for name in ("logo.png", default_profile().name):
            content = default_profile().with_name(name).read_bytes()
            (tmp_path / ("profil.yaml" if name.endswith(".yaml") else name)).write_bytes(content)
    with pytest.raises(OfficeError, match="kopnya sendiri"):
        issue_letter(Office.open(tmp_path), AUDIT | {"kasus": "kedua"})
    office = create_office(tmp_path)
    assert issue_letter(office, AUDIT | {"kasus": "kedua"}).nomor.startswith("000.3/2/")


def test_two_bids_fail_a_tender_only_under_a_law_that_was_chosen(story, tmp_path):
    problems = refuse(lambda: prepare_hosted(SHORT_OF_BIDS, story[0]).render([FAILURE], final=True))
    assert "hukum-tak-dipilih" in [problem.kode for problem in problems]
    national = create_office(tmp_path, "regulasi: berlaku\n")
    assert national.evaluate(SHORT_OF_BIDS).status != "gagal"
    copied = SHORT_OF_BIDS | {"regulasi": FAILED["regulasi"]}
    problems = refuse(lambda: prepare_hosted(copied, national).render([FAILURE], final=True))
    assert any(problem.path.startswith("alasan.hukum-kasus-lain-k") for problem in problems)


@pytest.mark.parametrize(
    ("line", "words"),
    [("regulasi: berlku", "berlaku"), ("regulasii: berlaku", "regulasii"), ("::: [", "YAML")],
    ids=["unknown law", "unknown key", "no YAML"],
)
def test_a_broken_profile_is_refused_on_opening(tmp_path, line, words):
    with pytest.raises(OfficeError, match=words) as refused:
        create_office(tmp_path, f"{line}\n")
    assert {problem.file for problem in refused.value.problems} == {str(tmp_path / "profil.yaml")}


def test_the_log_holds_no_name_or_bid(story, caplog):
    caplog.set_level(logging.DEBUG, "pbj_rules")
    office = Office.open(get_parts(story[0]).folder, blacklist=[SANCTION | {"npwp": None}])
    low_bid = with_values(TENDER, {"kasus": "rahasia", "penyedia[2].penawaran.harga": 799_500})
    drafts = office.render(low_bid)
    refuse(lambda: office.render(low_bid, final=True))
    issue_letter(office, with_values(AUDIT, {"kasus": "minggu", f"isian.{ACCOUNT}.tanggal": "2026-03-15"}))
    assert any("CV Uji" in warning.pesan for draft in drafts for warning in draft.peringatan)
    assert any(record.levelno >= logging.WARNING for record in caplog.records)
    secrets = ["Pejabat Uji", "Wakil Uji", "1985010120100", "799.500", "799500", "812.000.000", "812000000"]
    secrets += [firm[key] for firm in BIDS for key in ("nama", "npwp")]
    assert [secret for secret in secrets if secret in caplog.text] == []


def test_a_missing_evaluation_method_is_named_in_place_of_the_ranks():
    case = with_values(TENDER, {"paket.metode_pemilihan": "Tender"})
    paths = [problem.path for problem in refuse(lambda: prepare_hosted(case).render(final=True))]
    assert paths[0].endswith(".metode_evaluasi")
    assert [path for path in paths if "peringkat" in path] == []
