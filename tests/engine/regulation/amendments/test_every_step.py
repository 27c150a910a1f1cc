"""A step inserted before any row of the 13 SOPs is asked on every way forward into that row, under each law.

One amendment inserts a step at the same position of every SOP, so that few regulations are loaded.
"""

from functools import cache

import pytest
from attrs import evolve

from pbj_rules import Engine
from pbj_rules.engine.evaluation.plain import PlainEvaluator
from pbj_rules.engine.regulation.flow import find_reachable, successors
from pbj_rules.runtime.resources import cases_in, samples_directory
from tests.engine.regulation.amendments.authoring import HEADING, LAWS, NEWEST, PERBUP, load_rules
from tests.support.trials import subset
from tests.support.yaml_files import dump_yaml

STEP = "99z"
MOST_ROWS = 30
POSITIONS = [(law, position) for law in LAWS for position in range(MOST_ROWS)]


def name_fact(sop):
    return f"setuju_{sop.replace('-', '_')}"


def build_amendment(rows):
    facts, tables = [], []
    for row in rows:
        fact = name_fact(row.sop)
        branches = [
            {"aturan": f"setuju-{row.sop}", "nilai": "setuju", "jika": f"{fact} = ya"},
            {"aturan": f"keberatan-{row.sop}", "nilai": "keberatan", "jika": f"{fact} = tidak"},
        ]
        decision = {"id": f"pendapat-{row.sop}", "judul": "Pendapat Sekda", "cabang": branches}
        step = {"label": STEP, "sebelum": row.label, "kegiatan": "Sekda memeriksa", "keputusan": [decision]}
        facts.append({"id": fact, "judul": "Pendapat Sekda", "tipe": "ya-tidak", "pertanyaan": "Sekda setuju?"})
        tables.append({"sop": row.sop, "baris": [step]})
    return HEADING + dump_yaml({"fakta": facts, "sop": tables})


def list_rows_at(engine, law, position):
    rows = []
    for sop in engine.regulation.sop:
        rows += list(engine.regulations[law].sop[sop].baris.values())[position : position + 1]
    return rows


@cache
def read_samples(engine):
    return [engine.read(file) for file in cases_in(samples_directory())]


@cache
def walk_samples(engine, law):
    """Return the samples that take a new branch or row under a law, each with its result."""
    regulation = engine.regulations[law]
    plain, seen, walks = Engine(regulation, PlainEvaluator()), set(), []
    for sample in read_samples(engine):
        if sample.sop not in regulation.sop or sample.parameter:
            continue
        case = evolve(sample, regulasi=law)
        if engine.ruling(case).regulation is not regulation:  # its method is referred to national law
            continue
        result = plain.evaluate(case)
        taken = {*result.jalur, *(decision.aturan for decision in result.keputusan)}
        if not taken <= seen:
            seen |= taken
            walks.append((case, result))
    return walks


def list_targets(row):
    return [*successors(row), *(branch.lanjut for decision in row.keputusan for branch in decision.cabang)]


def check_graph(before, after, successor):
    """Ways forward and calls now lead to the step; loops and all other ways are as they were."""
    step = f"{successor.sop}/{STEP}"
    assert successors(after.row(step)) == (successor.id,)
    for row in before.rows():
        for old, new in zip(row.panggil, after.row(row.id).panggil, strict=True):
            assert (before.get_entry(old).id == successor.id) == (after.get_entry(new).id == step), row.id
    ahead = find_reachable([successor.id], lambda row_id: successors(before.row(row_id)))
    labels = list(before.sop[successor.sop].baris)
    for row in before.sop[successor.sop].baris.values():
        loops_back = row.id in ahead and labels.index(row.label) >= labels.index(successor.label)
        moved = {} if loops_back else {successor.id: step}
        assert list_targets(after.row(row.id)) == [moved.get(target, target) for target in list_targets(row)], row.id


def is_reached(row, result):
    """A case that fails in a called SOP is closed at its caller's last row, and walks no path there."""
    if row.id not in result.jalur:
        return False
    is_closed = row.jenis == "selesai" and result.status not in ("selesai", "menunggu")
    return not is_closed or result.jalur[result.jalur.index(row.id) - 1].startswith(f"{row.sop}/")


def answer_steps(engine, case):
    """Agree at each inserted step. Return the result, and the SOPs in which the case waited for that."""
    asked = []
    while True:
        result = engine.evaluate(case)
        sop, _, label = result.jalur[-1].partition("/")
        if label != STEP:
            return result, set(asked)
        assert [question.fakta for question in result.menunggu] == [name_fact(sop)]
        asked.append(sop)
        case = case.with_answer(engine.regulation.fakta[name_fact(sop)].symbol, asked.count(sop), True)


def test_the_positions_cover_every_row_of_every_law(engine):
    assert set(engine.regulations) == set(LAWS)
    assert len(engine.regulation.sop) == 13
    assert not any(list_rows_at(engine, law, MOST_ROWS) for law in LAWS)


@pytest.mark.parametrize(
    ("law", "position"), subset(POSITIONS, [(PERBUP, 0), (PERBUP, 11), (NEWEST, 12), (NEWEST, 20)])
)
def test_an_inserted_step_is_asked_and_changes_nothing_else(engine, tmp_path, record_property, law, position):
    rows = list_rows_at(engine, law, position)
    if not rows:
        return
    regulation = load_rules(tmp_path, law, perubahan=build_amendment(rows))
    for row in rows:
        check_graph(engine.regulations[law], regulation, row)

    amended, walked = Engine(regulation, PlainEvaluator()), set()
    for case, before in walk_samples(engine, law):
        reached = {row.sop for row in rows if is_reached(row, before)}
        if reached:
            after, asked = answer_steps(amended, case)
            assert asked == reached, case.kasus
            assert tuple(row for row in after.jalur if not row.endswith(STEP)) == before.jalur, case.kasus
            assert after.status == before.status, case.kasus
            walked |= reached
    record_property("rows", len(rows))
    record_property("rows walked", len(walked))
    assert [bypass.message for bypass in regulation.bypasses] == []
