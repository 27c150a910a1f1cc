"""With separated duties, only the legal team changes a template's words, and a review shows no secret."""

import json
from io import BytesIO
from zipfile import ZipFile

import pytest

from pbj_rules.app.packages.refusals import NotAllowedError
from pbj_rules.cli.main import main
from tests.app.records.paper_review.steps import HEADING, REWORDED, log_in, propose, read, reword, sign
from tests.app.web.admin.imports import fields
from tests.app.web.forms import open_form
from tests.app.web.pages import words_of
from tests.app.web.workflow.purchases import FIRST, Screen, row
from tests.support.reviewer import load_short_case

PLACE = "isian.hps.ubah_kata"
REFUSAL = "hanya diterima oleh bagian hukum"


@pytest.fixture(autouse=True)
def separated(desk):
    desk.begin(load_short_case(), "Staf")
    desk.accounts.separate_duties("administrator")


@pytest.fixture
def lawyer(desk):
    return desk.as_account("hukum")


def test_only_the_legal_team_accepts(desk, lawyer, client):
    propose(lawyer, "hps", *HEADING.values())
    with pytest.raises(NotAllowedError, match=REFUSAL):
        desk.as_account("ppk").acting_for("pa-kpa", "mendesak").remarks.accept(1, "ppk", 1)
    log_in(client, desk, "ppk")
    assert "diterima oleh bagian hukum" in words_of(client.get("/paket/1/tinjauan").text, "butir-1")
    assert client.post("/paket/1/catatan/1", data={"keadaan": "di-naskah-ini"}).status_code == 403
    assert client.post("/api/kasus/1/catatan/1", json={"keadaan": "diterima"}).status_code == 403
    log_in(client, desk, "hukum")
    assert client.post("/api/kasus/1/catatan/1", json={"keadaan": "diterima"}).json()["di_naskah_ini"]
    desk.as_account("ppk").fill(1, "ppk", {"paket.lokasi": "Lampihong"})
    desk.as_account("ppk").issue(1, "ppk", "hps")
    assert HEADING["menjadi"] in read(lawyer, "hps")


def test_the_legal_team_rewords_a_paper_without_entries(lawyer):
    reword(lawyer, "dok-persiapan-pengadaan.2", "Demikian", "Demikianlah")
    assert "Demikianlah" in read(lawyer, "dok-persiapan-pengadaan.2")
    lawyer.remarks.undo_rewording(1, "hukum", "dok-persiapan-pengadaan.2", 1)
    assert "Demikianlah" not in read(lawyer, "dok-persiapan-pengadaan.2")


def test_the_legal_team_still_changes_no_value(lawyer):
    with pytest.raises(NotAllowedError):
        lawyer.fill(1, "hukum", REWORDED | {"paket.lokasi": "Lampihong"})
    with pytest.raises(NotAllowedError):
        reword(lawyer, "hps", "Rp2.<4>00", "5")


def test_staff_cannot_write_one_over_http(desk, lawyer, client):
    reword(lawyer)
    log_in(client, desk, "ppk")
    for change in (REWORDED, {f"{PLACE}[1].menjadi": "Lain"}, {"isian.laporan-reviu-spek-rab.ubah_kata": [HEADING]}):
        assert REFUSAL in client.patch("/api/kasus/1", json=change).text
    case = client.get("/api/kasus/1").json()["kasus"] | {"kasus": "kedua"}
    assert REFUSAL in client.post("/api/kasus", json=case).text
    assert client.post("/api/kasus/1/salinan", json={"nama": "Salinan"}).is_success


def test_staff_cannot_repeat_an_accepted_insertion(desk, lawyer):
    reword(lawyer, "hps", "Sumber Data<>", " Harga")
    rows = lawyer.package(1).stored.file["isian"]["hps"]["ubah_kata"]
    with pytest.raises(NotAllowedError):
        desk.as_account("ppk").fill(1, "ppk", {PLACE: [*rows, *rows]})


