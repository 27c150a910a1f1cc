"""What the check of a year's plan looks for, from `rencana.yaml`."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import cache
from typing import Any, Final

from attrs import frozen

from pbj_rules.inputs import read_file
from pbj_rules.inputs.declarations import Made, key
from pbj_rules.inputs.shapes import MapOf, Text, TupleOf, parse_shape
from pbj_rules.runtime.resources import rules_directory

__all__ = ["PlanRules", "load_plan_rules"]

_NAMES: Final = TupleOf(Text())
_WORD: Final = re.compile(r"[^\W_]+")


@frozen(kw_only=True)
class Splitting:
    """Which packages of one unit are added up, and what is asked about them."""

    metode: tuple[str, ...] = key(_NAMES)
    sama: tuple[str, ...] = key(_NAMES)
    serupa: tuple[str, ...] = key(_NAMES)
    abaikan: tuple[str, ...] = key(_NAMES)
    pertanyaan: str = key(Text())
    penjelasan: str = key(Text())
    hukum: str = key(Text())
    tempat: str = key(Text())
    kutipan: str = key(Text())

    @property
    def article(self) -> str:
        return f"{self.tempat} {self.hukum}"

    def find_group(self, package: Mapping[str, Any]) -> str:
        """Return a key that packages which belong together share; empty for one that is not added up."""
        field = next((name for name in self.serupa if package.get(name)), None)
        if field is None or package.get("metode") not in self.metode:
            return ""
        text = " ".join(_WORD.findall(str(package[field]).casefold()))
        if field == "nama":
            text = " ".join(re.sub("|".join(self.abaikan), "", text).split()) or text
        return "|".join((text, *(str(package.get(name)) for name in ("metode", *self.sama))))


@frozen(kw_only=True)
class Caveat:
    """Something that a plan cannot show, for all packages or for those of some methods."""

    pesan: str = key(Text())
    metode: tuple[str, ...] = key(_NAMES, "", ())


@frozen(kw_only=True)
class PlanRules:
    """The whole file."""

    sop: str = key(Text())
    keputusan: str = key(Text())
    sesuai: tuple[str, ...] = key(_NAMES)
    tidak_sesuai: tuple[str, ...] = key(_NAMES)
    fakta: Mapping[str, str] = key(MapOf(Text()))
    pemecahan: Splitting = key(Made(Splitting))
    keterbatasan: tuple[Caveat, ...] = key(TupleOf(Made(Caveat)))


@cache
def load_plan_rules() -> PlanRules:
    """Raises InputError for an invalid file."""
    file = rules_directory() / "rencana.yaml"
    rules: PlanRules = parse_shape(Made(PlanRules), read_file(file), str(file))
    return rules
