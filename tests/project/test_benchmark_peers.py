"""One round of each comparison with peers. The benchmark asserts their answers; nothing here reads a time."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from benchmarks.first_call import prepare_direct
from benchmarks.readme import read_example

pytestmark = [
    pytest.mark.needs("durable-rules"),
    pytest.mark.skipif(sys.platform != "linux", reason="the benchmark needs Linux"),
]

ROOT = Path(__file__).parents[2]
CANDIDATES = {
    "evaluation": {
        "rule-engine",
        "clipspy",
        "zen-engine",
        "durable-rules' Host",
        "plain without reuse",
        "durable without reuse",
        "plain with reuse",
        "durable with reuse",
    },
    "single_decision": {"one call of zen-engine", "one Engine.decide"},
    "fee": {"zen-engine", "bare durable-rules", "plain, from a mapping", "durable, from a mapping"},
    "papers": {"pbj-rules", "docx-mailmerge2", "docxtpl", "plain docxtpl"},
}


@pytest.mark.parametrize("part", CANDIDATES)
def test_peers_give_our_answers(part):
    command = [sys.executable, "-m", "benchmarks", part, "--rounds", "1", "--no-write"]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, encoding="utf-8", check=False)
    assert done.returncode == 0, done.stderr
    compared = set(re.findall(r"^\| (.+?) \|", done.stdout, re.MULTILINE))
    assert CANDIDATES[part] <= compared
    if os.environ.get("CI"):  # elsewhere, docxtemplater may be left out for want of npm
        assert "Left out" not in done.stdout


def test_the_two_libraries_alone_do_the_job_of_the_readme(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    exec(read_example(), {})
    prepare_direct(tmp_path)  # runs the program once, and compares its decision and its paper
