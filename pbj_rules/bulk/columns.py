"""Maps the columns of a table of cases to places in the case file."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterator, Mapping
from difflib import get_close_matches
from functools import cached_property
from typing import Any, Final

from attrs import frozen

from pbj_rules.errors import InputError
from pbj_rules.importing.tables.cells import Limits, cell_text
from pbj_rules.importing.tables.layout import RAW, Field, find_alias, normalize_heading
from pbj_rules.importing.tables.vocabulary import choice_spellings
from pbj_rules.inputs import MAX_BYTES, read_text, text_in
from pbj_rules.inputs.json_text import parse_json_float
from pbj_rules.inputs.places import steps_to
from pbj_rules.office.parts import OfficeParts
from pbj_rules.values.parse import SIGNED

__all__ = ["LIMITS", "WHOLE_CASE", "CaseColumns", "case_of_json", "is_nested"]

# A cell may hold a whole case, and a case has thousands of places.
LIMITS: Final = Limits(columns=16_384, cell=MAX_BYTES)
_MAX_COUNT: Final = 10**9  # the schema allows larger integers only for money
_BRACKETED_UNIT: Final = re.compile(r"\s*\(.*\)$")

Schema = Mapping[str, Any]


@frozen(slots=False)
class CaseColumns:
    """The places of a case file by its JSON Schema. ``words``: how papers print its choices; ``zone``: the office's."""

    schema: Schema
    words: Mapping[str, str]
    zone: str = ""

    @classmethod
    def of(cls, office: OfficeParts) -> CaseColumns:
        """Return the columns of an office's cases."""
        return cls(office.engine.schema(blanks=False), office.templates.fields.words, office.zone or "")

    def is_foreign(self, name: str) -> bool:
        """Whether a column has nothing to do with a case, like a partition column; a misplaced or misspelt key has."""
        top = self.schema["properties"]
        keys = [*top, *(key for part in ("paket", "fakta", "parameter") for key in top[part]["properties"])]
        return (
            not re.search(r"[.\[]", name)
            and not self.find_place(name)
            and not get_close_matches(name.lower(), keys, 1, 0.8)
        )

    def find_place(self, heading: str) -> str | None:
        """The place that a heading spells out: `paket.pagu (Rp)`, `Paket Pagu`."""
        place = _BRACKETED_UNIT.sub("", heading.strip().lower())
        return place if self.has_place(place) else find_alias(self._spellings, heading)

    def has_place(self, place: str) -> bool:
        """Return whether a case file has exactly this place."""
        return _schema_at(self.schema, place) is not None

    def suggest_place(self, heading: str) -> str | None:
        """The place that an unknown dotted heading is probably a typo of."""
        parent, dot, name = heading.lower()[:200].rpartition(".")
        if not dot:
            return None
        siblings = [key for form in _forms(_schema_at(self.schema, parent)) for key in form.get("properties", ())]
        if siblings:
            return next((f"{parent}.{key}" for key in get_close_matches(name, siblings, 1, 0.75)), None)
        return next(iter(get_close_matches(f"{parent}.{name}", self._spellings.values(), 1, 0.88)), None)

    def make_field(self, place: str) -> Field:
        """How cells at a place are parsed. An unknown place takes text, which the case reader then refuses."""
        forms = list(_forms(_schema_at(self.schema, place)))
        text = "teks" if place.startswith("paket.") else "paragraf"
        kind, choices = next(filter(None, map(_find_kind, forms)), (text, ()))
        nested = any(form.get("type") in ("array", "object") for form in forms)
        parse = _parse_nested if nested else _parse_scalar
        is_signed = any(form.get("minimum", 0) < 0 for form in forms)
        return Field(place, kind, choice_spellings(choices, self.words), parse, zone=self.zone, is_signed=is_signed)

    @cached_property
    def _spellings(self) -> dict[str, str]:
        return {normalize_heading(place): place for place in _list_places(self.schema)}


def is_nested(cell: object) -> bool:
    """Whether a cell holds a list or a mapping, typed or written as in a case file: `[tidak, ya]`."""
    return cell.startswith(("[", "{")) if isinstance(cell, str) else isinstance(cell, dict | list)


def _parse_scalar(cell: Any, default: Callable[[Any], Any]) -> Any:
    return cell if isinstance(cell, dict | list) else default(cell)


def _parse_nested(cell: Any, default: Callable[[Any], Any]) -> Any:
    return read_text(cell, None).plain() if isinstance(cell, str) and is_nested(cell) else _parse_scalar(cell, default)


def case_of_json(content: bytes) -> dict[str, Any]:
    """Raises InputError with all that is wrong with it."""
    try:
        read = json.loads(content, object_pairs_hook=_once, parse_float=parse_json_float)
    except (ValueError, RecursionError):  # the slower reader knows what is wrong, and where
        read = read_text(text_in(content, None), None, is_json=True).plain()
    if not isinstance(read, dict):
        raise InputError.of("baris ini bukan kasus", expected="isian berkunci, {…}", kode="bukan-kasus")
    return read


def _once(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    """A mapping. Raises ValueError where a key stands in it twice."""
    made = dict(pairs)
    if len(made) < len(pairs):
        raise ValueError
    return made


def _parse_whole_case(cell: Any, _: object) -> dict[str, Any]:
    return cell if isinstance(cell, dict) else case_of_json(cell_text(cell).encode())


WHOLE_CASE: Final = Field("", RAW, parse=_parse_whole_case)


def _schema_at(schema: Schema, place: str) -> Schema | None:
    found: Schema | None = schema if steps_to(place) else None
    for step in steps_to(place):
        found = next((inner for form in _forms(found) if (inner := _child(form, step)) is not None), None)
    return found


def _forms(schema: Schema | None) -> Iterator[Schema]:
    """A schema and all its alternatives."""
    if schema is not None:
        yield schema
        for form in schema.get("anyOf", ()):
            yield from _forms(form)


def _child(schema: Schema, step: str | int) -> Schema | None:
    if isinstance(step, int):
        return schema.get("items")
    return schema.get("properties", {}).get(step) or schema.get("additionalProperties") or None


def _find_kind(form: Schema) -> tuple[str, tuple[str, ...]] | None:
    """The value kind and choices of a schema; None for text."""
    match form:
        case {"enum": [True, *_]}:
            return "ya-tidak", ()
        case {"enum": choices}:
            return "pilihan", tuple(choices)
        case {"format": "date"}:
            return "tanggal", ()
        case {"format": "decimal"}:
            return SIGNED, ()
        case {"type": "integer" | "number", "maximum": maximum}:
            return "rupiah" if maximum > _MAX_COUNT else "jumlah", ()
        case {"type": "integer" | "number"}:
            return "bilangan", ()
    return None


def _list_places(schema: Schema, parent: str = "") -> Iterator[str]:
    """Every place; of a list, those of its first item."""
    for form in _forms(schema):
        for name, inner in form.get("properties", {}).items():
            place = f"{parent}.{name}" if parent else name
            yield place
            yield from _list_places(inner, place)
        if "properties" in form.get("items", {}):
            yield from _list_places(form["items"], f"{parent}[1]")
