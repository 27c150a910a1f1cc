"""Every example of the manual works as shown. Those of its first pages are in test_first_examples.py."""

import subprocess
import sys
from pathlib import Path

import pytest

from pbj_rules import InputError, Office, with_values
from tests.docs.harness import CASES, FIRST_PAGES, GUIDE, PAGES, ROOT, PageRunner, find_blocks, find_runnable
from tests.support.trials import subset

# Its example on the guide's `kasus.yaml` is type-checked with the guide's own.
GUIDE_SEQUEL = "docs/reference/api.md"
LIFE = "docs/paper-life.md"


def list_cases(page):
    takes_case = any(block.language == "python" and "kasus.yaml" in block.code for block in find_runnable(page))
    return CASES if takes_case else ["scheduled"]


def join_python(page):
    return "\n".join(block.code for block in find_blocks(page) if block.language == "python")


@pytest.fixture(autouse=True)
def _empty_folder(same_path, monkeypatch):
    monkeypatch.chdir(same_path)
    monkeypatch.delenv("PBJ_KANTOR", raising=False)


RUNS = [(page, case) for page in PAGES if page not in FIRST_PAGES and find_runnable(page) for case in list_cases(page)]
# This page loads and checks an office anew after each of its many edits.
LONG_RUNS = [run for run in RUNS if run[0] == "docs/integration/own-rules.md"]


@pytest.mark.parametrize(("page", "case"), subset(RUNS, set(RUNS) - set(LONG_RUNS)))
def test_page_runs(page, case):
    PageRunner(page, case).run()


@pytest.mark.parametrize("case", ["typed-dates", "failing-check"])
def test_review_sheet_and_schedule_take_other_cases(case):
    runner = PageRunner(LIFE, case)
    names = {"tender": "kasus.yaml", "office": Office.open(), "Office": Office, "with_values": with_values}
    runner.variables.update(names)
    (sheet,) = [block.code for block in runner.blocks if "read_sheet" in block.code]
    (schedule,) = [block.code for block in runner.blocks if ".schedule(" in block.code]
    runner.run_python(sheet)
    exec(schedule, names)
    assert names["deadline"] > names["announced"]


def test_guide_passes_strict_mypy(tmp_path):
    pytest.importorskip("mypy")
    (sequel,) = [block.code for block in find_blocks(GUIDE_SEQUEL) if '"kasus.yaml"' in block.code]
    guide, life = tmp_path / "guide.py", tmp_path / "life.py"
    guide.write_text(join_python(GUIDE) + sequel, encoding="utf-8")
    life.write_text(join_python(LIFE), encoding="utf-8")
    command = [sys.executable, "-m", "mypy", "--strict", "--follow-imports=silent", str(guide), str(life)]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout


def test_delegated_examples_name_a_test_that_reads_their_page():
    for page in PAGES:
        for test in {block.tested_by for block in find_blocks(page)} - {""}:
            assert Path(page).name in (ROOT / test).read_text(encoding="utf-8")


@pytest.mark.parametrize(
    "block",
    [
        "python\nprint(1)\n# -> 2",
        "sh\npbj version\n# -> pbj-rules 0.0.0",
        "sh\npbj run tidak-ada.yaml",
        "sh\npip install pbj-rules[web]",
        "yaml\n# kasus.yaml\nfakta: {jumlah_pesreta: 1}",
        "yaml\n# kantor/profil.yaml\nkalendar: {}",
    ],
)
def test_wrong_example_fails(block, monkeypatch):
    monkeypatch.setitem(PAGES, "wrong.md", f"```{block}\n```\n")
    runner = PageRunner("wrong.md")
    with pytest.raises((AssertionError, InputError)):
        runner.run()
