"""One paper at a time: asked for by its id, whatever the others lack."""

from __future__ import annotations

from typing import Any

import pytest

from pbj_rules import Office, Paper
from pbj_rules.errors import InputError
from pbj_rules.runtime.resources import samples_directory
from tests.documents.cases import full_case
from tests.documents.conftest import text_of_paper
from tests.store.letters import letter, numbers_in, take, unnumbered
from tests.support.internals import give_no_number

OFFICE = Office.open()


def issue_with_typed_numbers(case: dict[str, Any], only: list[str] | None = None) -> tuple[Paper, ...]:
    return OFFICE.prepare(case, numbers=give_no_number).render(only, final=True)


def test_a_finished_paper_is_made_whatever_the_others_lack() -> None:
    case = full_case("tender")
    whole = issue_with_typed_numbers(case)
    del case["isian"]["adendum"]
    with pytest.raises(InputError, match=r"isian\.adendum"):
        issue_with_typed_numbers(case)
    assert issue_with_typed_numbers(case, ["bapp"]) == tuple(paper for paper in whole if paper.id == "bapp")


def test_an_id_means_all_of_its_papers_and_a_number_one_of_them() -> None:
    case = full_case("persiapan-putaran")
    whole = OFFICE.render(case)
    twice = next(paper.id for paper in whole if [one.id for one in whole].count(paper.id) == 2)
    both = tuple(paper for paper in whole if paper.id == twice)
    assert OFFICE.render(case, only=[twice]) == both
    assert OFFICE.render(case, only=[f"{twice}.2"]) == both[1:]


def test_a_paper_that_the_case_does_not_make_is_refused_with_those_that_it_makes() -> None:
    with pytest.raises(InputError) as refused:
        issue_with_typed_numbers(full_case("tender"), ["bap", "bapp.2", "bapp"])
    first, second = map(str, refused.value.problems)
    assert "tidak menghasilkan naskah `bap`" in first
    assert "adendum" in first
    assert "maksudnya" not in first  # it would be another official paper
    assert "tidak menghasilkan naskah `bapp.2`" in second


def test_a_paper_takes_its_own_number_and_cites_others_by_theirs(tmp_path: Any) -> None:
    office = Office.open(register=str(tmp_path / "berkas.sqlite"))
    store, case = office.store, unnumbered("tender", "paket-1")
    take(store, letter("lama", paper="ba-evaluasi", office=office.profile.kantor.nama))
    with pytest.raises(InputError, match=r"isian\.ba-evaluasi\.nomor: .*nomor `ba-evaluasi` belum diberikan"):
        office.render(case, ["ba-penetapan-pemenang"], final=True)
    assert numbers_in(store) == [("lama", "ba-evaluasi", 1)]
    office.render(case, ["bapp", "ba-evaluasi"], final=True)
    papers = office.render(case, ["ba-penetapan-pemenang"], final=True)
    assert "027/2/BA-EVALUASI/PBJ/IV/2020" in text_of_paper(papers, "ba-penetapan-pemenang")
    assert sorted(numbers_in(store))[1:] == [
        ("paket-1", "ba-evaluasi", 2),
        ("paket-1", "ba-penetapan-pemenang", 1),
        ("paket-1", "bapp", 1),
    ]


def test_the_checklist_of_a_registration_that_came_back_asks_only_for_what_was_not_in_order() -> None:
    case = OFFICE.engine.read(
        samples_directory() / "registrasi-penyedia/pendaftaran-dengan-naskah-lengkap.yaml"
    ).to_dict()
    first = case["isian"]["checklist-penyedia"]
    missing = {**first, "akta": {"ada": False, "sesuai_asli": False}}
    case["fakta"]["berkas_sesuai"] = [False, True]
    case["isian"]["hasil-daftar-hitam"] = [case["isian"]["hasil-daftar-hitam"]] * 2
    case["isian"]["checklist-penyedia"] = [missing, {"nomor": "2", "tanggal": "2020-09-23"}]
    second = OFFICE.render(case, only=["checklist-penyedia.2"])
    assert second[0].kosong == ("isian.checklist-penyedia[2].akta.ada", "isian.checklist-penyedia[2].akta.sesuai_asli")
    assert "Berupa NIB" in text_of_paper(second, "checklist-penyedia")
