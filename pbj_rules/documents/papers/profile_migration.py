"""Takes a profile from version 1 to 2, in which a pattern says all that a number prints.

In version 1 some papers also printed their unit, unless a key said otherwise. A hand-written profile states no
version, so it gets patterns with that unit only if an earlier release began its series.
"""

from __future__ import annotations

import re
from os import PathLike, fspath
from typing import TYPE_CHECKING, Any, Final

from attrs import evolve

from pbj_rules.inputs import Node, read_file
from pbj_rules.inputs.formats import KEY, current_tag, strip_version
from pbj_rules.inputs.shapes import Flag

if TYPE_CHECKING:
    from pbj_rules.documents.papers.profile import Profile

__all__ = ["REMOVED_KEYS", "add_units", "insert_unit", "plan_unit_patterns", "read_profile_file", "stamp_profile"]

_KIND: Final = "profil"
_FOLLOWS_PATTERN: Final = "nomor_menurut_pola"
REMOVED_KEYS: Final = (_FOLLOWS_PATTERN, "regulasi_untuk_program", "perender")
_BEFORE_DATE: Final = re.compile(r"(?=(/\{(bulan|bulan_romawi|tahun)\})*$)")


def read_profile_file(path: str | PathLike[str]) -> tuple[Node, bool]:
    """Return a profile's unvalidated values, and whether its numbers are known to follow its patterns.

    Raises InputError.
    """
    written = read_file(path, cached=True)
    node = strip_version(written, _KIND, fspath(path))
    if not isinstance(node.value, dict):
        return node, False
    is_current = written.value.get(KEY, Node(None)).value == current_tag(_KIND)
    follows_pattern = Flag.meant(node.value.get(_FOLLOWS_PATTERN, Node(None)).value)
    values = {key: value for key, value in node.value.items() if key not in REMOVED_KEYS}
    return evolve(node, value=values), is_current or bool(follows_pattern)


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


def stamp_profile(values: dict[str, Any]) -> None:
    """Mark the values of a profile as those of version 2."""
    for key in REMOVED_KEYS:
        values.pop(key, None)
    values[KEY] = current_tag(_KIND)
