"""``pbj mutate``."""

import json
from itertools import islice

import pytest

from pbj_rules.audit.mutation.mutants import mutants
from pbj_rules.cli import mutate
from pbj_rules.cli.main import main
from pbj_rules.runtime.resources import DEFAULT_REGULATION, cases_in, rules_directory


@pytest.fixture
def _one_sop(monkeypatch):
    monkeypatch.setattr(
        mutate, "cases_in", lambda at: [one for one in cases_in(at) if one.parent.name == "tender-seleksi"]
    )
    monkeypatch.setattr(mutate, "mutants", lambda regulation: islice(mutants(regulation), 0, None, 150))


@pytest.mark.lama
def test_shipped_samples_are_enough(capsys):
    assert main(["mutate", "--json"]) == 0
    assert json.loads(capsys.readouterr().out)["dikenali"] > 1500


@pytest.mark.usefixtures("_one_sop")
def test_too_few_samples_fail_and_cases_are_proposed(engine, tmp_path, capsys):
    assert main(["mutate", "--out", str(tmp_path)]) == 1
    assert "belum dijelaskan" in capsys.readouterr().out
    assert engine.evaluate(tmp_path / "pengaruh-kuorum-lulus.yaml").keputusan[-1].id == "kuorum-lulus"


@pytest.mark.usefixtures("_one_sop")
def test_other_rules_are_compared(capsys):
    assert main(["mutate", "--rules", str(rules_directory() / DEFAULT_REGULATION)]) == 0
    assert capsys.readouterr().out.startswith("0 dari ")
    assert main(["mutate", "--json", "--rules", str(rules_directory() / "perpres-12-2021")]) == 1
    found = {(one["baris"], one["beda"]) for one in json.loads(capsys.readouterr().out)["berbeda"]}
    assert ("tender-seleksi/8", "keputusan kuorum-penawaran: nilai terpenuhi, seharusnya kurang") in found
