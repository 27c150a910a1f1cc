"""The numbers that final papers get: the next of their series, always the same, and nobody else's."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext
from datetime import date
from pathlib import Path
from typing import Any

import pytest
from attrs import define, evolve, field

from pbj_rules.documents import write_papers
from pbj_rules.documents.papers.letters import Letter, Package
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.errors import InputError
from pbj_rules.runtime.resources import samples_directory
from pbj_rules.store import Store
from tests.documents.cases import MADE, full_case
from tests.documents.conftest import text_of_paper
from tests.documents.reading_word import highlighted
from tests.store.conftest import Render, quick_on
from tests.store.letters import letter, numbers_in, take, unnumbered
from tests.support.yaml_files import load_yaml

TENDER = MADE["tender"]
OURS = "Bagian Pengadaan Barang dan Jasa Sekretariat Daerah Kabupaten Balangan"

# Papers


def test_a_final_paper_without_a_number_gets_the_next_one(store: Store, finally_rendered: Render) -> None:
    take(store, letter("lama", office=OURS))
    with store.numbering() as numbers:
        papers = finally_rendered(unnumbered("tender", "paket-1"), numbers)
    assert "027/2/BAPP/PBJ/IV/2020" in text_of_paper(papers, "bapp")
    assert "027/1/BA-ADENDUM/PBJ/IV/2020" in text_of_paper(papers, "adendum")
    assert all(paper.kosong == () and highlighted(paper.content) == [] for paper in papers)
    assert {line.letter.paper for line in store.numbers() if line.letter.case == "paket-1"} == set(TENDER)


def test_a_later_paper_cites_the_number_that_an_earlier_one_got(store: Store, finally_rendered: Render) -> None:
    with store.numbering() as numbers:
        papers = finally_rendered(unnumbered("tender", "paket-1"), numbers)
    assert "027/1/BA-PENETAPAN/PBJ/IV/2020" in text_of_paper(papers, "ba-penetapan-pemenang")
    assert "027/1/BA-PENETAPAN/PBJ/IV/2020" in text_of_paper(papers, "laporan-hasil-pemilihan")


@quick_on("sqlite")
def test_rendering_a_case_again_gives_the_same_bytes_and_takes_no_number(
    store: Store, finally_rendered: Render
) -> None:
    made = []
    for name in ("paket-1", "paket-1", "paket-2", "paket-1"):
        with store.numbering() as numbers:
            made.append(finally_rendered(unnumbered("tender", name), numbers))
    assert made[0] == made[1] == made[3]
    assert made[0] != made[2]
    assert [line for line in numbers_in(store) if line[1] == "bapp"] == [
        ("paket-1", "bapp", 1),
        ("paket-2", "bapp", 2),
    ]


def test_a_draft_carries_a_blank_and_does_not_touch_the_register(store: Store, finally_rendered: Render) -> None:
    with store.numbering() as numbers:
        draft = finally_rendered(unnumbered("tender", "paket-1"), numbers, final=False)
    assert draft == finally_rendered(unnumbered("tender", "paket-1"), None, final=False)
    assert all("[nomor ............]" in highlighted(paper.content) for paper in draft)
    assert store.numbers() == ()


def test_without_a_source_a_missing_number_stays_an_error(finally_rendered: Render) -> None:
    with pytest.raises(InputError) as refused:
        finally_rendered(unnumbered("tender", "paket-1"), None)
    assert {problem.path for problem in refused.value.problems} == {f"isian.{paper}.nomor" for paper in TENDER}


def test_a_number_that_staff_give_is_printed_and_takes_none(store: Store, finally_rendered: Render) -> None:
    with store.numbering() as numbers:
        papers = finally_rendered(full_case("tender"), numbers)
    assert "027/33/BAPP/PBJ/2020" in text_of_paper(papers, "bapp")
    assert store.numbers() == ()


def test_a_pattern_without_a_running_number_takes_none(store: Store, finally_rendered: Render, office: Profile) -> None:
    dated = evolve(office, nomor=evolve(office.nomor, pola="{kode}/{tahun}"))
    with store.numbering() as numbers:
        papers = finally_rendered(unnumbered("tender", "paket-1"), numbers, by=dated)
    assert "BAPP/2020" in text_of_paper(papers, "bapp")
    assert store.numbers() == ()


def test_a_paper_stands_in_the_register_of_the_office_whose_letterhead_it_bears(
    store: Store, finally_rendered: Render
) -> None:
    with store.numbering() as numbers:
        finally_rendered(unnumbered("kontrak", "paket-1"), numbers)
        finally_rendered(unnumbered("auditor", "akun-1"), numbers)
    offices = {line.letter.paper: line.letter.office for line in store.numbers()}
    ours = (*MADE["auditor"], "laporan-hasil-pemilihan", "tembusan-hasil")
    assert all(offices.pop(paper).startswith("Bagian Pengadaan") for paper in ours)
    assert offices == dict.fromkeys((paper for paper in MADE["kontrak"] if paper not in ours), "Dinas Kesehatan")


def test_what_a_number_waits_for_is_what_is_asked_for(store: Store, finally_rendered: Render) -> None:
    undated = unnumbered("tender", "paket-1")
    del undated["isian"]["bapp"]["tanggal"]
    with pytest.raises(InputError, match="`bapp` belum lengkap: tanggal") as refused, store.numbering() as numbers:
        finally_rendered(undated, numbers)
    assert {problem.path for problem in refused.value.problems} == {"isian.bapp.tanggal"}
    without_unit = unnumbered("kontrak", "paket-2")
    del without_unit["paket"]["perangkat_daerah"]
    with pytest.raises(InputError) as refused, store.numbering() as numbers:
        finally_rendered(without_unit, numbers)
    assert {problem.path for problem in refused.value.problems} == {"paket.perangkat_daerah"}
    assert store.numbers() == ()


# Copied cases


def of_package(case: dict[str, Any], **stated: str | None) -> dict[str, Any]:
    """The case about another package; None leaves out what it says."""
    package = case["paket"] | stated
    return case | {"paket": {name: value for name, value in package.items() if value is not None}}


def test_a_copied_case_that_kept_its_name_is_refused(store: Store, finally_rendered: Render, tmp_path: Path) -> None:
    with store.numbering() as numbers:
        finally_rendered(unnumbered("tender", "paket-1"), numbers)
    before = store.numbers()
    copied = of_package(unnumbered("tender", "paket-1"), kode_rup="999", nama="Pembangunan Puskesmas")
    with pytest.raises(InputError) as refused, store.numbering() as numbers:
        write_papers(finally_rendered(copied, numbers), tmp_path / "keluaran")
    (problem,) = refused.value.problems
    said = str(problem)
    assert problem.path == "kasus"
    assert "nama kasus `paket-1` sudah dipakai paket lain" in said
    assert "sudah diberi nomor untuk paket “Pembangunan Gedung Rawat Inap RSUD Contoh” (kode RUP 23456789)" in said
    assert "kasus ini paket “Pembangunan Puskesmas” (kode RUP 999)" in said
    assert "Beri kasus ini nama lain" in said
    assert not (tmp_path / "keluaran").exists()
    assert store.numbers() == before
    with store.numbering() as numbers:
        papers = finally_rendered(copied | {"kasus": "paket-2"}, numbers)
    assert "027/2/BAPP/PBJ/IV/2020" in text_of_paper(papers, "bapp")


def test_a_name_is_one_package_s_in_every_series(store: Store) -> None:
    take(store, evolve(letter("a"), package=Package("1", "Gedung")))
    for other in (letter("a", paper="adendum"), letter("a", year=2021), letter("a", office="Dinas Contoh")):
        with pytest.raises(InputError, match="sudah diberi nomor untuk paket “Gedung”"):
            take(store, evolve(other, package=Package("2", "Gedung")))
    assert len(store.numbers()) == 1


@pytest.mark.parametrize(
    ("first", "second", "same"),
    [
        (Package("1", "Sari", "pemohon"), Package("2", "Sari", "pemohon"), False),
        (Package(None, "Sari", "pemohon"), Package("2", "Gedung"), False),
        (Package("1", "Gedung"), Package("1", "Gedung RSUD"), True),
        (Package("1", "Gedung"), Package("2", "Gedung"), False),
        (Package(None, "Gedung"), Package("1", "Gedung"), True),
        (Package("1", "Gedung"), Package(None, "Jalan"), False),
        (Package(None, "Gedung"), Package(None, "Jalan"), False),
        (Package(), Package("1", "Gedung"), True),
        (Package("1"), Package(None, "Gedung"), True),
    ],
)
def test_packages_are_told_apart_by_code_or_else_by_name(
    first: Package, second: Package, same: bool, store: Store
) -> None:
    take(store, evolve(letter("a"), package=first))
    with nullcontext() if same else pytest.raises(InputError, match=f"sudah dipakai {first.kind} lain"):
        assert take(store, evolve(letter("a"), package=second)) == ["1"]


def test_what_is_learnt_of_a_package_later_stands_for_all_its_papers(store: Store) -> None:
    named, coded, renamed = Package(None, "Gedung"), Package("1", "Gedung"), Package("1", "Gedung RSUD")
    take(store, evolve(letter("a"), package=named), evolve(letter("a", paper="adendum"), package=named))
    for package in (coded, Package(), renamed):
        take(store, evolve(letter("a"), package=package))
    assert {line.letter.package for line in store.numbers()} == {renamed}


@quick_on("sqlite")
@pytest.mark.parametrize(
    ("sample", "applicant", "codes"),
    [
        (
            "registrasi-penyedia/pendaftaran-dengan-naskah-lengkap.yaml",
            lambda case: case["penyedia"][0],
            {"npwp": ("0012345678901000", "0098765432109000")},
        ),
        (
            "registrasi-auditor/akun-auditor-dengan-surat-lengkap.yaml",
            lambda case: case["pejabat"]["auditor"],
            {"nip": ("000000000000000301", "000000000000000302")},
        ),
    ],
    ids=["penyedia", "auditor"],
)
def test_registrations_of_one_name_are_told_apart_by_who_applies(
    sample: str,
    applicant: Callable[[dict[str, Any]], dict[str, Any]],
    codes: dict[str, tuple[str, str]],
    store: Store,
    finally_rendered: Render,
) -> None:
    """They have no package."""
    ((code, numbers_of_both),) = codes.items()
    first, second = cases = [
        load_yaml((samples_directory() / sample).read_text(encoding="utf-8")) | {"kasus": "akun"} for _ in "ab"
    ]
    for case, name, number in zip(cases, ("Sari", "Budi"), numbers_of_both, strict=True):
        applicant(case).update({"nama": name, code: number})
        for paper in case["isian"].keys() - {"permohonan-akun-auditor", "surat-tugas-audit"}:  # from elsewhere
            case["isian"][paper].pop("nomor")
    for _ in range(2):
        with store.numbering() as numbers:
            finally_rendered(first, numbers)
    before = store.numbers()
    with pytest.raises(InputError) as refused, store.numbering() as numbers:
        finally_rendered(second, numbers)
    assert "nama kasus `akun` sudah dipakai pemohon lain" in str(refused.value)
    assert f"kasus ini pemohon “Budi” ({numbers_of_both[1]})" in str(refused.value)
    assert store.numbers() == before
    with store.numbering() as numbers:
        finally_rendered(second | {"kasus": "akun-2"}, numbers)
    assert {(given.letter.case, given.number) for given in store.numbers()} == {("akun", 1), ("akun-2", 2)}


# Numbers that staff type


def typed(name: str, number: str) -> dict[str, Any]:
    case = unnumbered("tender", name)
    case["isian"]["bapp"]["nomor"] = number
    return case


@quick_on("sqlite")
@pytest.mark.parametrize(
    "number", ["027/1/BAPP/PBJ/IV/2020", "027 / 001 / bapp / PBJ / IV / 2020", "027/1/BAPP/PBJ/III/2020"]
)
def test_a_typed_number_that_another_paper_has_is_refused(
    number: str, store: Store, finally_rendered: Render, tmp_path: Path
) -> None:
    with store.numbering() as numbers:
        finally_rendered(unnumbered("tender", "paket-1"), numbers)
    before = store.numbers()
    with pytest.raises(InputError) as refused, store.numbering() as numbers:
        write_papers(finally_rendered(typed("paket-2", number), numbers), tmp_path / "keluaran")
    (problem,) = refused.value.problems
    assert problem.path == "isian.bapp.nomor"
    assert f"nomor “{number}” sudah diberikan kepada naskah lain" in problem.message
    assert "`bapp` tahun 2020 milik kasus `paket-1`, paket “Pembangunan Gedung" in problem.message
    assert store.numbers() == before


@quick_on("postgresql")
@pytest.mark.parametrize(
    "number",
    [
        "027/2/BAPP/PBJ/IV/2020",
        "027/1/BAPP/PBJ/IV/2019",
        "027/1/BA-LAIN/PBJ/IV/2020",
        "1",
        f"027/{10**40}/BAPP/PBJ/IV/2020",
    ],
)
def test_a_typed_number_that_nobody_has_is_printed(number: str, store: Store, finally_rendered: Render) -> None:
    with store.numbering() as numbers:
        finally_rendered(unnumbered("tender", "paket-1"), numbers)
        papers = finally_rendered(typed("paket-2", number), numbers)
    assert number in text_of_paper(papers, "bapp")


def test_a_case_may_state_the_number_that_it_was_given(store: Store, finally_rendered: Render) -> None:
    made = []
    for case in (unnumbered("tender", "paket-1"), typed("paket-1", "027/1/BAPP/PBJ/IV/2020")):
        with store.numbering() as numbers:
            made.append(finally_rendered(case, numbers))
    assert made[0] == made[1]
    copied = of_package(full_case("tender") | {"kasus": "paket-1"}, kode_rup="999")
    copied["isian"]["bapp"]["nomor"] = "027/1/BAPP/PBJ/IV/2020"
    with pytest.raises(InputError, match="nama kasus `paket-1` sudah dipakai paket lain"), store.numbering() as numbers:
        finally_rendered(copied, numbers)


def test_a_number_that_is_only_cited_may_be_another_case_s(store: Store, finally_rendered: Render) -> None:
    """The award was made, and numbered, by the case of the tender; the case of the contract cites it."""
    with store.numbering() as numbers:
        finally_rendered(unnumbered("tender", "tender-1"), numbers)
        citing = unnumbered("kontrak", "kontrak-1")
        citing["isian"]["ba-penetapan-pemenang"]["nomor"] = "027/1/BA-PENETAPAN/PBJ/IV/2020"
        papers = finally_rendered(citing, numbers)
    assert "027/1/BA-PENETAPAN/PBJ/IV/2020" in text_of_paper(papers, "laporan-hasil-pemilihan")


def test_a_typed_number_is_given_to_nobody_else(store: Store, finally_rendered: Render) -> None:
    with store.numbering() as numbers:
        finally_rendered(typed("paket-1", "027/7/BAPP/PBJ/IV/2020"), numbers)
    with store.numbering() as numbers:
        papers = finally_rendered(unnumbered("tender", "paket-2"), numbers)
    assert "027/8/BAPP/PBJ/IV/2020" in text_of_paper(papers, "bapp")
    with pytest.raises(InputError, match="sudah diberikan kepada naskah lain"), store.numbering() as numbers:
        finally_rendered(typed("paket-3", "027/7/BAPP/PBJ/IV/2020"), numbers)


@quick_on("sqlite")
def test_a_typed_number_stays_when_it_is_changed_or_left_out(store: Store, finally_rendered: Render) -> None:
    """The paper has left with it."""
    for case in (typed("paket-1", "027/7/BAPP/PBJ/IV/2020"), unnumbered("tender", "paket-1")):
        with store.numbering() as numbers:
            papers = finally_rendered(case, numbers)
        assert "027/7/BAPP/PBJ/IV/2020" in text_of_paper(papers, "bapp")
    with pytest.raises(InputError, match="027/7/BAPP/PBJ/IV/2020 sudah terbit"), store.numbering() as numbers:
        finally_rendered(typed("paket-1", "027/3/BAPP/PBJ/IV/2020"), numbers)
    assert take(store, letter("b", office=OURS)) == ["8"]


def test_of_two_rounds_neither_gets_the_number_that_was_typed_for_the_other(
    store: Store, finally_rendered: Render
) -> None:
    case = full_case("persiapan-putaran")
    first, second = case["isian"]["ba-reviu-dpp"]
    first["nomor"] = "027/1/BA-REVIU/PBJ/III/2020"
    del second["nomor"]
    with store.numbering() as numbers:
        finally_rendered(case, numbers)
    assert [line for line in numbers_in(store) if line[1] == "ba-reviu-dpp"] == [
        ("persiapan-putaran", "ba-reviu-dpp", 1),
        ("persiapan-putaran", "ba-reviu-dpp", 2),
    ]


def test_a_number_that_the_first_round_was_given_may_not_be_typed_for_the_second(
    store: Store, finally_rendered: Render
) -> None:
    case = full_case("persiapan-putaran")
    first, second = case["isian"]["ba-reviu-dpp"]
    del first["nomor"]
    second["nomor"] = "027/1/BA-REVIU/PBJ/III/2020"
    with pytest.raises(InputError, match="sudah diberikan kepada") as refused, store.numbering() as numbers:
        finally_rendered(case, numbers)
    assert {one.path for one in refused.value.problems} == {"isian.ba-reviu-dpp[2].nomor"}
    assert store.numbers() == ()


# Numbers from elsewhere


@define
class Agenda:
    """An integrator's own numbers; notes what it is asked and how the rendering ended."""

    answer: str | None = "045.2"
    asked: list[Letter] = field(factory=list)
    ended: str = ""
    held_by: Letter | None = None

    @contextmanager
    def issue(self) -> Iterator[Callable[[Letter], str | None]]:
        def number_of(letter: Letter) -> str | None:
            self.asked.append(letter)
            return self.answer

        try:
            yield number_of
            self.ended = "berhasil"
        except InputError:
            self.ended = "gagal"
            raise

    def given_before(self, letter: Letter) -> str | None:
        return self.answer if letter in self.asked else None

    def holder(self, *_: object) -> Letter | None:
        return self.held_by


