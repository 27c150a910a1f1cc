"""Both guides take a package from creation to a numbered, verified paper in at most 40 lines."""

import re
import shutil
from pathlib import Path

import httpx2
import pytest
from starlette.testclient import TestClient

from pbj_rules import Desk
from pbj_rules.cli.main import main
from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.documents.ooxml.wording import paragraphs_in
from tests.app.web.application import KEY, create_app
from tests.docs.harness import PAGES, ROOT, SAMPLES, find_blocks


@pytest.fixture
def app(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    assert main(["init", "kantor"]) == 0
    capsys.readouterr()
    return create_app(Desk.open("kantor"))


def read_example(page):
    if page.endswith(".py"):
        return (ROOT / page).read_text(encoding="utf-8")
    (code,) = [block.code for block in find_blocks(page) if block.tested_by == "tests/docs/test_package_guides.py"]
    return code


@pytest.mark.parametrize("page", ["docs/integration/packages.md", "docs/contoh/klien.py"])
def test_guide_reaches_a_verified_paper_in_40_lines(page, app, monkeypatch, capsys):
    shutil.copy(SAMPLES / "tender-yang-diketik.yaml", "kasus.yaml")
    monkeypatch.setenv("KUNCI", KEY)
    monkeypatch.setattr(httpx2, "Client", lambda base_url, headers, **_: TestClient(app, base_url, headers=headers))
    code = read_example(page)
    assert len(code.splitlines()) <= 40
    exec(code, {})
    assert capsys.readouterr().out.splitlines() == re.findall(r"^# -> (.*)", code, re.MULTILINE)
    assert "027/1/HPS/DINAS-KESEHATAN/VII/2020" in "".join(paragraphs_in(open_paper(Path("hps.docx").read_bytes())))


@pytest.mark.usefixtures("app")
def test_guide_keeps_an_issued_paper(capsys):
    shutil.copy(SAMPLES.parent / "mulai/audit-30-hari.yaml", "audit.yaml")
    code = read_example("docs/integration/applications.md")
    exec(code, {})
    assert capsys.readouterr().out.splitlines() == re.findall(r"^# -> (.*)", code, re.MULTILINE)


def normalize(path):
    return re.sub(r"{\w+}", "{}", path)


def test_route_tables_match_the_api(app):
    """The page names each route, and nothing that is not served."""
    life = PAGES["docs/paper-life.md"].replace(" …/", " /api/kasus/{kasus}/")
    page = life + PAGES["docs/integration/packages.md"] + PAGES["docs/appendix/http.md"]
    served = {(method.upper(), normalize(path)) for path, calls in app.openapi()["paths"].items() for method in calls}
    named = re.findall(r"`(GET|POST|PUT|PATCH|DELETE) (/[^`?]*)", page)
    listed = {(method, normalize(path)) for method, path in named}
    assert listed - served == {("GET", "/api/openapi.json")}
    assert served <= listed


def test_description_explains_every_route(app):
    for path, calls in app.openapi()["paths"].items():
        for method, call in calls.items():
            assert call.get("description"), (method, path)
