"""Rendering the case again is the proof: no seal that somebody computed anew stands against it."""

from __future__ import annotations

import shutil
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

import pytest
from attrs import evolve

from pbj_rules import Engine, Paper
from pbj_rules.documents import verify_paper
from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.documents.ooxml.page_text import PageText
from pbj_rules.documents.ooxml.seal import (  # fmt: skip
    CODE_MARK,
    SEAL_PART,
    Seal,
    content_digest,
    digest_of,
    file_digest,
    seal_part,
    short_code,
)
from pbj_rules.documents.ooxml.shown_words import words_of
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.review.verification.by_case import CaseReference
from pbj_rules.runtime.resources import templates_directory
from pbj_rules.store import Numbering, Store
from tests.documents.cases import full_case, minimal_case
from tests.documents.conftest import bearing_qr
from tests.documents.reading_word import parts_of, whole_text
from tests.documents.tampering import BODY, FOOTER, STYLES, edited, with_part, zipped
from tests.support.internals import give_no_number, issue_in_transaction, open_with_profile
from tests.support.trials import sizes, subset

Made = Callable[..., tuple[tuple[Paper, ...], CaseReference]]
IS_DRAFT = "ini konsep yang belum terbit"
IS_SAMPLE = "ini naskah contoh, dengan kop kantor contoh"


@pytest.fixture(scope="module")
def made(engine: Engine, office: Profile) -> Made:
    """The papers of a case and what they are compared with."""

    def make(
        given: Mapping[str, Any],
        by: Profile = office,
        *,
        only: list[str] | None = None,
        final: bool = False,
        numbers: Numbering | None = None,
    ) -> tuple[tuple[Paper, ...], CaseReference]:
        prepared = open_with_profile(by, engine).prepare(given, numbers=give_no_number)
        if numbers is None:
            return prepared.render(only, final), prepared.reference
        return issue_in_transaction(prepared, numbers, only), prepared.reference

    return make


def bapp_of(papers: tuple[Paper, ...]) -> bytes:
    return next(paper.content for paper in papers if paper.id == "bapp")


def sealed_anew(content: bytes) -> bytes:
    """The file with digests and printed code that fit what it says now: what a forger does."""
    parts = parts_of(content)
    old = verify_paper(content).kode.encode()
    marked = {name: data.replace(old, CODE_MARK.encode()) for name, data in parts.items()}
    words = [words_of(marked[name]) for name in (BODY, FOOTER)]
    digest = content_digest(PageText(*page) for page in words)
    seal = Seal(
        verify_paper(content).naskah, digest, file_digest({name: digest_of(data) for name, data in marked.items()})
    )
    code = short_code(digest).encode()
    done = {name: data.replace(CODE_MARK.encode(), code) for name, data in marked.items()}
    return zipped({**done, SEAL_PART: seal_part(seal)}.items())


@pytest.mark.parametrize(
    "given", [full_case("tender"), minimal_case("tender"), full_case("prakualifikasi-lulus-kurang")]
)
def test_a_paper_of_the_case_is_proven(given: dict[str, Any], made: Made) -> None:
    papers, case = made(given)
    assert papers
    for paper in papers:
        found = verify_paper(paper.content, case)
        assert (found.putusan, found.terbukti, found.alasan) == ("asli", True, (IS_DRAFT,))


@sizes("name", "auditor", "tender")
def test_a_paper_of_the_qr_code_is_proven(name, made: Made, office: Profile) -> None:
    papers, case = made(full_case(name), bearing_qr(office))
    assert all(verify_paper(paper.content, case).terbukti for paper in papers)


def test_a_forger_who_seals_anew_deceives_the_seal_but_not_the_case(made: Made) -> None:
    papers, case = made(full_case("tender"))
    forged = sealed_anew(edited(bapp_of(papers), BODY, "Rp12.000.000.000,00", "Rp21.000.000.000,00"))
    assert verify_paper(forged).putusan == "asli"
    found = verify_paper(forged, case)
    assert (found.putusan, found.terbukti) == ("berubah", False)
    reasons = "\n".join(found.alasan)
    assert "segelnya cocok dengan tulisannya, tetapi kasus tidak menghasilkan tulisan itu" in reasons
    assert "tertulis “Rp21.000.000.000,00 (dua belas miliar rupiah)”" in reasons
    assert "menurut kasus “Rp12.000.000.000,00 (dua belas miliar rupiah)”" in reasons


def test_the_case_names_the_words_that_changed(made: Made) -> None:
    papers, case = made(full_case("tender"))
    added = edited(bapp_of(papers), BODY, "<w:sectPr", "<w:p><w:r><w:t>Selipan.</w:t></w:r></w:p><w:sectPr")
    assert "ditambahkan: “Selipan.”" in verify_paper(added, case).alasan
    lost = edited(bapp_of(papers), BODY, "lingkup pekerjaan dan lokasi;", "")
    assert "hilang: “lingkup pekerjaan dan lokasi;”" in verify_paper(lost, case).alasan


