"""A store of 0be4d61 with split series is merged, completely or not at all."""

import signal
import subprocess
import sys

import pytest

from pbj_rules import Office
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.office.model import get_parts
from pbj_rules.office.series import report_series
from tests.office.series import HEALTH, NAME, REQUEST, edit_profile, make_case, take_next
from tests.office.stores import SPLIT, read_tables
from tests.releases.fixtures import unpack
from tests.support.trials import sizes

# Forks a migration for every nth statement that writes, and kills it there; then one just before its commit.
KILL = """
import itertools, os, signal, sys
from sqlalchemy import Engine, event
import pbj_rules.store.series_migration
from pbj_rules.store import Store

if "://" in sys.argv[1]:
    import psycopg, sqlalchemy.dialects.postgresql
for last in itertools.count(1, int(sys.argv[2])):
    if not os.fork():
        written = itertools.count(1)
        def count(connection, cursor, statement, *_):
            if statement.split()[0] in ("DROP", "CREATE", "INSERT", "DELETE") and next(written) == last:
                os.kill(os.getpid(), signal.SIGKILL)
        event.listen(Engine, "after_cursor_execute", count)
        event.listen(Engine, "commit", lambda _: os._exit(7))
        Store(sys.argv[1]).numbers()
        os._exit(1)
    print(status := os.waitstatus_to_exitcode(os.wait()[1]), flush=True)
    if status >= 0:
        break
"""


@sizes("step", 12, 1)
@pytest.mark.posix
@pytest.mark.sample(1)
def test_killed_migration_loses_nothing_and_the_next_merges(step, old_store, address):
    _, before = read_tables(old_store.address)
    run = subprocess.run([sys.executable, "-c", KILL, address, str(step)], capture_output=True, text=True, check=True)
    *killed, last = map(int, run.stdout.split())
    assert (set(killed), last) == ({-signal.SIGKILL}, 7), run.stderr
    assert read_tables(old_store.address)[1] == before

    office = Office.open(register=address)
    report = report_series(get_parts(office))
    repeated = [("sk-pokja", ("a", "b")), (REQUEST, ("a", "b", "c"))]  # the pattern did not name the agency of `c`
    assert [(one.naskah, one.kasus) for one in report.ganda] == repeated
    assert report.tanpa_naskah == {}
    assert read_tables(old_store.address)[1]["terbit"] == [{**row, "putaran": 0} for row in before["terbit"]]
    assert len(office.numbers()) == len(before["nomor"])
    assert take_next(office, office.profile.kantor.nama, paper="sk-pokja") == [3]
    assert take_next(office, HEALTH, "Dinas Pendidikan") == [2, 3]


def test_commands_report_duplicates_and_give_both_papers(tmp_path, capsys):
    write_office(folder := tmp_path / "kantor")
    unpack(SPLIT, folder)
    for command in (["upgrade"], ["register", "--kantor"]):
        assert main([*command, str(folder)]) == 0
        assert "1 Tahun 2020 (kasus a); 1 Tahun 2020 (kasus b)" in capsys.readouterr().out
    assert main(["register", "--kantor", str(folder), "--ambil", "1 Tahun 2020", "--out", str(tmp_path / "o")]) == 0
    assert len({file.read_bytes() for file in (tmp_path / "o").iterdir()}) == 2
    case, office = make_case("b"), Office.open(folder)
    case["isian"]["sk-pokja"]["koreksi"] = {"nomor": "1 Tahun 2020", "sebab": "nomor ganda"}
    office.render(case, only=["sk-pokja"], final=True)
    assert office.store.issued()[-1].number == "3 Tahun 2020"
    assert [one.dikoreksi for one in report_series(get_parts(office)).ganda] == [True, False]


def test_unit_renamed_before_the_upgrade_continues(tmp_path):
    write_office(folder := tmp_path / "kantor")
    edit_profile(unpack(SPLIT, folder), ("Pendidikan", "Sekolah"), ("PENDIDIKAN", "SEKOLAH"), NAME)
    assert take_next(Office.open(folder), "Dinas Sekolah", "Dinas Baru") == [2, 3]  # their numbers print alike
