"""Drafts, forms, contexts, reviews and verification follow the issued papers, wherever those are kept."""

import pytest

from pbj_rules import with_values
from pbj_rules.documents import read_sheet
from tests.documents.reading_word import whole_text
from tests.journeys.case_views.hosts import (
    AWARD,
    CHEAPER,
    EARLIER,
    FIRST,
    LISTED,
    MOVED,
    SECOND,
    TENDER,
    UNLISTED,
    ask_correction,
    catch_code,
    list_codes,
    read_winner,
)
from tests.support.answering import issue_answering, refuse
from tests.support.trials import subset


@pytest.mark.parametrize(
    ("issued", "changed", "winner"), [(LISTED, UNLISTED, SECOND), (TENDER, CHEAPER, FIRST)], ids=["list", "bid"]
)
def test_draft_and_final_name_the_winner_of_the_issued_minutes(keeper, issued, changed, winner):
    keeper.issue(issued, EARLIER)
    prepared = keeper.prepare(changed)
    (draft,) = prepared.render([AWARD])
    assert draft.kosong == (f"isian.{AWARD}.nomor",)
    assert prepared.result.pemenang.nama == winner
    assert prepared.context(AWARD)["pemenang"]["nama"] == winner
    for paper in draft, *issue_answering(changed, lambda case: keeper.issue(case, [AWARD])):
        assert read_winner(paper) == winner
        assert "mengikuti-yang-terbit" in list_codes(paper)


def test_every_reader_sees_the_issued_value(keeper):
    keeper.issue(TENDER, EARLIER)
    prepared = keeper.prepare(MOVED)
    (draft,) = prepared.render([AWARD])
    (review,) = (review for review in prepared.review() if review.paper.id == AWARD)
    assert review.paper.content == draft.content
    for text in whole_text(draft.content), str(prepared.context(AWARD)), prepared.form(AWARD).html:
        assert "Jalan Uji 1" in text
        assert "Jalan Lain" not in text
    assert draft.catatan
    assert any("koreksi" in warning for warning in prepared.result.peringatan)
    for case in prepared.typed, prepared.case:
        assert case.penyedia[0]["alamat"] == "Jalan Lain 9"


def test_only_a_prepared_case_reads_the_store(office):
    alone = office.evaluate(UNLISTED)
    office.render(LISTED, only=EARLIER, final=True)
    prepared = office.prepare(UNLISTED)
    assert (prepared.result.pemenang.nama, alone.pemenang.nama) == (SECOND, FIRST)
    assert office.prepare(prepared.case).context(AWARD)["pemenang"]["nama"] == SECOND
    assert office.evaluate(UNLISTED) == alone
    assert office.check(UNLISTED) == alone.pemeriksaan
    assert read_winner(office.render(UNLISTED, only=[AWARD])[0]) == FIRST


def test_a_prepared_case_sees_what_was_issued_since(office):
    prepared = office.prepare(CHEAPER)
    assert read_winner(prepared.render([AWARD])[0]) == prepared.result.pemenang.nama == SECOND
    office.render(TENDER, only=EARLIER, final=True)
    assert read_winner(prepared.render([AWARD])[0]) == FIRST
    assert prepared.result.pemenang.nama == FIRST


@pytest.mark.parametrize(
    "change",
    subset(
        [
            {"penyedia[2].penawaran.harga": 900_000_000},
            {"isian.ba-evaluasi.tanggal": "2026-04-29"},
            {"paket.nama": "Pengadaan Komputer Jinjing"},
            {"paket.hps": 2_000_000_000},
            {"isian.bapp.waktu": None},
        ],
        slice(2),
    ),
    ids=str,
)
def test_an_issued_paper_never_changes(keeper, change):
    first = keeper.issue(TENDER)
    case = with_values(TENDER, change)
    assert "kasus-berubah" in [problem.kode for problem in refuse(lambda: keeper.issue(case))]
    again, drafts = keeper.issue(TENDER), keeper.prepare(case).render()
    assert again == first
    assert not any(paper.record for paper in again)
    for draft, paper in zip(drafts, first, strict=True):
        assert (draft.content, draft.nomor) == (paper.content, paper.nomor)
        assert "sudah-terbit" in list_codes(draft)
    assert keeper.prepare(case).verify(first[2].content).catatan_kantor == "terbit"


def test_an_unchanged_case_is_not_said_to_differ(keeper):
    keeper.issue(TENDER, EARLIER)
    prepared = keeper.prepare(TENDER)
    assert prepared.result.peringatan == ()
    for paper in *prepared.render(), *keeper.issue(TENDER):
        assert not {"kasus-berubah", "mengikuti-yang-terbit", "dicetak-ulang"} & set(list_codes(paper))


def test_a_draft_says_that_its_winner_has_failed_since(keeper):
    keeper.issue(TENDER, EARLIER)
    failed = with_values(TENDER, {"penyedia[1].pembuktian": {"sesuai": False}})
    assert "koreksi-tertunda" in list_codes(keeper.prepare(failed).render([AWARD])[0])
    assert catch_code(keeper.issue, failed, [AWARD]) == "koreksi-tertunda"


def test_a_correction_is_drafted_reviewed_and_replaces_the_paper(keeper):
    old = keeper.issue(TENDER, EARLIER[:2])[-1]
    edited = with_values(TENDER, {"isian.bapp.waktu": "10.00 WITA"})
    assert "kasus-berubah" in list_codes(keeper.prepare(edited).render(["bapp"])[0])
    mended = ask_correction(edited, old)
    prepared = keeper.prepare(mended)
    (draft,) = prepared.render(["bapp"])
    assert "10.00 WITA" in whole_text(draft.content)
    assert draft.kode in [review.paper.kode for review in prepared.review()]
    (new,) = keeper.issue(mended, ["bapp"])
    assert new.nomor != old.nomor
    assert keeper.issue(mended, ["bapp"]) == (new,)
    prepared = keeper.prepare(mended)
    verdict = prepared.verify(old.content)
    assert (verdict.catatan_kantor, verdict.pengganti) == ("diganti", new.nomor)
    assert prepared.verify(draft.content).putusan == "asli"


def test_issuing_spoils_no_draft_or_signed_sheet(keeper, tmp_path):
    files = []
    for names in EARLIER[:2], EARLIER[2:], None:
        prepared = keeper.prepare(TENDER)
        files += prepared.render([AWARD])[0].content, prepared.review()[-1].draft.content
        files.append(prepared.reference.sheet().content)
        keeper.issue(TENDER, names)
    prepared = keeper.prepare(TENDER)
    assert [prepared.verify(file).putusan for file in files] == ["asli"] * 9
    (tmp_path / "lembar.docx").write_bytes(files[5])
    signed = read_sheet(tmp_path / "lembar.docx")
    assert prepared.reference.changes_since(signed) == []
    changed = keeper.prepare(CHEAPER)
    assert changed.reference.changes_since(signed)
    assert changed.verify(files[3]).putusan == "berubah"


def test_a_sheet_lapses_when_another_winner_was_issued_than_it_approved(keeper):
    sheet = keeper.prepare(UNLISTED).reference.sheet()
    keeper.issue(LISTED, EARLIER)
    prepared = keeper.prepare(UNLISTED)
    assert read_winner(prepared.render([AWARD])[0]) == SECOND
    assert prepared.verify(sheet.content).putusan == "berubah"