def test_the_same_words_in_other_paragraphs_are_said_to_be_the_same_words(made: Made) -> None:
    papers, case = made(full_case("tender"))
    padded = verify_paper(edited(bapp_of(papers), BODY, "<w:sectPr", "<w:p/><w:p/><w:sectPr"), case)
    assert (padded.putusan, padded.terbukti) == ("tulisan-sama", False)
    spaced = verify_paper(edited(bapp_of(papers), BODY, "<w:tc>", "<w:tc><w:p/></w:tc><w:tc>"), case)
    assert (spaced.putusan, spaced.terbukti) == ("berubah", False)
    assert "kata-katanya sama dengan hasil kasus, susunannya tidak" in " ".join(spaced.alasan)


def test_parts_that_differ_from_the_case_are_named(made: Made) -> None:
    papers, case = made(full_case("tender"))
    found = verify_paper(edited(bapp_of(papers), STYLES, '<w:sz w:val="', '<w:sz w:val="1'), case)
    assert (found.putusan, found.terbukti) == ("tulisan-sama", False)
    assert found.alasan[-1] == "bagian yang berbeda dari hasil kasus: word/styles.xml"
    surplus = verify_paper(papers[0].content + b"lagi", case)
    assert (surplus.putusan, surplus.terbukti) == ("tulisan-sama", False)


def test_a_forged_style_is_noticed_by_the_case_alone(made: Made) -> None:
    papers, case = made(full_case("tender"))
    forged = sealed_anew(edited(bapp_of(papers), STYLES, '<w:sz w:val="', '<w:sz w:val="1'))
    assert verify_paper(forged).putusan == "asli"
    assert verify_paper(forged, case).putusan == "tulisan-sama"


def test_a_paper_that_the_case_does_not_make_is_not_proven(made: Made) -> None:
    papers, _ = made(full_case("kontrak"))
    _, other = made(full_case("tender"))
    found = verify_paper(papers[-1].content, other)
    assert (found.putusan, found.terbukti) == ("berubah", False)
    assert f"tidak menghasilkan naskah `{papers[-1].id}`" in " ".join(found.alasan)


def test_another_office_makes_another_paper(made: Made, office: Profile) -> None:
    papers, _ = made(full_case("tender"))
    _, elsewhere = made(full_case("tender"), evolve(office, kantor=evolve(office.kantor, tempat="Amuntai")))
    found = verify_paper(papers[0].content, elsewhere)
    assert found.putusan == "berubah"
    assert "profil kantor" in found.alasan[-1]


def test_the_likest_of_several_papers_of_a_kind_counts(made: Made) -> None:
    given = full_case("tender")
    papers, case = made(given)
    for paper in papers:
        assert verify_paper(paper.content, case).terbukti


def without_numbers(name: str, made: Made) -> dict[str, Any]:
    """A full case in which the papers that it makes have no numbers yet."""
    given = full_case(name)
    for paper in made(given)[0]:
        entries = given["isian"].get(paper.id, [])
        for entry in entries if isinstance(entries, list) else [entries]:
            entry.pop("nomor", None)
    return given


@pytest.fixture
def store(tmp_path: Path) -> Store:
    return Store(tmp_path / "berkas.sqlite")


@pytest.mark.parametrize("name", subset(["tender", "kontrak", "auditor"], slice(1, 3)))
def test_numbers_of_a_register_come_from_it_or_are_read_off_the_paper(name: str, made: Made, store: Store) -> None:
    for other in ("lain", "lagi"):
        with store.numbering() as numbers:
            made({**without_numbers(name, made), "kasus": other}, final=True, numbers=numbers)
    with store.numbering() as numbers:
        papers, case = made(without_numbers(name, made), final=True, numbers=numbers)
    assert any("/3/" in whole_text(paper.content) for paper in papers)
    known = evolve(case, register={given.letter: str(given.number) for given in store.numbers()})
    for paper in papers:
        found = verify_paper(paper.content, case)
        assert (found.putusan, found.terbukti) == ("asli", True), (paper.id, found.alasan)
        assert found.alasan[0] == IS_SAMPLE
        assert all("nomor urut 3" in reason and "tidak ikut terbukti" in reason for reason in found.alasan[1:])
        proven = verify_paper(paper.content, known)
        assert (proven.putusan, proven.terbukti, proven.alasan) == ("asli", True, (IS_SAMPLE,))