def test_an_integrator_supplies_numbers_of_its_own(finally_rendered: Render) -> None:
    agenda = Agenda()
    papers = finally_rendered(unnumbered("tender", "paket-1"), agenda)
    assert "027/045.2/BAPP/PBJ/IV/2020" in text_of_paper(papers, "bapp")
    assert [letter.paper for letter in agenda.asked] == list(TENDER)
    bapp = agenda.asked[TENDER.index("bapp")]
    assert (bapp.day, bapp.case, bapp.production) == (date(2020, 4, 13), "paket-1", 1)
    assert bapp.package == Package("23456789", "Pembangunan Gedung Rawat Inap RSUD Contoh")
    assert agenda.ended == "berhasil"


def test_an_integrator_may_know_whose_a_typed_number_is(finally_rendered: Render) -> None:
    case = typed("paket-1", "027/045.2/BAPP/PBJ/IV/2020")
    assert finally_rendered(case, Agenda())
    with pytest.raises(InputError, match=r"isian\.bapp\.nomor: .*045\.2 `bapp` tahun 2020 milik kasus `lama`"):
        finally_rendered(case, Agenda(held_by=letter("lama")))


def test_a_source_without_a_number_leaves_it_missing(finally_rendered: Render) -> None:
    agenda = Agenda(None)
    with pytest.raises(InputError, match=r"isian\.bapp\.nomor"):
        finally_rendered(unnumbered("tender", "paket-1"), agenda)
    assert agenda.ended == "gagal"


@pytest.mark.parametrize("answer", ["", "1\x07"], ids=repr)
def test_a_source_must_give_a_running_number(answer: str, finally_rendered: Render) -> None:
    agenda = Agenda(answer)
    with pytest.raises(InputError) as refused:
        finally_rendered(unnumbered("tender", "paket-1"), agenda)
    assert {(problem.kode, problem.path) for problem in refused.value.problems} == {("argumen-salah", "numbers")}
    assert agenda.ended == "gagal"
