"""A missing external program skips its tests, except in CI."""

import sys
from types import SimpleNamespace

import pytest

from tests.support.programs import require


@pytest.mark.parametrize(("ci", "outcome"), [("", pytest.skip), ("true", pytest.fail)], ids=["local", "ci"])
def test_a_missing_program_is_reported_with_its_package(ci, outcome, monkeypatch, tmp_path):
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setenv("CI", ci)
    with pytest.raises((pytest.skip.Exception, pytest.fail.Exception), match="apt install chromium") as raised:
        require("Chromium")
    assert raised.type is outcome.Exception


@pytest.mark.parametrize(
    ("platform", "version", "outcome", "reason"),
    [
        ("linux", "3.12.1 (main)", pytest.fail, "apt install gcc"),
        ("linux", "3.15.1 (main)", pytest.fail, "apt install gcc"),
        ("linux", "3.15.1 free-threading build (main)", pytest.skip, "without the GIL"),
        ("win32", "3.12.1 (main)", pytest.skip, "not used on Windows"),
    ],
)
def test_ci_demands_durable_rules_only_where_it_can_run(platform, version, outcome, reason, monkeypatch):
    monkeypatch.setenv("CI", "true")
    monkeypatch.setitem(sys.modules, "durable_rules_engine", None)
    monkeypatch.setattr("tests.support.programs.sys", SimpleNamespace(platform=platform, version=version))
    with pytest.raises((pytest.skip.Exception, pytest.fail.Exception), match=reason) as raised:
        require("durable-rules")
    assert raised.type is outcome.Exception
