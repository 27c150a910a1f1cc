"""A build of durable-rules that holds numbers in 32 bits, as on Windows, is not used."""

import json
import os
import runpy
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

import pytest

from pbj_rules import InputError
from pbj_rules.engine.evaluation.choice import _announce_fallback, evaluator_named
from pbj_rules.engine.evaluation.plain import PlainEvaluator
from tests.support.programs import require

pytestmark = pytest.mark.needs("durable-rules")

WARNING = "salah membandingkan jumlah uang yang besar"
NARROWINGS = {
    "wraps": lambda number: (number + 2**31) % 2**32 - 2**31,
    "wraps-unsigned": lambda number: number % 2**32,
    "saturates": lambda number: max(-(2**31), min(number, 2**31 - 1)),
}
STAND_IN = """
import json, sys
from importlib.util import module_from_spec, spec_from_file_location

stand_in = sys.modules[__name__]
real = module_from_spec(spec_from_file_location(__name__, {path!r}))
sys.modules[__name__] = stand_in
globals().update((name, value) for name, value in vars(real).items() if name[0] != "_")

def create_ruleset(name, rules):
    narrowed = json.loads(rules, parse_int=lambda text: (int(text) + 2**31) % 2**32 - 2**31)
    return real.create_ruleset(name, json.dumps(narrowed))
"""


@pytest.fixture
def door(monkeypatch):
    from pbj_rules.engine.evaluation import durable_core

    monkeypatch.delenv("PBJ_EVALUATOR", raising=False)
    monkeypatch.setattr(durable_core, "core", SimpleNamespace(**vars(durable_core.core)))
    durable_core.is_core_exact.cache_clear()
    _announce_fallback.cache_clear()
    yield durable_core
    durable_core.is_core_exact.cache_clear()
    _announce_fallback.cache_clear()


def narrow_calls(call, narrow):
    return lambda first, text: call(first, json.dumps(json.loads(text, parse_int=lambda one: narrow(int(one)))))


def test_a_sound_core_is_checked_once_and_used(door, caplog):
    door.core.create_ruleset = narrow_calls(door.core.create_ruleset, int)
    door.core.assert_fact = narrow_calls(door.core.assert_fact, int)
    assert type(evaluator_named()).__name__ == "DurableEvaluator"
    del door.core.create_ruleset
    assert type(evaluator_named("durable")).__name__ == "DurableEvaluator"
    assert not caplog.text


@pytest.mark.parametrize("narrowing", NARROWINGS)
@pytest.mark.parametrize("calls", ["create_ruleset", "assert_fact", "create_ruleset assert_fact"])
def test_a_narrow_core_gives_way_with_one_warning(door, narrowing, calls, caplog):
    for name in calls.split():
        setattr(door.core, name, narrow_calls(getattr(door.core, name), NARROWINGS[narrowing]))
    assert [type(evaluator_named()) for _ in range(2)] == [PlainEvaluator] * 2
    assert caplog.text.count(WARNING) == 1
    with pytest.raises(InputError, match=f"(?s){WARNING}.*Pilih evaluator plain"):
        evaluator_named("durable")


def test_version_and_dev_tell_which_one_runs(tmp_path, monkeypatch, capsys):
    def tell_version():
        command = [sys.executable, "-m", "pbj_rules.cli.main", "version"]
        return subprocess.run(command, capture_output=True, encoding="utf-8", check=True)

    monkeypatch.setenv("PBJ_EVALUATOR", "")
    assert "mesin durable-rules" in tell_version().stdout  # which the cache keeps
    stand_in = STAND_IN.format(path=str(require("durable-rules")))
    (tmp_path / "durable_rules_engine.py").write_text(stand_in, encoding="utf-8")
    monkeypatch.setenv("PYTHONPATH", str(tmp_path), prepend=os.pathsep)
    told = tell_version()
    assert "mesin Python murni" in told.stdout
    assert told.stderr.count(WARNING) == 1

    dev = runpy.run_path(str(Path(__file__).parents[3] / "dev.py"))
    environment = dev["choose_environment"](None)
    environment.python = sys.executable
    dev["choose_evaluator"](environment)
    assert WARNING in capsys.readouterr().out
    assert os.environ["PBJ_EVALUATOR"] == "plain"
