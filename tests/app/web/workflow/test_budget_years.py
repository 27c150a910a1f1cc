"""The page shows a package's budget year, asks for it, and sums one year at a time."""

from datetime import UTC, date, datetime

import pytest
from attrs import evolve

from pbj_rules import with_values
from tests.app.web.pages import words_of
from tests.app.web.workflow.purchases import Screen
from tests.app.workflow.cases import load_tender
from tests.app.workflow.money import WHO

NOW = datetime(2026, 12, 14, 3, tzinfo=UTC)
NEW = {"nama": "Ambulans baru", "jenis": "barang", "pagu": "100 juta", "perangkat_daerah": "Dinas Kesehatan"}
SOURCES, REQUEST = "isian.hps.sumber_data", "isian.permohonan-pemilihan"


@pytest.fixture
def desk(desk):
    return evolve(desk, now=lambda: NOW)


def plan(desk, year, budget):
    about = NEW | {"nama": "Kertas", "metode": "pengadaan-langsung", "pagu": budget, "tahun_anggaran": year}
    desk.begin({"kasus": f"kertas-{year}", "sop": "proses-utama", "tanggal": "2026-12-01", "paket": about}, WHO)


def read(client, address):
    return words_of(client.get(address).raise_for_status().text, "main")


@pytest.mark.parametrize(
    ("typed", "year"), [({}, 2026), ({"tanggal": "11/1/2027"}, 2027), ({"tahun_anggaran": "2027"}, 2027)]
)
def test_a_new_package_is_asked_its_year_and_shows_it(desk, program, typed, year):
    assert 'name="tahun_anggaran"' in program.get("/baru").text
    assert f"Tahun Anggaran {year}" in words_of(program.post("/baru", data=NEW | typed).text, "main")
    assert [one.tahun for one in desk.search().kasus] == [year]


@pytest.mark.parametrize("typed", ["27", "2026/2027", "depan"])
@pytest.mark.lama
def test_a_wrong_year_is_refused_at_its_input(desk, program, typed):
    answer = program.post("/baru", data=NEW | {"tahun_anggaran": typed})
    assert answer.status_code == 422
    assert words_of(answer.text, "tahun_anggaran-salah")
    assert not desk.packages()


@pytest.mark.parametrize("address", ["/", "/ringkasan"])
def test_the_page_sums_one_year(desk, program, address):
    plan(desk, 2027, 25_000_000)
    assert "1 paket, pagu Rp25.000.000,00" in read(program, address)  # this year has none yet
    plan(desk, 2026, 10_000_000)
    for query, year, total in (("", 2026, "Rp10.000.000,00"), ("?tahun=2027", 2027, "Rp25.000.000,00")):
        text = read(program, address + query)
        assert f"Tahun Anggaran {year}" in text
        assert f"1 paket, pagu {total}" in text


@pytest.mark.lama
def test_a_program_still_gets_all_years(desk, program):
    plan(desk, 2026, 10_000_000)
    plan(desk, 2027, 25_000_000)
    assert len(program.get("/api/kasus").json()["kasus"]) == 2
    assert program.get("/api/ringkasan").json()["jumlah"]["pagu"] == 35_000_000


@pytest.mark.lama
def test_plan_lines_of_one_name_are_offered_with_their_years(desk, program):
    plan(desk, 2026, 10_000_000)
    plan(desk, 2027, 10_000_000)
    screen = Screen(program).fill({"paket.perangkat_daerah": "Dinas Kesehatan"})
    offered = {one.get("value"): one.text for one in screen.tree.xpath("//select[@name='rencana']/option")}
    assert "2026" in offered["1"]
    assert "2027" in offered["2"]


# ======== copies


def begin_earlier(desk, changes=None):
    values = {"paket.tahun_anggaran": 2026, "paket.sumber_dana": "APBD Tahun Anggaran 2026"}
    values[SOURCES] = [{"uraian": "Harga pasar September 2026"}, {"uraian": "Katalog elektronik"}]
    values[REQUEST] = {"rka_dpa": "RKA 2026", "waktu_penggunaan": "Mei 2026"}
    return desk.begin(with_values(load_tender(), values | (changes or {})), WHO).id


@pytest.mark.parametrize("typed", [{"tanggal": "6/1/2027"}, {"tahun_anggaran": "2027"}], ids=str)
def test_a_copy_for_a_new_year_leaves_the_old_years_dates_behind(desk, program, typed):
    program.post("/baru", data=NEW | typed | {"seperti": begin_earlier(desk)}).raise_for_status()
    copy = desk.package(2)
    assert (copy.year, copy.case.paket["sumber_dana"]) == (2027, "APBD Tahun Anggaran 2027")
    assert copy.stored.file["isian"]["hps"]["sumber_data"] == [{"uraian": "Katalog elektronik"}]
    assert "Mei 2026" not in str(copy.stored.file)


@pytest.mark.lama
def test_a_copy_within_the_year_keeps_its_months(desk):
    copy = desk.copy(begin_earlier(desk), WHO, "Ambulans lagi", date(2026, 12, 14))
    assert "Harga pasar September 2026" in str(copy.stored.file)


def test_a_copy_names_the_old_year_only_in_a_laws_title(desk):
    law = "Peraturan Bupati Nomor 3 Tahun 2026"
    texts = ["Survei Triwulan III 2026", "Harga pasar Sept. 2026", "Survei 2026-09-14", "Survei harga tahun 2026", law]
    changes = {SOURCES: [{"uraian": one} for one in texts], "paket.sumber_dana": "DAK Fisik 2026"}
    copied = str(desk.copy(begin_earlier(desk, changes), WHO, "Ambulans lagi", date(2027, 1, 6)).stored.file)
    assert [one for one in (*texts, "RKA 2026", "DAK Fisik 2026") if one in copied] == [law]