def test_a_pattern_may_name_the_running_number_twice(made: Made, office: Profile, store: Store) -> None:
    twice = evolve(office, nomor=evolve(office.nomor, pola="{urut}/{kode}/{urut}/{tahun}", pola_naskah={}))
    with store.numbering() as numbers:
        papers, case = made(without_numbers("tender", made), twice, final=True, numbers=numbers)
    assert "1/BAPP/1/2020" in whole_text(bapp_of(papers))
    assert verify_paper(bapp_of(papers), case).terbukti
    assert not verify_paper(sealed_anew(edited(bapp_of(papers), BODY, "1/BAPP/1", "1/BAPP/2")), case).terbukti


def test_a_forged_number_stands_against_all_but_the_register(made: Made, store: Store) -> None:
    with store.numbering() as numbers:
        papers, case = made(without_numbers("tender", made), final=True, numbers=numbers)
    forged = sealed_anew(edited(bapp_of(papers), BODY, "027/1/BAPP", "027/7/BAPP"))
    read = verify_paper(forged, case)
    assert read.terbukti
    assert "nomor urut 7" in read.alasan[1]
    known = evolve(case, register={given.letter: str(given.number) for given in store.numbers()})
    found = verify_paper(forged, known)
    assert (found.putusan, found.terbukti) == ("berubah", False)
    assert any("027/7/BAPP" in reason and "menurut kasus “Nomor: 027/1/BAPP" in reason for reason in found.alasan)


def test_a_number_that_the_case_states_and_the_register_never_gave_proves_nothing(made: Made, store: Store) -> None:
    given = without_numbers("tender", made)
    given["isian"]["bapp"]["nomor"] = "027/41/BAPP/PBJ/IV/2020"
    with store.numbering() as numbers:
        papers, case = made(given, final=True, numbers=numbers)
    known = {given.letter: str(given.number) for given in store.numbers()}
    assert verify_paper(bapp_of(papers), evolve(case, register=known)).putusan == "asli"
    never = {letter: number for letter, number in known.items() if letter.paper != "bapp"}
    found = verify_paper(bapp_of(papers), evolve(case, register=never))
    assert (found.putusan, found.terbukti) == ("berubah", False)
    assert any("nomor urut 41 tidak tercatat di register" in reason for reason in found.alasan)


def test_a_finished_paper_is_proven_while_others_of_its_case_are_not(made: Made, store: Store) -> None:
    given = without_numbers("tender", made)
    del given["isian"]["adendum"]
    with store.numbering() as numbers:
        papers, case = made(given, only=["bapp"], final=True, numbers=numbers)
    assert verify_paper(bapp_of(papers), case).terbukti


def test_a_word_changed_beside_a_number_is_still_found(made: Made, store: Store) -> None:
    with store.numbering() as numbers:
        papers, case = made(without_numbers("tender", made), final=True, numbers=numbers)
    found = verify_paper(edited(bapp_of(papers), BODY, "Rp12.000.000.000,00", "Rp21.000.000.000,00"), case)
    assert found.putusan == "berubah"
    told = [reason for reason in found.alasan if reason.startswith("tertulis")]
    assert len([reason for reason in told if "Nomor" in reason]) == 0
    assert "Rp21.000.000.000,00" in told[0]


def test_a_file_without_a_seal_is_not_looked_for_in_the_case(made: Made) -> None:
    papers, case = made(full_case("tender"))
    found = verify_paper(with_part(papers[0].content, SEAL_PART, None), case)
    assert (found.putusan, found.terbukti) == ("bukan-naskah", None)


@pytest.mark.parametrize(
    "added",
    [
        '<w:p><w:r><w:t xml:space="preserve">{% set x = 1 %}</w:t></w:r></w:p>',
        '<w:p><w:fldSimple w:instr="DATE"><w:r><w:t>1 Mei</w:t></w:r></w:fldSimple><w:r><w:cr/></w:r></w:p>',
    ],
    ids=("that sets a name", "with more than plain text"),
)
def test_a_paper_is_proven_whose_template_is_one(added: str, made: Made, office: Profile, tmp_path: Path) -> None:
    folder = tmp_path / "templat"
    shutil.copytree(templates_directory(), folder, ignore=shutil.ignore_patterns("*.yaml"))  # the shipped fields serve
    template = folder / "bapp.docx"
    template.write_bytes(edited(template.read_bytes(), BODY, "<w:sectPr", f"{added}<w:sectPr"))
    papers, case = made(full_case("tender"), evolve(office, templates=TemplateFolder(folder)))
    paper = bapp_of(papers)
    found = verify_paper(paper, case)
    assert (found.putusan, found.terbukti) == ("asli", True)
    assert verify_paper(edited(paper, BODY, "Dinas", "Dinaz")).putusan == "berubah"
