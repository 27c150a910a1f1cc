"""The examples that a new reader copies first work as shown."""

from pathlib import Path

import pytest

from tests.docs.harness import CASES, FIRST_PAGES, GUIDE, PageRunner
from tests.support.office_fixtures import in_empty_folder  # noqa: F401


@pytest.mark.parametrize("page", [page for page in FIRST_PAGES if page != GUIDE])
def test_page_runs(page):
    PageRunner(page, "scheduled").run()


@pytest.mark.parametrize("case", CASES)
def test_guide_issues_papers_unless_a_check_fails(case):
    runner = PageRunner(GUIDE, case)
    runner.run()
    codes = {problem.kode for problem in runner.variables.get("problems", ())}
    issued = any(Path("terbit").glob("*.docx"))
    assert (codes, issued) == (({"pemeriksaan-salah"}, False) if case == "failing-check" else (set(), True))
