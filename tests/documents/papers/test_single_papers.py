"""One paper at a time: asked for by its id, whatever the others lack."""

from __future__ import annotations

from typing import Any

import pytest

from pbj_rules import Engine, Paper
from pbj_rules.documents import render_papers
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.errors import InputError
from pbj_rules.runtime.resources import samples_directory
from pbj_rules.store import Store
from tests.documents.cases import full_case
from tests.documents.conftest import text_of_paper
from tests.store.letters import letter, numbers_in, take, unnumbered


@pytest.fixture
def only(engine: Engine, office: Profile) -> Any:
    def rendered(case: dict[str, Any], *names: str, store: Store | None = None) -> tuple[Paper, ...]:
        checked = engine.read(case)
        result = engine.evaluate(checked)
        if store is None:
            return render_papers(checked, result, office, only=names, final=True)
        with store.numbering() as numbers:
            return render_papers(checked, result, office, only=names, final=True, numbers=numbers)

    return rendered


def test_a_finished_paper_is_made_whatever_the_others_lack(engine: Engine, office: Profile, only: Any) -> None:
    case = full_case("tender")
    whole = render_papers(engine.read(case), engine.evaluate(case), office, final=True)
    del case["isian"]["adendum"]
    with pytest.raises(InputError, match=r"isian\.adendum"):
        render_papers(engine.read(case), engine.evaluate(case), office, final=True)
    assert only(case, "bapp") == tuple(paper for paper in whole if paper.id == "bapp")


def test_an_id_means_all_of_its_papers_and_a_number_one_of_them(engine: Engine, office: Profile) -> None:
    case = full_case("persiapan-putaran")
    result = engine.evaluate(case)
    whole = render_papers(engine.read(case), result, office)
    twice = next(paper.id for paper in whole if [one.id for one in whole].count(paper.id) == 2)
    both = tuple(paper for paper in whole if paper.id == twice)
    assert render_papers(engine.read(case), result, office, only=[twice]) == both
    assert render_papers(engine.read(case), result, office, only=[f"{twice}.2"]) == both[1:]


def test_a_paper_that_the_case_does_not_make_is_refused_with_those_that_it_makes(only: Any) -> None:
    with pytest.raises(InputError) as refused:
        only(full_case("tender"), "bap", "bapp.2", "bapp")
    first, second = map(str, refused.value.problems)
    assert "tidak menghasilkan naskah `bap`" in first
    assert "adendum" in first
    assert "maksudnya" not in first  # it would be another official paper
    assert "tidak menghasilkan naskah `bapp.2`" in second


def test_a_paper_takes_its_own_number_and_cites_others_by_theirs(tmp_path: Any, office: Profile, only: Any) -> None:
    store, case = Store(tmp_path / "berkas.sqlite"), unnumbered("tender", "paket-1")
    take(store, letter("lama", paper="ba-evaluasi", office=office.kantor.nama))
    with pytest.raises(InputError, match=r"isian\.ba-evaluasi\.nomor: .*nomor `ba-evaluasi` belum diberikan"):
        only(case, "ba-penetapan-pemenang", store=store)
    assert numbers_in(store) == [("lama", "ba-evaluasi", 1)]
    only(case, "bapp", "ba-evaluasi", store=store)
    papers = only(case, "ba-penetapan-pemenang", store=store)
    assert "027/2/BA-EVALUASI/PBJ/IV/2020" in text_of_paper(papers, "ba-penetapan-pemenang")
    assert sorted(numbers_in(store))[1:] == [
        ("paket-1", "ba-evaluasi", 2),
        ("paket-1", "ba-penetapan-pemenang", 1),
        ("paket-1", "bapp", 1),
    ]


def test_the_checklist_of_a_registration_that_came_back_asks_only_for_what_was_not_in_order(
    engine: Engine, office: Profile
) -> None:
    case = engine.read(samples_directory() / "registrasi-penyedia/pendaftaran-dengan-naskah-lengkap.yaml").to_dict()
    first = case["isian"]["checklist-penyedia"]
    missing = {**first, "akta": {"ada": False, "sesuai_asli": False}}
    case["fakta"]["berkas_sesuai"] = [False, True]
    case["isian"]["hasil-daftar-hitam"] = [case["isian"]["hasil-daftar-hitam"]] * 2
    case["isian"]["checklist-penyedia"] = [missing, {"nomor": "2", "tanggal": "2020-09-23"}]
    second = render_papers(engine.read(case), engine.evaluate(case), office, only=["checklist-penyedia.2"])
    assert second[0].kosong == ("isian.checklist-penyedia[2].akta.ada", "isian.checklist-penyedia[2].akta.sesuai_asli")
    assert "Berupa NIB" in text_of_paper(second, "checklist-penyedia")
