"""The office of these tests, and its cases."""

from datetime import UTC, datetime
from pathlib import Path

import yaml
from attrs import evolve
from starlette.testclient import TestClient

from pbj_rules import Desk, Office
from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.documents.ooxml.wording import paragraphs_in
from pbj_rules.runtime.resources import samples_directory
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.journeys.customised_office.office import read_profile, write_profile

INPUTS = Path(__file__).with_name("inputs")
UNIT, WHO = "Dinas Pendidikan", "Staf"
FILLED_SAMPLES = sorted(
    f"{file.parent.name}/{file.stem}"
    for file in samples_directory().glob("*/*.yaml")
    if "\nisian:" in file.read_text("utf-8")
)


def load_case(name, **changes):
    return yaml.safe_load((INPUTS / f"{name}.yaml").read_text("utf-8")) | changes


def make_purchase(name, day="2026-12-01"):
    """Return a purchase from a shop of its own, so that it repeats no other one's payment."""
    case = yaml.safe_load((INPUTS / "first.yaml").read_text("utf-8").replace("2026-12-01", day))
    case["paket"] |= {"nama": f"Belanja {name}", "tahun_anggaran": int(day[:4])}
    case["penyedia"][0] |= {"nama": f"CV Uji Pena {name.upper()}", "npwp": f"00.101.{ord(name[0]):03}.3-735.000"}
    return case | {"kasus": name}


def set_pattern(folder, pattern):
    profile = read_profile(folder)
    write_profile(folder, profile | {"nomor": profile["nomor"] | {"pola": pattern}})
    return Office.open(folder)


def open_desk(folder, day):
    now = datetime.fromisoformat(day).replace(hour=3, tzinfo=UTC)
    return evolve(Desk.open(folder), now=lambda: now)


def open_client(desk):
    return TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})


def read_text(paper):
    return "\n".join(paragraphs_in(open_paper(paper.content)))


def list_codes(paper):
    return [warning.kode for warning in paper.peringatan]
