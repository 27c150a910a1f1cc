"""An independent BPMN engine imports every file and walks every case as our own engine does."""

from __future__ import annotations

import random
from pathlib import Path

import pytest
import yaml

from pbj_rules import Engine
from pbj_rules.audit.bpmn import bpmn_files
from tests.audit.bpmn.spiff import Place, Spiff, Walk
from tests.support.covering_samples import SAMPLES
from tests.support.drawing import draw_case
from tests.support.perbup_samples import PERBUP_SAMPLES
from tests.support.trials import sizes

SEED = 20_200_318


@pytest.fixture(scope="module")
def walks(oracle: Engine, spiff: Spiff) -> dict[str, Walk]:
    return {path.stem: spiff.walk(oracle.regulation, oracle.read(path)) for path in PERBUP_SAMPLES}


def test_every_sop_is_loaded_as_an_executable_process(oracle: Engine, spiff: Spiff) -> None:
    assert sorted(spiff.specs) == sorted(oracle.regulation.sop)


@pytest.mark.parametrize("path", PERBUP_SAMPLES, ids=lambda path: path.stem)
def test_a_sample_is_walked_row_by_row_as_by_our_engine(oracle: Engine, walks: dict[str, Walk], path: Path) -> None:
    result = oracle.evaluate(path)
    assert walks[path.stem].rows == result.jalur
    assert walks[path.stem].status == result.status


@sizes("per_sop", 8, 40)
def test_random_cases_are_walked_as_by_our_engine(per_sop, oracle: Engine, spiff: Spiff) -> None:
    for sop in oracle.regulation.sop:
        rng = random.Random(f"{SEED}-{sop}")
        for number in range(per_sop):
            case = oracle.read(draw_case(oracle.regulation, sop, rng))
            result, walk = oracle.evaluate(case), spiff.walk(oracle.regulation, case)
            assert (walk.rows, walk.status) == (result.jalur, result.status), f"kasus acak {sop} nomor {number}"


@pytest.mark.parametrize("method", ["swakelola", "e-purchasing", "pengadaan-langsung", "tender"])
def test_a_national_process_waits_for_a_packages_kind_only_where_our_engine_does(method, engine: Engine) -> None:
    regulation = engine.regulations["perpres-16-2018"]
    process = Spiff({file.name: file.content for file in bpmn_files(regulation, ["penentuan-metode"])})
    rng = random.Random(SEED)
    for _ in range(5):
        drawn = draw_case(regulation, "penentuan-metode", rng)
        package = {"metode": method, "pagu": 150_000_000}
        case = engine.read(drawn | {"regulasi": regulation.id, "paket": package, "parameter": {}})
        result = engine.evaluate(case)
        walk = process.walk(regulation, case)
        assert (walk.rows, walk.status) == (result.jalur, result.status)


def test_a_quick_tender_waits_for_each_missing_answer_only_where_our_engine_does(engine: Engine) -> None:
    sample = yaml.safe_load(SAMPLES["tender-cepat-tanpa-perpanjangan"].read_text("utf-8"))
    regulation = engine.ruling(engine.read(sample)).regulation
    files = bpmn_files(regulation, ["tender-cepat", "penentuan-metode", "persiapan-pengadaan", "kontrak-nasional"])
    process = Spiff({file.name: file.content for file in files})
    for missing in (None, *sample["fakta"]):
        answers = {name: answer for name, answer in sample["fakta"].items() if name != missing}
        case = engine.read(sample | {"fakta": answers})
        result = engine.evaluate(case)
        walk = process.walk(regulation, case)
        assert (walk.rows, walk.status) == (result.jalur, result.status), missing


def test_the_samples_reach_every_row_and_every_end_of_every_process(
    oracle: Engine, spiff: Spiff, walks: dict[str, Walk]
) -> None:
    visited: set[Place] = set().union(*(walk.visited for walk in walks.values()))
    assert set(spiff.statuses) <= visited
    assert {spiff.rows[place] for place in visited if place in spiff.rows} == {
        row.id for row in oracle.regulation.rows()
    }
