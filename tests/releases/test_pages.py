"""The Python examples in the README and manual of each release since 0.2.0 run unchanged, on that release's sample."""

import ast
import re
import shutil
from pathlib import Path

import httpx2
import pytest
from starlette.testclient import TestClient

from pbj_rules import create_app
from pbj_rules.runtime.resources import default_profile
from tests.app.web.application import KEY
from tests.docs.data_examples import RUNNERS, run_beside
from tests.docs.harness import FENCE, PAGES, PageRunner
from tests.support.trials import subset

pytestmark = pytest.mark.filterwarnings("ignore:.* is deprecated; use :DeprecationWarning")

HTTP = "docs/integration/http.md"
BULK = "docs/integration/data-engineers.md"
GUIDE = "docs/integration/guide.md"
HERE = Path(__file__).parent
# The examples that a corrected result stops: the reason, and each problem's code and field.
STOPPED = {
    ("e8163de", GUIDE): (
        "issuing stops: the inspection report cites the supplier's request, and the sample lacks its date",
        {("naskah-belum-lengkap", f"isian.ba-pemeriksaan-hasil[{n}].permohonan_tanggal") for n in (1, 2)},
    ),
}
# The printed lines that a corrected result changes.
CORRECTED = {
    # A letter of award grants its fourteen working days.
    ("dff8f99", "docs/paper-life.md"): ("paling lambat tanggal 1 September", "paling lambat tanggal 16 September"),
}


def read_released_pages():
    """Return the text of each page, by its release and path."""
    pages = {}
    for file in sorted(HERE.glob("*/pages.md")):
        _, *parts = re.split(r"^## (\S+)$", file.read_text("utf-8"), flags=re.MULTILINE)
        for page, text in zip(parts[::2], parts[1::2], strict=True):
            pages[file.parent.name, page] = text
    return pages


RELEASED = read_released_pages()
RUNNABLE = [key for key in RELEASED if key[1] not in (HTTP, BULK) and key not in STOPPED]

# These take longest, and today's pages run much the same examples. Every run of the trials has them.
LONG_PAGES = ("integration/own-rules", "paper-life", "reference/rule-language", "reference/templates")
LONG = [(release, f"docs/{page}.md") for release in ("dff8f99", "7244589", "a5d2737") for page in LONG_PAGES]


def list_releases(page):
    return [release for release, path in RELEASED if path == page]


def list_examples(release, page):
    return [code for _, _, code in FENCE.findall(RELEASED[release, page])]


def select_distinct(keys):
    """Keep one of the releases in which a page has the same examples. The trials run it on the others' samples."""
    by_examples = {}
    for release, page in keys:
        by_examples.setdefault(tuple(list_examples(release, page)), (release, page))
    return by_examples.values()


@pytest.fixture
def open_page(same_path, monkeypatch):
    monkeypatch.chdir(same_path)

    def create_runner(release, page):
        printed, corrected = CORRECTED.get((release, page), ("", ""))
        monkeypatch.setitem(PAGES, page, RELEASED[release, page].replace(printed, corrected))
        runner = PageRunner(page)
        shutil.copy(HERE / release / "tender-yang-diketik.yaml", "kasus.yaml")
        if "audit.yaml" in RELEASED[release, page]:
            shutil.copy(HERE / release / "audit-30-hari.yaml", "audit.yaml")
        if "027/1/HPS/2020" in RELEASED[release, page]:  # the example's number pattern, not that of `pbj init`
            shutil.copy(default_profile(), "kantor/profil.yaml")
        return runner

    return create_runner


@pytest.mark.parametrize(
    ("release", "page"), subset(RUNNABLE, set(select_distinct(RUNNABLE)) - set(LONG), past_faults=LONG)
)
def test_released_page_runs(release, page, open_page):
    runner = open_page(release, page)
    runner.run()
    assert not runner.variables.get("problems"), "the example caught an error"
    if page == GUIDE:
        assert any(Path("terbit").glob("*.docx"))


@pytest.mark.parametrize(("release", "page"), STOPPED)
def test_corrected_result_stops_the_example(release, page, open_page):
    reason, expected = STOPPED[release, page]
    runner = open_page(release, page)
    runner.run()
    assert {(one.kode, one.path) for one in runner.variables.get("problems", ())} == expected, reason
    assert not any(Path("terbit").glob("*.docx"))


@pytest.mark.parametrize(("release", "page"), RELEASED)
def test_no_example_hides_an_error(release, page):
    """A handler must print the error, raise, answer with an error status, or keep it in `problems` for the tests."""
    for _, language, code in FENCE.findall(RELEASED[release, page]):
        if language != "python":
            continue
        for node in ast.walk(ast.parse(code)):
            if isinstance(node, ast.ExceptHandler):
                assert re.search(r"\bprint\(|\braise\b|\bproblems = |return \([45]\d\d,", ast.unparse(node))


@pytest.mark.parametrize("release", subset(list_releases(HTTP), slice(None, None, 3)))
def test_http_client_and_mounted_application_run(release, open_page, monkeypatch):
    runner = open_page(release, HTTP)
    app = create_app("kantor", KEY)
    monkeypatch.setenv("KUNCI", KEY)
    monkeypatch.setattr(httpx2, "Client", lambda base_url, headers, **_: TestClient(app, base_url, headers=headers))
    runner.run()
    if release == "e8163de":  # it had no application to mount
        return
    host = TestClient(runner.variables["app"], "http://pengadaan.example", headers=runner.variables["key"])
    assert host.get("/pbj/api/kasus/1").json()["kasus"]["paket"]["lokasi"] == "Paringin"


def test_arrow_programs_run(engine, tmp_path_factory):
    for arrow in {list_examples(release, BULK)[0] for release in list_releases(BULK)}:
        run_beside(engine, tmp_path_factory.mktemp("arrow"), arrow, 200)


@pytest.mark.lama
@pytest.mark.full_only
@pytest.mark.parametrize(("name", "position"), [("Ray", 1), ("Spark", 2), ("Dask", 3)])
def test_cluster_programs_run(engine, name, position, tmp_path_factory):
    for code in {list_examples(release, BULK)[position] for release in list_releases(BULK)}:
        run_beside(engine, tmp_path_factory.mktemp(name), code, 4_000, RUNNERS[name])
