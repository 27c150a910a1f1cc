"""Issued is issued: a final paper stays as it left, whatever becomes of its case; a correction is another paper."""

from __future__ import annotations

from typing import Any

import pytest

from pbj_rules import Office, Paper
from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.documents.ooxml.wording import paragraphs_in
from pbj_rules.errors import InputError
from pbj_rules.store import Store
from tests.documents.cases import MADE
from tests.documents.reading_word import whole_text
from tests.office.processes import RENDER, child, finish, kill, until
from tests.store.conftest import Render, quick_on
from tests.store.letters import numbers_in, unnumbered
from tests.support.answering import refuse

FIRST, SECOND = "027/1/BAPP/PBJ/IV/2020", "027/2/BAPP/PBJ/IV/2020"


def case_with(**bapp: Any) -> dict[str, Any]:
    """The tender, with this in its first paper."""
    case = unnumbered("tender", "paket-1")
    case["isian"]["bapp"] |= bapp
    return case


@pytest.fixture
def issue(store: Store, finally_rendered: Render) -> Any:
    """Issues the papers of a case; gives its first one."""

    def issued(case: dict[str, Any]) -> Paper:
        with store.numbering() as numbers:
            return next(paper for paper in finally_rendered(case, numbers) if paper.id == "bapp")

    return issued


def fetch(store: Store, case: dict[str, Any]) -> Paper:
    """Ask for the first paper without issuing it."""
    (paper,) = Office.open(register=store.address).prepare(case).render(["bapp"])
    return paper


def corrected(number: str = FIRST, **bapp: Any) -> dict[str, Any]:
    return case_with(koreksi={"nomor": number, "sebab": "salah menulis tempat"}, **bapp)


@quick_on("sqlite")
def test_an_issued_paper_stays_as_it_left_when_its_case_changes(store: Store, issue: Any) -> None:
    left = issue(case_with(tempat="Aula Lama"))
    assert left.catatan == ""
    changed = case_with(tempat="Aula Baru", tanggal="2021-05-05")
    assert "kasus-berubah" in [problem.kode for problem in refuse(lambda: issue(changed))]
    again = fetch(store, changed)
    assert (again.content, again.kode) == (left.content, left.kode)
    assert f"`bapp` nomor {FIRST} sudah terbit dan tetap berlaku" in again.catatan
    assert "Aula Lama" in again.catatan
    assert "Aula Baru" in again.catatan
    assert "Kode verifikasi" not in again.catatan
    assert f"`isian.bapp.koreksi: {{nomor: {FIRST}, sebab: …}}`" in again.catatan
    assert len(store.issued()) == len(store.numbers()) == len(MADE["tender"])


def test_an_issued_paper_stands_even_if_its_case_could_not_issue_it_now(store: Store, issue: Any) -> None:
    left = issue(case_with())
    incomplete = case_with()
    del incomplete["isian"]["bapp"]["tanya_jawab"]
    assert [problem.kode for problem in refuse(lambda: issue(incomplete))] == ["kasus-berubah"]
    again = fetch(store, incomplete)
    assert again.content == left.content
    assert "[pertanyaan" in again.catatan


def test_a_correction_is_a_new_paper_that_names_the_old_one(store: Store, issue: Any) -> None:
    left = issue(case_with())
    correction = issue(corrected(tempat="Aula Baru"))
    assert SECOND in whole_text(correction.content)
    footer = [line for line in paragraphs_in(open_paper(correction.content)) if "Koreksi" in line]
    assert footer == [f"Koreksi atas naskah nomor {FIRST}: salah menulis tempat."]
    assert correction.name == left.name.replace("bapp", "bapp-koreksi")
    assert issue(corrected(tempat="Aula Baru")).content == correction.content
    assert fetch(store, corrected()).content == correction.content
    both = [paper for paper in store.issued() if paper.letter.paper == "bapp"]
    assert [(paper.number, paper.letter.corrects) for paper in both] == [(FIRST, ""), (SECOND, FIRST)]
    assert store.contents(both) == (left.content, correction.content)


@quick_on("sqlite")
def test_a_correction_may_be_corrected(issue: Any) -> None:
    for case in (case_with(), corrected(FIRST), corrected(SECOND)):
        last = issue(case)
    assert "027/3/BAPP/PBJ/IV/2020" in whole_text(last.content)


@quick_on("sqlite")
@pytest.mark.parametrize(
    ("wrong", "told"),
    [
        (corrected("027/9/BAPP/PBJ/IV/2020"), "tidak ada `bapp` yang terbit dengan nomor “027/9/BAPP/PBJ/IV/2020”"),
        (corrected(FIRST, nomor=FIRST), "sudah diberikan kepada naskah lain|nomor sendiri"),
    ],
)
def test_a_correction_of_nothing_or_without_a_number_of_its_own_is_refused(
    wrong: dict[str, Any], told: str, store: Store, issue: Any
) -> None:
    issue(case_with())
    before = store.issued()
    with pytest.raises(InputError, match=told):
        issue(wrong)
    assert store.issued() == before


def test_reasons_that_let_a_paper_pass_are_kept_with_it(address: str) -> None:
    reasons = {"negosiasi-tanpa-rincian": "Rinciannya terlampir", "ada-sanggah-tidak-cocok": "Sanggah dicabut"}
    Office.open(register=address).render(case_with() | {"alasan": reasons}, final=True)
    kept = {paper.letter.paper: paper.reasons for paper in Store(address).issued()}
    assert kept["laporan-hasil-pemilihan"] == reasons
    assert kept["bapp"] == {}


@pytest.mark.lama
def test_a_killed_process_leaves_number_and_paper_or_neither(address: str, tmp_path: Any) -> None:
    program = RENDER.replace("    write_papers", '    pause("merender")\n    write_papers')
    for place, kept in (("merender", 0), ("sudah menulis", len(MADE["tender"]))):
        killed = child(program, address, "a", tmp_path)
        until(killed, place)
        kill(killed)
        assert len(Store(address).issued()) == len(numbers_in(Store(address))) == kept


@pytest.mark.lama
def test_of_two_processes_that_issue_the_same_papers_one_gives_what_the_other_issued(
    address: str, tmp_path: Any
) -> None:
    both = [child(RENDER, address, "a", tmp_path / name) for name in "ab"]
    assert [finish(process) for process in both] == ["", ""]
    first, second = ({file.name: file.read_bytes() for file in (tmp_path / name).iterdir()} for name in "ab")
    assert first == second
    assert len(Store(address).issued()) == len(first)
