"""Copies and imports start when their packages take place, and moved dates are told."""

import html
import re
from datetime import UTC, date, datetime
from pathlib import Path

import pytest

from pbj_rules import Desk, Office
from pbj_rules.app.admin.importing import import_packages
from pbj_rules.app.workflow.beginning import new_package
from pbj_rules.cli.main import main
from pbj_rules.inputs.places import with_values
from pbj_rules.runtime.jobs import ignore_progress
from pbj_rules.runtime.resources import samples_directory
from tests.support.desk_fixtures import key_as_program  # noqa: F401
from tests.support.trials import subset

INPUTS = Path(__file__).parent / "inputs"
WHO = "Staf"
BID = "penyedia[1].penawaran.tanggal"


@pytest.fixture
def clock():
    return [datetime(2026, 12, 25, 9, tzinfo=UTC)]


@pytest.fixture
def desk(tmp_path, clock):
    assert main(["init", str(tmp_path / "kantor")]) == 0
    office = Office.open(tmp_path / "kantor")
    return Desk(lambda: office, lambda: clock[0])


def begin_purchase(desk):
    new_package(desk, WHO, nama="ATK", jenis="barang", pagu="8,5 juta", metode="pengadaan-langsung")
    return reach_order(desk, 1)


def reach_order(desk, number):
    return desk.fill(number, WHO, {"fakta.katalog_elektronik": "tidak-tersedia"})


def begin_spk(desk, values):
    case = desk.office().engine.read(samples_directory() / "pengadaan-langsung" / "spk-lengkap-barang.yaml")
    return desk.begin(with_values(case.to_dict(), values), WHO)


def get_day(package, paper):
    return str(package.case.isian[paper]["tanggal"])


def list_starts(desk):
    return [str(one.typed.tanggal) for one in sorted(desk.packages(), key=lambda one: one.id)]


def test_an_imported_plan_starts_in_its_own_months(desk):
    told = import_packages(desk, (INPUTS / "rup-2027.csv").read_bytes(), WHO, "baru", ignore_progress)
    assert list_starts(desk) == [*["2027-01-04"] * 3, "2027-03-01", "2027-04-01", "2027-02-01"]
    assert "6 paket baru dianggap mulai 4 Januari 2027 s.d. 1 April 2027" in " ".join(told["laporan"])
    assert get_day(reach_order(desk, 1), "nota-pesanan") == "2027-01-04"


def test_a_row_is_dated_by_what_it_states(desk):
    rows = {
        ";": "2027-01-11",
        "2027;": "2027-01-11",
        "2026;": "2026-01-02",
        "2027;Januari": "2027-01-11",
        "2026;Juli": "2026-07-01",
        "2027;Desember 2026": "2026-12-01",
        ";Feb-27": "2027-02-01",
        ";02/2027": "2027-02-01",
        ";2027-02": "2027-02-01",
        ";2027-02-09 00:00:00": "2027-02-09",
        ";Juli - Agustus 2026": "2026-07-01",
        "2017;": "2027-01-11",
        ";Triwulan depan": "2027-01-11",
    }
    table = "Nama Paket;Tahun;Pemilihan\n" + "".join(f"Paket {at};{row}\n" for at, row in enumerate(rows))
    told = import_packages(desk, table.encode(), WHO, "baru", ignore_progress, date(2027, 1, 11))
    assert dict(zip(rows, list_starts(desk), strict=True)) == rows
    assert "1 paket baru dianggap mulai 11 Januari 2027, karena waktu pemilihannya tidak terbaca." in told["laporan"]


def test_the_import_page_asks_for_the_start(desk, program):
    shown = program.post("/impor", data={"tabel": "Nama Paket;Pagu\nKursi;8500000\n"}).text
    assert "dianggap mulai 25 Desember 2026, karena tabel tidak menyebut waktunya" in shown
    form = {name: html.unescape(value) for name, value in re.findall(r'name="(\w+)" value="([^"]*)"', shown)}
    refused = program.post("/impor", data=form | {"tanggal": "nanti"})
    assert (refused.status_code, 'value="nanti"' in refused.text, list_starts(desk)) == (422, True, [])
    program.post("/impor", data=form | {"tanggal": "11/1/2027"})
    assert list_starts(desk) == ["2027-01-11"]


