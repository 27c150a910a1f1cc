"""A list that replaces the office's hides none of its sanctions silently, however it is given."""

import json
import pickle

import pytest

from pbj_rules import Desk, Office, with_values
from pbj_rules.cli.main import main
from pbj_rules.engine.sanctions.blacklist import Blacklist
from pbj_rules.office.layout import BLACKLIST
from pbj_rules.runtime.resources import samples_directory
from tests.office.hosting.cases import APPLICANT, CLEARANCE, EXPIRED, SANCTION, create_office, list_codes

WARNING = "menggantikan daftar hitam kantor"
CODE = "daftar-hitam-berubah"
CASE = with_values(APPLICANT, {"daftar_hitam": None})
OTHER = SANCTION | {"nama": "CV Lain", "npwp": "007654321735000", "nomor_sk": "8/SK/2026"}
ENDED = SANCTION | {"mulai": "2012-01-01", "selesai": "2013-12-31", "nomor_sk": "1/SK/2012"}
REVOKED = {"status": "dibatalkan"}
PACKAGE = Office.open().read(samples_directory() / "proses-utama" / "pengadaan-lengkap-barang.yaml").to_dict()


def import_list(folder, entry):
    table = folder.parent / "daftar.csv"
    table.write_text(f"{','.join(entry)}\n{','.join(entry.values())}\n", encoding="utf-8")
    assert main(["blacklist", str(table), "--kantor", str(folder)]) == 0


@pytest.fixture
def folder(tmp_path):
    return create_office(tmp_path / "kantor").folder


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


def test_a_list_that_an_earlier_release_pickled_replaces_none():
    blacklist = Blacklist.__new__(Blacklist)
    blacklist.__setstate__({"entries": (), "day": None, "unread": 0})
    assert blacklist == Blacklist(())


def test_a_stored_package_warns_its_signer(folder):
    import_list(folder, SANCTION)
    desk = Desk.open(folder)
    package = desk.begin(APPLICANT, "Staf").id
    assert list_codes(desk.issue(package, "Staf", CLEARANCE)).count(CODE) == 1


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
