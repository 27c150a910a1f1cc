"""A command names the place that it wrote to as it was typed, so that it can be copied."""

import pytest

from pbj_rules.cli.main import main
from pbj_rules.runtime.resources import samples_directory

CASE = str(min((samples_directory() / "mulai").glob("*.yaml")))
# Wider than a pipe's lines, and with what Rich would take for a style.
NAME = "hasil [final] " + "panjang" * 16


@pytest.mark.parametrize(
    ("command", "suffix"),
    [
        (["run", CASE], ""),
        (["review", CASE], ""),
        (["export", "--format", "bpmn", "--sop", "prakualifikasi"], ""),
        (["conflicts"], ".docx"),
    ],
    ids=["run", "review", "export", "conflicts"],
)
def test_the_output_path_is_printed_whole(command, suffix, tmp_path, capsys):
    out = str(tmp_path / (NAME + suffix))
    assert main([*command, "--out", out]) == 0
    assert out in capsys.readouterr().out
