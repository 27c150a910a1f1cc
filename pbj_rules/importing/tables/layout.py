"""What a caller expects of a table: its fields, and the headings that name them."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping
from enum import Enum
from typing import Any, Final, TypeVar
from unicodedata import normalize

from attrs import field, frozen

__all__ = ["RAW", "Field", "Layout", "Role", "find_alias", "is_unit", "normalize_heading"]

RAW: Final = "sel"  # the kind of a field whose cells the caller converts

_BRACKETS: Final = re.compile(r"\([^()]*\)|\[[^\[\]0-9]*\]")
_WORD: Final = re.compile(r"[^\W_]+")
_UNIT: Final = re.compile(r"dalam|dlm|rp|idr|rupiah|(?:ribu|juta|mil[iy]ar|triliun)(?:an)?|rb|jt|000")
_T = TypeVar("_T")


class Role(Enum):
    """The part that a column plays in a bill of quantities (RAB)."""

    DESCRIPTION = "uraian"
    QUANTITY = "volume"
    UNIT = "satuan"
    PRICE = "harga_satuan"
    AMOUNT = "jumlah"


@frozen
class Field:
    """One value of a row.

    ``choices`` are keyed by normalized spelling. ``parse`` replaces the conversion: it gets the cell and the default
    conversion, and must be picklable. ``zone``: as in `Convention`. ``is_signed``: as in `parse_value`.
    """

    place: str
    kind: str = "teks"
    choices: Mapping[str, str] = field(factory=dict)
    parse: Callable[[Any, Callable[[Any], Any]], Any] | None = None
    title: str = ""
    role: Role | None = None
    zone: str | None = None
    is_signed: bool = False


@frozen
class Layout:
    """``find_field`` maps a heading, as written, to its field. A sheet without the ``required`` places is skipped.

    ``interactive``: unknown headings are no error, and the caller asks `Table.list_questions` itself.
    """

    find_field: Callable[[str], Field | None]
    required: tuple[str, ...] = ()
    interactive: bool = False
    aliases: Mapping[str, str] = {}

    @classmethod
    def from_fields(
        cls,
        fields: Iterable[Field],
        aliases: Mapping[str, str],
        required: tuple[str, ...] = (),
        *,
        interactive: bool = False,
    ) -> Layout:
        """A layout whose fields go by their place, their title and ``aliases`` (heading to place), which win."""
        by_place = {one.place: one for one in fields}
        names = [(name, one.place) for one in by_place.values() for name in (one.title, one.place)]
        known = {normalize_heading(name): place for name, place in (*names, *aliases.items()) if name}
        return cls(lambda heading: by_place.get(find_alias(known, heading) or ""), required, interactive, known)


def normalize_heading(heading: str) -> str:
    """A heading without case, punctuation and brackets.

    >>> normalize_heading("Nilai_Pagu (Rp)"), normalize_heading("U R A I A N")
    ('nilai pagu', 'uraian')
    """
    words = _WORD.findall(_BRACKETS.sub(" ", normalize("NFKC", heading)).casefold())
    return ("" if all(len(word) == 1 and word.isalpha() for word in words) else " ").join(words)


def find_alias(aliases: Mapping[str, _T], heading: str) -> _T | None:
    """Look a heading up among normalized ones, with or without its unit.

    >>> find_alias({"nilai pagu": "pagu"}, "NilaiPagu dalam juta Rp")
    'pagu'
    """
    for spelling in (heading, re.sub(r"(?<=[a-z])(?=[A-Z])", " ", heading)):
        words = normalize_heading(spelling).split()
        while words:
            if (name := " ".join(words)) in aliases:
                return aliases[name]
            if not _UNIT.fullmatch(words.pop()):
                break
    return None


def is_unit(text: str) -> bool:
    """Whether a text only names a unit of money, as `(dalam juta Rp)` does."""
    words = _WORD.findall(text.casefold())
    return bool(words) and all(map(_UNIT.fullmatch, words))
