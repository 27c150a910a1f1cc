"""A command that could not do its job fails, and says what is needed."""

import subprocess
import sys

import pytest

from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.office.backup import locate_backups
from pbj_rules.office.layout import STORE
from pbj_rules.office.location import remember_store
from pbj_rules.runtime.resources import samples_directory
from pbj_rules.store import Store
from tests.releases.fixtures import unpack


@pytest.fixture
def home(tmp_path):
    write_office(tmp_path / "kantor")
    return tmp_path / "kantor"


def test_upgrade_fails_on_a_damaged_store(home):
    assert main(["upgrade", str(home)]) == 0
    (home / STORE).write_bytes(b"not a database" * 100)
    assert main(["upgrade", str(home)]) == 1


@pytest.mark.posix
def test_upgrade_fails_while_the_database_is_down(home):
    remember_store(home, Store(f"postgresql://pbj@/kantor?host={home}"))
    assert main(["upgrade", str(home)]) == 1


def test_upgrade_fails_without_its_backup(tmp_path, capsys):
    home = next(unpack("e8163de/office.tar.xz", tmp_path).rglob(STORE)).parent
    locate_backups(Store(home / STORE)).write_bytes(b"a file where the folder should be")
    assert main(["upgrade", str(home)]) == 1
    assert "cadangannya tidak dapat dibuat" in capsys.readouterr().out


def test_a_workbook_asks_for_the_smallest_extra(home):
    bare = "import sys; sys.modules.update(python_calamine=None, openpyxl=None)"
    program = f"{bare}; from pbj_rules.cli.main import main; main(sys.argv[1:])"
    file = samples_directory() / "proses-utama/ekspor/inaproc-daftar-hitam.xlsx"
    command = [sys.executable, "-c", program, "blacklist", file, "--kantor", home]
    assert b"[xlsx]" in subprocess.run(command, capture_output=True, check=False).stderr
