"""Answering and saving keep what was typed, and add nothing that the program proposed."""

import json
import pickle
from datetime import date

import pytest
from attrs import evolve

from pbj_rules import Desk, with_values
from pbj_rules.office.model import get_parts
from tests.journeys.case_views.hosts import (
    EARLIER,
    EXAMPLE,
    TENDER,
    WHO,
    Host,
    create_office,
    list_filled_samples,
    load_sample,
    run_batch,
)
from tests.support.trials import subset

TWO_BIDS = {
    "kasus": "q",
    "sop": "tender-seleksi",
    "tanggal": "2026-04-06",
    "fakta": {"perubahan_dokumen": [], "jumlah_penawaran": 2},
}


def save(case):
    return json.loads(json.dumps(case.to_dict()))


def answer_singly(case, source):
    """Take out each fact that the case would wait for, and give it when asked. ``source``: `typed` or `case`."""
    engine = EXAMPLE.engine
    file = save(engine.read(case))
    facts = file.get("fakta", {})
    optional = {}
    for name, value in facts.items():
        waiting = engine.evaluate(with_values(file, {f"fakta.{name}": None})).menunggu
        if name not in [question.fakta for question in waiting]:
            optional[name] = value
    prepared = EXAMPLE.prepare({**file, "fakta": optional})
    while questions := engine.questions(prepared.typed):
        question = questions[0]
        answers = engine.read(case).fakta.get(question.fakta, ())
        if len(answers) < question.kunjungan:
            break
        answer = answers[question.kunjungan - 1]
        prepared = EXAMPLE.prepare(save(engine.answer(getattr(prepared, source), question.fakta, answer)))
    return prepared


@pytest.mark.parametrize("sample", subset(list_filled_samples(), ["mulai/kuorum-gagal", "mulai/audit-30-hari"]))
def test_facts_one_by_one_give_the_same_papers(sample):
    at_once = EXAMPLE.prepare(load_sample(sample))
    singly = answer_singly(load_sample(sample), "case")
    assert save(singly.typed)["isian"] == save(at_once.typed)["isian"]
    for paper, expected in zip(singly.render(), at_once.render(), strict=True):
        assert (paper, paper.usulan) == (expected, expected.usulan)


@pytest.mark.parametrize("source", ["typed", "case"])
def test_the_schedule_survives_the_answers(source):
    file = save(answer_singly(TENDER, source).typed)
    assert Host().issue(file) == Host().issue(TENDER)
    postponed = with_values(file, {"isian.jadwal.pengumuman": "2026-04-08"})
    assert Host().issue(postponed, EARLIER[:1])[0].tanggal == date(2026, 4, 8)


def test_edits_start_from_what_was_typed():
    prepared = EXAMPLE.prepare(TENDER)
    for planned in prepared.case, pickle.loads(pickle.dumps(prepared.case)):
        assert with_values(planned, {}) == prepared.typed.to_dict()
    assert with_values(evolve(prepared.case, kasus="lain"), {})["kasus"] == "lain"
    prepared.case.isian["bapp"]["tempat"] = "Aula"
    assert with_values(prepared.case, {})["isian"]["bapp"]["tempat"] == "Aula"


def test_a_package_begun_from_a_planned_case_keeps_its_schedule(office):
    prepared = office.prepare(TENDER)
    assert Desk.open(get_parts(office).folder).begin(prepared.case, WHO).typed.isian == prepared.typed.isian


@pytest.fixture(scope="module")
def national(tmp_path_factory):
    return create_office(tmp_path_factory.mktemp("nasional"), "regulasi: berlaku")


def test_the_profiles_law_decides_a_case_that_was_answered_and_saved(national):
    answered = national.engine.answer({**TWO_BIDS, "fakta": {"perubahan_dokumen": []}}, "jumlah_penawaran", 2)
    for case in TWO_BIDS, save(answered):
        result = national.prepare(case).result
        assert (result.get_decision("kuorum-penawaran").nilai, result.peringatan) == ("terpenuhi", ())


def test_a_chosen_law_or_an_equal_decision_draws_no_warning(national):
    for case in {**TWO_BIDS, "regulasi": "perbup-balangan-21-2020"}, load_sample("mulai/audit-30-hari"):
        assert national.evaluate(case).peringatan == ()
    assert EXAMPLE.evaluate(TWO_BIDS).peringatan == ()


def test_a_batch_warns_of_the_profiles_law_too(national, tmp_path):
    assert tuple(run_batch(national, TWO_BIDS, tmp_path)["peringatan"]) == national.evaluate(TWO_BIDS).peringatan
