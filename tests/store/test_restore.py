"""A restore is all or nothing, and says what it may have lost. Retention deletes only its own backups."""

import os
import shutil
import signal
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path
from threading import Event

import pytest
from starlette.testclient import TestClient

from pbj_rules import Desk, InputError, Office, back_up, restore
from pbj_rules.app.web import health
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.office import backup
from pbj_rules.office.layout import UNFINISHED
from pbj_rules.office.model import get_parts
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.series import continue_series
from pbj_rules.office.verification import Verifier
from pbj_rules.runtime.files import open_scratch
from pbj_rules.store import Store
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.app.web.records.cases import CASE
from tests.office.series import HEALTH, REQUEST, issue, make_case, print_units
from tests.store.letters import letter, take
from tests.support.answering import ANSWER, UNCONFIRMED, answer_case

DOUBT = "mungkin sudah pernah terbit"


@pytest.fixture(autouse=True)
def office(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    write_office(Path("k"))
    take(Office.open("k").store, letter("pertama"))
    return Office.open("k")


@contextmanager
def limit_files(size):
    import resource

    before = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (size, before[1]))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, before)


def kill_at(step, work):
    """Run work in a child that is killed when it reaches a function of `backup`."""
    if not (child := os.fork()):
        try:
            setattr(backup, step, lambda *_, **__: os.kill(os.getpid(), signal.SIGKILL))
            work()
        finally:
            os._exit(0)
    assert os.waitpid(child, 0)[1] == signal.SIGKILL


def assert_closed(folder):
    with pytest.raises(InputError, match="belum selesai"):
        Office.open(folder)
    assert main(["serve", "--kantor", folder, "--alamat", "alamat salah"]) == 2
    assert Path(folder, UNFINISHED).exists()


def list_events(store):
    with store.reading() as kept:
        return [(one.jenis, one.oleh) for one in kept.events.read(None, 100).peristiwa]


@pytest.mark.parametrize(("room", "initialised"), [(0, False), (100_000, False), (100_000, True)])
@pytest.mark.posix
def test_full_disk_leaves_nothing_to_serve(office, room, initialised):
    back_up(office, "b")
    if initialised:
        write_office(Path("baru"))
    with limit_files(room), pytest.raises(InputError):
        restore("b", "baru")
    assert_closed("baru")
    assert not list(Path("baru").glob("berkas.sqlite*"))
    restore("b", "baru")
    assert take(Office.open("baru").store, letter("kedua")) == ["2"]


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
@pytest.mark.parametrize("step", ["record_restore", "remember_store"])
@pytest.mark.posix
def test_killed_restore_can_be_repeated(office, address, step):
    back_up(office, "b")
    kill_at(step, lambda: restore("b", "baru", address))
    assert_closed("baru")
    assert Store(address).exists() == (step == "remember_store")
    restore("b", "baru", address, who="Ani")
    assert [kind for kind, _ in list_events(Store(address))] == ["pemulihan"]
    assert take(Office.open("baru").store, letter("kedua")) == ["2"]
    assert not [*Path().rglob(".pbj-*")]


def test_failed_restore_leaves_a_working_office_alone(office):
    back_up(office, "b")
    Path("rusak").write_bytes(b"rusak")
    for file, database in (("b", None), ("rusak", None), ("rusak", "lain")):
        with pytest.raises(InputError):
            restore(file, "k", database)
    assert take(Office.open("k").store, letter("kedua")) == ["2"]


def test_log_of_a_removed_store_is_not_replayed(office):
    back_up(office, "b")
    with office.store.reading() as kept:
        kept.people.all()
        take(office.store, letter("kedua"))
        log = Path("k/berkas.sqlite-wal").read_bytes()
    Path("k/berkas.sqlite").unlink()
    Path("k/berkas.sqlite-wal").write_bytes(log)
    restore("b", "k")
    assert len(Office.open("k").store.numbers()) == 1
    assert Path("k/berkas.sqlite-wal.lama").read_bytes() == log != b""


