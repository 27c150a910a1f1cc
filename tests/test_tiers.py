"""The quick tests do without the extra `slow`. CI installs it, so no other test would notice."""

import os
import runpy
import subprocess
import sys
from pathlib import Path

import pytest

from tests.tiers import SLOW_LIBRARIES, WITHOUT_SLOW_EXTRA

ROOT = Path(__file__).parents[1]
COLLECT = """
import sys, pytest

marks, *absent = sys.argv[1:]
sys.modules.update(dict.fromkeys(absent))
sys.exit(pytest.main(["--collect-only", "-q", "--assert=plain", "-m", marks]))
"""


@pytest.mark.slow
def test_quick_tests_are_collected_without_the_libraries_of_other_jobs():
    jobs = runpy.run_path(str(ROOT / "dev.py"))["JOBS"]
    for job, marks in zip(("test", "refresh"), WITHOUT_SLOW_EXTRA, strict=True):
        _, commands = jobs[job]
        assert marks in commands[-1]
    command = [sys.executable, "-c", COLLECT, WITHOUT_SLOW_EXTRA[0], *SLOW_LIBRARIES, "mkdocs"]
    environment = os.environ | {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}  # schemathesis is a plugin
    done = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, f"Move the import, or list its module in tests/tiers.py\n{done.stdout}{done.stderr}"