def test_staff_cannot_write_one_through_a_form_or_an_import(desk, lawyer, client):
    log_in(client, desk, "ppk")
    cell, paper = f"{PLACE}[1].semula", "/paket/1/naskah/hps"
    assert client.post(f"{paper}/isi", data={"tempat": cell, "nilai": "Sumber", "dulu": ""}).is_client_error
    assert client.post(f"{paper}/tempel", data={"tempat": cell, "teks": "Sumber\tAsal"}).is_client_error
    open_form(client, "hps", place=cell).send("simpan", {cell: "Sumber", f"tempel:{PLACE}": "Sumber\tAsal"})
    address = f"/paket/1/impor?ke={PLACE}"
    preview = client.post(address, data={"tabel": "semula\tmenjadi\nSumber\tAsal"})
    assert client.post(address, data=fields(preview.text) | {"ambil": "baru"}).is_client_error
    assert "ubah_kata" not in str(lawyer.package(1).stored.file)


def test_staff_cannot_write_one_through_a_purchase(desk, lawyer, client):
    log_in(client, desk, "ppk")
    screen = Screen(client).fill(FIRST | {"tempelan": "", "diterima": "tidak"} | row("Kertas", "1 dus", "1 juta"))
    sent = screen.fields | {"aksi": "konsep", "alasan_wakil": "uji"}
    client.post("/belanja", data=sent | {"isian.nota-pesanan.ubah_kata[1].semula": "Demikian"})
    client.post("/belanja", data=sent)
    assert "ubah_kata" not in str(lawyer.package(2).stored.file)


def test_staff_cannot_bring_one_back_by_undoing(desk, lawyer):
    reword(lawyer)
    desk.as_account("ppk").remarks.undo_rewording(1, "ppk", "hps", 1)
    with pytest.raises(NotAllowedError, match=REFUSAL):
        desk.as_account("ppk").undo(1, "ppk")


def test_a_file_does_not_reword_a_stored_package(desk, lawyer, tmp_path, capsys):
    issued = desk.as_account("ppk").issue(1, "ppk", "hps")
    case = json.loads(json.dumps(lawyer.package(1).stored.file))
    case["isian"]["hps"] |= {"ubah_kata": [HEADING], "koreksi": {"nomor": issued.nomor, "sebab": "judul"}}
    file = tmp_path / "kasus.json"
    file.write_text(json.dumps(case))
    main(["run", str(file), "--kantor", str(desk.office().folder), "--final", "--only", "hps", "--out", str(tmp_path)])
    assert REFUSAL in capsys.readouterr().err
    assert HEADING["menjadi"] not in read(lawyer, "hps")


def test_a_review_shows_no_secret(desk, lawyer, client):
    lawyer.sign(1, "hukum", lawyer.review(1).seal, agreed=False, note="TERSEMBUNYI", only=["hps"])
    reword(lawyer, new="TERSEMBUNYI")
    sign(lawyer, "laporan-reviu-spek-rab")
    log_in(client, desk, "ukpbj")
    for address in ("/paket/1/tinjauan", "/paket/1/hukum", "/api/kasus/1/tinjauan", "/api/kasus/1/tinjauan.docx"):
        assert client.get(f"{address}?hanya=hps").status_code == 403
    pages = [f"/paket/1{page}" for page in ("", "/hukum", "/riwayat", "/berkas", "/tahap")]
    shown = {}
    for address in (*pages, "/api/kasus/1", "/api/kasus/1/riwayat", "/api/peristiwa"):
        shown[address] = client.get(address).raise_for_status().content
    with ZipFile(BytesIO(client.get("/api/kasus/1/arsip.zip").content)) as archive:
        shown |= {name: archive.read(name) for name in archive.namelist()}
    assert [name for name, content in shown.items() if b"TERSEMBUNYI" in content or b"512.000.000" in content] == []
