"""A program's edits hit what they name, and its retries change nothing."""

import json

import pytest

from tests.support.staff import load_tender

FIRMS = [{"nama": f"CV {letter}"} for letter in "ABCD"]
BIDS = {"kasus": "t", "sop": "tender-seleksi", "tanggal": "2020-04-01", "penyedia": FIRMS}
BIDS["paket"] = {"nama": "Ambulans", "jenis": "barang", "pagu": 900_000_000}
FAILED = {"fakta": "hasil_sesuai", "nilai": False}
CASE = "/api/kasus/1"


def read_codes(answer):
    return answer.status_code, [one["kode"] for one in answer.json()["kesalahan"]]


def read_inspections(answer):
    assert answer.status_code == 200, answer.text
    return answer.json()["kasus"]["fakta"].get("hasil_sesuai")


@pytest.fixture
def inspection(desk):
    case = load_tender()
    del case["fakta"]["hasil_sesuai"], case["fakta"]["administrasi_sesuai"], case["isian"]
    desk.begin(case, "Staf")


def test_one_patch_changes_the_bidders_that_it_names(desk, program):
    desk.begin(BIDS, "Staf")
    refused = program.patch(CASE, json={"penyedia[2]": None, "penyedia[2].penawaran.gugur": "Tidak lengkap"})
    assert read_codes(refused) == (422, ["perubahan-bertentangan"])
    patch = {"penyedia[1]": None, "penyedia[2].penawaran.gugur": "Tidak lengkap", "penyedia[3]": None}
    assert program.patch(CASE, json=patch | {"penyedia[5].nama": "CV E"}).json()["kasus"]["penyedia"] == [
        {"nama": "CV B", "penawaran": {"gugur": "Tidak lengkap"}},
        {"nama": "CV D"},
        {"nama": "CV E"},
    ]


def test_an_object_is_merged_or_replaced_with_a_warning(desk, program):
    desk.begin(BIDS, "Staf")
    body, media = json.dumps({"paket": {"lokasi": "Paringin", "pagu": None}}), "application/merge-patch+json"
    merged = program.patch(CASE, content=body, headers={"Content-Type": f"{media}; charset=utf-8"}).json()
    assert merged["kasus"]["paket"] == {"nama": "Ambulans", "jenis": "barang", "lokasi": "Paringin"}
    assert "peringatan" not in merged
    for _ in range(2):  # a retry hears the warning that the lost answer had
        replaced = program.patch(CASE, json={"paket": {"lokasi": "Awayan"}}, headers={"Idempotency-Key": "a"}).json()
        assert replaced["kasus"]["paket"] == {"lokasi": "Awayan"}
        assert replaced["peringatan"] == [
            "`paket` diganti seluruhnya, sehingga ini terhapus: `paket.nama`, `paket.jenis`."
        ]


def test_a_retried_removal_removes_one_row(desk, program):
    desk.begin(BIDS, "Staf")
    for _ in range(2):
        answer = program.patch(CASE, json={"penyedia[1]": None}, headers={"Idempotency-Key": "a"})
        assert answer.json()["kasus"]["penyedia"] == FIRMS[1:]


@pytest.mark.usefixtures("inspection")
def test_retried_answers_and_undos_happen_once(program):
    def post(path, key, body=None, **headers):
        return program.post(f"{CASE}/{path}", json=body, headers={"Idempotency-Key": key, **headers})

    for _ in range(2):
        answer = post("jawaban", "a", FAILED, **{"If-Match": '"1"'})
        assert (read_inspections(answer), answer.headers["ETag"]) == (False, '"2"')
    assert read_codes(post("jawaban", "a", FAILED | {"nilai": True})) == (422, ["kunci-ulang-sudah-dipakai"])
    assert read_codes(post("urung", "a")) == (422, ["kunci-ulang-sudah-dipakai"])
    assert read_codes(post("jawaban", "x" * 256, FAILED)) == (422, ["di-luar-batas"])
    assert post("jawaban", "b", FAILED | {"nilai": "entah"}).status_code == 422  # which leaves the key unused
    assert read_inspections(post("jawaban", "b", FAILED)) == [False, False]
    assert [read_inspections(post("urung", "c")) for _ in range(2)] == [False, False]


@pytest.mark.usefixtures("inspection")
def test_an_answer_may_name_its_visit(program):
    assert read_inspections(program.post(f"{CASE}/jawaban", json=FAILED | {"kunjungan": 1})) is False
    for visit in (1, 3):
        refused = program.post(f"{CASE}/jawaban", json=FAILED | {"kunjungan": visit})
        assert read_codes(refused) == (409, ["fakta-tidak-ditanyakan"])
    form = {"fakta": "hasil_sesuai", "nilai": "tidak", "kunjungan": 2}
    clicks = [program.post("/paket/1/jawaban", data=form, follow_redirects=False).status_code for _ in range(2)]
    assert (clicks, read_inspections(program.get(CASE))) == ([303, 409], [False, False])
