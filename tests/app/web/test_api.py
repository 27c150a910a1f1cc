"""The calls that programs make, as the contract has them."""

from __future__ import annotations

import pytest
from starlette.testclient import TestClient

from pbj_rules.app.desk import Desk
from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.documents.ooxml.wording import paragraphs_in
from pbj_rules.inputs import read_file
from tests.app.web.api_cases import CASE, SAMPLE, issue_ahead


def test_a_case_is_begun_answered_and_filled_in(program: TestClient) -> None:
    begun = program.post("/api/kasus", json=CASE)
    assert (begun.status_code, begun.headers["etag"]) == (201, '"1"')
    address = f"/api/kasus/{begun.json()['id']}"
    assert [question["fakta"] for question in begun.json()["pertanyaan"]] == ["jumlah_peserta"]
    answered = program.post(f"{address}/jawaban", json={"fakta": "jumlah_peserta", "nilai": 5}).json()
    assert answered["kasus"]["fakta"] == {"jumlah_peserta": 5}
    filled = program.patch(address, json={"isian.ba-evaluasi-kualifikasi.tempat": "Aula"}).json()
    assert filled["revisi"] == 3
    assert program.get(address).json() == filled


def test_nobody_comes_in_without_the_key(program: TestClient) -> None:
    assert program.get("/api/sehat", headers={"Authorization": ""}).status_code == 200
    for address in ("/api/kasus/1", "/"):
        assert program.get(address, headers={"Authorization": "Bearer salah"}).status_code == 401


def test_an_answer_to_what_nobody_asks_changes_nothing(program: TestClient) -> None:
    address = f"/api/kasus/{program.post('/api/kasus', json=CASE).json()['id']}"
    refused = program.post(f"{address}/jawaban", json={"fakta": "jumlah_lulus", "nilai": 5})
    assert (refused.status_code, refused.json()["kesalahan"][0]["kode"]) == (409, "fakta-tidak-ditanyakan")
    stale = program.post(
        f"{address}/jawaban", json={"fakta": "jumlah_peserta", "nilai": 5}, headers={"If-Match": '"7"'}
    )
    assert stale.status_code == 412
    assert program.get(address).json()["revisi"] == 1


def test_what_is_no_json_or_none_of_ours_is_refused_in_our_words(program: TestClient) -> None:
    refused = program.post("/api/kasus", content="{")
    assert (refused.status_code, refused.json()["kesalahan"][0]["kode"]) == (422, "tulisan-rusak")
    address = f"/api/kasus/{program.post('/api/kasus', json=CASE).json()['id']}"
    wrong = program.post(f"{address}/jawaban", json={"fakta": True, "jawab": 5}).json()["kesalahan"]
    assert {(one["kode"], one["tempat"]) for one in wrong} == {
        ("bukan-teks", "fakta"),
        ("kunci-tidak-dikenal", "jawab"),
        ("kunci-wajib-tidak-ada", ""),
    }


def test_what_is_not_there_is_not_found(program: TestClient) -> None:
    address = f"/api/kasus/{program.post('/api/kasus', json=CASE).json()['id']}"
    nobodys = [f"/api/kasus/{number}" for number in ("x", 0, 9**99, -(9**99))]
    for other in (*nobodys, f"{address}9", f"{address}/naskah/sppbj.docx", "/api/lain"):
        answer = program.get(other)
        assert (answer.status_code, answer.json()["skema"]) == (404, "pbj-kesalahan/1"), other


@pytest.mark.parametrize(
    ("seen", "status"), [('"1"', 200), ('W/"1"', 200), ("*", 200), ('"7", "1"', 200), ('"7"', 412), ("x", 412)]
)
def test_a_change_tells_what_it_has_seen(program: TestClient, seen: str, status: int) -> None:
    address = f"/api/kasus/{program.post('/api/kasus', json=CASE).json()['id']}"
    filled = program.patch(address, json={"paket.nama": "Jalan Contoh"}, headers={"If-Match": seen})
    assert filled.status_code == status


def test_whoever_is_late_is_told_who_changed_what_and_when(program: TestClient) -> None:
    address = f"/api/kasus/{program.post('/api/kasus', json=CASE).json()['id']}"
    program.patch(address, json={"paket.nama": "Jalan Contoh"})
    program.patch(address, json={"paket.nama": "Jalan Contoh II", "paket.lokasi": "Aula"})
    program.patch(address, json={"paket.lokasi": None})
    late = program.patch(address, json={"paket.nama": "Jembatan"}, headers={"If-Match": '"1"'})
    assert late.status_code == 412
    assert [(one["kode"], one["tempat"], one["pesan"]) for one in late.json()["kesalahan"]] == [
        ("sudah-berubah", "paket.lokasi", "Staf Contoh mengosongkannya pada 1 April 2020 pukul 09.30"),
        (
            "sudah-berubah",
            "paket.nama",
            "Staf Contoh mengubahnya menjadi “Jalan Contoh II” pada 1 April 2020 pukul 09.30",
        ),
    ]


