"""An administrator's answer, effect and event agree, and the server's locks and health can be relied on."""

import os
import signal
import time
from datetime import date

import pytest
from sqlalchemy import NullPool, create_engine

from pbj_rules import Office
from pbj_rules.app.admin.blacklist import import_blacklist
from pbj_rules.app.admin.templates import put_back, take_in, templates_of
from pbj_rules.cli.main import main
from pbj_rules.errors import StoreUnavailableError
from pbj_rules.office import health
from pbj_rules.office.model import get_parts
from pbj_rules.runtime import files
from pbj_rules.runtime.resources import JOURNAL, templates_directory
from pbj_rules.store import locks, opening
from tests.app.admin.proposals import QUORUM
from tests.app.rule_edits import WHO, open_desk
from tests.app.web.admin.letters import LETTER
from tests.office.stores import read_tables
from tests.support.office_fixtures import new_folder  # noqa: F401

RECEIPT = (templates_directory() / "kuitansi.docx").read_bytes()


def read_state(desk):
    office = desk.office()
    found = (one for one in office.folder.rglob("*") if one.is_file() and "berkas.sqlite" not in one.name)
    return {one: one.read_bytes() for one in found}, read_tables(office.store.address)[1]


def upload_blacklist(office, name="CV Rekaan"):
    file = office.folder.parent / "daftar.csv"
    file.write_text(f"nama,npwp,mulai,selesai\n{name},00.222.333.4-735.000,2020-01-01,2040-01-01\n")
    import_blacklist(office, file, None, date(2026, 12, 1))


def upload_receipt(office):
    take_in(office, templates_of(office)["kuitansi"], RECEIPT)


@pytest.mark.lama
def test_a_failed_commit_changes_nothing_and_the_next_try_works(folder, monkeypatch):
    desk = open_desk(folder)
    desk.settings.change({"kantor": {"laman_spse": "spse.rekaan.go.id"}, "kop": {"alamat": ["Jalan Rekaan 1"]}})
    proposal = desk.rule_changes.propose(WHO, QUORUM)
    acts = {
        "approve": lambda: desk.rule_changes.approve(proposal["id"], WHO, proposal["akibat"]["ke"], "Sesuai Perbup"),
        "withdraw": lambda: desk.rule_changes.withdraw(proposal["id"], WHO, "Salah dasar"),
        "blacklist": lambda: upload_blacklist(desk.office()),
        "template": lambda: upload_receipt(desk.office()),
        "reset": lambda: put_back(templates_of(desk.office())["kuitansi"]),
        "letter": lambda: desk.letters.save(LETTER, {"judul": "Nota", "cocok": {"[sic]": {"isian": ":hapus"}}}),
        "profile": lambda: desk.settings.change({"kantor": {"tempat": "Kotabaru"}}),
        "examples": desk.settings.remove_examples,
    }
    commit = opening.commit_events

    def fail(connection):
        if connection.info.get("has_pending_events"):
            raise StoreUnavailableError.of("sambungan putus")
        return commit(connection)

    for name, act in acts.items():
        before = read_state(desk)
        with monkeypatch.context() as patch, pytest.raises(StoreUnavailableError, match="sambungan putus"):  # noqa: PT012
            patch.setattr(opening, "commit_events", fail)
            act()
        assert read_state(desk) == before, name
        act()
        after = read_state(desk)
        assert after[0] != before[0], name
        assert len(after[1]["peristiwa"]) == len(before[1]["peristiwa"]) + 1, name


@pytest.mark.posix
@pytest.mark.filterwarnings("ignore::DeprecationWarning")
@pytest.mark.parametrize("is_committed", [False, True])
def test_after_a_kill_the_files_follow_the_log(folder, address, is_committed):
    desk = open_desk(folder, address)
    upload_blacklist(desk.office(), "CV Lama")
    if not (child := os.fork()):
        module, name = (files, "_exchange") if is_committed else (opening, "commit_events")
        setattr(module, name, lambda _: os.kill(os.getpid(), signal.SIGKILL))
        try:
            upload_blacklist(desk.office(), "CV Baru")
        finally:
            os._exit(1)
    os.waitpid(child, 0)
    assert (folder / JOURNAL).exists()
    office = get_parts(Office.open(folder, register=address))
    assert not (folder / JOURNAL).exists()
    assert [one["nama"] for one in office.current_blacklist.entries] == ["CV Baru" if is_committed else "CV Lama"]
    assert len(read_tables(office.store.address)[1]["peristiwa"]) == 1 + is_committed


def test_the_receipt_and_the_block_of_its_name_are_replaced_apart(folder):
    office = get_parts(Office.open(folder))
    paper, block = (templates_of(office)[name] for name in ("kuitansi", "blok-kuitansi"))
    take_in(office, paper, paper.file.read_bytes())
    assert [one.relative_to(folder).as_posix() for one in folder.rglob("*.docx")] == ["naskah/kuitansi.docx"]
    take_in(office, block, block.file.read_bytes())
    assert (folder / "blok" / block.file.name).exists()
    assert main(["check", str(folder / "blok" / block.file.name), "--kantor", str(folder)]) == 0


def test_commands_that_read_do_not_migrate(old_store, address, folder, tmp_path):
    before = read_tables(old_store.address)[1]
    office = ["--kantor", str(folder), "--database", address]
    assert main(["backup", str(tmp_path / "cadangan.sqlite"), *office]) == 0
    assert main(["register", address, "--json"]) == 0
    assert read_tables(old_store.address)[1] == before
    assert len(read_tables(f"sqlite:///{tmp_path / 'cadangan.sqlite'}")[1]["terbit"]) == len(before["terbit"])


def test_health_fails_while_no_writer_gets_its_turn(store, monkeypatch):
    monkeypatch.setattr(health, "_TURN_SECONDS", 0.2)
    store.create()
    with create_engine(store.address, poolclass=NullPool).connect() as outsider:
        outsider.exec_driver_sql(
            "BEGIN IMMEDIATE" if store.is_file else "SELECT pg_advisory_xact_lock(x'70626A65'::int)"
        )
        with pytest.raises(StoreUnavailableError):
            health.require_writable(store)
    health.require_writable(store)


@pytest.mark.parametrize("address", ["postgresql"], indirect=True)
def test_a_slow_writer_keeps_its_locks_and_a_frozen_one_loses_them(store, monkeypatch):
    monkeypatch.setattr(locks, "LEASE_SECONDS", 2)
    with store.writing() as kept:
        time.sleep(3)
        assert kept.connection.exec_driver_sql("SELECT 1").scalar() == 1
    with create_engine(store.address, poolclass=NullPool).connect() as frozen:
        locks.lock_office(frozen, 1)
        with store.writing() as kept:
            assert kept.connection.exec_driver_sql("SELECT 1").scalar() == 1
        frozen.invalidate()


@pytest.mark.parametrize("address", ["postgresql"], indirect=True)
def test_writers_set_their_isolation_level(store):
    with create_engine(store.address, poolclass=NullPool).begin() as admin:
        admin.exec_driver_sql(
            f"ALTER DATABASE {store.address.database} SET default_transaction_isolation = serializable"
        )
    with store.writing() as kept:
        assert kept.connection.exec_driver_sql("SHOW transaction_isolation").scalar() == "read committed"
