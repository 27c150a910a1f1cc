"""The objects that 0.6.0 pickled still work, and so do its import paths, although their modules have been split."""

import json
from functools import partial
from pathlib import Path

import pytest

from pbj_rules import Desk, Office, PaperState
from tests.documents.reading_word import whole_text
from tests.journeys.case_views.hosts import (
    AWARD,
    EARLIER,
    FIRST,
    TENDER,
    WHO,
    Host,
    create_office,
    list_codes,
    read_winner,
)
from tests.releases.pickled_objects import load_object

FIXTURE = Path(__file__).parent / "hosts" / "0.6.0-objects.pickle.xz"


@pytest.fixture
def office(tmp_path):
    return create_office(tmp_path)


@pytest.fixture
def load(office):
    return partial(load_object, FIXTURE, office_folder=office.folder)


def test_office_reads_its_folder(load, office):
    old = load("office")
    assert old == office
    assert old.render(TENDER, only=["bapp"]) == office.render(TENDER, only=["bapp"])


def test_profile_gives_results_and_papers(load, office):
    prepared = Office.open().using(profile=load("profile")).prepare(TENDER)
    assert prepared.result.keputusan == office.evaluate(TENDER).keputusan
    assert read_winner(prepared.render([AWARD])[0]) == FIRST


def test_profile_has_the_defaults_of_later_keys(load):
    assert load("profile").nomor.kode_bawaan is False


def test_profile_reads_pictures_from_its_store(load, office):
    Desk.open(office.folder).begin(TENDER, WHO)
    assert load("profile").pictures(TENDER["kasus"], "denah.png") is None


def test_prepared_case_gives_its_result_and_papers(load, office):
    prepared = load("prepared")
    assert prepared.result.pemenang.nama == FIRST
    assert prepared.render() == office.render(TENDER)
    assert all(paper.nomor for paper in prepared.render(EARLIER, final=True))


def test_prepared_case_renders_the_papers_of_a_decision(load, office):
    old, new = load("prepared"), office.prepare(TENDER)
    papers = [old.render(decision) for decision in old.result.keputusan]
    assert any(papers)
    assert papers == [new.render(decision) for decision in new.result.keputusan]


def test_prepared_case_follows_its_issued_papers(load):
    prepared = load("contradicting")  # its second bidder became the cheapest after the evaluation was issued
    assert "penyedia[2].penawaran.harga" in prepared.result.peringatan[0]
    assert "sudah-terbit" in list_codes(prepared.render(["bapp"])[0])
    assert read_winner(prepared.render([AWARD])[0]) == FIRST
    (award,) = prepared.render([AWARD], final=True, numbers=Host().number)
    assert read_winner(award) == FIRST


def test_result_is_written_and_prepared_again(load, office):
    result = load("result")
    assert json.loads(result.to_json())["status"] == "selesai"
    assert office.prepare(TENDER, result).result.pemenang.nama == FIRST


def test_paper_keeps_its_text_and_warnings(load):
    paper = load("paper")
    assert TENDER["paket"]["nama"] in whole_text(paper.content)
    assert "usulan" in list_codes(paper)


def test_paper_state_is_of_todays_class(load):
    state = load("state")
    assert type(state) is PaperState
    assert (state.id, state.keadaan, state.is_complete_draft) == ("bapp", "siap", True)


def test_names_are_imported_from_their_old_modules():
    from pbj_rules.office.issuing.doubts import list_doubts
    from pbj_rules.office.model import Offices

    with pytest.warns(DeprecationWarning, match="case_drafting.model"):
        from pbj_rules.office.case_drafting import CaseDrafting

    assert Offices.__module__ == "pbj_rules.office.offices"
    assert list_doubts.__module__ == "pbj_rules.office.issuing.finders.listing"
    assert CaseDrafting.__module__ == "pbj_rules.office.case_drafting.model"
