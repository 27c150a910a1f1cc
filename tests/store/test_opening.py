"""What a store is made in, what is refused in its place, and registers of earlier versions."""

from __future__ import annotations

import shutil
import sqlite3
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path
from threading import Barrier

import pytest
from attrs import evolve
from sqlalchemy import NullPool, create_engine, text

from pbj_rules import Case
from pbj_rules.documents.papers.letters import Package
from pbj_rules.errors import InputError
from pbj_rules.runtime.resources import samples_directory
from pbj_rules.store import Store, opening
from tests.store.letters import letter, numbers_in, take

# Made by pbj-rules as it was: the second was killed before it could say that the papers of `jalan` were written.
REGISTERS = Path(__file__).parents[1] / "support/old_stores"
NOW = datetime(2020, 4, 1, 9, 30, tzinfo=UTC)


def execute(store: Store, statement: str) -> None:
    """What somebody does to a database without us."""
    with create_engine(store.address, poolclass=NullPool).begin() as connection:
        connection.execute(text(statement))


@pytest.mark.parametrize("version", [1, 2])
def test_a_register_of_an_earlier_version_goes_on(version: int, tmp_path: Path) -> None:
    shutil.copy(REGISTERS / f"register-{version}.sqlite", tmp_path / "berkas.sqlite")
    store = Store(tmp_path / "berkas.sqlite")
    before = [
        ("akun", "surat-info-akun", 1),
        ("gedung", "adendum", 1),
        ("gedung", "bapp", 1),
        ("gedung", "bapp", 2),
        ("jalan", "bapp", 3),
        ("jalan", "bapp", 1),
    ]
    assert numbers_in(store) == before
    abouts = {given.letter.case: given.letter.package for given in store.numbers()}
    assert abouts["gedung"] == (Package("23456789", "Gedung") if version == 2 else Package())
    assert take(store, letter("baru"), letter("jalan"), letter("jalan", year=2021)) == ["4", "3", "1"]


def make_earlier(store: Store, version: int) -> None:
    script = (REGISTERS / f"berkas-{version}.sql").read_text(encoding="utf-8")
    if not store.is_file:
        script = script.replace("id INTEGER", "id SERIAL").replace("BLOB", "BYTEA")
    for statement in script.split(";"):
        execute(store, statement)


def test_a_store_from_before_papers_were_kept_goes_on(store: Store) -> None:
    make_earlier(store, 3)
    before = [("jalan", "adendum", 1), ("gedung", "bapp", 1), ("gedung", "bapp", 2), ("jalan", "bapp", 3)]
    assert numbers_in(store) == before
    assert store.issued() == ()
    correction = evolve(letter("jalan"), corrects="027/3/BAPP/PBJ/IV/2020")
    assert take(store, letter("baru"), letter("jalan"), correction) == ["4", "3", "5"]


def test_a_store_from_before_people_worked_in_it_goes_on(store: Store) -> None:
    make_earlier(store, 4)
    (paper,) = store.issued()
    assert (paper.number, paper.letter.case) == ("027/1/BAPP/PBJ/IV/2020", "gedung")
    assert store.contents([paper]) == (b"naskah",)
    case = Case(kasus="gedung", sop="tender-seleksi", tanggal=NOW.date(), paket={"kode_rup": "1", "nama": "Gedung"})
    with store.writing() as kept:
        begun = kept.cases.begin(case, "Budi Contoh", NOW)
        assert kept.numbers.issued_in(begun.id) == (paper,)


def test_a_register_of_an_earlier_version_with_a_damaged_day_is_refused_and_kept(tmp_path: Path) -> None:
    file = tmp_path / "berkas.sqlite"
    shutil.copy(REGISTERS / "register-2.sqlite", file)
    with closing(sqlite3.connect(file)) as damaged:
        damaged.execute("UPDATE nomor SET tanggal = '2020-13-01' WHERE urut = 3")
        damaged.commit()
    before = file.read_bytes()
    with pytest.raises(InputError, match="bukan buku register nomor, atau rusak"):
        take(Store(file), letter())
    assert file.read_bytes() == before


