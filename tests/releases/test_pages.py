"""The examples in the last release's README and manual run unchanged, unless the changelog names what stops them."""

import ast
import io
import os
import re
import shutil
import subprocess
import sys
from contextlib import redirect_stdout
from itertools import zip_longest
from pathlib import Path

import httpx2
import pytest
from starlette.testclient import TestClient

from pbj_rules import InputError, create_app
from tests.app.web.application import KEY
from tests.docs.data_examples import RUNNERS, run_beside
from tests.docs.harness import FENCE, PAGES, ROOT, PageRunner
from tests.releases.changelog import find_unlisted, read_announced
from tests.releases.fixtures import HERE, LAST
from tests.support.trials import subset

BULK = "docs/integration/data-engineers.md"
GUIDE = "docs/integration/guide.md"
HTTP = "docs/integration/packages.md#over-http"
# These take longest, and today's pages run much the same examples. Every run of the trials has them.
LONG_PAGES = ("integration/own-rules", "paper-life", "reference/rule-language", "reference/templates")
LONG = [f"docs/{page}.md" for page in LONG_PAGES]
# Python's messages for a name or argument that is gone, and how the changelog spells it.
GONE = {
    r"'(\w+)' object has no attribute '(\w+)'": r"\1.\2",
    r"cannot import name '(\w+)' from '([\w.]+)'": r"\2.\1",
    r"([\w.]+?)(?:\.__init__)?\(\) got an unexpected keyword argument '(\w+)'": r"\1(\2=…)",
}


def read_released_pages():
    """Return the text of each page, by its path."""
    text = (HERE / LAST / "pages.md").read_text("utf-8")
    _, *parts = re.split(r"^## (\S+)$", text, flags=re.MULTILINE)
    return dict(zip(parts[::2], parts[1::2], strict=True))


RELEASED = read_released_pages()
PROGRAMS = [page for page in RELEASED if page.endswith(".py")]
RUNNABLE = [page for page in RELEASED if page not in (BULK, HTTP, *PROGRAMS)]
SERVE_BOTH = """
import django_proyek, fastapi_app
from django.test import Client
from fastapi.testclient import TestClient
from tests.docs.example_clients import answered, send

for client in (TestClient(fastapi_app.app), Client(headers={"host": "localhost"})):
    answered(client, "lama")
    print(send(client, "put", "/kecamatan-misal/salah", {"sop": "cuty"}).status_code)
"""


class ReleasedPage(PageRunner):
    """Follows a page to its end or its first error, and keeps what differs from it."""

    def __init__(self, page):
        super().__init__(page)
        self.results = set()  # the lines that differ, as shown and as printed, and the codes of refusals
        self.gone = set()
        self.error = None
        shutil.copy(HERE / LAST / "tender-yang-diketik.yaml", "kasus.yaml")
        shutil.copy(HERE / LAST / "audit-30-hari.yaml", "audit.yaml")

    def run(self):
        try:
            super().run()
        except InputError as error:
            self.error = error
            self.results.update(problem.kode for problem in error.problems)
        except Exception as error:
            self.error = error
            self.gone.add(name_gone(error))
        self.results.update(problem.kode for problem in self.variables.get("problems", ()))

    def run_python(self, code):
        with redirect_stdout(io.StringIO()) as output:
            exec(compile(code, self.page, "exec"), self.variables)
        expected = re.findall(r"^# -> (.*)", code, re.MULTILINE)
        for shown, printed in zip_longest(expected, output.getvalue().splitlines()):
            if shown != printed:
                self.results.update({shown, printed} - {None})

    def check_status(self, line, status):
        """The released page's batch has a refused row. Its output is still compared."""
        if status == 2 and line.startswith("pbj batch "):
            self.results.add("pbj batch")
        else:
            super().check_status(line, status)

    def find_unannounced(self, mentioned, removed):
        return (self.results - mentioned) | find_unlisted(self.gone, removed)


def name_gone(error):
    """Return the name or argument that an error misses, else the first line of its message."""
    for message, spelling in GONE.items():
        found = re.match(message, str(error))
        if found:
            return found.expand(spelling).removeprefix("pbj_rules.")
    return str(error).partition("\n")[0]


@pytest.fixture
def follow(same_path, monkeypatch):
    monkeypatch.chdir(same_path)

    def follow_page(page, text):
        monkeypatch.setitem(PAGES, page, text)
        runner = ReleasedPage(page)
        runner.run()
        return runner

    return follow_page


