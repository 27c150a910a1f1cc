"""The PA can refuse the proposed winner under every law."""

import json

import pytest

from pbj_rules import Engine, Office, with_values
from pbj_rules.engine.evaluation.plain import PlainEvaluator
from tests.app.rule_edits import set_rules
from tests.app.web.forms import load_sample, open_form, save
from tests.documents.checks.order.cases import (
    WHO,
    build_goods,
    issue_until,
    list_unused,
    read_draft,
    read_word,
    send_answer,
)

LAWS = ("perbup-balangan-21-2020", "perpres-16-2018", "perpres-12-2021", "perpres-46-2025")
AWARD = "ba-penetapan-pemenang"
INPUT = "//main//@name[contains(., '.jawaban_pa')]"
REFUSED = {"fakta.jawaban_pa": "menolak"}
BY_POKJA = {"paket.pagu": 100_000_000_000}


def build_case(changes, law=LAWS[0]):
    national = {} if law == LAWS[0] else {"regulasi": law, "fakta.sebab_gagal": "tidak-ada"}
    return with_values(load_sample("mulai/pemenang-oleh-pa"), national | changes)


@pytest.mark.parametrize("law", LAWS)
@pytest.mark.parametrize("route", ["desk", "http"])
def test_a_refusal_fails_the_tender(desk, program, law, route):
    desk.begin(build_case({"fakta.ada_sanggah": None}, law), WHO)
    package = send_answer(route, desk, program, "jawaban_pa", "menolak")
    papers = [paper.id for paper in package.papers]
    assert package.result.status == "gagal"
    assert "ba-tender-gagal" in papers
    assert "pengumuman-pemenang" not in papers


@pytest.mark.parametrize("law", LAWS)
def test_the_awards_form_takes_the_answer_only_where_the_pa_decides(desk, program, law):
    desk.begin(build_case(BY_POKJA, law), WHO)
    assert open_form(program, AWARD).page.xpath(INPUT) == []
    desk.fill(1, WHO, {"paket.pagu": 120_000_000_000})
    form = open_form(program, AWARD)
    save(form, {form.page.xpath(INPUT)[0]: "menolak"})
    assert desk.package(1).result.status == "gagal"


def test_the_page_still_offers_the_answer_after_the_award_was_issued(desk, program):
    desk.begin(build_case({}), WHO)
    issue_until(desk, AWARD)
    pages = ("/paket/1", "/paket/1/tahap", f"/paket/1/naskah/{AWARD}")
    assert [page for page in pages if "jawaban_pa" in program.get(page).text]


def test_the_papers_record_the_refusal():
    of_2026 = build_goods(REFUSED | {"regulasi": None, "paket.pagu": 120_000_000_000})
    for case in (build_case(REFUSED), of_2026):
        assert "menolak" in read_draft(case, AWARD)
        assert "menolak menetapkan pemenang" in read_draft(case, "ba-tender-gagal")


def test_a_refused_firm_is_not_the_winner(desk):
    assert desk.begin(build_case(REFUSED), WHO).result.pemenang is None


def test_a_refusal_below_the_threshold_is_reported_and_not_printed():
    case = build_case(REFUSED | BY_POKJA)
    assert "`jawaban_pa`" in list_unused(case)[0]
    assert "menolak" not in read_draft(case, AWARD)


def test_an_award_issued_before_the_refusal_awaits_correction(desk):
    desk.begin(build_case({}), WHO)
    issue_until(desk, AWARD)
    assert "menolak" not in read_word(desk.download(1, AWARD))
    package = desk.answer(1, WHO, "jawaban_pa", "menolak")
    assert [pending.naskah for pending in package.pending] == [AWARD]


@pytest.mark.parametrize("answer", [None, "menetapkan", "menolak", "tidak-menjawab"])
def test_both_evaluators_decide_only_on_a_refusal(engine, oracle, answer):
    case = build_case({"fakta.jawaban_pa": answer})
    result = engine.evaluate(case)
    assert result.to_dict() == oracle.evaluate(case).to_dict()
    assert ("jawaban-pa" in [decision.id for decision in result.keputusan]) == (answer == "menolak")


def open_engines(folder, branches):
    row = {"label": "11", "keputusan": [{"id": "penetap-pemenang", "cabang": branches}]}
    set_rules(folder, {"06-tender-seleksi.yaml": json.dumps({"sop": "tender-seleksi", "baris": [row]})})
    engine = Office.open(folder).engine
    return engine, Engine(engine.regulation, PlainEvaluator(), engine.templates)


def test_the_refusal_follows_an_offices_threshold(tmp_path):
    branches = [
        {"aturan": "penetap-pemenang-pa-kpa", "jika": "paket.pagu > ambang_pa_konsultansi"},
        {"aturan": "penetap-pemenang-pokja", "jika": "paket.pagu <= ambang_pa_konsultansi"},
    ]
    for engine in open_engines(tmp_path, branches):
        assert engine.evaluate(build_case(REFUSED | BY_POKJA)).status == "gagal"
        assert engine.evaluate(build_case(REFUSED | {"paket.pagu": 10**10})).status == "selesai"


def test_an_offices_redirected_branch_keeps_its_target(tmp_path):
    for engine in open_engines(tmp_path, [{"aturan": "penetap-pemenang-pa-kpa", "lanjut": "13"}]):
        for changes, row in (({}, 13), (BY_POKJA, 12), (REFUSED, 16)):
            path = engine.evaluate(build_case(changes)).jalur
            assert path[path.index("tender-seleksi/11") + 1] == f"tender-seleksi/{row}"
