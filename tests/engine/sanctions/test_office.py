"""An imported list serves every route, and a newer one leaves decided packages alone."""

import json
import re
from datetime import UTC, datetime
from io import BytesIO

import docx
import pytest
from starlette.testclient import TestClient

from pbj_rules import InputError, Office
from pbj_rules.app.desk import Desk
from pbj_rules.app.web.app import application
from pbj_rules.cli.main import main
from pbj_rules.office.layout import BLACKLIST
from pbj_rules.office.offices import Offices
from tests.app.stage_forms.stages import open_stage
from tests.app.web.answers import validate_answers
from tests.engine.sanctions.firms import FIRM, INPUTS, MASK, OFFICE, OTHER, registration, tender, upload, verdict
from tests.support.trials import subset

CHECKED = {"hasil-daftar-hitam": {"jam": "09.30", "tangkapan_layar": "bukti.png"}}


@pytest.fixture
def folder(tmp_path):
    assert main(["init", str(tmp_path / "kantor")]) == 0
    return tmp_path / "kantor"


@pytest.fixture
def client(folder):
    offices = Offices(folder.parent)
    desk = Desk(lambda: offices["kantor"], lambda: datetime(2026, 6, 20, tzinfo=UTC))
    app = validate_answers(application(desk, "k", "Staf"))
    return TestClient(app, "http://127.0.0.1:8731", headers={"Authorization": "Bearer k"})


def result_of(client):
    return client.get("/api/kasus/1").json()["hasil"]


def paper_of(client):
    content = client.get("/api/kasus/1/naskah/hasil-daftar-hitam.docx").content
    return "".join(text.text or "" for text in docx.Document(BytesIO(content)).element.iter("{*}t"))


def test_command_imports_for_library_run_and_batch(folder, tmp_path, capsys):
    office = ["--kantor", str(folder)]
    assert main(["blacklist", str(INPUTS / "hitam.csv"), "--tanggal", "1 Juni 2020", *office]) == 0
    assert main(["blacklist", str(INPUTS / "hitam-tanpa-baris.csv"), *office]) == 2
    assert main(["blacklist", *office]) == 0
    assert capsys.readouterr().out.count("10 entri, data per 1 Juni 2020") == 2
    case, out = tmp_path / "kasus.json", tmp_path / "h.jsonl"
    case.write_text(json.dumps(registration()))
    assert main(["run", str(case), "--json", *office]) == 0
    results = [json.loads(capsys.readouterr().out), Office.open(folder).evaluate(case).to_dict()]
    assert main(["batch", str(INPUTS / "pemohon-satu.csv"), "--out", str(out), "--proses", "1", *office]) == 0
    for result in (*results, json.loads(out.read_text())):
        assert verdict(result) == "masuk"
        assert "usang" in result["peringatan"][0]


def test_damaged_list_clears_nobody(folder):
    (folder / BLACKLIST).write_text('{"skema": "pbj-daftar-hitam/1", "entri": [')
    with pytest.raises(InputError, match="daftar hitam kantor tidak terbaca"):
        Office.open(folder).evaluate(registration())
    assert main(["blacklist", str(INPUTS / "hitam.csv"), "--kantor", str(folder)]) == 0


def test_page_shows_the_entry_and_the_paper_names_the_list(client):
    assert "Belum ada daftar" in client.get("/daftar-hitam").text
    assert "1 baris diambil" in upload(client, "1/6/2026", {**FIRM, "npwp": MASK}).text
    assert upload(client, "2/6/2026").status_code == upload(client, "besok", OTHER).status_code == 422
    client.post("/api/kasus", json=registration())
    assert MASK in client.get("/paket/1").text
    client.post("/paket/1/jawaban", data={"fakta": "masuk_daftar_hitam", "kunjungan": 1, "nilai": "ya"})
    assert verdict(result_of(client)) == "masuk"
    for words in ("data per 1 Juni 2026", "7/SK/2026", "10 Februari 2026 sampai dengan 9 Februari 2027"):
        assert words in paper_of(client).replace("\u00a0", " ")
    assert client.post("/paket/1/riwayat").status_code == 200
    assert verdict(result_of(client)) == "tanya"


