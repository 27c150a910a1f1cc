"""Reads a profile file of any version, and marks one as current."""

from __future__ import annotations

from os import PathLike, fspath
from typing import Any, Final

from attrs import evolve

from pbj_rules.inputs import Node, read_file
from pbj_rules.inputs.formats import KEY, current_tag, strip_version
from pbj_rules.inputs.shapes import Flag

__all__ = ["REMOVED_KEYS", "read_profile_file", "stamp_profile"]

_KIND: Final = "profil"
_FOLLOWS_PATTERN: Final = "nomor_menurut_pola"
REMOVED_KEYS: Final = (_FOLLOWS_PATTERN, "regulasi_untuk_program", "perender")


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


def stamp_profile(values: dict[str, Any]) -> None:
    """Mark the values of a profile as those of version 2."""
    for key in REMOVED_KEYS:
        values.pop(key, None)
    values[KEY] = current_tag(_KIND)
