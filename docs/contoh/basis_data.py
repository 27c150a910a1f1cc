"""Basis data yang sudah dimiliki aplikasi: berkas kasus, buku agenda surat, dan naskah yang sudah terbit."""

import json
import os
import sqlite3
from collections.abc import Iterable, Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

from pbj_rules import Paper
from pbj_rules.documents import Letter, NumberFunction

DATA = Path(os.environ.get("DATA", "."))
WAIT_SECONDS = 30  # another request holds the lock while it renders
TABLES = (
    "CREATE TABLE IF NOT EXISTS kasus (kantor, nama, isi, PRIMARY KEY (kantor, nama))",
    """CREATE TABLE IF NOT EXISTS surat (kop, naskah, tahun, nomor, kantor, kasus, ke, koreksi,
       PRIMARY KEY (kop, naskah, tahun, nomor), UNIQUE (kantor, kasus, naskah, ke, koreksi))""",
    "CREATE TABLE IF NOT EXISTS terbit (kantor, kasus, rekaman)",
    "CREATE INDEX IF NOT EXISTS terbit_kasus ON terbit (kantor, kasus)",
)


class NotStoredError(Exception):
    """No case of this name."""


@contextmanager
def transaction() -> Iterator[sqlite3.Connection]:
    """Lock the database, and so the case. An exception rolls back numbers and records together."""
    with closing(sqlite3.connect(DATA / "aplikasi.sqlite", timeout=WAIT_SECONDS)) as database, database:
        for table in TABLES:
            database.execute(table)
        database.execute("BEGIN IMMEDIATE")
        yield database


def load(database: sqlite3.Connection, office: str, name: str) -> dict[str, Any]:
    found = database.execute("SELECT isi FROM kasus WHERE kantor = ? AND nama = ?", (office, name)).fetchone()
    if not found:
        raise NotStoredError(name)
    file: dict[str, Any] = json.loads(found[0])
    return file


def save(database: sqlite3.Connection, office: str, name: str, file: dict[str, Any]) -> None:
    database.execute("REPLACE INTO kasus VALUES (?, ?, ?)", (office, name, json.dumps(file)))


def load_records(database: sqlite3.Connection, office: str, name: str) -> list[str]:
    rows = database.execute("SELECT rekaman FROM terbit WHERE kantor = ? AND kasus = ?", (office, name))
    return [record for (record,) in rows]


def save_records(database: sqlite3.Connection, office: str, name: str, papers: Iterable[Paper]) -> None:
    for paper in papers:
        if paper.record:  # empty if it was issued before
            database.execute("INSERT INTO terbit VALUES (?, ?, ?)", (office, name, paper.record))


def register(database: sqlite3.Connection, office: str) -> NumberFunction:
    """Gives an office's papers their numbers: that which a paper has, else the next of its series, if it may be new."""

    def number(letter: Letter, new: bool) -> str | None:
        paper = (office, letter.case, letter.production, letter.corrects)
        same = "SELECT nomor FROM surat WHERE naskah = ? AND kantor = ? AND kasus = ? AND ke = ? AND koreksi = ?"
        found = database.execute(same, (letter.paper, *paper)).fetchone()
        if not found and new:
            series = (letter.series or office, letter.paper, letter.day.year)
            last = "SELECT coalesce(max(nomor), 0) FROM surat WHERE kop = ? AND naskah = ? AND tahun = ?"
            found = (database.execute(last, series).fetchone()[0] + 1,)
            database.execute("INSERT INTO surat VALUES (?, ?, ?, ?, ?, ?, ?, ?)", (*series, *found, *paper))
        return str(found[0]) if found else None

    return number