@pytest.mark.posix
def test_restore_states_what_it_brings_back_and_is_logged_and_private(office, capsys):
    with office.store.writing() as kept:
        sari = kept.people.add("sari", "Sari", "sandi", frozenset({"ppk"}))
        kept.people.give_key(sari, datetime.now(UTC), timedelta(days=1))
    made = back_up(office, "b", who="Ani").made.astimezone(get_parts(office).now().tzinfo)
    os.utime("b", (0, 0))
    assert main(["restore", "b", "--kantor", "baru"]) == 0
    printed = capsys.readouterr().out
    for line in (
        f"{made:%Y-%m-%dT%H:%M}",
        "2020, semua unit, bapp: 1",
        "sari (Sari): ppk; aktif; 1 kunci",
        "berlaku sampai",
    ):
        assert line in printed
    assert list_events(office.store)[-1] == ("cadangan", "Ani")
    assert list_events(Office.open("baru").store)[-1][1].endswith("(pbj restore)")
    files = (Path("b"), Path("baru"), *(one for one in Path("baru").rglob("*") if one.is_file()))
    assert [file for file in files if file.stat().st_mode & 0o077] == []


def test_each_series_asks_once_unless_it_was_continued(address):
    print_units(Path("k"))
    office = Office.open("k")
    issue(office, "senin", HEALTH)
    back_up(office, "b")
    restore("b", "baru", address)
    restored = Office.open("baru")
    continue_series(get_parts(restored), 5, "Ani", datetime.now(UTC), 2020, "Dinas Pendidikan", None)

    def issue_request(case):
        return restored.render(case, only=[REQUEST], final=True)[0]

    units = ((HEALTH, True), (HEALTH, False), ("Dinas Sosial", True), ("Dinas Pendidikan", False))
    for at, (unit, is_asked) in enumerate(units):
        case = make_case(f"k{at}", unit)
        if is_asked:
            case = answer_case(case, issue_request)
        assert (DOUBT in issue_request(case).catatan) is is_asked


def test_page_and_api_ask_after_a_restore(office):
    back_up(office, "b")
    restore("b", "baru")
    desk = Desk.open("baru")
    client = TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})
    for name in ("rabu", "kamis"):
        number = desk.fill(desk.begin(CASE | {"kasus": name}, "Ani").id, "Ani", {"isian.hps.nomor": None}).id
        page, address = client.get(f"/paket/{number}/naskah/hps").text, f"/api/kasus/{number}"
        assert ('name="alasan:nomor-k' in page) == (name == "rabu")
        if name == "rabu":
            (problem,) = client.post(f"{address}/naskah/hps/terbit").json()["kesalahan"]
            assert problem["kode"] == UNCONFIRMED
            assert f'name="{problem["tempat"].replace(".", ":")}"' in page
            client.patch(address, json={problem["tempat"]: ANSWER}).raise_for_status()
        answer = client.post(f"{address}/naskah/hps/terbit").raise_for_status().json()
        assert (DOUBT in str(answer.get("peringatan"))) == (name == "rabu")
    assert client.post("/api/cadangan").status_code == 200
    assert list_events(desk.office().store)[-1] == ("cadangan", "Staf Contoh")


@pytest.mark.posix
def test_health_fails_without_room_and_recovers():
    client = TestClient(create_app(Desk.open("k")), ADDRESS)
    with limit_files(1):
        status = client.get("/api/sehat").status_code
    before = Path("k/berkas.sqlite").read_bytes(), sorted(Path("k").iterdir())
    assert (status, client.get("/api/sehat").status_code) == (503, 200)
    assert (Path("k/berkas.sqlite").read_bytes(), sorted(Path("k").iterdir())) == before


def test_health_fails_for_a_read_only_file(monkeypatch):
    monkeypatch.setattr(os, "access", lambda path, mode: not (mode == os.W_OK and str(path).endswith(".sqlite")))
    assert TestClient(create_app(Desk.open("k")), ADDRESS).get("/api/sehat").status_code == 503


