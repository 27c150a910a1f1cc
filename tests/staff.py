"""An office with an account for each role, for the tests of permissions."""

from datetime import UTC, datetime

import yaml

from pbj_rules import Office
from pbj_rules.app.desk import Desk
from pbj_rules.app.permissions.policy import load_policy
from pbj_rules.cli.init import write_office
from pbj_rules.office.store import people
from pbj_rules.runtime.resources import samples_directory

UNIT, GROUP, OTHER_GROUP = "Dinas Kesehatan", "Kelompok Kerja Pemilihan 1", "Kelompok Kerja Pemilihan 2"
PASSWORD = "sandi-yang-panjang"


def load_tender():
    return yaml.safe_load((samples_directory() / "proses-utama/tender-yang-diketik.yaml").read_bytes())


def create_staffed_desk(folder, monkeypatch):
    """Each account is named after its role and belongs to UNIT and GROUP, except those ending in `-lain`."""
    monkeypatch.setattr(people, "_COST", (16, 8, 1))
    write_office(folder)
    office = Office.open(folder)
    desk = Desk(lambda: office, lambda: datetime(2020, 7, 6, 9, 30, tzinfo=UTC))
    for role in load_policy(office).peran:
        desk.accounts.add(role, role, PASSWORD, [role], [UNIT], [GROUP])
    other_unit = next(name for name in office.profile.perangkat_daerah if name != UNIT)
    desk.accounts.add("ppk-lain", "ppk-lain", PASSWORD, ["ppk"], [other_unit], [GROUP])
    desk.accounts.add("pokja-lain", "pokja-lain", PASSWORD, ["pokja"], [UNIT], [OTHER_GROUP])
    desk.accounts.add("tanpa-peran", "tanpa-peran", PASSWORD, [], [UNIT], [GROUP])
    return desk
