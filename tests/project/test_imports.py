"""What tests share is in support modules and conftest.py, never in a test file."""

import re
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
# A pattern, unlike a syntax tree, also finds the imports in code that a test gives to a subprocess.
TEST_IMPORT = re.compile(
    r"^ *(?:from|import) [\w.]*\btest_\w+|^ *from (?:tests|\.)[\w.]* import (?:\([^)]*|.*)\btest_\w+", re.MULTILINE
)


def test_nothing_imports_a_test_file():
    importers = []
    for folder in ("tests", "docs", "benchmarks"):
        for file in (ROOT / folder).rglob("*.py"):
            if TEST_IMPORT.search(file.read_text("utf-8")):
                importers.append(file.relative_to(ROOT).as_posix())
    assert importers == [], "Move what is shared to a support module or a conftest.py"


@pytest.mark.parametrize(
    "code",
    [
        "from tests.app.test_desk import CASE",
        "    import tests.app.test_desk",
        "from .test_desk import CASE",
        "from tests.app import offices, test_desk as desk",
        "from tests.app import (\n    offices,\n    test_desk,\n)",
    ],
)
def test_each_form_of_import_is_found(code):
    assert TEST_IMPORT.search(code)


def test_a_folder_of_tests_has_the_name_of_a_package():
    others = {"journeys", "samples", "docs", "releases", "windows", "project", "support"}
    folders = {file.parent.relative_to(ROOT / "tests").parts[:2] for file in ROOT.glob("tests/*/**/*.py")}
    unnamed = [parts for parts in folders if not ROOT.joinpath("pbj_rules", *parts, "__init__.py").exists()]
    assert [parts for parts in unnamed if parts[0] not in others] == []
