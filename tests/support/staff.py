"""An office with an account for each role, for the tests of permissions."""

from datetime import UTC, datetime
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

from pbj_rules import Office
from pbj_rules.app.desk import Desk
from pbj_rules.app.packages.policy import load_policy
from pbj_rules.cli.init import write_office
from pbj_rules.office.layout import STORE
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import samples_directory
from pbj_rules.store import people
from tests.app.offices import restore_store
from tests.support.yaml_files import load_yaml

UNIT, GROUP, OTHER_GROUP = "Dinas Kesehatan", "Kelompok Kerja Pemilihan 1", "Kelompok Kerja Pemilihan 2"
PASSWORD = "sandi-yang-panjang"
_NOW = datetime(2020, 7, 6, 9, 30, tzinfo=UTC)
_TENDER = samples_directory() / "proses-utama/tender-yang-diketik.yaml"


def load_tender():
    return load_yaml(_TENDER.read_bytes())


def create_staffed_desk(folder, monkeypatch):
    """A new office with the accounts of `staff_office`."""
    write_office(folder)
    return staff_office(Office.open(folder), monkeypatch)


def staff_office(office, monkeypatch):
    """Each account is named after its role and belongs to UNIT and GROUP, except those ending in `-lain`."""
    monkeypatch.setattr(people, "_COST", (16, 8, 1))
    restore_store(get_parts(office).folder, _build_store())
    return Desk(lambda: office, lambda: _NOW)


@cache
def _build_store():
    with TemporaryDirectory() as home:
        write_office(folder := Path(home, "kantor"))
        office = Office.open(folder)
        accounts = Desk(lambda: office, lambda: _NOW).accounts
        for role in load_policy(get_parts(office)).peran:
            accounts.add(role, role, PASSWORD, [role], [UNIT], [GROUP])
        other_unit = next(name for name in office.profile.perangkat_daerah if name != UNIT)
        accounts.add("ppk-lain", "ppk-lain", PASSWORD, ["ppk"], [other_unit], [GROUP])
        accounts.add("pokja-lain", "pokja-lain", PASSWORD, ["pokja"], [UNIT], [OTHER_GROUP])
        accounts.add("tanpa-peran", "tanpa-peran", PASSWORD, [], [UNIT], [GROUP])
        return (folder / STORE).read_bytes()
