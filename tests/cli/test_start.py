"""A command starts quickly: it imports what it needs, and reads rules once. `dev.py benchmark start` has the times."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path
from shutil import copytree

import pytest

from pbj_rules.engine.regulation.library import Library
from pbj_rules.runtime.resources import DEFAULT_REGULATION, rules_directory, samples_directory
from tests.support.trials import subset

CASE = str(samples_directory() / "analisa-pelaku-usaha" / "dua-pelaku-usaha-memenuhi.yaml")
SLOW = {
    "jinja2",
    "rich",
    "sqlalchemy",
    "importlib.metadata",
    "typing_extensions",
}
FIELDS = "pbj_rules.documents.fields.declared"  # `run` needs them, to name each decision's papers
# What only rules that are read anew need.
READING = {
    "pbj_rules.engine.regulation.loading",
    "pbj_rules.engine.regulation.layers",
    "pbj_rules.engine.language.parser",
}


@pytest.mark.parametrize(
    ("command", "unneeded"),
    subset(
        [
            (["version"], {"yaml", "pbj_rules.engine.model", FIELDS, *SLOW}),
            (["run", CASE, "--json"], {*READING, *SLOW}),
        ],
        slice(1, 2),
    ),
    ids=["version", "run"],
)
def test_a_command_that_ran_before_imports_only_what_it_needs(
    command: list[str], unneeded: set[str], tmp_path: Path
) -> None:
    program = (
        "import sys; from pbj_rules.cli.main import main; main(sys.argv[1:]); print(*sys.modules, file=sys.stderr)"
    )
    for _ in range(2):
        ran = subprocess.run(
            [sys.executable, "-c", program, *command],
            env={**os.environ, "PBJ_CACHE": str(tmp_path)},
            capture_output=True,
            text=True,
            check=True,
        )
    assert unneeded & set(ran.stderr.split()) == set()


def test_rules_that_are_kept_are_those_of_the_files(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PBJ_CACHE", str(tmp_path / "tembolok"))
    rules = Path(copytree(rules_directory() / DEFAULT_REGULATION, tmp_path / "aturan"))

    def text() -> str:
        return Library([rules])[DEFAULT_REGULATION].sop["prakualifikasi"].judul

    first = text()
    assert text() == first
    for entry in (tmp_path / "tembolok").glob("*/*"):
        entry.write_bytes(entry.read_bytes()[:-1] + b"x")
    assert text() == first
    table = rules / "05-prakualifikasi.yaml"
    table.write_text(table.read_text(encoding="utf-8").replace(first, "Judul lain", 1), encoding="utf-8")
    assert text() == "Judul lain"