def test_a_store_with_a_damaged_day_is_refused_in_words(tmp_path: Path) -> None:
    store = Store(tmp_path / "berkas.sqlite")
    take(store, letter())
    execute(store, "UPDATE nomor SET tanggal = '2020-13-01'")
    with pytest.raises(InputError, match="bukan buku register nomor, atau rusak"):
        store.numbers()


def test_a_file_that_is_no_database_is_refused_and_kept(tmp_path: Path) -> None:
    file = tmp_path / "catatan.txt"
    file.write_bytes(b"ini catatan, bukan register\n" * 100)
    before = file.read_bytes()
    with pytest.raises(InputError, match=r"catatan\.txt: ini bukan buku register nomor, atau rusak"):
        take(Store(file), letter())
    assert file.read_bytes() == before


def test_the_database_of_another_program_is_refused_and_kept(store: Store) -> None:
    execute(store, "CREATE TABLE nomor (urut INTEGER)")
    for use in (lambda: take(store, letter()), store.numbers):
        with pytest.raises(InputError, match="bukan buku register nomor"):
            use()
    execute(store, "INSERT INTO nomor (urut) VALUES (1)")
    execute(store, "CREATE TABLE kasus (urut INTEGER)")


def test_a_store_of_a_later_version_is_refused(store: Store) -> None:
    take(store, letter())
    execute(store, "UPDATE pbj_rules SET versi = 1000")
    with pytest.raises(InputError, match="Perbarui pbj-rules"):
        take(store, letter())


@pytest.mark.parametrize("name", ["", "tiada/berkas.sqlite"])
def test_a_place_where_no_file_can_be_is_refused(name: str, tmp_path: Path) -> None:
    with pytest.raises(InputError, match="tidak dapat dibuka"):
        take(Store(tmp_path / name), letter())


def test_names_that_sqlite_keeps_in_memory_are_files_too(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    assert [take(Store(":memory:"), letter(case)) for case in "ab"] == [["1"], ["2"]]
    with pytest.raises(InputError, match="tidak dapat dibuka"):
        take(Store(""), letter())


def test_a_store_not_yet_made_is_empty_and_a_file_stays_unmade(store: Store, tmp_path: Path) -> None:
    assert store.numbers() == ()
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize("address", ["mysql://kantor/nomor", "://", "postgresql://kantor:bukan-port/nomor"])
def test_an_address_of_no_database_that_we_know_is_refused(address: str) -> None:
    with pytest.raises(InputError, match="alamat database ini tidak dikenal"):
        Store(address)


def test_a_server_that_does_not_answer_is_named_without_its_password(tmp_path: Path) -> None:
    with pytest.raises(InputError, match="buku register nomor tidak dapat dipakai") as refused:
        take(Store(f"postgresql://pbj:rahasia@/nomor?host={tmp_path}"), letter())
    assert "rahasia" not in str(refused.value)


def test_drafts_need_no_database(tmp_path: Path) -> None:
    """It takes as long to import as a paper to make."""
    case = samples_directory() / "prakualifikasi" / "gagal-hanya-dua-yang-lulus.yaml"
    program = (
        "import sys; from pbj_rules.cli.main import main; main(sys.argv[1:]); sys.exit('sqlalchemy' in sys.modules)"
    )
    command = [sys.executable, "-c", program, "run", str(case), "--out", str(tmp_path / "keluaran")]
    assert subprocess.run(command, stdout=subprocess.DEVNULL, check=False).returncode == 0
    assert list((tmp_path / "keluaran").iterdir())


def test_threads_that_open_a_store_together_share_one_engine(tmp_path, monkeypatch):
    """A second engine would exceed the limit on connections, and never close those in its pool."""
    both, create = Barrier(2, timeout=10), opening.create_engine
    monkeypatch.setattr(opening, "create_engine", lambda *given, **named: (both.wait(), create(*given, **named))[1])
    store = Store(tmp_path / "berkas.sqlite")
    with ThreadPoolExecutor(2) as threads:
        first, second = threads.map(lambda _: opening._get_engine(store, to_write=False, immutable=False), "ab")
    assert first is second
