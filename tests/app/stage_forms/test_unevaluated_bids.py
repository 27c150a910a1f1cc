"""Choosing "Tidak dievaluasi" on a stage's page, and taking it back."""

from tests.app.stage_forms.stages import open_stage
from tests.documents.fields.bidders.ranked_bids import FAILED, tender
from tests.documents.reading_word import whole_text

PASSED = [{"memenuhi": True}] * 3
RESULT = "penyedia[4].penawaran.memenuhi"
PROPOSED = "Usulan: tidak dievaluasi"
SKIPPED = "tidak-dievaluasi"


def read_bid(office_desk):
    bid = office_desk.package(1).stored.file["penyedia"][3]["penawaran"]
    return {key: bid[key] for key in ("memenuhi", "dievaluasi", "tahap_gugur", "gugur") if key in bid}


def test_each_choice_replaces_the_one_before(desk, program):
    desk.begin(tender([*PASSED, FAILED]), "Pokja")
    screen = open_stage(program)
    skip = (SKIPPED, {"dievaluasi": False})
    for choice, stored in (skip, ("ya", {"memenuhi": True}), skip, ("tidak", {"memenuhi": False}), skip, ("", {})):
        screen = screen.send("simpan", {RESULT: choice})
        assert read_bid(desk) == stored, choice
        assert screen.read(RESULT) == choice
    assert PROPOSED in screen.text


def test_the_proposal_is_not_stored_and_moves_down(desk, program):
    desk.begin(tender([FAILED, FAILED, {}, {}]), "Pokja")
    screen = open_stage(program)
    assert PROPOSED in screen.text
    screen = screen.send("simpan", {f"penyedia[3].penawaran.{key}": text for key, text in FAILED.items()})
    assert read_bid(desk) == {}
    assert PROPOSED not in screen.text


def test_the_page_issues_with_the_proposal(desk, program):
    desk.begin(tender([*PASSED, {}]), "Pokja")
    screen = open_stage(program).send()
    assert screen.has("terbit"), screen.text
    assert "Tidak dievaluasi" in whole_text(desk.download(1, "ba-evaluasi"))
    assert not desk.package(1).pending
