"""A paper is found by its number, and a budget year is read beside its fund, on every route."""

import json

import pytest
from lxml.html import fromstring

from pbj_rules import InputError
from pbj_rules.app.workflow.beginning import new_package
from pbj_rules.cli.main import main
from pbj_rules.values.parse import parse_value
from tests.app.web.admin.imports import run_import
from tests.app.workflow.money import WHO, purchase
from tests.support.answering import issue_stored

TABLE = """Nama Tender,Satuan Kerja,Jenis Pengadaan,Metode Pengadaan,Tahun Anggaran,Nilai Pagu Paket
Rehabilitasi Jembatan Contoh,Dinas Pekerjaan Umum,Pekerjaan Konstruksi,Tender,{year},950000000
"""
CASE = {"kasus": "jembatan", "sop": "prakualifikasi", "tanggal": "2027-02-01"}
ONE_YEAR = ["APBD 2027", "APBN 2027", "APBD 2027 APBD 2027", "APBDP2027", "T.A. 2027", "2027 (DAK Tahap 1)", "2027"]
NOT_ONE_YEAR = ["APBD 2026 APBD 2027", "2026-2027", "APBD 2026/27", "APBD", "Perda 5 Tahun 2026"]


def read_year(desk, route, text):
    if route == "file":
        return desk.office().engine.read(CASE | {"paket": {"tahun_anggaran": text}}).paket["tahun_anggaran"]
    if route == "form":
        package = new_package(desk, WHO, nama="Jembatan", tanggal="1/2/2027", tahun_anggaran=text)
    else:
        package = desk.fill(desk.begin(CASE, WHO).id, WHO, {"paket.tahun_anggaran": text})
    assert desk.search(tahun=2027).kasus
    return package.stored.file["paket"]["tahun_anggaran"]


@pytest.mark.parametrize("route", ["file", "form", "change"])
@pytest.mark.parametrize("text", ONE_YEAR)
def test_a_text_that_names_one_year_is_that_year(desk, route, text):
    assert read_year(desk, route, text) == 2027


@pytest.mark.parametrize("route", ["file", "form", "change"])
@pytest.mark.parametrize("text", NOT_ONE_YEAR)
def test_any_other_text_is_refused_at_its_place(desk, route, text):
    with pytest.raises(InputError) as refusal:
        read_year(desk, route, text)
    assert [problem.path for problem in refusal.value.problems] == ["paket.tahun_anggaran"]


@pytest.mark.parametrize("text", ONE_YEAR[:3])
def test_a_table_from_spse_is_imported(desk, text):
    report = run_import(desk, TABLE.format(year=text))
    assert [package.tahun for package in desk.search().kasus] == [2027]
    assert "hanya tahunnya yang dibaca" in str(report)


def test_a_batch_reads_such_a_table(tmp_path):
    table, out = tmp_path / "tender.csv", tmp_path / "hasil.jsonl"
    table.write_text(TABLE.format(year="APBD 2027"), "utf-8")
    assert main(["batch", str(table), "--sop", "penentuan-metode", "--tanggal", "2027-02-10", "--out", str(out)]) == 0
    assert "kesalahan" not in json.loads(out.read_text("utf-8"))["skema"]


def test_the_main_search_finds_a_paper_by_its_number(desk, program):
    for name in ("Kertas", "Tinta"):
        package = desk.begin(purchase(name, 3_330_000), WHO)
        number = issue_stored(desk, package.id, WHO, ["nota-pesanan"])[0].nomor
    for typed in (number, number.lower(), f"Nomor {number}", number.replace("/", " / ")):
        page = fromstring(program.get("/", params={"cari": typed}).text)
        assert page.xpath("//*[@id='register']//*[@class='nama']/text()") == [number]
        assert page.xpath("//a[@class='nama']/@href") == [f"/paket/{package.id}"]
        assert [found["id"] for found in program.get("/api/kasus", params={"cari": typed}).json()["kasus"]] == ["2"]
    part = fromstring(program.get("/", params={"cari": number.partition("/")[2]}).text)
    assert part.xpath("//*[@id='register']//*[@class='nama']/text()") == [number]
    assert "Tidak ada paket yang cocok" in program.get("/", params={"cari": f"9{number}"}).text


def test_a_short_year_is_refused_with_an_example_of_a_year():
    with pytest.raises(InputError, match="tahun dengan empat angka"):
        parse_value("jumlah", "APBD 27", place="paket.tahun_anggaran")