@pytest.mark.parametrize("address", ["postgresql"], indirect=True)
def test_health_of_a_read_only_or_full_database(address):
    import psycopg

    store = Store(address)
    store.create()
    client = TestClient(create_app(Desk.open("k", database=address)), ADDRESS)
    with psycopg.connect(address, autocommit=True) as server:
        for setting, status in (("on", 503), ("off", 200)):
            server.execute(f"ALTER DATABASE {store.address.database} SET default_transaction_read_only = {setting}")
            others = "FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()"
            server.execute(f"SELECT pg_terminate_backend(pid, 5000) {others}")
            assert client.get("/api/sehat").status_code == status
        for name, kind in (("penuh", "trigger"), ("penuh_ddl", "event_trigger")):
            server.execute(f"CREATE FUNCTION {name}() RETURNS {kind} AS 'BEGIN RAISE disk_full; END' LANGUAGE plpgsql")
        server.execute("CREATE TRIGGER penuh BEFORE INSERT ON nomor EXECUTE FUNCTION penuh()")
        server.execute("CREATE EVENT TRIGGER penuh ON ddl_command_start EXECUTE FUNCTION penuh_ddl()")
        with pytest.raises(InputError, match="disk penuh"):
            take(store, letter())
        assert [client.get("/api/sehat").status_code for _ in range(2)] == [503, 503]
        server.execute("DROP EVENT TRIGGER penuh")
    assert client.get("/api/sehat").status_code == 200


def rotate(office, keep=2):
    return backup.back_up_rotating(get_parts(office), Path("harian"), keep)[0]


@pytest.mark.posix
def test_retention_spares_foreign_files_and_the_last_good_backup(office):
    first = rotate(office)
    write_office(Path("lain"))
    foreign = {rotate(Office.open("lain")), *(Path(f"harian/cadangan-2001-01-0{day}-000000.sqlite") for day in "123")}
    back_up(office, "harian/cadangan-2001-01-01-000000.sqlite")
    shutil.copy(first, "harian/cadangan-2001-01-02-000000.sqlite")
    Path("harian/cadangan-2001-01-03-000000.sqlite").write_text("catatan")
    good = {rotate(office), rotate(office)}
    with limit_files(50_000), pytest.raises(InputError):
        rotate(office, 1)
    assert set(Path("harian").iterdir()) == foreign | good
    Path("k/berkas.sqlite").unlink()
    with pytest.raises(InputError, match="tidak ditemukan"):
        rotate(office, 1)
    Path("k/simpanan.json").unlink()
    empty = rotate(Office.open("k"), 1)
    assert set(Path("harian").iterdir()) == foreign | good | {empty}
    assert main(["backup", "harian", "--simpan", "0", "--kantor", "k"]) == 2


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
@pytest.mark.posix
def test_next_backup_removes_what_a_killed_one_left_but_not_a_running_one(office):
    kill_at("publish_file", lambda: rotate(office))
    assert [one.name[0] for one in Path("harian").iterdir()] == ["."]
    assert [rotate(office)] == list(Path("harian").iterdir())
    with open_scratch(Path("harian")) as running:
        rotate(office)
        assert running.exists()


def test_a_broken_profile_fails_the_health_check_and_displaces_no_backup(office):
    client = TestClient(create_app(Desk.open("k")), ADDRESS)
    good, _ = backup.back_up_rotating(get_parts(office), Path("harian"), 1)
    with Path("k/profil.yaml").open("a") as profile:
        profile.write("kop: [rusak")
    assert client.get("/api/sehat").status_code == 503
    _, inventory = backup.back_up_rotating(OfficeParts(Path("k")), Path("harian"), 1)
    assert (good.exists(), "bermasalah" in inventory.notes[-2]) == (True, True)
    assert main(["backup", "b", "--kantor", "k"]) == 0


def test_a_frozen_store_fails_the_health_check_with_one_thread(monkeypatch):
    probes, thaw = [], Event()
    monkeypatch.setattr(health, "_SECONDS", 0.01)
    monkeypatch.setattr(health, "require_writable", lambda store: probes.append(store) or thaw.wait(60))
    client = TestClient(create_app(Desk.open("k")), ADDRESS)
    statuses = [client.get("/api/sehat").status_code for _ in range(3)]
    thaw.set()
    assert (statuses, len(probes) <= 1) == ([503] * 3, True)


def test_a_restore_names_the_templates_that_it_leaves_in_force(office):
    back_up(office, "b")
    write_office(Path("baru"))
    Path("baru/naskah/hps.docx").write_bytes(office.templates.files["hps"].read_bytes())
    assert any("naskah/hps.docx" in note for note in restore("b", "baru").notes)


def test_verification_tells_of_the_restore_that_lost_a_paper(office):
    back_up(office, "b")
    (paper,) = office.prepare(CASE).render(final=True, only=["hps"])
    restore("b", "baru")
    assert "dipulihkan dari cadangan" in Verifier(Office.open("baru").store).verify_file(paper.content).alasan[-1]
