"""Uploading or converting a letter asks when its words are true."""

import json
from datetime import UTC, datetime

import pytest
from attrs import evolve
from lxml import html

from pbj_rules import InputError
from tests.app.rule_edits import WHO, open_desk
from tests.app.web.admin.letters import create_letter, runs
from tests.documents.reading_word import whole_text
from tests.journeys.own_material.offices import CHECK, CLEAN, CLEARANCE, FAILED, LISTED, build_template

ASKS = "Satu langkah lagi"
PAGE = f"/templat/{CHECK}"
ONLY_CLEAN = {"hasil.daftar-hitam": "tidak-masuk"}


@pytest.fixture
def desk(own_folder):
    return evolve(open_desk(own_folder), now=lambda: datetime(2020, 10, 5, 3, tzinfo=UTC))


def upload(program):
    return program.post(PAGE, files={"berkas": build_template(CLEARANCE)})


def convert(program, plan=None):
    plan = (plan or {"ganti": CHECK, "arsipkan": True}) | {"cocok": {"[tahun anggaran]": {"isian": ":hapus"}}}
    sent = program.post(
        "/api/templat", files={"berkas": create_letter(runs("Surat kami"))}, data={"rencana": json.dumps(plan)}
    )
    assert sent.is_success, sent.text
    return program.get(f"/templat/{sent.json()['id']}")


@pytest.mark.parametrize("send", [upload, pytest.param(convert, marks=pytest.mark.lama)])
def test_a_replacement_is_asked_for_its_outcomes(program, desk, send):
    listed, clean = (desk.begin(case, WHO).id for case in (LISTED, CLEAN))
    page = send(program).text
    assert ASKS in page
    assert set(html.fromstring(page).xpath("//input[@name='hasil.daftar-hitam']/@value")) == {"masuk", "tidak-masuk"}
    with pytest.raises(InputError, match="semua hasil"):
        desk.issue(listed, WHO, CHECK)
    assert "semua hasil" in program.get(f"/paket/{clean}/naskah/{CHECK}").text
    for wrong in ({}, {"hasil.daftar-hitam": "lain"}, {"tahap": "bebas"}):
        assert program.post(f"{PAGE}/pemakaian", data=wrong).status_code == 422

    assert ASKS not in program.post(f"{PAGE}/pemakaian", data=ONLY_CLEAN).text
    assert "Surat kami" in whole_text(desk.issue(clean, WHO, CHECK).content)
    assert "Surat kami" not in whole_text(desk.issue(listed, WHO, CHECK).content)
    assert ASKS in send(program).text


@pytest.mark.lama
def test_a_choice_is_narrowed_and_the_shipped_template_put_back(program, desk):
    upload(program)
    program.post(f"{PAGE}/pemakaian", data={"hasil.daftar-hitam": ["masuk", "tidak-masuk"]})
    page = program.post(f"{PAGE}/pemakaian", data=ONLY_CLEAN).text
    assert html.fromstring(page).xpath("//input[@checked]/@value") == ["tidak-masuk"]
    assert ASKS not in program.post(f"{PAGE}/bawaan").text
    assert "templat" not in desk.issue(desk.begin(LISTED, WHO).id, WHO, CHECK).catatan


@pytest.mark.lama
def test_a_new_paper_is_asked_for_its_stage(program, desk):
    assert ASKS in convert(program, {"judul": "Selamat", "kode": "SLM"}).text
    assert program.post("/templat/slm/pemakaian", data={"tahap": "lain"}).status_code == 422
    assert ASKS not in program.post("/templat/slm/pemakaian", data={"tahap": "pemenang"}).text
    package = desk.begin(FAILED | {"isian": {"slm": {"tanggal": "2020-10-05"}}}, WHO)
    with pytest.raises(InputError, match="gagal"):
        desk.issue(package.id, WHO, "slm")