@pytest.mark.parametrize(
    ("old", "answer", "new", "before", "after"),
    subset(
        [
            (OTHER, None, FIRM, "tidak-masuk", "masuk"),
            (FIRM, None, OTHER, "masuk", "tidak-masuk"),
            ({**FIRM, "npwp": MASK}, False, FIRM, "tidak-masuk", "masuk"),
            (None, False, FIRM, "tidak-masuk", "masuk"),
        ],
        slice(1),
    ),
)
def test_newer_list_warns_and_decides_anew_only_on_request(client, old, answer, new, before, after):
    if old:
        upload(client, "1/6/2026", old)
    client.post("/api/kasus", json=registration(fakta={} if answer is None else {"masuk_daftar_hitam": answer}))
    paper = paper_of(client)
    upload(client, "18/6/2026", new)
    assert client.patch("/api/kasus/1", json={"penyedia[1].email": "a@contoh.example"}).status_code == 200
    assert client.post("/paket/1/riwayat").status_code == 200
    assert (verdict(result_of(client)), paper_of(client)) == (before, paper)
    assert "Keputusan tidak diubah" in result_of(client)["peringatan"][0]
    assert "Periksa ulang" in client.get("/paket/1").text
    assert "Periksa ulang" not in client.post("/paket/1/daftar-hitam/ulang").text
    assert verdict(result_of(client)) == after


def test_waiting_package_keeps_what_the_first_list_decided(client):
    client.post("/api/kasus", json=registration())
    upload(client, "1/6/2026", OTHER)
    assert verdict(result_of(client)) == "tidak-masuk"
    upload(client, "18/6/2026", FIRM)
    assert verdict(result_of(client)) == "tidak-masuk"
    assert "Keputusan tidak diubah" in result_of(client)["peringatan"][0]


def test_excerpt_never_clears_a_firm_that_it_was_not_taken_for(client):
    upload(client, "1/6/2026", FIRM)
    exported = client.post("/api/kasus", json=registration(OTHER)).json()["kasus"]
    assert verdict(OFFICE.evaluate(exported).to_dict()) == "tidak-masuk"
    assert verdict(OFFICE.evaluate({**exported, "penyedia": [FIRM]}).to_dict()) == "tanya"
    client.patch("/api/kasus/1", json={"penyedia[1].npwp": FIRM["npwp"]})
    assert verdict(result_of(client)) == "masuk"


def test_running_tender_is_checked_with_the_newest_list(client):
    def levels():
        return [one["tingkat"] for one in result_of(client)["pemeriksaan"] if "hitam" in one["id"]]

    upload(client, "1/6/2026", OTHER)
    client.post("/api/kasus", json=tender(FIRM))
    assert levels() == []
    upload(client, "18/6/2026", {**FIRM, "npwp": MASK})
    page = client.get("/paket/1").text
    code = re.search(r'name="kode" value="(\w+)"', page)[1]
    assert "lalu jawab ya atau tidak." in page
    assert f"(jawaban_daftar_hitam.{code})" in client.get("/api/kasus/1").text
    for answer, expected in (("tidak", []), ("", ["salah", "periksa"]), ("ya", ["salah", "salah"])):
        assert client.post("/paket/1/daftar-hitam", data={"kode": code, "nilai": answer}).status_code == 200
        assert levels() == expected
    upload(client, "19/6/2026", OTHER, {**FIRM, "npwp": MASK})
    assert levels() == ["salah", "salah"]


def test_the_page_takes_the_choice_of_a_column(client):
    file = {"berkas": ("a.csv", (INPUTS / "hitam-dua-nama.csv").read_bytes())}
    assert 'name="kolom"' in client.post("/daftar-hitam", files=file).text
    assert client.post("/daftar-hitam", files=file, data={"kolom": "C"}).status_code == 200


def test_two_columns_for_one_field_clear_nobody(folder, client, capsys):
    for name, status, told in (
        ("hitam-dua-nama.csv", (2, 422), "“Nama” (B) dan “Nama Perusahaan” (C)"),
        ("hitam-dua-npwp.csv", (0, 200), "“NPWP (Perusahaan)” (D) dipakai"),
    ):
        code = main(["blacklist", str(INPUTS / name), "--kantor", str(folder)])
        page = client.post("/daftar-hitam", files={"berkas": (name, (INPUTS / name).read_bytes())})
        assert (code, page.status_code) == status
        assert told in "".join(capsys.readouterr())
        assert told in page.text
    client.post("/api/kasus", json=registration(tanggal="2026-02-03"))
    assert verdict(result_of(client)) == "masuk"


def test_first_format_of_the_stored_list_opens(folder):
    (folder / BLACKLIST).write_bytes((INPUTS / "daftar-hitam-1.json").read_bytes())
    assert Office.open(folder).evaluate(registration()).status == "ditolak"


def test_the_page_asks_before_a_list_loses_a_running_sanction(client):
    upload(client, "1/6/2026", FIRM)
    asked = upload(client, "18/6/2026", OTHER, lost="0")
    assert "1 sanksi yang masih berjalan" in asked.text
    assert 'name="hilang" value="1"' in asked.text
    assert "data per 1 Juni 2026" in asked.text
    assert 'type="hidden" name="hilang" value="0"' in client.get("/daftar-hitam").text
    assert "data per 18 Juni 2026" in upload(client, "18/6/2026", OTHER).text
    refused = upload(client, "19/6/2026", FIRM, lost="")
    assert "data per 18 Juni 2026" in refused.text
    assert "1 sanksi yang masih berjalan" in refused.text
    warned = upload(client, "19/6/2026", FIRM)
    assert "data per 19 Juni 2026" in warned.text
    assert "1 sanksi yang masih berjalan" in warned.text


