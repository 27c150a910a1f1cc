"""The record of the shipped files that an office overrides."""

import pytest

from pbj_rules.office.upgrades import changed_beneath


@pytest.mark.parametrize("text", ["null", "5", "[1]", "{"])
def test_damaged_record_is_ignored(tmp_path, text):
    (tmp_path / "dasar.json").write_text(text)
    assert changed_beneath(tmp_path) == {}
