"""The rows of a database go in as its driver gives them, on every route that takes Python values."""

import csv
import sqlite3
import subprocess
import sys
from collections import namedtuple
from contextlib import closing
from itertools import repeat

import pytest
from sqlalchemy import create_engine, text

from pbj_rules import Desk, InputError, Office, with_values
from pbj_rules.cli.init import write_office

OFFICE = Office.open()
FIRM = {"nama": "PT Contoh Meratus", "npwp": "00.111.222.3-735.000"}
SANCTION = {**FIRM, "mulai": "2026-06-01", "selesai": "2027-05-31"}
QUERY = "SELECT " + ", ".join(f"'{value}' AS {column}" for column, value in SANCTION.items())
CASE = {"kasus": "pemohon", "sop": "registrasi-penyedia", "tanggal": "2027-03-01", "penyedia": [FIRM]}
MAY_BE_USED_UP = "mungkin isinya sudah habis dibaca"
DJANGO_HOST = """
import django
from django.conf import settings
from django.db import connection, models
from pbj_rules import Office

settings.configure(DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}})
django.setup()

class Sanction(models.Model):
    nama = models.TextField()
    npwp = models.TextField()
    mulai = models.DateField()
    selesai = models.DateField()

    class Meta:
        app_label = "host"

with connection.schema_editor() as editor:
    editor.create_model(Sanction)
Sanction.objects.create(nama="PT Meratus", npwp="00.111.222.3-735.000", mulai="2026-06-01", selesai="2027-05-31")
firms = Sanction.objects.values("nama", "npwp")
sanctions = Sanction.objects.values("nama", "npwp", "mulai", "selesai")
case = {"tanggal": "2027-03-01", "penyedia": firms, "daftar_hitam": sanctions}
print(Office.open().decide("daftar-hitam", case).nilai)
"""


@pytest.fixture
def database():
    with closing(sqlite3.connect(":memory:")) as connection:
        connection.row_factory = sqlite3.Row
        yield connection


@pytest.fixture(
    params=["rows", "tuple of rows", "cursor", "plain cursor", "generator", "named tuples", "SQLAlchemy", "mappings"]
)
def sanctions(request, database):
    plain = database.cursor()
    plain.row_factory = None
    engine = create_engine("sqlite://")
    with engine.connect() as connection:
        yield {
            "rows": database.execute(QUERY).fetchall(),
            "tuple of rows": tuple(database.execute(QUERY)),
            "cursor": database.execute(QUERY),
            "plain cursor": plain.execute(QUERY),
            "generator": (entry for entry in [SANCTION]),
            "named tuples": [namedtuple("Entry", SANCTION)(**SANCTION)],
            "SQLAlchemy": connection.execute(text(QUERY)),
            "mappings": connection.execute(text(QUERY)).mappings(),
        }[request.param]
    engine.dispose()


def test_a_case_takes_them(sanctions):
    assert OFFICE.engine.read(CASE | {"daftar_hitam": sanctions}) == OFFICE.engine.read(
        CASE | {"daftar_hitam": [SANCTION]}
    )


def test_a_lone_decision_takes_them(sanctions):
    assert OFFICE.decide("daftar-hitam", CASE | {"daftar_hitam": sanctions}).nilai == "masuk"


def test_an_offices_blacklist_takes_them(sanctions):
    assert Office.open(blacklist=sanctions).decide("daftar-hitam", CASE).nilai == "masuk"


def test_a_value_that_is_set_takes_them(sanctions):
    case = with_values(CASE, {"daftar_hitam": sanctions})
    assert list(case["daftar_hitam"]) == [SANCTION]


def test_a_case_that_is_edited_takes_them(sanctions):
    case = with_values(CASE | {"daftar_hitam": sanctions}, {"daftar_hitam[1].nomor_sk": "7/2026"})
    assert case["daftar_hitam"] == [SANCTION | {"nomor_sk": "7/2026"}]


def test_a_stored_package_takes_them(database, tmp_path):
    write_office(tmp_path / "kantor")
    desk = Desk.open(tmp_path / "kantor")
    row = database.execute("SELECT 'pemohon' AS kasus, 'registrasi-penyedia' AS sop, '2027-03-01' AS tanggal")
    package = desk.begin(row.fetchone(), "Staf")

    filled = desk.fill(package.id, "Staf", {"penyedia": [FIRM], "daftar_hitam": database.execute(QUERY)}, key="isi-1")

    assert filled.result.get_decision("daftar-hitam").nilai == "masuk"


def test_a_row_may_be_a_part_of_a_case(database):
    package = database.execute("SELECT 'barang' AS jenis, 120000000000 AS pagu, NULL AS hps").fetchone()
    assert OFFICE.decide("penetap-pemenang", {"tanggal": "2027-03-01", "paket": package}).nilai == "pa-kpa"


def test_a_query_of_django_is_a_list():
    host = subprocess.run([sys.executable, "-c", DJANGO_HOST], capture_output=True, text=True, check=False)
    assert (host.stdout.strip(), host.stderr) == ("masuk", "")


def find_problem(sanctions):
    with pytest.raises(InputError) as refusal:
        OFFICE.engine.read(CASE | {"daftar_hitam": sanctions})
    (problem,) = refusal.value.problems
    return problem.kode, problem.path