def test_a_copy_proposes_its_dates_from_its_own_start(desk, clock, program):
    begin_purchase(desk)
    desk.fill(1, WHO, {"isian.nota-pesanan.tanggal": "2026-12-07", "isian.kuitansi.tanggal": "2026-12-09"})
    clock[0] = datetime(2027, 1, 11, 9, tzinfo=UTC)
    assert re.search(r'name="tanggal"[^>]* value="11[^"]*2027"', program.get("/baru?seperti=1").text)
    form = {"nama": "Lagi", "seperti": "1", "pagu": "8 juta"}
    assert program.post("/baru", data=form | {"tanggal": "nanti"}).status_code == 422
    assert "11 Januari 2017 tidak dimuat" in program.post("/baru", data=form | {"tanggal": "11/1/2017"}).text
    program.post("/baru", data=form)
    program.post("/baru", data=form | {"tanggal": "1/2/2027"})
    program.post("/api/kasus/1/salinan", json={"nama": "Lagi", "tanggal": "2027-02-06"})
    desk.fill(4, WHO, {"paket.pagu": 8_000_000})
    assert [get_day(reach_order(desk, one), "nota-pesanan") for one in (2, 3, 4)] == [
        "2027-01-11",
        "2027-02-01",
        "2027-02-08",
    ]
    proposed = {one.id: one.usulan for one in desk.package(2).papers}
    assert all(f"isian.{one}.tanggal" in proposed[one] for one in ("nota-pesanan", "bast-pembelian", "kuitansi"))


def test_a_typed_budget_year_moves_the_proposals_or_warns(desk):
    begin_purchase(desk)
    after = desk.fill(1, WHO, {"paket.tahun_anggaran": 2027})
    assert "pesanan dari 28 Desember 2026 ke 4 Januari 2027" in after.warnings[0]
    moved_back, warning = desk.fill(1, WHO, {"paket.tahun_anggaran": 2025}).warnings
    assert "pesanan dari 4 Januari 2027 ke 28 Desember 2026" in moved_back
    assert re.fullmatch("Tahun anggarannya 2025, tetapi .* bertanggal 28 Desember 2026.", warning)


@pytest.mark.parametrize(
    ("values", "named", "unnamed"),
    subset(
        [
            ({"isian.spk.tanggal": "2026-10-26"}, ["hps", "undangan-langsung", "sppbj"], ["spk", "bast"]),
            ({"isian.undangan-langsung.tanggal": "2026-10-05"}, ["hps"], ["undangan-langsung", "sppbj"]),
            ({"isian.hps.tanggal": "2026-10-05"}, [], []),
            ({"isian.spk.tanggal": "2026-10-16"}, [], []),
            ({"isian.kontrak.masa_hari": 45}, [], []),
        ],
        slice(None, None, 2),
    ),
)
def test_only_earlier_papers_that_move_are_named(desk, values, named, unnamed):
    before = begin_spk(desk, {BID: None})
    warning = " ".join(desk.fill(1, WHO, values).to_dict().get("peringatan", ()))
    assert bool(warning) == bool(named)
    assert [one for one in (*named, *unnamed) if f"{before.called(one)} dari" in warning] == named


def test_the_paper_names_the_earlier_papers_that_moved(desk, program):
    begin_spk(desk, {BID: None})
    form = {"tempat": "isian.undangan-langsung.tanggal", "nilai": "5 Oktober 2026", "dulu": ""}
    saved = program.post("/paket/1/naskah/undangan-langsung/isi", data=form, headers={"Accept": "application/json"})
    assert "naskah lain ikut bergeser" in saved.json()["samping"]


def test_the_schedule_page_names_the_earlier_papers_that_moved(desk, program):
    form = {"baris": "kontrak-nasional/6", "kunjungan": 1, "revisi": begin_spk(desk, {BID: None}).revision}
    assert (
        "dari 8 Oktober 2026 ke 16 Oktober 2026"
        in program.post("/paket/1/jadwal", data=form | {"mulai": "26/10/2026"}).text
    )


def upload_spk_date(desk):
    desk.remarks.upload(1, "Sari", "spk.docx", (INPUTS / "draf-tanggal-spk.docx").read_bytes())


def test_accepting_a_later_spk_leaves_the_invitation_before_its_bid(desk):
    begin_spk(desk, {})
    upload_spk_date(desk)
    assert desk.remarks.preview(1) == {}
    desk.remarks.accept(1, WHO, 1)
    days = [get_day(desk.package(1), one) for one in ("undangan-langsung", "sppbj", "spk", "spp")]
    assert days == ["2026-10-08", "2026-10-15", "2026-10-26", "2026-10-26"]


def test_a_remark_says_what_would_move_before_it_is_accepted(desk, program):
    begin_spk(desk, {})
    upload_spk_date(desk)
    revision = desk.fill(1, WHO, {BID: None}).revision
    (warning,) = program.get("/api/kasus/1/catatan").json()["catatan"][0]["peringatan"]
    assert "dari 8 Oktober 2026 ke 16 Oktober 2026" in warning
    assert warning in html.unescape(program.get("/paket/1/tinjauan").text)
    assert (desk.package(1).revision, get_day(desk.package(1), "undangan-langsung")) == (revision, "2026-10-08")
