"""Binds the values that a page prints to their places in the case: `penyedia[2].nama`, `isian.bahp.tempat`.

A name alone does not tell which bidder the winner is. The record that a value stands in does: records keep who they
are through every list that is made of them.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping
from functools import cached_property
from typing import Any, Final

from attrs import evolve, field, frozen
from jinja2 import Undefined
from markupsafe import Markup

from pbj_rules.documents.fields.blanks import Blank, MissingList, PartlyBlank
from pbj_rules.documents.fields.derived import Each
from pbj_rules.documents.fields.meanings import Value
from pbj_rules.documents.fields.names import CASE, COMPUTED, EITHER, NUMBERED, OFFICE
from pbj_rules.documents.fields.places import find_entry
from pbj_rules.documents.fields.records import LazyRecord
from pbj_rules.documents.fields.revisions import Revised
from pbj_rules.documents.forms.origins import Origins
from pbj_rules.documents.papers.graph import ValueGraph
from pbj_rules.documents.templates.jinja.printout import BEGIN, END, Printout
from pbj_rules.documents.templates.jinja.source_names import alternatives, is_ruled
from pbj_rules.runtime.tracking import drop_origins

__all__ = ["VALUE", "VALUE_END", "Binder", "Bound", "FormPrintout", "list_marked", "unmarked"]

# Around a printed value, the first with its number: noncharacters, as those of blanks.
VALUE: Final = "\ufdd9{}\ufdda"
VALUE_END: Final = "\ufddb"
_MARKS: Final = [re.escape(mark).replace(r"\{\}", "[0-9]+").encode() for mark in (VALUE, VALUE_END, BEGIN, END)]
_VALUE_NUMBER: Final = re.compile(VALUE.format("([0-9]+)").encode())
# The names of lists whose rows are those of the case, by the part that they are.
_LISTS: Final = {"peserta": "penyedia", "pokja": "pejabat.pokja"}

# The number of a paper, which its values do not have in their names, and that of a row.
_PAPER: Final = re.compile(r"^(isian\.[^.\[]+)\[[0-9]+\]")
_NUMBER: Final = re.compile(r"\[[0-9]+\]")

# A list that a page goes through, by its dotted name, and the row that it is at.
Row = tuple[str, Any]


@frozen
class Bound:
    """A value that a page prints. ``place``: empty where nobody fills it in.

    ``value``: what its name stands for; ``shown``: what is printed of that.
    """

    place: str
    name: str
    meaning: Value
    value: Any
    shown: Any


class FormPrintout(Printout):
    """Marks every value that it prints, and notes what it is in ``printed``, which the parts of a paper share."""

    __slots__ = ("_binder", "_lists", "printed")

    def __init__(self, sites: Any, binder: Binder, printed: list[Bound]) -> None:
        super().__init__(sites, first=0)
        self._binder = binder
        self._lists: list[list[Any]] = []
        self.printed = printed

    def value(self, value: Any, site: int) -> str:
        """Prints a value between its marks."""
        xml = super().value(value, site)
        bound = None if isinstance(value, Undefined) else self._binder.bound(self.sites[site], value, self._rows())
        if bound is None:
            return xml
        self.printed.append(bound)
        return Markup(VALUE.format(len(self.printed) - 1) + xml + VALUE_END)

    def rounds(self, items: Iterable[Any]) -> list[Any]:
        """The items of a loop, whose rows are remembered."""
        self._lists.append(super().rounds(items))
        return self._lists[-1]

    def loop_over(self) -> str:
        """It has ended."""
        self._lists.pop()
        return super().loop_over()

    def _rows(self) -> list[Row]:
        """The rows that the page is at, the innermost first."""
        found, within = [], self._round
        for items in reversed(self._lists):
            assert within is not None
            of, number, within = within
            if number:
                found.append((of, items[number - 1]))
        return found


def list_marked(page: bytes) -> list[int]:
    """Return the numbers of the values that a page shows, in its order."""
    return [int(number) for number in _VALUE_NUMBER.findall(page)]


def unmarked(page: bytes) -> bytes:
    """A page without the marks of its values and of the words that rules chose: as the paper has it."""
    for mark in _MARKS:  # a literal prefix is found much faster than alternatives
        page = re.sub(mark, b"", page)
    return page


@frozen
class Binder:
    """Knows the places of one paper's values. ``context``: what its template is given."""

    origins: Origins
    context: Mapping[str, Any]
    graph: ValueGraph
    _collected: dict[str, set[str]] = field(factory=dict, init=False)
    # Each with its record, whose id could else pass to another.
    _found: dict[int, tuple[object, str]] = field(factory=dict, init=False)

    @cached_property
    def _records(self) -> dict[int, str]:
        """The place of every row that papers read, by the record itself."""
        found: dict[int, str] = {}
        for name, place in _LISTS.items():
            if (holders := self.origins.find_holders(name)) is None:
                _collect(self.context[name], place, found)
            else:
                found |= {id(row): one.place for row, one in zip(_rows_in(self.context[name]), holders, strict=False)}
        own = self.origins.production.id
        for entry in self.origins.fields.entries_of(own):
            _collect(self.context[entry.name], f"{self.paper(own)}.{entry.name}", found)
        self._collect_shared(found)
        for one in self.origins.fields.papers[own].derived:
            if isinstance(one.how, Each):  # its rows are filled in where those are that they are made of
                rows = zip(_rows_in(_at(self.context, one.how.rows)), _rows_in(self.context[one.name]), strict=False)
                found |= {id(made): found[id(row)] for row, made in rows if id(row) in found}
        return found

    def _collect_shared(self, found: dict[int, str]) -> None:
        """Note the rows of the shared values that were computed since the last call. No other can be on the page."""
        for name in self.origins.fields.shared.keys() & self.context.keys():
            shared, seen = self.context[name], self._collected.setdefault(name, set())
            is_lazy = isinstance(shared, LazyRecord)
            computed = self.graph.get_shared(name).list_computed() if is_lazy else [name]
            if keys := [key for key in computed if key not in seen]:
                seen.update(keys)
                _collect({key: shared[key] for key in keys} if is_lazy else shared, f"isian.{name}", found)

    def paper(self, name: str) -> str:
        """Where a case says what a paper reads: of itself, or of the latest of another kind."""
        return self.origins.find_typed(name)[1]

    def bound(self, names: Collection[str], shown: Any, rows: list[Row]) -> Bound | None:
        """What is printed, made of these names; None for what no single value says."""
        if not names or any(map(is_ruled, names)):
            return None
        found = []
        for name in names:
            meaning = self.origins.meaning(name)
            if meaning is not None:
                place = self._place(name, meaning, rows)
                if place and meaning.origin == OFFICE:
                    meaning = self._by_key[place]
                found.append(self._redirect(Bound(place, name, meaning, self._value(name, rows), shown)))
        if not found:
            return None
        best = _choose_edited(found, shown)
        if not isinstance(shown, (Blank, PartlyBlank)):
            return self._lock_undeclared(best)
        pieces = shown.pieces if isinstance(shown, PartlyBlank) else (shown,)
        blank = next((piece for piece in pieces if isinstance(piece, Blank)), None)
        return self._lock_undeclared(best if blank is None else self._missing(best, blank))

    def _lock_undeclared(self, one: Bound) -> Bound:
        """A value that is only ever computed, or stands for a whole table, is no cell: a case file would refuse it."""
        if not one.place.startswith(("isian.", "penyedia", "pejabat.")):
            return one
        entry = find_entry(self.origins.fields, one.place)
        return evolve(one, place="") if entry is None or entry.columns else one

    def _redirect(self, one: Bound) -> Bound:
        """Bind an amended value to the paper that amended it: typing over it must not change the original."""
        for name in self.origins.fields.shared:
            shared = self.context.get(name)
            if isinstance(shared, Revised) and (place := shared.places.get(one.place)) is not None:
                meaning = self._find_entry(place)
                return evolve(one, place="") if meaning is None else evolve(one, place=place, meaning=meaning)
        return one

    def _find_entry(self, place: str) -> Value | None:
        """Return the meaning of a place in another paper's entries."""
        return self._by_key.get(re.sub(r"^(isian\.[^.]+)", r"\1[]", _NUMBER.sub("", place)))

    def _missing(self, one: Bound, blank: Blank) -> Bound:
        """A value that follows from others is filled in where the one stands that it lacks."""
        if one.place.startswith(f"{blank.path}["):  # all blanks of a list that nobody gave bear the list's place
            return one
        key = _NUMBER.sub("[]", _PAPER.sub(r"\1", blank.path))
        meaning = self._by_key.get(key)
        if meaning is None and isinstance(self.context.get(one.name.partition(".")[0]), Revised):
            meaning = self._find_entry(blank.path)
        return one if meaning is None else evolve(one, place=blank.path, meaning=meaning)

    @property
    def _by_key(self) -> Mapping[str, Value]:
        """What papers read, by where it is written."""
        return self.origins.profile.templates.places(self.origins.production.id)

    def _place(self, name: str, meaning: Value, rows: list[Row]) -> str:
        """Where a value is filled in; empty where it follows from others, or from rules."""
        if meaning.origin not in (CASE, EITHER, NUMBERED, COMPUTED):
            origin = self.origins.of(name)  # the case may tell the letterhead of a unit that the office does not know
            return origin.sumber if origin is not None and origin.asal == CASE else ""
        head, _, rest = name.partition(".")
        if place := self._in_record(name, rows):
            return place
        if "[]" in meaning.key:
            return ""
        if meaning.origin == EITHER:
            role = self.origins.role(head)
            if (holders := self.origins.find_holders(role)) is None:
                return f"pejabat.{role}.{rest}"
            return f"{holders[0].place}.{rest}" if holders else ""
        if meaning.key.startswith("isian."):
            _, paper, key = meaning.key.split(".", 2)
            return f"{f'isian.{paper}' if paper in self.origins.fields.shared else self.paper(paper)}.{key}"
        return meaning.key

    def _in_record(self, name: str, rows: list[Row]) -> str:
        """The place of a value in the record that holds it, where that is a row of the case."""
        parts = name.split(".")
        for at in range(len(parts) - 1, 0, -1):
            record = self._value(".".join(parts[:at]), rows)
            if isinstance(record, LazyRecord):  # shared entries or a cited paper: no row, and dear to look through
                continue
            # Looking for a record computes values on which the paper does not rest.
            if isinstance(record, Mapping):
                if id(record) not in self._found:  # a row is asked for each of its cells
                    self._found[id(record)] = record, drop_origins(self._place_of, record)
                if place := self._found[id(record)][1]:
                    return ".".join((place, *parts[at:]))
        return ""

    def _place_of(self, record: Mapping[str, Any]) -> str:
        """That of a row, or of one made of it: such a row holds the same records."""
        self._collect_shared(self._records)
        if id(record) in self._records:
            return self._records[id(record)]
        held = (self._records.get(id(part), "") for part in record.values() if isinstance(part, Mapping))
        return next((place.rpartition(".")[0] for place in held if place), "")

    def _value(self, name: str, rows: list[Row]) -> Any:
        """What a dotted name stands for where the page is."""
        for of, row in rows:
            for one in alternatives(of):
                if name == one or name.startswith(f"{one}."):
                    return _at(row, name[len(one) + 1 :])
        return _at(self.context, name)


def _choose_edited(found: list[Bound], shown: Any) -> Bound:
    """Return which value a cell edits. Of `a | atau(b)` that is `a`, as typing there must not overwrite `b`."""
    if found[0].place and not isinstance(shown, Blank | PartlyBlank):  # a blank asks for the value that is missing
        return found[0]
    return next((bound for bound in found if bound.value is not None), found[0])


def _at(value: Any, name: str) -> Any:
    for part in filter(None, name.split(".")):
        value = value.get(part) if isinstance(value, (dict, Mapping)) else None
    return value


def _collect(value: Any, place: str, found: dict[int, str]) -> None:
    """Notes the rows in a value; what leads to no row is known by its name."""
    if isinstance(value, Mapping):
        if place.endswith("]") or "]." in place:
            found.setdefault(id(value), place)
        for name, part in value.items():
            if part is not None and not isinstance(part, (str, int)):
                _collect(part, f"{place}.{name}", found)
    elif isinstance(value, list):
        for number, row in enumerate(_rows_in(value), 1):
            _collect(row, f"{place}[{number}]", found)


def _rows_in(value: Any) -> list[Any]:
    """The rows of a list, without noting that one which nobody gave was looked at."""
    return [value.row] if isinstance(value, MissingList) else value or []
