"""The quick tests cover every package, and need only the extra `test`. CI has more, so no other test would notice."""

import os
import runpy
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).parents[2]
QUICK_TESTS = runpy.run_path(str(ROOT / "dev.py"))["QUICK_TESTS"]
OTHER_LIBRARIES = (
    *("axe_playwright_python", "build", "celery", "mypy", "playwright", "schemathesis", "z3"),
    *("clips", "mailmerge", "rule_engine", "zen", "mkdocs"),
)
COLLECT = """
import sys, pytest

class Programs:
    def pytest_collection_finish(self, session):
        for item in session.items:
            needs = {name for mark in item.iter_markers("needs") for name in mark.args} - {"durable-rules"}
            if needs or {"postgresql", "address", "chromium"} & set(item.fixturenames):
                print("needs a program:", item.nodeid)

sys.modules.update(dict.fromkeys(sys.argv[1].split()))
sys.exit(pytest.main(["--collect-only", "-q", "--assert=plain", *sys.argv[2:]], [Programs()]))
"""


def test_they_need_no_other_library_or_program():
    command = [sys.executable, "-c", COLLECT, " ".join(OTHER_LIBRARIES), *QUICK_TESTS]
    environment = os.environ | {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}  # schemathesis is a plugin
    done = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    assert "needs a program" not in done.stdout


def test_they_cover_every_package():
    packages = {file.parent.name for file in ROOT.glob("pbj_rules/*/__init__.py")} - {"data"}
    assert packages <= {path.split("/")[1] for path in QUICK_TESTS}
