"""A backup holds the whole office, and neither it nor a restore reports a false success."""

import json
import shutil
import sqlite3
import tracemalloc
from contextlib import closing
from hashlib import sha256
from pathlib import Path

import pytest
from sqlalchemy import JSON, Column, Integer, LargeBinary, Table, select

from pbj_rules import Desk, InputError, Office, OfficeError, back_up, restore
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.office.layout import UNFINISHED
from pbj_rules.office.location import remember_store
from pbj_rules.office.model import get_parts
from pbj_rules.store import Store
from pbj_rules.store.tables import TABLES
from tests.store.letters import letter, numbers_in, take, unnumbered
from tests.support.answering import issue_answering, refuse

OWN = (
    *("profil.yaml", "daftar-hitam.json", "definisi.yaml", "impor.yaml", "isian.yaml", "dasar.json", "wewenang.yaml"),
    *("naskah/dinas/surat é.docx", "blok/tanda_tangan(pejabat).docx", "isian/bapp.yaml", "aturan/naskah.txt"),
    "naskah/bapp.docx.lama-1",
)


@pytest.fixture(scope="module")
def original(tmp_path_factory):
    """The folder of an office that has given one number."""
    folder = tmp_path_factory.mktemp("asli") / "k"
    write_office(folder)
    take(Office.open(folder).store, letter("pertama"))
    return folder