def test_nothing_takes_a_value_away(program: TestClient) -> None:
    address = f"/api/kasus/{program.post('/api/kasus', json=CASE | {'paket': {'nama': 'Jalan'}}).json()['id']}"
    assert not program.patch(address, json={"paket.nama": None}).json()["kasus"].get("paket")


def test_a_name_of_odd_figures_is_no_position(program: TestClient) -> None:
    address = f"/api/kasus/{program.post('/api/kasus', json=CASE).json()['id']}"
    assert program.patch(address, json={"paket.²": "x"}).status_code == 422


def test_an_issued_paper_stays_as_it_left(program: TestClient) -> None:
    begun = program.post("/api/kasus", json=read_file(SAMPLE).plain()).json()
    ready = [paper["id"] for paper in begun["naskah"] if paper["keadaan"] == "siap"][-1]
    address = f"/api/kasus/{begun['id']}"
    papers = issue_ahead(program, address, ready).json()["naskah"]
    assert [paper["keadaan"] for paper in papers if paper["id"] == ready] == ["terbit"]
    issued = program.get(f"{address}/naskah/{ready}.docx").content
    left = program.patch(address, json={"fakta": None}).json()["naskah"]
    assert [paper["keadaan"] for paper in left if paper["id"] == ready] == ["terbit"]
    assert program.get(f"{address}/naskah/{ready}.docx").content == issued
    assert program.get(f"{address}/naskah/{ready}.docx?konsep=true").status_code == 404
    assert program.post(f"{address}/naskah/{ready}/terbit").status_code == 404


def test_a_correction_is_read_before_it_leaves(program: TestClient, desk: Desk) -> None:
    papers = program.post("/api/kasus", json=read_file(SAMPLE).plain()).json()["naskah"]
    ready = [paper["id"] for paper in papers if paper["keadaan"] == "siap"][-1]
    address = f"/api/kasus/1/naskah/{ready}"
    issue_ahead(program, "/api/kasus/1", ready)
    issued, number = program.get(f"{address}.docx").content, desk.office().store.issued()[0].number
    correction = {f"isian.{ready}.koreksi": {"nomor": number, "sebab": "tempat salah"}, f"isian.{ready}.nomor": None}
    papers = program.patch("/api/kasus/1", json=correction).json()["naskah"]
    assert [paper["keadaan"] for paper in papers if paper["id"] == ready] == ["siap"], "it may leave again"
    assert program.get(f"{address}.docx").content == issued
    draft = open_paper(program.get(f"{address}.docx?konsep=true").content)
    assert f"Koreksi atas naskah nomor {number}: tempat salah." in paragraphs_in(draft)


def test_the_description_is_for_whoever_has_a_key(program: TestClient) -> None:
    described = program.get("/api/openapi.json").json()
    assert {"/api/sehat", "/api/kasus", "/api/kasus/{kasus}/jawaban"} <= described["paths"].keys()
    assert "jumlah_peserta" in described["components"]["schemas"]["kasus"]["properties"]["fakta"]["properties"]
    assert program.get("/api/openapi.json", headers={"Authorization": ""}).status_code == 401


def test_a_misspelt_filter_is_refused_and_not_ignored(program: TestClient) -> None:
    assert program.get("/api/rekap?tahun=2026").status_code == 200
    refused = program.get("/api/rekap?tahun=2026&perangkat_darah=Dinas Kesehatan")
    (problem,) = refused.json()["kesalahan"]
    assert (refused.status_code, problem["kode"]) == (422, "kunci-tidak-dikenal")
    assert "perangkat_daerah" in problem["perbaikan"]


def test_an_empty_choice_of_papers_is_not_taken_for_all(program: TestClient) -> None:
    address = f"/api/kasus/{program.post('/api/kasus', json=CASE).json()['id']}"
    for path in ("naskah.zip", "tinjauan"):
        for query in ("hanya=", "hanya=,", "hanya=&hanya=%20"):
            refused = program.get(f"{address}/{path}?{query}")
            (problem,) = refused.json()["kesalahan"]
            assert (refused.status_code, problem["kode"], problem["tempat"]) == (422, "teks-kosong", "hanya")
