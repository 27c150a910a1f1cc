"""The time zone in a profile. Earlier profiles have no key for it, but most name the one that their papers print."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import Any, Final

from attrs import evolve

from pbj_rules.errors import blame_office
from pbj_rules.inputs import Node, read_file
from pbj_rules.inputs.places import value_at
from pbj_rules.runtime.cache import get_or_build, make_key
from pbj_rules.runtime.resources import default_profile
from pbj_rules.values.zones import ZONES

__all__ = ["ZONE", "choose_zone", "complete_zone", "locate_printed_zone", "read_zone_and_law"]

ZONE: Final = "zona_waktu"


@cache
def locate_printed_zone() -> tuple[str, ...]:
    """Return the keys that lead to the zone among a profile's usual wordings."""
    return tuple(read_file(default_profile().with_name("penyiapan.yaml")).plain()[ZONE]["tempat"].split("."))


def choose_zone(office_zone: str | None, entries: Mapping[str, Any]) -> str | None:
    """Return the zone of the hours of a case: its schedule may state another. None if the office has no zone."""
    if office_zone is None:
        return None
    paper, name = locate_printed_zone()[-2:]
    stated = str(value_at(entries, f"{paper}.{name}")).upper()
    return stated if stated in ZONES else office_zone


def read_zone_and_law(profile: Path) -> tuple[str | None, str | None]:
    """Return a profile's zone and its law, without validating the rest. Raises OfficeError."""

    def read() -> tuple[str | None, str | None]:
        with blame_office():
            node = read_file(profile, cached=True)
        keys = node.value if isinstance(node.value, dict) else {}
        law = keys.get("regulasi", Node(None)).value
        return _find_zone(node), str(law).strip() if law else None

    return get_or_build(make_key([ZONE.encode(), profile, default_profile().with_name("penyiapan.yaml")]), read)


def complete_zone(profile: Node, *, is_printed: bool) -> Node:
    """Fill the key or the wording from the other. ``is_printed``: the templates declare that wording."""
    if (zone := _find_zone(profile)) is None:
        return profile
    profile = _set_default(profile, (ZONE,), zone)
    return _set_default(profile, locate_printed_zone(), zone) if is_printed else profile


def _find_zone(profile: Node) -> str | None:
    for keys in ((ZONE,), locate_printed_zone()):
        with suppress(KeyError, TypeError):
            node = profile
            for key in keys:
                node = node.value[key]
            return zone if (zone := str(node.value).upper()) in ZONES else None
    return None


def _set_default(node: Node, keys: tuple[str, ...], value: str) -> Node:
    if not isinstance(node.value, dict):
        return node
    first, rest = keys[0], keys[1:]
    child = _set_default(node.value.get(first, Node({})), rest, value) if rest else node.value.get(first, Node(value))
    return evolve(node, value=node.value | {first: child})
