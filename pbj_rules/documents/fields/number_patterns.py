"""Patterns that take a letter number apart, such as ``{seri}/{urut}/.../{tahun}``."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Any, Final

from pbj_rules.inputs import Node
from pbj_rules.inputs.shapes import INVALID, Place, Text
from pbj_rules.runtime.records import frozen

__all__ = ["NumberPattern", "PatternShape", "parse_letter_number"]

_TOKEN: Final = re.compile(r"(\{[^{}]*\}|\.\.\./|\*)")
_PARTS: Final = {
    "{seri}": r"([^/]+)",
    "{seri...}": r"(.+)",
    "{urut}": r"([0-9]+(?:\.[0-9]+)?)",
    "{bulan}": r"([IVX]+|[0-9]{1,2})",
    "{bulan_romawi}": r"([IVX]+)",
    "{tahun}": r"([0-9]{4})",
}
_WILDCARDS: Final = {"*": r"[^/]*", ".../": r"(?:.*/)?"}


@frozen
class NumberPattern:
    """A regular expression, and the name of each of its groups."""

    expression: str
    names: tuple[str, ...]


@frozen
class PatternShape(Text):
    """Reads a pattern. ``required``: the parts that it must have exactly once."""

    required: tuple[str, ...] = ()

    def read(self, node: Node, place: Place) -> Any:
        if (text := super().read(node, place)) is INVALID:
            return INVALID
        tokens = _TOKEN.split(text)
        for token in tokens:
            if "{" in token and token not in _PARTS:
                return place.note(f"bagian nomor `{token}` tidak dikenal", f"salah satu dari {', '.join(_PARTS)}")
        names = tuple(token.strip("{.}") for token in tokens if token in _PARTS)
        for name in self.required:
            if names.count(name) != 1:
                return place.note(f"pola nomor ini harus memuat {{{name}}} tepat satu kali")
        return NumberPattern("".join((_PARTS | _WILDCARDS).get(token, re.escape(token)) for token in tokens), names)


def parse_letter_number(number: str, patterns: Iterable[NumberPattern]) -> dict[str, str] | None:
    """Return the parts of a number by the first pattern that fits; repeated parts are joined with ``/``."""
    for pattern in patterns:
        if found := re.fullmatch(pattern.expression, number.rstrip()):
            parts: dict[str, str] = {}
            for name, text in zip(pattern.names, found.groups(), strict=True):
                parts[name] = f"{parts[name]}/{text}" if name in parts else text
            return parts
    return None
