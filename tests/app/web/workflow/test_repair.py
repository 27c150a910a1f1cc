"""A bad package stays alone with its fault and can be repaired; issuing reports the checks that could not run."""

import pytest
from attrs import evolve
from lxml.html import fromstring

from pbj_rules import with_values
from pbj_rules.documents.checks.checking import Checks
from tests.app.web.application import NOW
from tests.documents.checks.packages import package
from tests.support.desk_fixtures import JANUARY, connect_with_key

CASE = {
    "kasus": "baik",
    "sop": "tender-seleksi",
    "tanggal": "2020-04-01",
    "paket": {"jenis": "barang", "pagu": 900_000_000},
    "penyedia": [{"nama": f"CV Contoh {rank}", "penawaran": {"peringkat": rank}} for rank in (1, 2)],
}
SAME_RANK = {"penyedia[2].penawaran.peringkat": 1}


def store_unchecked(desk, values, **parts):
    """Store a package as an earlier release, or earlier rules, took it."""
    office = desk.office()
    case = evolve(office.engine.read(with_values(CASE, values)), kasus="rusak", **parts)
    with office.store.writing() as kept:
        kept.cases.begin(case, "Staf Contoh", NOW)


def test_a_refused_request_stores_nothing(program, desk):
    assert program.post("/api/kasus", json=with_values(CASE, SAME_RANK)).status_code == 422
    assert desk.packages() == ()
    before = program.post("/api/kasus", json=CASE).json()
    assert program.patch(f"/api/kasus/{before['id']}", json=SAME_RANK).status_code == 422
    assert program.get(f"/api/kasus/{before['id']}").json() == before


@pytest.mark.parametrize(
    ("values", "parts", "typed"),
    [
        (SAME_RANK, {}, ["2"]),
        ({}, {"fakta": {"sudah_dihapus": (True,)}}, [""]),
        ({}, {"isian": {"bapp": {"tanggal": "31 Juni 2020"}}}, ["30 Juni 2020"]),
        ({}, {"isian": {"naskah-lama": {"nomor": "<b>1"}}}, ["<b>1"]),
    ],
)
def test_a_stored_bad_package_is_repaired_on_its_page(program, desk, values, parts, typed):
    store_unchecked(desk, values, **parts)
    desk.begin(CASE, "Staf Contoh")
    assert program.get("/").text.count("Tidak terbaca:") == 1
    for address in ("/paket/2", "/baru", "/paket/2/naskah/pengumuman-tender/usul"):
        assert program.get(address).status_code == 200
    page = fromstring(program.get("/paket/1").text)
    form = {name: page.xpath(f"//input[@name='{name}']/@value") for name in ("tempat", "hapus")}
    assert program.post("/paket/1/perbaiki", data={**form, "nilai": typed}).status_code == 200
    assert "Tidak terbaca:" not in program.get("/").text


def test_a_crash_in_one_package_spares_the_list(program, desk, monkeypatch):
    store_unchecked(desk, {"paket.hps": 13})
    desk.begin(CASE, "Staf Contoh")
    failed = Checks.failed
    monkeypatch.setattr(Checks, "failed", lambda self, case, _: 1 / 0 if case.paket.get("hps") else failed(self, case))
    assert program.get("/").text.count("Tidak terbaca:") == 1
    assert 'value="paket.hps"' in program.get("/paket/1").text
    assert program.patch("/api/kasus/1", json={"paket.hps": None}).status_code == 200


def test_an_impossible_day_in_an_addendum_breaks_no_page(program, desk):
    desk.begin(package("tender-yang-diketik"), "Staf Contoh")
    assert program.patch("/api/kasus/1", json={"isian.adendum.perubahan_jadwal[1].menjadi": "31 Juni 2020"}).is_success
    assert "Tidak terbaca:" not in program.get("/").text
    assert "31 Juni 2020" in program.get("/paket/1").text


def test_page_and_api_report_a_skipped_check(desk):
    program = connect_with_key(evolve(desk, now=lambda: JANUARY))
    place = "isian.pengumuman-pemenang.sanggah_akhir"
    undated = {place: None, "isian.pengumuman-pemenang.tanggal": None}  # else the period is counted from that day
    desk.begin(with_values(package("barang"), undated), "Staf Contoh")
    issued = program.post("/api/kasus/1/naskah/sppbj/terbit")
    assert issued.is_success, issued.text
    papers = {paper["id"]: paper for paper in issued.json()["naskah"]}
    assert [(one["id"], one["kurang"]) for one in papers["sppbj"]["tak_terperiksa"]] == [
        ("sppbj-dalam-masa-sanggah", [place]),
        ("pemenang-dalam-daftar-hitam", ["daftar_hitam"]),
    ]
    assert "tak_terperiksa" not in papers["hps"]
    page = fromstring(program.get("/paket/1/naskah/sppbj").text)
    assert page.xpath("//ul[@id='tak-terperiksa']//a/@href") == [f"/paket/1/ke?p={place}", "/paket/1/ke?p=daftar_hitam"]


def test_a_bad_package_can_be_cancelled_and_read(desk, program):
    store_unchecked(desk, SAME_RANK)
    desk.closing.cancel(1, "Staf Contoh", "salah buat")
    assert program.get("/paket/1").status_code == 422  # the page for its repair
    assert (desk.package(1).stored.findings, bool(desk.package(1).faults)) == (None, True)
