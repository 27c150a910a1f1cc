"""A list that replaces the office's hides none of its sanctions silently, however it is given."""

import json
import pickle
from datetime import UTC, datetime

import pytest
from starlette.testclient import TestClient

from pbj_rules import Desk, Office, with_values
from pbj_rules.app.web.app import application
from pbj_rules.cli.main import main
from pbj_rules.office.layout import BLACKLIST
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import samples_directory
from tests.office.hosting.cases import APPLICANT, CLEARANCE, EXPIRED, SANCTION, TENDER, create_office, list_codes

WARNING = "memakai daftar hitam tersendiri"
BUTTON = "Tambahkan sanksi itu"
CODE = "daftar-hitam-berubah"
CASE = with_values(APPLICANT, {"daftar_hitam": None})
OTHER = SANCTION | {"nama": "CV Lain", "npwp": "007654321735000", "nomor_sk": "8/SK/2026"}
ENDED = SANCTION | {"mulai": "2012-01-01", "selesai": "2013-12-31", "nomor_sk": "1/SK/2012"}
MASKED = {"npwp": "01.2**.***.*-735.000"}
REVOKED = {"status": "dibatalkan"}
PACKAGE = Office.open().engine.read(samples_directory() / "proses-utama" / "pengadaan-lengkap-barang.yaml").to_dict()


def import_list(folder, entry):
    table = folder.parent / "daftar.csv"
    table.write_text(f"{','.join(entry)}\n{','.join(entry.values())}\n", encoding="utf-8")
    assert main(["blacklist", str(table), "--kantor", str(folder)]) == 0


@pytest.fixture
def folder(tmp_path):
    return get_parts(create_office(tmp_path / "kantor")).folder


def open_client(office):
    desk = Desk(lambda: office, lambda: datetime(2026, 3, 9, tzinfo=UTC))
    app = application(desk, "k", "Staf")
    return TestClient(app, "http://127.0.0.1:8731", headers={"Authorization": "Bearer k"})


def count_warnings(warnings):
    return sum(WARNING in warning and "CV Uji Satu" in warning for warning in warnings)


def run_batch(folder, entries):
    cases, listed, out = (folder.parent / name for name in ("kasus.jsonl", "daftar.json", "hasil.jsonl"))
    cases.write_text(json.dumps(CASE), encoding="utf-8")
    listed.write_text(json.dumps(entries), encoding="utf-8")
    options = ["--daftar-hitam", str(listed), "--kantor", str(folder), "--out", str(out), "--proses", "1"]
    assert main(["batch", str(cases), *options]) == 0
    return json.loads(out.read_text(encoding="utf-8"))


@pytest.mark.parametrize(
    ("offices", "own", "expected"),
    [
        (SANCTION, [], 1),
        (SANCTION, [OTHER], 1),
        (SANCTION, [OTHER, SANCTION], 0),
        (SANCTION, [ENDED], 1),
        (SANCTION, [SANCTION | {"mulai": "2026-04-01"}], 1),
        (SANCTION, [SANCTION | {"selesai": "2026-02-04"}], 1),
        (SANCTION, [SANCTION | {"nama": "UJI SATU, CV"}], 0),
        (SANCTION, [SANCTION | REVOKED], 0),
        (SANCTION, [SANCTION | MASKED | REVOKED], 1),
        (SANCTION | MASKED, [SANCTION | REVOKED], 0),
        (SANCTION, [ENDED | REVOKED], 1),
        (SANCTION, [OTHER | REVOKED], 1),
        (OTHER, [], 0),
        (ENDED, [OTHER], 0),
        (SANCTION | REVOKED, [OTHER], 0),
        (SANCTION | {"npwp": "09.876.543.2-111.000"}, [OTHER], 0),
    ],
)
def test_every_route_warns_of_the_same_hidden_sanctions(folder, offices, own, expected):
    import_list(folder, offices)
    with_own_list = CASE | {"daftar_hitam": own}
    routes = {
        "the case's list over the imported one": (Office.open(folder), with_own_list),
        "the case's list over the host's": (Office.open(blacklist=[offices]), with_own_list),
        "the case's list over both": (Office.open(folder, blacklist=[offices]), with_own_list),
        "the case's list over a host's that lacks it too": (Office.open(folder, blacklist=[OTHER]), with_own_list),
        "the host's list over the imported one": (Office.open(folder, blacklist=own), CASE),
    }
    for route, (office, case) in routes.items():
        assert count_warnings(office.evaluate(case).peringatan) == expected, route
        assert count_warnings(office.decide("daftar-hitam", case).peringatan) == expected, route
        assert count_warnings(office.evaluate(case | {"sop": "tender-seleksi"}).peringatan) == expected, route
        (letter,) = office.prepare(case, issued=()).render([CLEARANCE])
        assert list_codes(letter).count(CODE) == expected, route
    if own:
        assert count_warnings(run_batch(folder, own)["peringatan"]) == expected


