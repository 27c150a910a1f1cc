"""Imported rows keep to their own budget year, and exports are read with their own dates and codes."""

from datetime import UTC, date, datetime

import pytest
from attrs import evolve

from pbj_rules import Office
from tests.app.web.admin.imports import run_import
from tests.app.web.admin.previews import TABLES, Preview, list_packages
from tests.app.web.workflow.purchases import FIRST, Screen, row
from tests.app.workflow.money import WHO, purchase
from tests.support.trials import subset

DECEMBER, JANUARY = datetime(2026, 12, 14, 3, tzinfo=UTC), datetime(2027, 1, 4, 3, tzinfo=UTC)
PAPER = "Belanja kertas"
NEXT_YEAR = {"Kode RUP": "73000001", "Tahun Anggaran": "2027"}
SPSE = (TABLES / "spse-bertanggal.csv").read_text("utf-8")
MADE = "2025-09-02 10:15:00"


@pytest.fixture
def desk(desk):
    return evolve(desk, now=lambda: DECEMBER)


def write_plan(more=None):
    cells = {"Nama Paket": PAPER, "Satuan Kerja": "Dinas Kesehatan", "Jenis Pengadaan": "Barang"}
    cells |= {"Metode": "Pengadaan Langsung", "Pagu": "25000000"} | (more or {})
    return f"{';'.join(cells)}\n{';'.join(cells.values())}\n"


def begin_purchase(desk, changes=None):
    """Store a purchase of December that has neither a RUP code nor a typed year."""
    bare = {"paket.kode_rup": None, "paket.tahun_anggaran": None}
    desk.begin(purchase(PAPER, 3_330_000, bare | (changes or {}), day="2026-12-14"), WHO)


def list_budgets(desk):
    return sorted((one.tahun, one.pagu) for one in desk.search().kasus)


# ======== budget years


@pytest.mark.lama
def test_next_years_plan_leaves_a_paid_namesake_alone(desk, program):
    typed = FIRST | {"paket.nama": PAPER, "tempelan": ""} | row("Kertas", "1 dus", "3.330.000")
    before = desk.package(Screen(program).fill(typed).issue()).stored
    preview = Preview(program, write_plan(NEXT_YEAR))
    assert "1 paket baru" in preview.text
    assert not preview.tree.xpath("//button[@value='semua']")
    preview.take()
    assert list_budgets(desk) == [(2026, 3_330_000), (2027, 25_000_000)]
    assert (desk.package(1).stored, list(desk.package(1).pending)) == (before, [])


@pytest.mark.parametrize("take", subset(["baru", "semua"], ["semua"]))
@pytest.mark.parametrize(
    ("columns", "now", "start"),
    [
        pytest.param(NEXT_YEAR, DECEMBER, None, id="year-and-code"),
        pytest.param({"Waktu Pemilihan": "March 2027"}, DECEMBER, None, id="month"),
        pytest.param({"Tahun": "2027", "Waktu Pemilihan": "November 2026"}, DECEMBER, None, id="early-tender"),
        pytest.param({}, DECEMBER, date(2027, 1, 4), id="given-start"),
        pytest.param({}, JANUARY, None, id="today"),
    ],
)
def test_a_row_of_next_year_is_new_once(desk, columns, now, start, take):
    begin_purchase(desk, {"paket.usulan": {"tahun_anggaran": 2026}})
    desk = evolve(desk, now=lambda: now)
    reports = [run_import(desk, write_plan(columns), take, start=start) for _ in range(2)]
    assert [(one["baru"], one["berbeda"], one["sama"]) for one in reports] == [(1, 0, 0), (0, 0, 1)]
    assert list_budgets(desk) == [(2026, 3_330_000), (2027, 25_000_000)]


@pytest.mark.parametrize(
    ("stored", "year"),
    [
        ({}, 2026),
        ({"paket.usulan": {"tahun_anggaran": 2027}}, 2027),
        ({"paket.usulan": {"tahun_anggaran": 2026}, "paket.tahun_anggaran": 2027}, 2027),
    ],
)
def test_a_stored_year_is_typed_else_proposed_else_the_starts(desk, stored, year):
    begin_purchase(desk, stored)
    assert desk.package(1).year == desk.search().kasus[0].tahun == year
    for planned in (2026, 2027):
        assert run_import(desk, write_plan({"Tahun": str(planned)}), "tidak")["berbeda"] == (planned == year)


def test_one_table_may_hold_a_name_in_two_years(desk):
    run_import(desk, "Nama Paket;Pagu;Waktu Pemilihan\nMeja;5000000;Maret 2026\nMeja;5000000;Maret 2027\n")
    assert list_budgets(desk) == [(2026, 5_000_000), (2027, 5_000_000)]


def test_the_start_is_asked_even_if_nothing_is_new(desk, program):
    begin_purchase(desk)
    preview = Preview(program, write_plan())
    assert "0 paket baru" in preview.text
    assert "Kapan paket-paket ini mulai?" in preview.text
    preview.send(tanggal="4/1/2027").take()
    assert list_budgets(desk) == [(2026, 3_330_000), (2027, 25_000_000)]


@pytest.mark.lama
def test_an_update_that_another_start_causes_is_shown_first(desk, program):
    begin_purchase(desk)
    preview = Preview(program, write_plan()).send(tanggal="4/1/2027").send(tanggal="1/12/2026", ambil="semua")
    assert list_budgets(desk) == [(2026, 3_330_000)]
    preview.take("semua")
    assert list_budgets(desk) == [(2026, 25_000_000)]


