"""A cursor of PostgreSQL gives a case its rows once, whoever reads it first."""

import pytest

from pbj_rules import InputError, Office

CASE = {"kasus": "pemohon", "sop": "registrasi-penyedia", "tanggal": "2027-03-01"}
QUERY = "SELECT 'PT Contoh' AS nama, '00.111.222.3-735.000' AS npwp, '2026-06-01' AS mulai, '2027-05-31' AS selesai"


def test_a_used_up_cursor_is_refused_and_an_empty_one_is_not(postgresql):
    psycopg = pytest.importorskip("psycopg")
    office = Office.open()
    with psycopg.connect(postgresql.format("postgres")) as connection:
        cursor = connection.execute(QUERY)
        assert len(office.engine.read(CASE | {"daftar_hitam": cursor}).daftar_hitam) == 1
        with pytest.raises(InputError, match="sudah habis dibaca"):
            office.engine.read(CASE | {"daftar_hitam": cursor})

        cursor.execute(QUERY).fetchall()
        with pytest.raises(InputError, match="sudah habis dibaca"):
            office.engine.read(CASE | {"daftar_hitam": cursor})

        cursor.execute(f"{QUERY} WHERE false")
        assert office.engine.read(CASE | {"daftar_hitam": cursor}).daftar_hitam == ()