@pytest.mark.parametrize(
    ("offices", "own", "expected"),
    [(SANCTION, SANCTION | MASKED, 1), (SANCTION | MASKED, SANCTION, 0), (SANCTION | MASKED, SANCTION | MASKED, 0)],
)
def test_a_doubtful_entry_does_not_hide_a_certain_one(offices, own, expected):
    result = Office.open(blacklist=[offices]).evaluate(CASE | {"daftar_hitam": [own]})
    assert count_warnings(result.peringatan) == expected


def test_the_replaced_list_decides_nothing(folder):
    import_list(folder, SANCTION)
    assert Office.open(folder, blacklist=[OTHER]).decide("daftar-hitam", CASE).nilai == "tidak-masuk"


def test_an_open_office_compares_with_a_later_import(folder):
    office = Office.open(folder, blacklist=[OTHER])
    assert count_warnings(office.evaluate(CASE).peringatan) == 0
    import_list(folder, SANCTION)
    assert count_warnings(office.evaluate(CASE).peringatan) == 1
    assert count_warnings(pickle.loads(pickle.dumps(office)).evaluate(CASE).peringatan) == 1


def test_a_damaged_import_does_not_stop_a_host_with_its_own_list(folder):
    (folder / BLACKLIST).write_text("{", encoding="utf-8")
    assert Office.open(folder, blacklist=[SANCTION]).decide("daftar-hitam", CASE).nilai == "masuk"


def test_a_stored_package_warns_its_signer(folder):
    import_list(folder, SANCTION)
    desk = Desk.open(folder)
    package = desk.begin(APPLICANT, "Staf").id
    assert list_codes(desk.issue(package, "Staf", CLEARANCE)).count(CODE) == 1


@pytest.mark.parametrize(
    ("case", "paper"),
    [
        (APPLICANT, CLEARANCE),
        (APPLICANT | {"fakta": {"masuk_daftar_hitam": False}}, CLEARANCE),
        (TENDER, "ba-evaluasi"),
    ],
    ids=["applicant", "applicant that an officer cleared", "tender"],
)
@pytest.mark.parametrize("sanction", [SANCTION, SANCTION | MASKED], ids=["certain", "masked"])
def test_the_page_shows_the_sanction_once_and_adds_it_to_the_own_list(folder, case, paper, sanction):
    import_list(folder, sanction)
    client = open_client(Office.open(folder))
    client.post("/api/kasus", json=case)
    assert count_warnings(client.get("/api/kasus/1").json()["hasil"]["peringatan"]) == 1
    assert client.get(f"/paket/1/naskah/{paper}").text.count(WARNING) == 1
    page = client.get("/paket/1").text
    assert (page.count(WARNING), page.count(BUTTON)) == (1, 1)

    page = client.post("/paket/1/daftar-hitam/ulang").text
    assert (page.count(WARNING), page.count(BUTTON)) == (0, 0)
    assert "7/SK/2026" in page
    entries = client.get("/api/kasus/1").json()["kasus"]["daftar_hitam"]
    assert [entry["nama"] for entry in entries] == [EXPIRED["nama"], SANCTION["nama"]]


def test_an_added_sanction_calls_for_the_correction_of_an_issued_clearance(folder):
    import_list(folder, SANCTION)
    client = open_client(Office.open(folder))
    client.post("/api/kasus", json=APPLICANT)
    assert client.post(f"/api/kasus/1/naskah/{CLEARANCE}/terbit").status_code < 300
    client.post("/paket/1/daftar-hitam/ulang")
    state = client.get("/api/kasus/1").json()
    assert state["hasil"]["status"] == "ditolak"
    assert [pending["naskah"] for pending in state["koreksi_tertunda"]] == [CLEARANCE]


def test_the_page_does_not_offer_to_change_a_hosts_list(folder):
    import_list(folder, SANCTION)
    client = open_client(Office.open(folder, blacklist=[OTHER]))
    client.post("/api/kasus", json=CASE)
    page = client.get("/paket/1").text
    assert (page.count(WARNING), page.count(BUTTON)) == (1, 0)


@pytest.mark.parametrize(
    ("bidder", "days", "expected"),
    [
        (2, {}, ["ba-evaluasi", "sppbj", "kontrak"]),
        (2, {"mulai": PACKAGE["isian"]["sppbj"]["tanggal"]}, ["sppbj", "kontrak"]),
        (2, {"mulai": "2021-06-01"}, []),
        (3, {}, ["ba-evaluasi"]),
    ],
    ids=["winner", "winner after the evaluation", "winner after the contract", "loser"],
)
def test_only_a_signer_who_can_put_the_firm_out_is_warned(bidder, days, expected):
    firm = PACKAGE["penyedia"][bidder - 1]
    sanction = {"nama": firm["nama"], "npwp": firm["npwp"], "mulai": "2020-01-01", "selesai": "2021-12-31"} | days
    prepared = Office.open(blacklist=[sanction]).prepare(PACKAGE | {"daftar_hitam": [EXPIRED]})
    papers = prepared.render(["pengumuman-tender", "ba-evaluasi", "sppbj", "kontrak", "bast"])
    assert [paper.id for paper in papers if CODE in list_codes(paper)] == expected
    assert not any("nilai-bermakna-ganda" in list_codes(paper) for paper in papers)
