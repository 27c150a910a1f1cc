"""The JSON Schemas that editors use say what the checks say."""

from __future__ import annotations

import json
from functools import cache
from pathlib import Path
from typing import Any

import jsonschema
import pytest
from attrs import evolve

from pbj_rules import Engine
from pbj_rules.cli.main import main
from pbj_rules.cli.schema import DATA_FILES
from pbj_rules.inputs import read_file
from pbj_rules.office.schemas import schemas
from pbj_rules.runtime.resources import DEFAULT_REGULATION, EXPECTATIONS, cases_in, rules_directory, samples_directory
from tests.support.trials import sizes

RULES = rules_directory() / DEFAULT_REGULATION
FILES = [*sorted(RULES.glob("*.yaml")), *rules_directory().glob("*.yaml")]


def test_the_schemas_in_the_rules_folder_are_those_that_the_model_generates(engine: Engine) -> None:
    for name, schema in schemas(engine, DATA_FILES).items():
        written = json.loads((rules_directory() / "skema" / name).read_text(encoding="utf-8"))
        assert written == schema, f"write {name} anew: python3 dev.py refresh"


@cache
def _schema(name: str) -> dict[str, Any]:
    loaded: dict[str, Any] = json.loads((rules_directory() / "skema" / name).read_text(encoding="utf-8"))
    jsonschema.Draft202012Validator.check_schema(loaded)
    return loaded


@pytest.mark.parametrize("file", FILES, ids=lambda file: file.stem)
def test_every_rule_file_fits_its_schema(file: Path) -> None:
    content = read_file(file).plain()
    name = "sop" if file.stem[:1].isdigit() else file.stem
    if "dasar_hukum" in content:
        name = "perubahan"
    jsonschema.Draft202012Validator(_schema(f"{name}.schema.json")).validate(content)


@pytest.mark.parametrize("file", sorted(rules_directory().glob("*/lapisan.yaml")), ids=lambda file: file.parent.name)
def test_every_layer_fits_its_schema(file: Path) -> None:
    jsonschema.Draft202012Validator(_schema("lapisan.schema.json")).validate(read_file(file).plain())


def test_every_sample_fits_the_schema_of_cases() -> None:
    validator = jsonschema.Draft202012Validator(_schema("kasus.schema.json"))
    for file in cases_in(samples_directory()):
        validator.validate(read_file(file).plain())


@sizes("step", 20, 1)
def test_what_the_samples_give_and_ask_fits_its_schema(step, engine: Engine) -> None:
    results = jsonschema.Draft202012Validator(_schema("hasil.schema.json"))
    questions = jsonschema.Draft202012Validator(_schema("pertanyaan.schema.json"))
    asked = 0
    for number, file in enumerate(cases_in(samples_directory())):
        case = engine.read(file)
        for regulation in () if number % step else engine.regulations:
            given = engine.evaluate(evolve(case, regulasi=regulation)).to_dict()
            results.validate(given)
            assert given.keys() <= results.schema["properties"].keys()
        waiting = [question.to_dict() for question in engine.questions(case)]
        questions.validate(waiting)
        asked += len(waiting)
    assert asked


def test_a_refusal_fits_its_schema(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (tmp_path / "kasus.yaml").write_text("kasus: x\nsop: prakualifkasi\nlain: 1", encoding="utf-8")
    assert main(["run", "--json", str(tmp_path / "kasus.yaml")]) == 2
    refused = json.loads(capsys.readouterr().out)
    validator = jsonschema.Draft202012Validator(_schema("kesalahan.schema.json"))
    validator.validate(refused)
    assert not validator.is_valid({**refused, "kesalahan": [{"pesan": "x"}]})


def test_what_is_expected_of_the_samples_fits_its_schema() -> None:
    validator = jsonschema.Draft202012Validator(_schema("harapan.schema.json"))
    for file in samples_directory().rglob(EXPECTATIONS):
        validator.validate(read_file(file).plain())


def test_the_schema_refuses_what_the_check_refuses() -> None:
    case = {"kasus": "x", "sop": "prakualifikasi", "tanggal": "2020-04-01", "fakta": {"jumlah_peserta": -1}}
    validator = jsonschema.Draft202012Validator(_schema("kasus.schema.json"))
    assert not validator.is_valid(case)
    assert validator.is_valid({**case, "fakta": {"jumlah_peserta": [2, 3]}})
