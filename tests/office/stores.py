"""What the tests of the store put into it and read from it."""

from datetime import UTC, datetime
from time import sleep

import pytest
from sqlalchemy import MetaData, NullPool, create_engine, select

NOW = datetime(2020, 4, 1, tzinfo=UTC)
CASE = {"kasus": "tender-7", "sop": "prakualifikasi", "tanggal": "2020-04-01"}
PATTERN = {"nomor": {"pola_naskah": {"hps": "000.3/{urut}/HPS/{tahun}"}}}
SPLIT = "stores/split-series.tar.xz"


def poll(ask):
    for _ in range(1200):
        if found := ask():
            return found
        sleep(0.05)
    pytest.fail("never finished")


def read_tables(address):
    tables = MetaData()
    with create_engine(address, poolclass=NullPool).connect() as connection:
        tables.reflect(connection)
        return tables, {one.name: connection.execute(select(one)).mappings().all() for one in tables.sorted_tables}