def test_the_page_states_what_the_rules_decided_and_what_was_typed(client):
    upload(client, "1/6/2026", OTHER)
    client.post("/api/kasus", json=registration())
    client.post("/api/kasus", json=tender(FIRM, fakta={"perubahan_dokumen": [], "jumlah_penawaran": 4}))
    assert "Pemeriksaan daftar hitam: <b>Tidak masuk daftar hitam</b>" in client.get("/paket/1").text
    assert "Jumlah penawaran: <b>4</b>" in client.get("/paket/2").text


def test_a_ready_paper_has_its_coded_warnings_on_every_route(client):
    upload(client, "1/6/2026", {**FIRM, "npwp": OTHER["npwp"]})
    case = registration({**FIRM, "alamat": "Jalan Contoh 1", "wakil": {"jabatan": "Direktur"}}, isian=CHECKED)
    for route in ("/api/evaluasi", "/api/kasus"):
        paper = client.post(route, json=case).json()["naskah"][0]
        assert (paper["id"], paper["keadaan"]) == ("hasil-daftar-hitam", "siap")
        assert {"tanggal", "daftar-hitam-berbeda"} <= {warning["kode"] for warning in paper["peringatan"]}
    for page in ("/paket/1", "/paket/1/naskah/hasil-daftar-hitam"):
        assert "ada entri dengan nama yang sama" in client.get(page).text, page
    assert "ada entri dengan nama yang sama" in open_stage(client).check().text


def test_a_returning_applicant_is_checked_on_the_day_of_return(client):
    upload(client, "1/6/2026", OTHER)
    first_visit = {"hasil-daftar-hitam": {"tanggal": "2026-06-15"}, "checklist-penyedia": {"tanggal": "2026-06-15"}}
    client.post("/api/kasus", json=registration(fakta={"berkas_sesuai": False}, isian=first_visit))
    ticked = re.findall(r'<input[^>]*name="naskah" value="([^"]+)"[^>]* checked', client.get("/paket/1/tahap").text)
    assert ticked == ["hasil-daftar-hitam.1", "checklist-penyedia"]
    table = f"penyedia,npwp,mulai,selesai\n{FIRM['nama']},{FIRM['npwp']},2026-06-17,2027-06-16\n"
    client.post("/daftar-hitam", data={"tanggal": "18/6/2026", "hilang": "1"}, files={"berkas": ("h.csv", table)})
    approval = {"fakta.berkas_sesuai": [False, True], "isian.checklist-penyedia[2].tanggal": "2026-06-19"}
    result = client.patch("/api/kasus/1", json=approval).json()["hasil"]
    assert "sanksi-sesudah-pengecekan" in [finding["id"] for finding in result["pemeriksaan"]]
    result = client.patch("/api/kasus/1", json={"isian.hasil-daftar-hitam[2].tanggal": "2026-06-19"}).json()["hasil"]
    checks = [decision["nilai"] for decision in result["keputusan"] if decision["id"] == "daftar-hitam"]
    assert checks == ["tidak-masuk", "masuk"]


def test_the_response_to_an_answer_has_the_next_check_by_the_new_list(client):
    upload(client, "1/6/2026", OTHER)
    client.post("/api/kasus", json=registration())
    upload(client, "18/6/2026", FIRM)
    answered = client.post("/api/kasus/1/jawaban", json={"fakta": "berkas_sesuai", "nilai": False}).json()
    assert answered["hasil"]["status"] == "ditolak"
    assert answered == client.get("/api/kasus/1").json()


def test_a_recheck_that_reverses_an_issued_clearance_calls_for_its_correction(client):
    upload(client, "1/6/2026", OTHER)
    firm = {**FIRM, "alamat": "Jalan Contoh 1", "wakil": {"jabatan": "Direktur"}}
    client.post("/api/kasus", json=registration(firm, isian=CHECKED))
    assert client.post("/api/kasus/1/naskah/hasil-daftar-hitam/terbit").status_code < 300
    upload(client, "18/6/2026", FIRM)
    assert "koreksi_tertunda" not in client.get("/api/kasus/1").json()
    client.post("/paket/1/daftar-hitam/ulang")
    state = client.get("/api/kasus/1").json()
    assert state["hasil"]["status"] == "ditolak"
    assert [pending["naskah"] for pending in state["koreksi_tertunda"]] == ["hasil-daftar-hitam"]
