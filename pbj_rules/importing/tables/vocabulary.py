"""The words of other systems' tables, loaded from `kosakata.yaml` and `impor.yaml`."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from functools import cache
from pathlib import Path
from typing import Any, Final

from pbj_rules.errors import blame_office
from pbj_rules.importing.tables.layout import normalize_heading
from pbj_rules.inputs import read_file
from pbj_rules.inputs.formats import read_versioned
from pbj_rules.inputs.shapes import MapOf, Text, parse_shape
from pbj_rules.runtime.resources import is_absent, templates_directory
from pbj_rules.values.spellings import list_spellings

__all__ = [
    "ALIAS_FILE",
    "UNUSED",
    "choice_spellings",
    "get_highest_rate",
    "get_implied_methods",
    "get_words",
    "is_blank",
    "load_aliases",
    "matches",
    "mentions",
    "read_alias_file",
    "remove_mentions",
]

ALIAS_FILE: Final = "impor.yaml"
UNUSED: Final = "-"
_ALIASES: Final = MapOf(MapOf(Text(longest=200)))
_LABEL_LENGTH: Final = 200

Aliases = Mapping[str, Mapping[str, str]]


def load_aliases(section: str, office_folder: Path | None = None) -> dict[str, str]:
    """Places by normalized heading, `UNUSED` for none. The office's own file overrides the shipped one."""
    own = read_alias_file(office_folder / ALIAS_FILE) if office_folder is not None else {}
    return {
        normalize_heading(heading): place
        for file in (_shipped_aliases(), own)
        for heading, place in file.get(section, {}).items()
    }


def read_alias_file(file: Path) -> Aliases:
    """The sections of an `impor.yaml`, none if it does not exist. Raises InputError."""
    if is_absent(file):
        return {}
    with blame_office():
        return dict(parse_shape(_ALIASES, read_versioned(file, "impor"), str(file)))


def choice_spellings(choices: Iterable[str], words: Mapping[str, str] | None = None) -> dict[str, str]:
    """Choices by every normalized spelling. ``words``: how papers print them."""
    own = {normalize_heading(choice): choice for choice in choices}
    printed = [((words or {}).get(choice, choice), choice) for choice in own.values()]
    return {normalize_heading(name): choice for name, choice in (*list_spellings(own.values()), *printed)} | own


def get_highest_rate() -> int:
    """Return the highest percentage that a tax or a fee is taken to have."""
    return int(_vocabulary()["tarif_tertinggi"])


def get_implied_methods() -> Mapping[str, str]:
    """The method that a filled helper column implies, by the column's place."""
    return dict(_vocabulary()["metode_tersirat"])


@cache
def get_words(name: str) -> frozenset[str]:
    """Return one of the vocabulary's lists of words."""
    return frozenset(_vocabulary()["kata"][name])


def is_blank(cell: object) -> bool:
    """Whether a cell is empty or holds a placeholder such as `-` or `N/A`."""
    return cell is None or (isinstance(cell, str) and cell.lower() in _blanks())


def matches(pattern: str, text: str) -> bool:
    """Whether a cell's text fits one of the vocabulary's patterns."""
    return _pattern(pattern).fullmatch(normalize_heading(text[:_LABEL_LENGTH])) is not None


def mentions(pattern: str, text: str) -> bool:
    """Whether some words of a text, also those in brackets, fit one of the vocabulary's patterns."""
    return _phrases((pattern,)).search(_join_words(text)) is not None


def remove_mentions(patterns: tuple[str, ...], text: str) -> str:
    """A text's words without those that fit the patterns."""
    return " ".join(_phrases(patterns).sub(" ", _join_words(text)).split())


def _join_words(text: str) -> str:
    return " ".join(re.findall(r"[^\W_]+", text[:_LABEL_LENGTH].casefold()))


@cache
def _phrases(names: tuple[str, ...]) -> re.Pattern[str]:
    return re.compile(rf"\b(?:{'|'.join(_pattern(name).pattern for name in names)})\b")


@cache
def _shipped_aliases() -> Aliases:
    return read_alias_file(templates_directory() / ALIAS_FILE)


@cache
def _vocabulary() -> Any:
    return read_file(Path(__file__).with_name("kosakata.yaml")).plain()


@cache
def _blanks() -> frozenset[str]:
    return frozenset(("", *_vocabulary()["kosong"]))


@cache
def _pattern(name: str) -> re.Pattern[str]:
    return re.compile("|".join(_vocabulary()["pola"][name]))