def require_announced(runner):
    unannounced = runner.find_unannounced(*read_announced())
    if unannounced:
        raise AssertionError(f'"Check when upgrading" does not name {unannounced}') from runner.error


@pytest.mark.parametrize("page", subset(RUNNABLE, set(RUNNABLE) - set(LONG), past_faults=LONG))
def test_released_page_runs(page, follow):
    runner = follow(page, RELEASED[page])
    require_announced(runner)
    if page == GUIDE and not runner.error and "problems" not in runner.variables:
        assert any(Path("terbit").glob("*.docx"))


@pytest.mark.parametrize(
    ("code", "results", "gone"),
    [
        ("print('gagal')\n# -> gagal", set(), set()),
        ("print('kurang')\n# -> gagal", {"gagal", "kurang"}, set()),
        ("print('kurang')", {"kurang"}, set()),
        ("raise InputError.of('ditolak', kode='nomor')", {"nomor"}, set()),
        ("problems = InputError.of('ditolak', kode='nomor').problems", {"nomor"}, set()),
        ("Office.open().draw()", set(), {"Office.draw"}),
        ("Office.open(colour=1)", set(), {"Office.open(colour=…)"}),
        ("from pbj_rules.documents import draw", set(), {"documents.draw"}),
        ("1 / 0", set(), {"division by zero"}),
    ],
)
def test_a_broken_example_passes_only_if_it_is_announced(follow, code, results, gone):
    runner = follow("page.md", f"```python\nfrom pbj_rules import InputError, Office\n{code}\n```")
    assert runner.find_unannounced(mentioned=set(), removed=set()) == results | gone
    assert runner.find_unannounced(mentioned=results | gone, removed=set()) == gone
    assert runner.find_unannounced(mentioned=results, removed=gone) == set()


@pytest.mark.parametrize("page", [*RUNNABLE, BULK, HTTP])
def test_no_example_hides_an_error(page):
    """A handler must print the error, raise, answer with an error status, or keep it in `problems` for the tests."""
    for _, language, code in FENCE.findall(RELEASED[page]):
        if language != "python":
            continue
        for node in ast.walk(ast.parse(code)):
            if isinstance(node, ast.ExceptHandler):
                assert re.search(r"\bprint\(|\braise\b|\bproblems = |return \([45]\d\d,", ast.unparse(node))


def test_http_client_and_mounted_application_run(follow, monkeypatch):
    def connect(base_url, headers, **_):
        return TestClient(create_app("kantor", KEY), base_url, headers=headers)

    monkeypatch.setenv("KUNCI", KEY)
    monkeypatch.setattr(httpx2, "Client", connect)
    runner = follow(HTTP, RELEASED[HTTP])
    require_announced(runner)
    if not runner.error:
        host = TestClient(runner.variables["app"], "http://pengadaan.example", headers=runner.variables["key"])
        assert host.get("/pbj/api/kasus/1").json()["kasus"]["paket"]["lokasi"] == "Paringin"


@pytest.fixture
def programs(tmp_path):
    """A copy of docs/contoh, for its offices, with the released programs in place of today's."""
    folder = shutil.copytree(ROOT / "docs" / "contoh", tmp_path / "contoh")
    for page in PROGRAMS:
        ((_, _, code),) = FENCE.findall(RELEASED[page])
        (folder / Path(page).name).write_text(code, encoding="utf-8")
    return folder


def run_program(folder, *arguments):
    """Return what Python prints in the folder."""
    environment = os.environ | {"DATA": str(folder.parent), "PYTHONPATH": str(ROOT)}
    command = [sys.executable, *arguments]
    done = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout


def test_web_applications_answer_and_refuse(programs):
    assert run_program(programs, "-c", SERVE_BOTH).split() == ["422", "422"]


def test_each_of_the_four_decisions_gets_its_final_paper(programs):
    run_program(programs, "four_decisions.py")
    assert len({paper.parent for paper in programs.glob("terbit/*/*.docx")}) == 4


def get_bulk_program(position):
    _, _, code = FENCE.findall(RELEASED[BULK])[position]
    return code


def test_the_arrow_program_runs(engine, tmp_path):
    run_beside(engine, tmp_path, get_bulk_program(0), 200)


@pytest.mark.lama
@pytest.mark.full_only
@pytest.mark.parametrize(("name", "position"), [("Ray", 1), ("Spark", 2), ("Dask", 3)])
def test_cluster_programs_run(engine, name, position, tmp_path_factory):
    run_beside(engine, tmp_path_factory.mktemp(name), get_bulk_program(position), 4_000, RUNNERS[name])
