"""Takes a profile from version 1 to 2, in which a pattern says all that a number prints.

In version 1 some papers also printed their unit, unless a key said otherwise. A hand-written profile states no
version, so it gets patterns with that unit only if an earlier release began its series.
"""

from __future__ import annotations

import re
from typing import Final

from attrs import evolve

from pbj_rules.documents.papers.profile import Profile

__all__ = ["add_units", "insert_unit", "plan_unit_patterns"]

_BEFORE_DATE: Final = re.compile(r"(?=(/\{(bulan|bulan_romawi|tahun)\})*$)")


def plan_unit_patterns(profile: Profile) -> dict[str, str]:
    """Return, by paper, the patterns that print what version 1 printed, where the profile's would not."""
    if profile.is_migrated:
        return {}
    patterns = {}
    for paper in profile.templates.definitions.numbers.with_unit:
        pattern = profile.nomor.pola_naskah.get(paper) or profile.nomor.pola
        if "{unit}" not in pattern and "{perangkat_daerah}" not in pattern:
            patterns[paper] = insert_unit(pattern)
    return patterns


def insert_unit(pattern: str) -> str:
    """Return a pattern with the unit where version 1 printed it."""
    return _BEFORE_DATE.sub("/{perangkat_daerah}", pattern, count=1)


def add_units(profile: Profile) -> Profile:
    """Return a profile with the patterns of `plan_unit_patterns`."""
    patterns = {**profile.nomor.pola_naskah, **plan_unit_patterns(profile)}
    return evolve(profile, nomor=evolve(profile.nomor, pola_naskah=patterns))
