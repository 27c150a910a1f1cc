"""The identity of a paper in its case, and its two spellings: the name ``sppbj.2``, the place ``isian.sppbj[2]``."""

from __future__ import annotations

import re
from typing import Final, NamedTuple

_NAME: Final = re.compile(r"(?P<id>.+?)(?:\.(?P<number>[1-9][0-9]{0,5}))?")
_PLACE: Final = re.compile(r"isian\.(?P<id>[^.\[]+)(?:\[(?P<number>[0-9]{1,9})\])?")


class PaperKey(NamedTuple):
    """A paper's ``id``, and its ``number`` among the papers of that id, from 1. Store it as a name or a plain tuple."""

    id: str
    number: int = 1

    @property
    def name(self) -> str:
        """Its whole name, as ``--only`` takes it: ``sppbj.1``."""
        return f"{self.id}.{self.number}"

    @property
    def place(self) -> str:
        """Its place in a case, with the position: ``isian.sppbj[1]``."""
        return f"isian.{self.id}[{self.number}]"

    @classmethod
    def from_name(cls, name: str) -> PaperKey:
        """Return the paper of a name. ``sppbj`` is the first, so a paper keeps its name when a second one comes."""
        found = _NAME.fullmatch(name)
        return cls(name) if found is None else _read_key(found)


class PaperPlace(NamedTuple):
    """A place within a paper, taken apart.

    Attributes:
        key: The paper.
        prefix: The paper as the place spells it, with or without a position: ``isian.hps``.
        entry: What follows it, such as ``rincian[2].volume``; empty for the paper itself.
    """

    key: PaperKey
    prefix: str
    entry: str

    @property
    def has_position(self) -> bool:
        """Whether the place says which paper of its id it means."""
        return self.prefix.endswith("]")


def parse_place(place: str) -> PaperPlace | None:
    """Return the paper and the entry of a place; None for a place outside the papers."""
    found = _PLACE.match(place)
    if found is None:
        return None
    return PaperPlace(_read_key(found), found[0], place[found.end() :].removeprefix("."))


def find_paper(place: str, entry: str | None = None) -> PaperKey | None:
    """Return the paper that has a place, or None. With ``entry``, only if the place is that very entry of it."""
    parsed = parse_place(place)
    if parsed is None or entry not in (None, parsed.entry):
        return None
    return parsed.key


def _read_key(found: re.Match[str]) -> PaperKey:
    return PaperKey(found["id"], int(found["number"] or 1))
