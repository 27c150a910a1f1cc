"""The stateless routes give what a new package would, and leave no trace."""

import json
import sqlite3
from contextlib import closing
from datetime import UTC, datetime
from io import BytesIO
from itertools import islice
from zipfile import ZipFile

import docx
import pytest
from attrs import evolve
from starlette.testclient import TestClient

from pbj_rules import Office
from pbj_rules.app.workflow.unstored import MAX_ITEMS, MAX_PAPERS, STATE_KEYS
from pbj_rules.documents.ooxml.seal import qr_picture
from tests.app.rule_edits import QUORUM, extend_template, open_desk, set_rules
from tests.app.web.api_cases import issue_ahead
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.engine.evaluation.sample_decisions import list_decisions
from tests.engine.sanctions.firms import FIRM, registration, upload
from tests.support.staff import load_tender

ROUTES = ("/api/evaluasi", "/api/evaluasi/naskah.zip")
CASE = {"kasus": "kecil", "sop": "prakualifikasi", "tanggal": "2020-04-01", "fakta": {"jumlah_peserta": 5}}
TENDER = json.loads(json.dumps(load_tender(), default=str))


def dump_store(desk):
    with closing(sqlite3.connect(desk.office().folder / "berkas.sqlite")) as store:
        return list(store.iterdump())


def fetch_drafts(program, case, query=""):
    answer = program.post(ROUTES[1] + query, json=case)
    assert answer.status_code == 200, answer.text
    with ZipFile(BytesIO(answer.content)) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


def compare_with_stored(program, case):
    state, stored = program.post(ROUTES[0], json=case).json(), program.post("/api/kasus", json=case).json()
    assert state == {key: stored[key] for key in STATE_KEYS}
    return state


def test_a_case_is_evaluated_and_rendered_without_a_trace(program, desk):
    before = dump_store(desk)
    state, drafts = program.post(ROUTES[0], json=CASE).json(), fetch_drafts(program, CASE)
    assert dump_store(desk) == before
    assert [one["fakta"] for one in state["pertanyaan"]] == ["jumlah_lulus"]
    assert compare_with_stored(program, CASE) == state
    stored = [program.get(f"/api/kasus/1/naskah/{one['id']}.docx").content for one in state["naskah"]]
    assert sorted(drafts.values()) == sorted(stored) != []


def test_a_stored_package_of_that_name_changes_nothing(program):
    only = "?hanya=hps, sppbj&hanya=bahp"
    drafts, state = fetch_drafts(program, TENDER, only), compare_with_stored(program, TENDER)
    assert sorted(name.partition("-")[2] for name in drafts) == ["bahp.docx", "hps.docx", "sppbj.docx"]
    issue_ahead(program, "/api/kasus/1", "hps")
    assert program.patch("/api/kasus/1", json={"paket.lokasi": "Rahasia"}).is_success
    assert program.post(ROUTES[0], json=TENDER).json() == state
    assert fetch_drafts(program, TENDER, only) == drafts


def test_the_offices_rules_profile_and_blacklist_apply_but_no_attachment(own_folder):
    set_rules(own_folder, QUORUM)
    extend_template(own_folder, "daftar-hadir", "{{ gambar('Foto') }}")
    desk = evolve(open_desk(own_folder), now=lambda: datetime(2026, 6, 20, tzinfo=UTC))
    program = TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})
    bids = CASE | {"sop": "tender-seleksi", "fakta": {"perubahan_dokumen": [], "jumlah_penawaran": 4}}
    bids["isian"] = {"daftar-hadir": {}}
    state, drafts = compare_with_stored(program, bids), fetch_drafts(program, bids, "?hanya=daftar-hadir")
    assert state["hasil"]["keputusan"][-1]["parameter"] == {"kuorum_penawaran": 5}
    desk.attachments.add(1, "Staf", "foto.png", qr_picture("foto", "1"))
    assert docx.Document(BytesIO(desk.download(1, "daftar-hadir"))).inline_shapes
    assert (program.post(ROUTES[0], json=bids).json(), fetch_drafts(program, bids, "?hanya=daftar-hadir")) == (
        state,
        drafts,
    )
    assert upload(program, "2026-06-01", FIRM).is_success
    screened = compare_with_stored(program, registration(FIRM))
    assert screened["hasil"]["status"] == "ditolak"
    desk.settings.change({"regulasi": "berlaku"})
    assert (
        compare_with_stored(program, CASE | {"kasus": "kini", "tanggal": "2026-01-05"})["hasil"]["regulasi"]
        == "perpres-46-2025"
    )


@pytest.mark.parametrize("route", ROUTES)
def test_bad_and_oversized_cases_are_refused(program, route):
    def refuse(case):
        answer = program.post(route, json=case)
        return answer.status_code, *(answer.json()["kesalahan"][0][key] for key in ("kode", "seharusnya"))

    assert refuse(CASE | {"fakta": {"jumlah_pesreta": 1}})[:2] == (422, "fakta-tidak-dikenal")
    assert refuse([CASE])[:2] == (422, "bukan-isian-berkunci")
    assert refuse(CASE | {"kasus": "x" * 1_000_000}) == (413, "berkas-terlalu-besar", "paling besar 1 MB")
    many = CASE | {"isian": {"daftar-hadir": [{}] * (MAX_PAPERS + 1)}}
    assert refuse(many) == (422, "isi-terlalu-banyak", f"paling banyak {MAX_PAPERS}")
    crowded = CASE | {"pejabat": {"pokja": [{"nama": "A"}] * (MAX_ITEMS + 1)}}
    assert refuse(crowded) == (422, "daftar-terlalu-panjang", f"paling banyak {MAX_ITEMS} butir")


def test_a_paper_that_the_case_lacks_is_named(program):
    answer = program.post(f"{ROUTES[1]}?hanya=sppbj", json=CASE)
    assert (answer.status_code, answer.json()["kesalahan"][0]["kode"]) == (404, "naskah-tidak-dihasilkan")


def test_one_decision_is_that_of_the_library_and_leaves_no_trace(program, desk):
    before = dump_store(desk)
    for whole, values, _ in islice(list_decisions(None), 0, None, 9):
        sent = json.loads(json.dumps(values, default=str))
        answer = program.post(f"/api/evaluasi/keputusan/{whole.id}", json=sent).json()
        assert answer == Office(desk.office()).decide(whole.id, values).to_dict()
        assert (answer["nilai"], answer["aturan"], answer["kutipan"]) == (whole.nilai, whole.aturan, whole.kutipan)
    refusal = program.post("/api/evaluasi/keputusan/kuorum-peserta", json={"tanggal": "2027-03-01"})
    assert (refusal.status_code, refusal.json()["kesalahan"][0]["tempat"]) == (422, "fakta.jumlah_peserta")
    assert dump_store(desk) == before
