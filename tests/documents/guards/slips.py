"""Every ordinary slip that can be made in the first samples, one at a time."""

import re
from datetime import date
from typing import Any, NamedTuple

from pbj_rules import with_values
from pbj_rules.runtime.resources import samples_directory
from tests.support.yaml_files import load_yaml

_AMOUNT_KEY = re.compile(r"pagu|hps|harga|nilai|bruto|biaya|jumlah_|ppn|denda")
_RUPIAH = re.compile(r"(?:Rp ?)?(\d{1,3}(?:\.\d{3})+|\d{5,})")
_SETTINGS = ("kasus", "sop", "regulasi", "tanggal")


class Slip(NamedTuple):
    sample: str
    place: str
    kind: str
    value: Any

    @property
    def name(self):
        return f"{self.sample} {self.place} {self.kind}"

    def make_case(self):
        return with_values(SAMPLES[self.sample], {self.place: self.value})


def _load_samples():
    samples = {}
    for file in sorted((samples_directory() / "mulai").glob("*.yaml")):
        if file.stem != "harapan":
            samples[file.stem] = load_yaml(file.read_text("utf-8"))
    return samples


SAMPLES = _load_samples()


def list_slips():
    slips = []
    for sample, case in SAMPLES.items():
        for part in sorted(case.keys() - _SETTINGS):
            for place, value in _walk(part, case[part]):
                slips += [Slip(sample, place, kind, slipped) for kind, slipped in _spoil(place, value)]
    return slips


def _walk(place, value):
    yield place, value
    if isinstance(value, dict):
        for key, inner in value.items():
            yield from _walk(f"{place}.{key}", inner)
    elif isinstance(value, list):
        for number, inner in enumerate(value, 1):
            yield from _walk(f"{place}[{number}]", inner)


def _spoil(place, value):
    """Yield the kind of each slip that fits a value, and the value after it."""
    key = place.rpartition(".")[2]
    if isinstance(value, date):
        yield from _spoil_date(value)
    elif isinstance(value, list):
        if len(value) > 1 and isinstance(value[0], dict):
            yield "row-twice", [*value[:-1], value[0]]
    elif isinstance(value, dict):  # such as the result of checking an NPWP
        return
    elif key in ("nip", "npwp", "nik"):
        yield "short-id", value[:-1]
    elif key in ("nama", "nomor", "alamat"):
        yield "none", "None"
    elif _AMOUNT_KEY.search(key) and (written := _RUPIAH.fullmatch(str(value))):
        amount = int(written[1].replace(".", ""))
        yield "zero", 0
        yield "digit-less", amount // 10
        yield "digit-more", amount * 10


def _spoil_date(day):
    if day.day <= 12 and day.day != day.month:
        yield "swapped", day.replace(month=day.day, day=day.month)
    yield "year-early", day.replace(year=day.year - 1)
    yield "year-late", day.replace(year=day.year + 1)