def test_a_column_that_a_join_gives_twice_is_refused(database):
    assert find_problem(database.execute(f"{QUERY}, 'CV Lain' AS nama")) == ("kolom-ganda", "daftar_hitam[1]")


def test_an_endless_generator_is_refused():
    assert find_problem(repeat(SANCTION)) == ("isi-terlalu-banyak", "daftar_hitam")


def test_a_generator_that_was_used_up_clears_nobody():
    sanctions = (entry for entry in [SANCTION])
    OFFICE.engine.read(CASE | {"daftar_hitam": sanctions})
    assert find_problem(sanctions) == ("jenis-tidak-dipakai", "daftar_hitam")


def test_a_cursor_that_a_refused_call_used_up_clears_nobody(database):
    cursor = database.execute(QUERY)
    with pytest.raises(InputError, match="tanggal"):
        OFFICE.engine.read(CASE | {"tanggal": "31 Februari 2027", "daftar_hitam": cursor})
    assert find_problem(cursor) == ("jenis-tidak-dipakai", "daftar_hitam")


@pytest.fixture(params=["map", "filter", "iterator", "CSV", "suspended generator", "cursor", "SQLAlchemy", "mappings"])
def used_up(request, database):
    engine = create_engine("sqlite://")
    with engine.connect() as connection:
        rows = {
            "map": map(dict, [FIRM]),
            "filter": filter(None, [FIRM]),
            "iterator": iter([FIRM]),
            "CSV": csv.DictReader(["nama", "PT Contoh Meratus"]),
            "suspended generator": (firm for firm in [FIRM]),
            "cursor": database.execute(QUERY),
            "SQLAlchemy": connection.execute(text(QUERY)),
            "mappings": connection.execute(text(QUERY)).mappings(),
        }[request.param]
        next(rows)
        yield rows
    engine.dispose()


ROUTES = {
    "bidders": lambda rows: OFFICE.engine.read(CASE | {"penyedia": rows}),
    "a paper's table": lambda rows: OFFICE.engine.read(CASE | {"isian": {"hps": {"rincian": rows}}}),
    "a lone decision": lambda rows: OFFICE.decide("daftar-hitam", CASE | {"daftar_hitam": rows}),
    "a value that is set": lambda rows: with_values(CASE, {"penyedia": rows}),
    "an office's blacklist": lambda rows: Office.open(blacklist=rows),
}


@pytest.mark.parametrize("route", ROUTES)
def test_rows_that_may_have_been_read_warn_once_at_the_hosts_line(used_up, route):
    with pytest.warns(UserWarning, match=MAY_BE_USED_UP) as caught:
        ROUTES[route](used_up)
    assert [warning.filename for warning in caught] == [__file__]


def test_a_stored_package_warns_of_rows_that_may_have_been_read(tmp_path):
    write_office(tmp_path / "kantor")
    desk = Desk.open(tmp_path / "kantor")
    firms = map(dict, [FIRM])
    package = desk.begin(CASE | {"penyedia": firms}, "Staf")
    with pytest.warns(UserWarning, match=MAY_BE_USED_UP):
        desk.begin(CASE | {"kasus": "kedua", "penyedia": firms}, "Staf")
    with pytest.warns(UserWarning, match=MAY_BE_USED_UP):
        desk.fill(package.id, "Staf", {"penyedia": firms})


@pytest.mark.filterwarnings("error")
def test_rows_that_are_certainly_none_do_not_warn():
    unread = (firm for firm in [])
    for rows in ([], (), {}.values(), unread):
        assert OFFICE.engine.read(CASE | {"penyedia": rows}).penyedia == ()


def test_a_cursor_is_read_again_after_another_query(database):
    cursor = database.cursor()
    assert len(OFFICE.engine.read(CASE | {"daftar_hitam": cursor.execute(QUERY)}).daftar_hitam) == 1
    with pytest.warns(UserWarning, match=MAY_BE_USED_UP):
        assert OFFICE.engine.read(CASE | {"daftar_hitam": cursor.execute(f"{QUERY} WHERE 0")}).daftar_hitam == ()
    assert len(OFFICE.engine.read(CASE | {"daftar_hitam": cursor.execute(QUERY)}).daftar_hitam) == 1


@pytest.mark.parametrize(
    ("values", "remedy"),
    [
        ({"penyedia": [FIRM | {"harga": 1}]}, "tulis `harga` di bawah `penawaran`"),
        ({"penyedia": [FIRM | {"penawaran.harga": 1}]}, "tulis `harga` di bawah `penawaran`"),
        ({"paket.pagu": 1}, "tulis `pagu` di bawah `paket`"),
    ],
)
def test_a_flat_column_is_told_where_it_belongs(values, remedy):
    with pytest.raises(InputError) as refusal:
        OFFICE.engine.read(CASE | values)
    assert [problem.remedy for problem in refusal.value.problems] == [remedy]


def test_a_set_is_still_refused_because_it_has_no_order():
    assert find_problem({"PT Contoh Meratus"}) == ("jenis-tidak-dipakai", "daftar_hitam")
