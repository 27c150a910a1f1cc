"""The home page's views, its export, the totals and the periodic report."""

from datetime import UTC, date, datetime
from io import BytesIO

import pytest
from attrs import evolve
from lxml.html import fromstring
from openpyxl import load_workbook
from starlette.testclient import TestClient

from pbj_rules import Desk
from pbj_rules.app.admin.importing import import_packages
from pbj_rules.app.workflow.beginning import new_package
from pbj_rules.runtime.jobs import ignore_progress
from pbj_rules.store.package_list.filters import Filter
from pbj_rules.store.package_list.tasks import Task
from tests.app.packages_in_work import approve_report
from tests.app.web.accounts import connect
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.support.staff import load_tender

CASE = {"sop": "prakualifikasi", "tanggal": "2020-04-01"}
YEAR = date(2020, 1, 1), date(2020, 12, 31)


def list_names(client, query=""):
    return fromstring(client.get(f"/?{query}").raise_for_status().text).xpath("//a[@class='nama']/text()")


def read_rows(response):
    return list(load_workbook(BytesIO(response.content)).active.rows)[1:]


def test_views_of_a_working_day(program, desk):
    days = {
        "minggu": date(2020, 4, 5),
        "kemarin": date(2020, 3, 31),
        "kini": date(2020, 4, 1),
        "senin": date(2020, 4, 6),
    }
    states = {
        name: {"pekerjaan": [Task(jenis="naskah", judul="HPS", tenggat=day, batas=day)]} for name, day in days.items()
    }
    states["lama"] = {"status": "diarsipkan", "pekerjaan": ()}
    for name, state in states.items():
        package = desk.begin(CASE | {"kasus": name}, "Staf")
        with desk.office().store.writing() as kept:
            kept.listing.save(package.id, 1, state | {"hitungan": {"dasar": [1, 0], "tanggal": "2020-04-01"}})
    assert 'value="registrasi-penyedia"' not in program.get("/baru").text
    assert 'value="registrasi-penyedia"' in program.get("/baru?perihal=pendaftaran").text
    program.post("/baru", data={"nama": "CV Baru", "sop": "registrasi-penyedia"})
    assert list_names(program, "tenggat=minggu-ini") == ["kini", "minggu"]
    assert list_names(program, "tenggat=terlambat") == ["kemarin"]
    assert list_names(program, "tahun=&metode=&urut=nama") == sorted(days)
    assert list_names(program, "status=diarsipkan") == list_names(program, "cari=lama") == ["lama"]
    assert list_names(program, "perihal=pendaftaran") == ["CV Baru"]
    assert program.get("/api/ringkasan").json()["jumlah"] == {"banyak": 5, "pagu": 0, "tanpa_pagu": 5}
    for query in ("tahun=x", "tenggat=x", "urut=x", "perihal=x", "giliran=%00"):
        assert program.get(f"/?{query}").is_client_error


def test_the_export_has_every_page_and_keeps_text(program, desk, monkeypatch):
    monkeypatch.setattr("pbj_rules.app.packages.listing.MAX_PAGE_SIZE", 2)
    names = ["=1+1", "#N/A", "+62"]
    started = CASE | {"fakta": {"jumlah_peserta": 5}}
    for name in names:
        desk.begin(started | {"kasus": name, "paket": {"kode_rup": "0012", "pagu": "Rp1.500,25"}}, "Staf")
    for address in ("/daftar.xlsx", "/api/daftar.xlsx"):
        rows = read_rows(program.get(address))
        assert [(row[2].value, row[2].data_type) for row in reversed(rows)] == [(name, "s") for name in names]
        assert (rows[0][1].value, rows[0][6].value, rows[0][11].is_date) == ("0012", 1500.25, True)
        assert read_rows(program.get(f"{address}?tahun=2019")) == []


