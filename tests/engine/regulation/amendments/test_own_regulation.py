"""A regulation that has nothing to do with a purchase: changing a supplier's tax number."""

import shutil

import pytest
from fastapi.testclient import TestClient

from pbj_rules import Desk, Office
from pbj_rules.office.model import get_parts
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.engine.regulation.amendments.authoring import INPUTS, list_warnings, read_text, write_template

CASE = INPUTS / "own-sop/kasus/ulang.yaml"


@pytest.fixture(scope="module")
def office(tmp_path_factory):
    folder = shutil.copytree(INPUTS / "own-sop", tmp_path_factory.mktemp("own") / "kantor")
    write_template(folder / "naskah/tanda-terima-berkas.docx", "Diterima berkas {{ pemohon.nama }} dari {{ pembawa }}.")
    write_template(folder / "naskah/konfirmasi-npwp.docx", "NPWP {{ pemohon.nama }} menjadi {{ pemohon.npwp_baru }}.")
    return Office.open(folder)


def test_a_row_names_its_successor_by_label_alone(office):
    assert office.evaluate(CASE).jalur == tuple(f"ubah-npwp/{label}" for label in "12412356")


def test_a_shipped_name_does_not_hide_an_own_field(office):
    paper = office.prepare(CASE).render()[-1]
    assert "NPWP CV Contoh menjadi 00.222.333.4-735.000." in read_text(paper.content)


def test_usual_durations_count_without_a_file_of_units(office):
    assert list_warnings(office.engine.regulation, get_parts(office).rules) == []
    case = office.engine.read(CASE).to_dict() | {"isian": {}}
    schedule = office.schedule(case)
    assert (schedule.selesai - schedule.mulai).days >= 2


def test_the_pages_say_nothing_of_procurement(office):
    desk = Desk.open(get_parts(office).folder)
    client = TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})
    assert 'name="pagu"' not in client.get("/baru").raise_for_status().text
    created = client.post("/baru", data={"nama": "CV Lain", "sop": "ubah-npwp", "tanggal": "2026-06-02"})
    assert "Apakah berkas lengkap?" in created.text
    package = desk.begin(CASE, "Staf")
    assert desk.drafts.list_addable(package.id) == ()
    for page in (created.text, client.get(f"/paket/{package.id}").raise_for_status().text):
        assert [
            line for line in page.lower().splitlines() if "sop sop" in line or "adendum" in line or "pagu" in line
        ] == []
