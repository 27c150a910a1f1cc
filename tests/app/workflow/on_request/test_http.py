"""A program names a paper on request over HTTP."""

import json
from io import BytesIO
from zipfile import ZipFile

import pytest

from tests.app.workflow.on_request.cases import (
    ASSIGNMENT,
    DECREE,
    DECREE_NUMBER,
    DECREE_TITLE,
    WHO,
    load_planning,
    read,
)

PAPER = f"/api/kasus/1/naskah/{DECREE}"


def list_zipped(answer):
    with ZipFile(BytesIO(answer.raise_for_status().content)) as archive:
        return [name.rpartition("/")[2] for name in archive.namelist() if name.endswith(".docx")]


def evaluate(program, **query):
    case = json.loads(json.dumps(load_planning(), default=str))
    return program.post("/api/evaluasi/naskah.zip", json=case, params=query)


def test_reading_the_draft_stores_nothing(desk, program, planning):
    answer = program.get(f"{PAPER}.docx").raise_for_status()
    assert DECREE_TITLE in read(answer.content)
    assert desk.package(1).stored == planning.stored


def test_it_is_issued_by_name(desk, program, planning):
    revision = {"If-Match": f'"{planning.stored.revision}"'}
    program.post(f"{PAPER}/terbit", headers=revision).raise_for_status()
    program.post(f"{PAPER}/terbit").raise_for_status()
    assert DECREE_NUMBER in read(program.get(f"{PAPER}.docx").content)
    assert len(desk.list_issued(1)) == 1


@pytest.mark.usefixtures("planning")
def test_a_refusal_stores_nothing(desk, program):
    before = desk.fill(1, WHO, {"paket.sumber_dana": None})
    history = desk.history(1)
    assert program.post(f"{PAPER}/terbit").status_code == 422
    assert desk.package(1).stored == before.stored
    assert desk.history(1) == history


@pytest.mark.usefixtures("planning")
def test_it_is_corrected_like_any_paper(desk, program):
    program.post(f"{PAPER}/terbit").raise_for_status()
    program.post(f"{PAPER}/koreksi", json={"sebab": "Sertifikatnya belum disebut"}).raise_for_status()
    program.patch("/api/kasus/1", json={"isian.sk-ppk.sertifikat": "CONTOH-7"}).raise_for_status()
    program.post(f"{PAPER}/terbit").raise_for_status()
    text = read(program.get(f"{PAPER}.docx").content)
    assert "CONTOH-7" in text
    assert "NOMOR 027/2/SK-PPK/2020" in text
    assert len(desk.list_issued(1)) == 2
    assert not desk.package(1).pending


def test_an_evaluation_zips_it_only_by_name(program):
    assert list_zipped(evaluate(program)) == [f"01-{ASSIGNMENT}.docx"]
    assert list_zipped(evaluate(program, hanya=DECREE)) == ["00-sk-ppk.docx"]


def test_an_evaluation_says_where_a_document_comes_from(program):
    answer = evaluate(program, hanya="rup")
    assert answer.status_code in (404, 422)
    assert "SiRUP" in answer.text


@pytest.mark.usefixtures("planning")
@pytest.mark.parametrize(("method", "ending"), [("GET", ".docx"), ("POST", "/terbit")])
def test_a_package_says_where_a_document_comes_from(program, method, ending):
    answer = program.request(method, f"/api/kasus/1/naskah/rup{ending}")
    assert answer.status_code in (404, 422)
    assert "SiRUP" in answer.text
