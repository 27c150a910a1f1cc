"""The sample of the trials has every function and every past fault, and changes only with the version."""

import os
import subprocess
import sys
from collections import Counter
from pathlib import Path

import pytest

from tests.support import trials

ROOT = Path(__file__).parents[2]
MODULE = """
import pytest
from tests.support.trials import subset

@pytest.mark.parametrize("seed", subset(range(100), [0], past_faults=[77]))
def test_long(seed): ...

@pytest.mark.parametrize("seed", subset(range(10), [0]))
def test_short(seed): ...

@pytest.mark.lama
@pytest.mark.sample(2)
@pytest.mark.parametrize("seed", range(4))
def test_slow(seed): ...

@pytest.mark.lama
def test_single(): ...

@pytest.mark.lama
@pytest.mark.full_only
def test_cluster(): ...
"""


def collect(folder, *options):
    """Return the names of the cases of `MODULE` that pytest would run."""
    (folder / "test_made.py").write_text(MODULE, "utf-8")
    command = [sys.executable, "-m", "pytest", "-p", "tests.conftest", "--collect-only", "-q", *options]
    variables = os.environ | {"PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    printed = subprocess.check_output(command, cwd=folder, env=variables, text=True)
    return [line.partition("::")[2] for line in printed.splitlines() if "::" in line]


def count_cases(names):
    return Counter(name.partition("[")[0] for name in names)


def test_the_sample_has_every_function_and_every_past_fault(tmp_path):
    names = collect(tmp_path, "--trials")
    assert count_cases(names) == {"test_long": 6, "test_short": 9, "test_slow": 2, "test_single": 1}
    assert "test_long[77]" in names


def test_the_full_size_has_every_case_that_ci_leaves_out(tmp_path):
    counts = count_cases(collect(tmp_path, "--trials", "--full"))
    assert counts == {"test_long": 99, "test_short": 9, "test_slow": 4, "test_single": 1, "test_cluster": 1}


def test_a_case_that_is_named_is_not_sampled_away(tmp_path):
    assert collect(tmp_path, "--trials", "-k", "41 or 42") == ["test_long[41]", "test_long[42]"]


def test_the_version_seeds_what_is_drawn(monkeypatch):
    monkeypatch.setenv(trials.RUNNING, "1")
    monkeypatch.setenv(trials.FULL, "")
    drawn = trials.draw(range(100), 5)
    assert len(drawn) == 5
    assert drawn == sorted(drawn) == trials.draw(range(100), 5)
    monkeypatch.setattr(trials, "VERSION", "99.0.0")
    assert trials.draw(range(100), 5) != drawn


@pytest.mark.parametrize(("running", "full"), [("", ""), ("1", "1")], ids=["CI", "full"])
def test_nothing_else_is_shortened(monkeypatch, running, full):
    monkeypatch.setenv(trials.RUNNING, running)
    monkeypatch.setenv(trials.FULL, full)
    assert trials.draw(range(100), 5) == list(range(100))
    assert trials.scale(30, 300) == 300
