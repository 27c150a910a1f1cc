"""The cases of these tests, and what a reader sees of them."""

import re
from collections.abc import Callable
from datetime import date
from pathlib import Path
from typing import NamedTuple

from pbj_rules import Office, Result, with_values
from pbj_rules.runtime.resources import samples_directory
from tests.documents.reading_word import whole_text
from tests.support.yaml_files import load_yaml

OFFICE = Office.open()
WHO = "Staf"
SPSE_TENDER = "proses-utama/tender-jadwal-spse"


def load(name, values=None):
    """Return a file of ``inputs/``, or the sample ``folder/name``, with other values at some places."""
    folder = samples_directory() if "/" in name else Path(__file__).with_name("inputs")
    return with_values(load_yaml((folder / f"{name}.yaml").read_text("utf-8")), values or {})


def read_text(content):
    return " ".join(whole_text(content).split())


class Outcome(NamedTuple):
    """A case's result, and a function that gives a paper's Word file."""

    result: Result
    download: Callable[[str], bytes]

    def read(self, paper):
        return read_text(self.download(paper))

    @property
    def findings(self):
        return {one.id: one for one in self.result.pemeriksaan}

    @property
    def blocking(self):
        return {one.id: one.pesan for one in self.result.pemeriksaan if one.tingkat == "salah"}

    def list_values(self, decision):
        return [one.nilai for one in self.result.keputusan if one.id == decision]


def view_case(case):
    prepared = OFFICE.prepare(case)
    return Outcome(prepared.result, lambda paper: prepared.render([paper])[0].content)


def view_package(desk, number):
    return Outcome(desk.package(number).result, lambda paper: desk.download(number, paper))


def read_day(minutes):
    day, month, year = re.search(r"(\d\d)[/-](\d\d)[/-](\d{4})", minutes).groups()
    return date(int(year), int(month), int(day))