def test_a_year_in_the_title_counts_as_the_rows(desk):
    begin_purchase(desk)
    run_import(desk, f"Rencana Umum Pengadaan Tahun Anggaran 2027\n\n{write_plan()}")
    assert list_budgets(desk) == [(2026, 3_330_000), (2027, 25_000_000)]


@pytest.mark.parametrize(("method", "changed"), [("Pengadaan Langsung", 0), ("E-Purchasing", 1)])
def test_a_row_that_repeats_the_stored_method_changes_nothing(desk, method, changed):
    begin_purchase(desk)
    report = run_import(desk, write_plan({"Pagu": "3330000", "Metode": method}), "tidak")
    assert report["berbeda"] == sum("memperbarui" in line for line in report["laporan"]) == changed


# ======== SPSE's dates


@pytest.mark.parametrize(
    ("table", "given", "start"),
    [
        pytest.param(SPSE, None, date(2025, 9, 2), id="made"),
        pytest.param(SPSE.replace(MADE, "2025-09-02T10:15:00.000Z"), None, date(2025, 9, 2), id="timestamp"),
        pytest.param(SPSE.replace(MADE, ""), None, date(2025, 9, 8), id="announced"),
        pytest.param(SPSE.replace(MADE, "").replace("nontender", "tender"), None, date(2025, 9, 8), id="tender"),
        pytest.param(SPSE.replace(MADE, "0000-00-00 00:00:00"), None, date(2025, 9, 8), id="unreadable"),
        pytest.param(SPSE.replace(MADE, "2024-11-18"), None, date(2024, 11, 18), id="early"),
        pytest.param(SPSE, date(2025, 2, 3), date(2025, 2, 3), id="given"),
    ],
)
def test_an_export_starts_on_its_own_date_unless_one_is_given(desk, table, given, start):
    run_import(desk, table, start=given)
    assert (desk.package(1).case.tanggal, desk.package(1).year) == (start, 2025)


@pytest.mark.parametrize("heading", ["tgl_buat_paket", "Tanggal Mulai"])
@pytest.mark.parametrize("days", [("9/2/2025 10:15:00", "3/24/2025 08:00:00"), ("45902.4270833333", "45740")], ids=str)
def test_dates_that_a_spreadsheet_rewrote_are_read_by_their_column(desk, program, heading, days):
    Preview(program, f"nama_paket;pagu;{heading}\nPagar;5000000;{days[0]}\nMeja;7000000;{days[1]}\n").take()
    assert [desk.package(number).case.tanggal for number in (1, 2)] == [date(2025, 9, 2), date(2025, 3, 24)]


def test_an_unreadable_date_is_reported_and_refuses_no_row(program):
    preview = Preview(program, "nama_paket;pagu;tgl_buat_paket\nPagar;5000000;belum ada\n")
    assert "1 paket baru dianggap mulai 14 Desember 2026, karena tanggalnya di SPSE tidak terbaca" in preview.text


@pytest.mark.parametrize(("typed", "verdict"), [("", "sesuai"), ("3/2/2025", "tidak-sesuai")])
@pytest.mark.lama
def test_works_of_349_million_are_judged_by_the_law_of_their_start(desk, program, typed, verdict):
    preview = Preview(program, SPSE)
    assert "2 September 2025, menurut tanggalnya di SPSE" in preview.text
    (preview.send(tanggal=typed) if typed else preview).take()
    result = Office(desk.office()).evaluate(desk.package(1).case.to_dict() | {"sop": "penentuan-metode"})
    assert (result.keputusan[0].id, result.keputusan[0].nilai) == ("kesesuaian-metode", verdict)


def test_the_preview_names_the_law_that_the_date_picks(program):
    preview = Preview(program, SPSE)
    assert "Perpres 46/2025 (1 paket)" in preview.text
    assert "Perpres 12/2021 (1 paket)" in preview.send(tanggal="3/2/2025").text


# ======== codes


def test_orders_under_one_rup_code_are_told_apart_by_their_numbers(desk):
    table = "no_paket,kd_rup,nama_paket,nama_satker,pagu\n"
    table += "".join(f"ATK-P2512-{one},61000001,Kertas,Dinas Kesehatan,2000000\n" for one in (101, 102, 101))
    assert [one["baris"] for one in run_import(desk, table)["ditolak"]] == [4]
    assert run_import(desk, table)["sama"] == 2
    assert [one["kode_tender"] for one in list_packages(desk)] == ["ATK-P2512-101", "ATK-P2512-102"]


@pytest.mark.parametrize("table", ["rup", "Kode RUP\tNama Paket\tPagu\n" + "5501\tLemari\t1000000\n" * 2])
def test_a_tick_does_not_repeat_a_rup_code(desk, program, table):
    preview = Preview(program, table).send(baris=["0:2", "0:3"])
    assert "sama dengan baris 2" in preview.text
    preview.take()
    assert len(list_packages(desk)) == 1


@pytest.mark.parametrize(("code", "name", "count"), [("5501", "Meja", 1), ("5501", "Kursi", 1), ("", "Meja", 2)])
def test_a_programs_tick_overrules_only_a_name(desk, code, name, count):
    for _ in range(2):
        run_import(desk, f"Kode RUP;Nama Paket;Pagu\n{code};Meja;1000000\n{code};{name};1000000\n", ticked=[2, 3])
        assert len(list_packages(desk)) == count
