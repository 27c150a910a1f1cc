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
from tests.app.web.conftest import KEY, create_app
from tests.docs.harness import PAGES, SAMPLES, find_blocks


@pytest.fixture
def app(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    assert main(["init", "kantor"]) == 0
    capsys.readouterr()
    return create_app(Desk.open("kantor"))


@pytest.mark.slow
@pytest.mark.parametrize("page", ["packages.md", "http.md"])
def test_guide_reaches_a_verified_paper_in_40_lines(page, app, monkeypatch, capsys):
    shutil.copy(SAMPLES / "tender-yang-diketik.yaml", "kasus.yaml")
    monkeypatch.setenv("KUNCI", KEY)
    monkeypatch.setattr(httpx2, "Client", lambda base_url, headers, **_: TestClient(app, base_url, headers=headers))
    blocks = find_blocks(f"docs/integration/{page}")
    (code,) = [block.code for block in blocks if block.tested_by == "tests/docs/test_package_guides.py"]
    assert len(code.splitlines()) <= 40
    exec(code, {})
    assert capsys.readouterr().out.splitlines() == re.findall(r"^# -> (.*)", code, re.MULTILINE)
    assert "027/1/HPS/DINAS-KESEHATAN/VII/2020" in "".join(paragraphs_in(open_paper(Path("hps.docx").read_bytes())))


def test_route_table_matches_the_api(app):
    def normalize(path):
        return re.sub(r"{\w+}", "{}", path.removeprefix("/api"))

    served = {(method.upper(), normalize(path)) for path, calls in app.openapi()["paths"].items() for method in calls}
    listed = re.findall(r"`(GET|POST|PUT|PATCH|DELETE) (/[^`?]*)", PAGES["docs/integration/http.md"])
    assert {(method, normalize(path)) for method, path in listed} == served | {("GET", "/openapi.json")}