def test_imported_packages_start_like_new_ones_and_feed_no_suggestions(desk):
    new = new_package(desk, "Staf", nama="Meja")
    import_packages(desk, b"Nama Paket;Pagu\nKursi;850000000\n", "Staf", "baru", ignore_progress)
    assert desk.package(2).stored.file["isian"] == new.stored.file["isian"] != {}
    assert [one.tenggat for one in desk.search().kasus] == [None, None]
    with desk.open_access() as access:
        assert access.kept.listing.count(Filter(diketik=True), 9) == 0


@pytest.mark.usefixtures("own_folder")
def test_a_real_office_refuses_the_sample(desk):
    real = Desk.open(desk.office().folder)
    real.settings.change({"kop": {"alamat": ["Jalan Meranti 8"]}})
    client = TestClient(create_app(real), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})
    assert "hanya dibuka di kantor contoh" in client.post("/contoh").text
    assert real.search().kasus == ()


def test_the_report_fills_itself(program, desk):
    program.post("/contoh")
    for method in ("e-purchasing", "tender-cepat"):
        about = {"metode": method, "jenis": "konstruksi", "pagu": 10**8}
        desk.begin(CASE | {"kasus": method, "sop": "proses-utama", "paket": about}, "Staf")
    won, running = desk.reports.list_rows(*YEAR)
    sample = desk.package(1).case
    assert (won["metode"], won["hps"]) == ("Tender", sample.paket["hps"])
    assert (won["penyedia"], won["hasil"]) == ("PT Contoh Enam", 2_295_000_000)
    assert (running["metode"], running["jenis"]) == ("Tender Cepat", "Pekerjaan Konstruksi")
    assert "hasil" not in desk.reports.list_rows(sample.tanggal, sample.tanggal)[0]
    assert program.post("/laporan", data={"periode": "Tahun", "tahun": 2020}).url.path == "/paket/4"
    approved = approve_report(desk, 4)
    papers = [paper.id for paper in approved.papers if paper.id.startswith("laporan-pelaksanaan-pemilihan")]
    assert len(papers) == 2  # the draft, and the approved sheet, which is also archived
    assert "tidak ada dalam formulir laporan: E-purchasing (1)" in program.get("/paket/4").text
    for paper in papers:
        text = program.get(f"/paket/4/naskah/{paper}").text
        assert won["penyedia"] in text
    assert list_names(program, "perihal=laporan") == ["Laporan pelaksanaan pemilihan Tahun 2020"]
    assert program.post("/api/laporan", json={"dari": "2019-01-01", "sampai": "2019-01-31"}).status_code == 201
    assert "mendahului" in program.post("/laporan", data={"periode": "Mei", "tahun": 2020, "dari": "1/6/2020"}).text


def test_a_package_is_reported_again_when_its_winner_is_announced(program, desk):
    program.post("/contoh")
    assert desk.reports.list_rows(*YEAR, only_issued=True) == []
    evolve(desk, now=lambda: datetime(2020, 8, 10, 3, tzinfo=UTC)).issue(1, "Staf", "pengumuman-pemenang")
    day = desk.package(1).left[0].letter.day
    assert ["hasil" in row for row in desk.reports.list_rows(day, day)] == [True]
    assert desk.reports.list_rows(date(2020, 12, 1), date(2020, 12, 31)) == []


def test_nothing_comes_from_hidden_packages_or_secret_bids(staffed):
    staffed.begin(load_tender(), "Staf")
    staffed.accounts.separate_duties("administrator")
    for login, count in (("ppk", 1), ("ppk-lain", 0), ("pokja-lain", 0)):
        client = connect(staffed, login)
        assert client.get("/api/ringkasan").json()["jumlah"]["banyak"] == count
        assert len(read_rows(client.get("/daftar.xlsx"))) == count
        for query in ("", "cari=contoh"):
            assert bool(client.get(f"/api/pihak?{query}").json()["pihak"]) == bool(count)
        assert ("Ambulans" in client.get("/baru?seperti=1").text) == bool(count)
        assert ["hasil" in row for row in staffed.as_account(login).reports.list_rows(*YEAR)] == [False] * count
