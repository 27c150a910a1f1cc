"""A missing external program skips its tests, except in CI."""

import pytest

from tests.programs import require


@pytest.mark.parametrize(("ci", "outcome"), [("", pytest.skip), ("true", pytest.fail)], ids=["local", "ci"])
def test_a_missing_program_is_reported_with_its_package(ci, outcome, monkeypatch, tmp_path):
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setenv("CI", ci)
    with pytest.raises((pytest.skip.Exception, pytest.fail.Exception), match="apt install chromium") as raised:
        require("Chromium")
    assert raised.type is outcome.Exception