@pytest.fixture(autouse=True)
def _office(original, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    shutil.copytree(original, "k")


def write(name, content):
    Path(name).parent.mkdir(parents=True, exist_ok=True)
    Path(name).write_bytes(content)


def read_files(folder):
    files = (file for file in Path(folder).rglob("*") if file.is_file() and file.stem not in ("berkas", "simpanan"))
    return {file.relative_to(folder): file.read_bytes() for file in files}


def execute(statement, *values):
    with closing(sqlite3.connect("b")) as database, database:
        database.execute(statement, values)


@pytest.mark.parametrize("initialised", [False, True])
def test_office_files_come_back(initialised):
    office = Office.open("k")
    for name in OWN:
        write(f"k/{name}", name.encode())
    shutil.copy("k/logo.png", "k/lambang")
    expected = read_files("k")
    for stray in (".env", "compose.yaml", "naskah/simpanan.json"):
        write(f"k/{stray}", b"sandi-rahasia")
    saved = back_up(office, "b")
    assert "compose.yaml" in saved.notes[0]
    assert b"sandi-rahasia" not in Path("b").read_bytes()
    if initialised:
        write_office(Path("baru"))
    assert str(restore("b", "baru")) == str(saved)
    assert read_files("baru") == expected


def test_office_remembers_its_store_and_a_backup_does_not(address, capsys):
    address += "&password=sandi-rahasia" if "://" in address else ""
    assert main(["backup", "a", "--kantor", "k"]) == 0
    assert main(["restore", "a", "--kantor", "k", "--database", address]) == 0
    assert take(Store(address), letter("kedua")) + take(Office.open("k").store, letter("ketiga")) == ["2", "3"]
    assert main(["backup", "b", "--kantor", "k"]) == 0
    assert main(["restore", "b", "--kantor", "baru"]) == 0
    printed = "".join(capsys.readouterr())
    assert printed.count("3 nomor") == 2
    assert b"sandi-rahasia" not in printed.encode() + Path("b").read_bytes()
    assert "://" not in address or Path("k/simpanan.json").stat().st_mode & 0o077 == 0
    Path("baru").rename("pindah")
    assert take(Office.open("pindah").store, letter("keempat")) == ["4"]
    assert len(Store(address).numbers()) == 3


def test_switching_to_an_emptier_store_is_refused():
    Store("lain").create()
    (problem,) = refuse(lambda: remember_store(Path("k"), Store("lain")))
    assert problem.kode == "simpanan-tertinggal"
    assert take(Office.open("k").store, letter("kedua")) == ["2"]


def test_a_store_that_was_left_behind_gives_no_number(address):
    def issue(case):
        return Office.open("k").render(case, only=["bapp"], final=True)

    case = unnumbered("tender", "paket-1")
    assert main(["backup", "a", "--kantor", "k"]) == 0
    assert main(["restore", "a", "--kantor", "k", "--database", address]) == 0
    Path("k/simpanan.json").unlink()
    with pytest.raises(OfficeError) as refused:
        issue(case)
    assert [problem.kode for problem in refused.value.problems] == ["simpanan-sudah-pindah"]
    assert numbers_in(Office.open("k").store) == [("pertama", "bapp", 1)]

    assert main(["backup", "b", "--kantor", "k"]) == 0  # the way back, if the new store is lost
    assert main(["restore", "b", "--kantor", "k", "--database", "ketiga.sqlite"]) == 0
    (paper,) = issue_answering(case, issue)
    assert paper.nomor.startswith("027/2/")


@pytest.mark.parametrize("content", [b"", b"[]", b'{"alamat": 1}', b'{"alamat": "postgresql://a:rahasia@'])
def test_unreadable_location_does_not_fall_back_to_the_old_file(content):
    write("k/simpanan.json", content)
    with pytest.raises(InputError, match="alamat simpanan kantor tidak terbaca"):
        back_up(Office.open("k"), "b")


def test_reading_creates_no_store(address):
    with Store(address).reading() as kept:
        assert kept.cases.all() == ()
    assert main(["backup", "b", "--database", address]) == 2
    assert not Store(address).exists()
    assert list(Path().iterdir()) == [Path("k")]


def test_lost_store_is_restored_without_overwriting_edits():
    remember_store(Path("k"), Office.open("k").store)
    back_up(Office.open("k"), "b")
    Path("k/berkas.sqlite").unlink()
    with pytest.raises(InputError, match="tidak ditemukan"):
        take(Office.open("k").store, letter("kedua"))
    old = Path("k/profil.yaml").read_bytes()
    edited = old + b"# baru\n"
    write("k/profil.yaml", edited)
    assert "profil.yaml" in restore("b", "k").notes[0]
    assert (Path("k/profil.yaml").read_bytes(), Path("k/dari-cadangan/profil.yaml").read_bytes()) == (edited, old)
    assert take(Office.open("k").store, letter("kedua")) == ["2"]


DAMAGE = {
    "empty": lambda _: write("b", b""),
    "text": lambda _: write("b", b"catatan" * 100),
    "truncated": lambda whole: write("b", whole[:-5000]),
    "file": lambda whole: write("b", whole.replace(b"Paringin", b"Paringan")),
    "value": lambda _: execute("UPDATE nomor SET urut = 7"),
    "row": lambda _: execute("DELETE FROM nomor"),
    "table": lambda _: execute("DROP TABLE cadangan_berkas"),
}


@pytest.mark.parametrize("damage", DAMAGE)
def test_damaged_backup_is_refused_and_left_alone(damage):
    back_up(Office.open("k"), "b")
    DAMAGE[damage](Path("b").read_bytes())
    before = Path("b").read_bytes()
    with pytest.raises(InputError) as refused:
        restore("b", "baru")
    assert refused.value.problems[0].kode == "cadangan-rusak"
    assert (Path("b").read_bytes(), [one.name for one in Path("baru").iterdir()]) == (before, [UNFINISHED])


def test_restore_stays_inside_the_folder(tmp_path):
    back_up(Office.open("k"), "b")
    for folder in ("luar", "baru"):
        Path(folder).mkdir()
    Path("baru/naskah").symlink_to("../luar")
    with pytest.raises(InputError, match="ke luar folder"):
        restore("b", "baru")
    execute("DROP TABLE cadangan_sidik")
    for name in ("../luar/a.png", "blok/../../luar/a.png", f"{tmp_path}/luar/a.png", "a\\b.png", "simpanan.json"):
        execute("DELETE FROM cadangan_berkas")
        execute("INSERT INTO cadangan_berkas VALUES (?, ?, ?)", name, b"\x89PNG", sha256(b"\x89PNG").hexdigest())
        with pytest.raises(InputError, match="bukan berkas kantor"):
            restore("b", "baru")
    assert not any(Path("luar").iterdir())


def test_backup_is_a_working_store():
    back_up(Office.open("k"), "b")
    assert take(Store("b"), letter("kedua")) == ["2"]
    assert restore("b", "baru").counts["nomor"] == 2


@pytest.mark.parametrize("old", ["support/old_stores/register-2.sqlite", "releases/0be4d61/kantor/berkas.sqlite"])
def test_earlier_backup_restores_and_stays_unchanged(old, address):
    original = (Path(__file__).parents[1] / old).read_bytes()
    write("lama", original)
    assert "tidak memuat profil" in restore("lama", "baru", address).notes[0]
    back_up(Office.open(register="lama"), "b")
    assert Path("lama").read_bytes() == original
    assert Store("b").needs_migration()  # so its own release can restore it
    before, after = Store("lama"), Office.open("baru").store
    assert sorted(numbers_in(after)) == sorted(numbers_in(before)) == sorted(numbers_in(Store("b"))) != []
    assert after.contents(after.issued()) == before.contents(before.issued())


def test_earlier_backup_with_a_damaged_paper_is_refused():
    shutil.copy(Path(__file__).parents[1] / "releases/0be4d61/kantor/berkas.sqlite", "b")
    execute("UPDATE terbit SET isi = substr(isi, 1, 3000) WHERE id = 1")
    with pytest.raises(InputError, match=r"naskah terbit .* rusak"):
        restore("b", "baru")


def test_run_remembers_a_database_but_not_another_file(address):
    write("kasus.json", json.dumps(unnumbered("tender", "paket-1"), default=str).encode())
    arguments = ["kasus.json", "--final", "--only", "bapp", "--out", "o", "--kantor", "k", "--register", address]
    if "://" in address:
        assert main(["run", *arguments]) == 2  # it lacks the office's number
        Path("k/berkas.sqlite").unlink()
    assert main(["run", *arguments]) == 0
    assert (Office.open("k").store.name == Store(address).name) == ("://" in address)


def test_new_table_is_copied_without_loading_it_whole(address, request):
    columns = Column("id", Integer, primary_key=True), Column("isi", LargeBinary), Column("data", JSON)
    table = Table("uji", TABLES, *columns)
    request.addfinalizer(lambda: TABLES.remove(table))
    with Store(address).writing() as kept:
        kept.connection.execute(table.insert(), [{"isi": bytes(500_000)}] * 40)
    office = Office.open(register=address)
    assert office.profile  # loaded now, so that only the copying is measured
    tracemalloc.start()
    request.addfinalizer(tracemalloc.stop)
    back_up(office, "b")
    restore("b", "baru")
    assert tracemalloc.get_traced_memory()[1] < 10_000_000
    with Office.open("baru").store.reading() as kept:
        assert kept.connection.scalars(select(table.c.isi).where(table.c.data.is_(None))).all() == [bytes(500_000)] * 40


def test_sql_ascii_database(postgresql):
    import psycopg

    with psycopg.connect(postgresql.format("postgres"), autocommit=True) as connection:
        connection.execute("CREATE DATABASE polos ENCODING SQL_ASCII TEMPLATE template0")
    take(Office.open("k").store, letter("Kafé – 20 m²"))
    back_up(Office.open("k"), "b")
    restore("b", "baru", postgresql.format("polos"))
    assert numbers_in(Office.open("baru").store) == numbers_in(Store("b"))


def pin_rules(name):
    return Desk.open("k").begin({"kasus": name, "sop": "prakualifikasi", "tanggal": "2020-04-01"}, "Staf").stored.rules


def test_stray_files_are_harmless():
    write("k/aturan/parameter.yaml", b"parameter: [{id: kuorum_penawaran, nilai: 2}]")
    version, rules = get_parts(Office.open("k")).version, pin_rules("sebelum")
    hidden = ("aturan/._parameter.yaml", "isian/._bapp.yaml", "blok/~$kop.docx", "naskah/.sampah/bapp.docx")
    for name in ("surat.docx", "kasus.yaml", "lama.docx/a", "aturan/Thumbs.db", "aturan/parameter.yaml.bak", *hidden):
        write(f"k/{name}", b"\0\xff")
    assert (get_parts(Office.open("k")).version, pin_rules("sesudah")) == (version, rules)
    for name in ("naskah/Surat Bupati (1).docx", "blok/kop - Copy.docx"):
        write(f"k/{name}", b"\0\xff")
    assert Office.open("k").render(unnumbered("tender", "paket-1"), only=["bapp"])
    assert main(["backup", "k/b", "--kantor", "k"]) == 0
