"""Shapes: one description of an input that both checks it and says it as JSON Schema.

A shape reads a located node to plain Python values and notes every problem on the way, with the
nearest valid name where a name is misspelt.
"""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from datetime import date
from decimal import Decimal
from functools import lru_cache
from typing import Any, Final, Protocol

import attrs
from attrs import define

from pbj_rules.errors import UNSORTED, InputError, Problem
from pbj_rules.inputs import MAX_PROBLEMS, Node, one_line
from pbj_rules.inputs.nodes import WrittenNumber, too_many_problems
from pbj_rules.runtime.records import cached_property, frozen
from pbj_rules.values.arithmetic import use_own_arithmetic
from pbj_rules.values.budget_years import read_named_year
from pbj_rules.values.convention import FILE, Convention, ParseError
from pbj_rules.values.dates import infer_date_order, parse_date
from pbj_rules.values.formatting import MONTHS
from pbj_rules.values.money import parse_money
from pbj_rules.values.numbers import format_number, parse_count, parse_number
from pbj_rules.values.parse import parse_choice, parse_flag, parse_text
from pbj_rules.values.quantities import describe_ambiguity
from pbj_rules.values.spellings import describe_uncovered, find_mistyped, list_spellings, match_spelling

__all__ = [
    "INVALID",
    "Anything",
    "BudgetYear",
    "Choice",
    "Day",
    "Either",
    "Field",
    "Flag",
    "Host",
    "Integer",
    "Lazy",
    "ListOf",
    "Listed",
    "MapOf",
    "Number",
    "Place",
    "Record",
    "Shape",
    "Text",
    "TupleOf",
    "Wrapper",
    "nearest",
    "parse_shape",
    "read_shape",
]

FIRST_DAY: Final = date(1900, 1, 1)
LAST_DAY: Final = date(2999, 12, 31)

# The usual spellings, which the schemas offer to editors; `values` reads many more.
_WRITTEN_FLAGS: Final = ("ya", "tidak")
_WRITTEN_AMOUNT: Final = (
    r"(?:Rp(?:0|[1-9][0-9]{0,2}(?:\.[0-9]{3})*)|[1-9][0-9]{0,2}(?:\.[0-9]{3}){2,})(?:,[0-9]{2})?|[0-9]+\.[0-9]{2}"
)
_WRITTEN_DAY: Final = rf"[1-9][0-9]? (?:{'|'.join(MONTHS)}) [0-9]{{4}}"
_WRITTEN_MOMENT: Final = r"[0-9]{4}-[0-9]{2}-[0-9]{2}[T ][0-9]{2}:[0-9:.]+(?:Z|[-+][0-9:]+)?"


class _Invalid:
    """What a shape returns for a node that it refused; the problem is noted already."""

    def __repr__(self) -> str:
        return "INVALID"


INVALID: Final = _Invalid()


@define(eq=False)
class Host:
    """Says that an input comes from an application: blank values are absent, and `[]` may be an empty mapping.

    ``zone``: the office's time zone, if known. ``doubts``: collects a warning for each value with another reading.
    """

    zone: str | None = None
    doubts: list[str] = attrs.Factory(list)


class _Dates:
    """Reads the dates of one input: its `18/4/2020` settles what its `4/5/2020` means."""

    def __init__(self, root: Node, zone: str = "") -> None:
        self.root, self._alone = root, Convention(zone=zone)

    def parse(self, raw: Any) -> date:
        try:
            return parse_date(raw, self._alone)
        except ParseError:
            return parse_date(raw, self._convention)

    @cached_property
    def _convention(self) -> Convention:
        return self._alone._replace(date_order=infer_date_order(self.root.texts()))


@define(eq=False, repr=False)
class Place:
    """Where in an input a shape is reading, the list that problems go to, and the names that are known there."""

    file: str | None
    problems: list[Problem]
    path: str = ""
    line: int | None = None
    known: Any = None
    node: Node | None = None
    dates: _Dates | None = None
    host: Host | None = None

    def key(self, key: str, line: int | None, file: str | None = None) -> Place:
        """The place of a key; ``file``: where its value comes from, if from another file."""
        path = f"{self.path}.{key}" if self.path else key
        return Place(file or self.file, self.problems, path, line, self.known, None, self.dates, self.host)

    def item(self, number: int, line: int | None, file: str | None = None) -> Place:
        """The place of item ``number`` of a list, counted from 1 as people do; ``file``: as for a key."""
        return Place(
            file or self.file, self.problems, f"{self.path}[{number}]", line, self.known, None, self.dates, self.host
        )

    def within(self, node: Node) -> Place:
        """This place, which can tell where the keys of its node stand."""
        return Place(
            node.file or self.file, self.problems, self.path, self.line, self.known, node, self.dates, self.host
        )

    @property
    def written(self) -> Node:
        """What stands here; for places that were made of a node, as those of changes are."""
        assert self.node is not None
        return self.node

    def has(self, key: str) -> bool:
        """Whether the node says anything under a key."""
        return self.node is not None and key in self.node.value

    def at(self, *keys: str | int) -> Place:
        """The place of a part of the node, by its keys and positions (from 0)."""
        here, node = self, self.node
        for key in keys:
            assert node is not None
            if isinstance(key, int):
                node = node.value[key]
                here = here.item(key + 1, node.line, node.file)
            else:
                child = node.value.get(key)
                line = node.key_lines.get(key) or (child.line if child is not None else node.line)
                here = here.key(key, line, child.file if child is not None else None)
                node = child
        return Place(here.file, here.problems, here.path, here.line, here.known, node, self.dates, self.host)

    def problem(self, message: str, expected: str = "", remedy: str = "", kode: str = UNSORTED) -> Problem:
        return Problem(message, self.file, self.line, self.path, expected, remedy, kode)

    def note(self, message: str, expected: str = "", remedy: str = "", kode: str = UNSORTED) -> _Invalid:
        self.problems.append(self.problem(message, expected, remedy, kode))
        if len(self.problems) >= MAX_PROBLEMS:
            raise _TooManyProblems
        return INVALID


class _TooManyProblems(Exception):  # noqa: N818  # ends the reading, and never leaves this module
    """The report is long enough."""


class Shape(Protocol):
    """Reads a node to a plain value, or notes why not; and describes itself as JSON Schema."""

    def read(self, node: Node, place: Place) -> Any: ...

    def schema(self) -> dict[str, Any]: ...

    def expected(self) -> str: ...


class Wrapper:
    """A shape that is described as the ``shape`` that it reads with."""

    __slots__ = ()
    shape: Shape

    def schema(self) -> dict[str, Any]:
        return self.shape.schema()

    def expected(self) -> str:
        return self.shape.expected()


@use_own_arithmetic
def read_shape(
    shape: Shape, node: Node, file: str | None, known: Any = None, path: str = "", host: Host | None = None
) -> tuple[Any, list[Problem]]:
    """The value of the whole input, or of its part at a path, and everything that is wrong with it."""
    problems: list[Problem] = []
    dates = _Dates(node, (host.zone or "") if host else "")
    try:
        value = shape.read(node, Place(file, problems, path, node.line, known, None, dates, host))
    except _TooManyProblems:
        problems += too_many_problems(file).problems
        value = INVALID
    return value, problems


def parse_shape(
    shape: Shape, node: Node, file: str | None, known: Any = None, path: str = "", host: Host | None = None
) -> Any:
    """Return the value as `read_shape` does, or raise InputError with its problems."""
    value, problems = read_shape(shape, node, file, known, path, host)
    if problems:
        raise InputError(problems)
    return value


def nearest(name: str, names: Iterable[str]) -> str:
    """The remedy that names the most similar valid name, or an empty string; capitals make no name another."""
    import difflib  # valid input never needs it

    small: dict[str, str] = {}
    for valid in names:
        small.setdefault(valid.casefold(), valid)
    close = difflib.get_close_matches(name[:80].casefold(), small, n=1, cutoff=0.5)
    if close and close[0].startswith(start := f"{name.casefold()}-"):  # equally near: the first, not the shortest
        close = [valid for valid in small if valid.startswith(start)]
    return f"mungkin maksudnya `{small[close[0]]}`" if close else ""


def shown(value: Any) -> str:
    """A value as an error quotes it: short, on one line."""
    if isinstance(value, dict):
        return "isian berkunci"
    if isinstance(value, list):
        return "daftar"
    if value is None:
        return "kosong"
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, float) and not math.isfinite(value):
        return "nilai yang tak terhingga, terlalu besar atau bukan bilangan"
    return f"`{one_line(str(value), 40)}`"


_compile: Final = lru_cache(maxsize=256)(re.compile)  # a third of the cost of `re.fullmatch`


def _has_invalid(values: Iterable[Any]) -> bool:
    return id(INVALID) in map(id, values)  # `in` alone would call the `__eq__` of each value


def _raw(node: Node) -> Any:
    """The value for a parser: a number with a point as it was written."""
    return str(node.value) if isinstance(node.value, WrittenNumber) else node.value


def _as_mapping(node: Node, place: Place) -> Node:
    """PHP writes an empty mapping as `[]`."""
    return Node({}, node.line, file=node.file) if place.host and node.value == [] else node


def _is_number(value: Any) -> bool:
    return isinstance(value, int | float | Decimal) and not isinstance(value, bool)


@frozen
class Text:
    """Text of at least one character that is not a blank; digits without quotes are that text.

    ``quantity``: the text is also computed with, so a bare number must have one meaning.
    """

    longest: int = 20_000
    pattern: str = ""
    meaning: str = "teks"
    blank: bool = False
    quantity: bool = False

    def read(self, node: Node, place: Place) -> Any:
        text = node.value
        if not isinstance(text, str):
            try:
                text = self._convert_number(node)
            except ParseError as error:
                message = f"{shown(text)} {error.reason or 'bukan teks'}"
                return place.note(message, self.expected(), error.remedy, kode="bukan-teks")
        if not self.blank and not text.strip():
            return place.note("teks kosong", self.expected(), "isi atau hapus kunci ini", kode="teks-kosong")
        if len(text) > self.longest:
            return place.note(
                "teks terlalu panjang", f"paling banyak {self.longest} huruf", kode="teks-terlalu-panjang"
            )
        if self.pattern and not _compile(self.pattern).fullmatch(text):
            return place.note(f"{shown(text)} tidak sesuai bentuknya", self.expected(), kode="teks-tidak-sesuai-bentuk")
        if self.quantity and place.host and (doubt := describe_ambiguity(text)):
            place.host.doubts.append(f"{place.path}: {doubt}")
        return text

    def _convert_number(self, node: Node) -> str:
        if not _is_number(node.value):
            raise ParseError
        raw = _raw(node)
        if self.quantity:
            return parse_text(parse_number(raw, FILE))
        if isinstance(raw, str):
            return re.sub(r"(?<=[0-9]{5})\.0$", "", raw)  # a code that a program passed through a float
        return parse_text(raw).replace(",", ".")

    def schema(self) -> dict[str, Any]:
        return {
            "type": "string",
            **({} if self.blank else {"minLength": 1}),
            **({"pattern": f"^(?:{self.pattern})$"} if self.pattern else {}),
        }

    def expected(self) -> str:
        return self.meaning


@frozen
class Integer:
    """A whole number within bounds, both included; with the unit `rupiah` an amount, which may have sen."""

    minimum: int
    maximum: int
    unit: str = ""

    def read(self, node: Node, place: Place) -> Any:
        value = node.value
        if type(value) is not int:
            money = self.unit == "rupiah"
            try:
                value = parse_money(_raw(node), FILE) if money else parse_count(_raw(node), FILE, self.unit)
            except ParseError as error:
                reason = error.reason or ("bukan jumlah uang" if money else "bukan bilangan bulat")
                example = (
                    "angkanya lengkap, mis. 850000000 atau Rp850.000.000" if money else "bilangannya saja, mis. 12"
                )
                remedy = error.remedy or f"tulis {example}"
                return place.note(f"{shown(value)} {reason}", self.expected(), remedy, kode="bukan-bilangan-bulat")
        if not self.minimum <= value <= self.maximum:
            return place.note(f"{shown(node.value)} di luar batas", self.expected(), kode="di-luar-batas")
        return value

    def schema(self) -> dict[str, Any]:
        bounds = {"minimum": self.minimum, "maximum": self.maximum}
        if self.unit != "rupiah":
            return {"type": "integer", **bounds}
        return {"anyOf": [{"type": "number", **bounds}, {"type": "string", "pattern": f"^(?:{_WRITTEN_AMOUNT})$"}]}

    def expected(self) -> str:
        what = "jumlah rupiah" if self.unit == "rupiah" else f"bilangan bulat {self.unit}".strip()
        return f"{what} {self.minimum} sampai {self.maximum}"


@frozen
class BudgetYear(Integer):
    """A year, also beside its fund, as SPSE writes it: `APBD 2027`."""

    def read(self, node: Node, place: Place) -> Any:
        try:
            year = read_named_year(node.value)
        except ParseError as error:
            message = f"{shown(node.value)} {error.reason}"
            return place.note(message, self.expected(), error.remedy, kode="bukan-bilangan-bulat")
        return Integer.read(self, node if year is node.value else Node(year, node.line), place)


@frozen
class Number:
    """A number that may have a fraction; kept as Indonesian text: ``62,5``, ``1.250,75``."""

    pattern = (
        r"[0-9]{1,12}(?:,[0-9]{1,20})?|[1-9][0-9]{0,2}(?:\.[0-9]{3}){1,3},[0-9]{1,4}|[1-9][0-9]{0,2}(?:\.[0-9]{3}){2,3}"
    )

    def read(self, node: Node, place: Place) -> Any:
        value = node.value
        if self.is_one(value):
            return value
        try:
            number = parse_number(_raw(node), FILE)
        except ParseError as error:
            message = f"{shown(value)} {error.reason or 'bukan bilangan'}"
            remedy = error.remedy or "tulis dengan koma, mis. 62,5"
            return place.note(message, self.expected(), remedy, kode="bukan-bilangan")
        if not self.is_one(text := format_number(number)):
            return place.note(f"{shown(value)} di luar batas", self.expected(), kode="bukan-bilangan")
        return int(number) if number == int(number) else text

    @classmethod
    def is_one(cls, value: Any) -> bool:
        """Whether a text is such a number; of ``1.250`` nobody knows what its dot is."""
        return isinstance(value, str) and re.fullmatch(cls.pattern, value) is not None

    def schema(self) -> dict[str, Any]:
        return {"anyOf": [{"type": "number", "minimum": 0}, {"type": "string", "pattern": f"^(?:{self.pattern})$"}]}

    def expected(self) -> str:
        return "bilangan, mis. 62,5"


@frozen
class Flag:
    """Yes or no: ``ya`` and ``tidak``, true and false, 1 and 0, ``on`` and ``off``."""

    def read(self, node: Node, place: Place) -> Any:
        value = self.meant(node.value)
        if value is None:
            remedy = "tulis ya atau tidak"
            return place.note(f"{shown(node.value)} bukan ya/tidak", self.expected(), remedy, kode="bukan-ya-tidak")
        return value

    @staticmethod
    def meant(value: Any) -> bool | None:
        """What a value as written says, or None."""
        # `t` is `true` to a program and `tidak` to a person.
        if _is_number(value) or (isinstance(value, str) and value.strip().lower() not in ("t", "x")):
            with suppress(ParseError):
                return parse_flag(value)
        return value if isinstance(value, bool) else None

    def schema(self) -> dict[str, Any]:
        return {"enum": [True, False, *_WRITTEN_FLAGS]}

    def expected(self) -> str:
        return "ya atau tidak"


@frozen
class Day:
    """A calendar day, in any spelling with one meaning; read to datetime.date."""

    def read(self, node: Node, place: Place) -> Any:
        try:
            day = (place.dates or _Dates(node)).parse(node.value)
        except ParseError as error:
            said = shown(node.value)
            message = f"tanggal {said} {error.reason}" if error.reason else f"{said} bukan tanggal"
            remedy = error.remedy if error.reason else "tulis mis. `2 April 2020` atau `2020-04-02`"
            return place.note(message, self.expected(), remedy, kode="bukan-tanggal")
        if not FIRST_DAY <= day <= LAST_DAY:
            return place.note(
                f"tanggal {shown(node.value)} di luar batas",
                f"tahun {FIRST_DAY.year} sampai {LAST_DAY.year}",
                kode="di-luar-batas",
            )
        return day

    def schema(self) -> dict[str, Any]:
        return {"type": "string", "anyOf": [{"format": "date"}, {"pattern": f"^(?:{_WRITTEN_DAY}|{_WRITTEN_MOMENT})$"}]}

    def expected(self) -> str:
        return "tanggal TTTT-BB-HH"


@frozen
class Choice:
    """One of the given words; read to what ``give`` makes of it. ``what``: what they name, told where one is none."""

    values: tuple[str, ...]
    give: Callable[[str], Any] = str
    what: str = ""
    unknown: str = "pilihan-tidak-dikenal"  # the `kode` of another word
    any_case: bool = False  # `Jasa Lainnya` is `jasa-lainnya`: for values that staff type, not for ids
    spellings: tuple[tuple[str, str], ...] = ()  # other spellings, each with its value

    def read(self, node: Node, place: Place) -> Any:
        if node.value not in self.values or not isinstance(node.value, str):
            if self.any_case and (isinstance(node.value, str) or _is_number(node.value)):
                with suppress(ParseError):
                    choice = parse_choice(_raw(node), self.values)
                    if place.host and (doubt := describe_uncovered(str(node.value))):
                        place.host.doubts.append(f"{place.path}: {doubt}")
                    return self.give(choice)
                if meant := match_spelling(str(node.value), self.spellings):
                    return self.give(meant)
            remedy = self._suggest(node.value) if isinstance(node.value, str) else ""
            return place.note(
                f"{self.what} {shown(node.value)} tidak dikenal".strip(), self.expected(), remedy, self.unknown
            )
        return self.give(node.value)

    def _suggest(self, text: str) -> str:
        if not self.any_case:
            return nearest(text, self.values)
        own = [(value, value) for value in self.values]
        meant = find_mistyped(text, (*own, *self.spellings, *list_spellings(self.values)))
        return f"mungkin maksudnya `{meant}`" if meant else ""

    def schema(self) -> dict[str, Any]:
        return {"enum": list(self.values)}

    def expected(self) -> str:
        return "salah satu dari " + ", ".join(self.values)


@frozen
class ListOf:
    """A list whose items all have one shape."""

    item: Shape
    minimum: int = 0
    maximum: int = attrs.field(default=0, kw_only=True)  # 0: no limit

    def read(self, node: Node, place: Place) -> Any:
        if not isinstance(node.value, list):
            return place.note(f"{shown(node.value)} bukan daftar", self.expected(), kode="bukan-daftar")
        if len(node.value) < self.minimum:
            return place.note("daftar terlalu pendek", self.expected(), kode="daftar-terlalu-pendek")
        if 0 < self.maximum < len(node.value):
            expected = f"paling banyak {self.maximum} butir"
            return place.note("daftar terlalu panjang", expected, kode="daftar-terlalu-panjang")
        children: Iterable[tuple[int, Node]] = enumerate(node.value, 1)
        if place.host:
            children = [(number, child) for number, child in children if not child.is_blank()]
        values = [self.item.read(child, place.item(number, child.line, child.file)) for number, child in children]
        return INVALID if _has_invalid(values) else values

    def schema(self) -> dict[str, Any]:
        bounds = {name: bound for name, bound in (("minItems", self.minimum), ("maxItems", self.maximum)) if bound}
        return {"type": "array", "items": self.item.schema(), **bounds}

    def expected(self) -> str:
        return f"daftar{f' paling sedikit {self.minimum}' if self.minimum else ''} {self.item.expected()}"


@frozen
class TupleOf(ListOf):
    """A list that cannot change once it is read."""

    def read(self, node: Node, place: Place) -> Any:
        values = super().read(node, place)
        return tuple(values) if isinstance(values, list) else values


@frozen
class Listed(ListOf):
    """A list read to a mapping of its items, each by the attribute that names it."""

    by: str = "id"

    def read(self, node: Node, place: Place) -> Any:
        values = super().read(node, place)
        return {getattr(value, self.by): value for value in values} if isinstance(values, list) else values


@frozen
class MapOf:
    """Any names, all with one shape."""

    item: Shape
    names: str = r"[^\x00]+"

    def read(self, node: Node, place: Place) -> Any:
        node = _as_mapping(node, place)
        if not isinstance(node.value, dict):
            return place.note(f"{shown(node.value)} bukan isian berkunci", self.expected(), kode="bukan-isian-berkunci")
        values = {}
        for key, child in node.value.items():
            if place.host and child.is_blank():
                continue
            here = place.key(one_line(key), node.key_lines.get(key) or child.line, child.file)
            values[key] = self.item.read(child, here)
            if not re.fullmatch(self.names, key):
                values[key] = here.note(
                    f"kunci `{one_line(key)}` tidak sesuai bentuknya", self.names, kode="kunci-tidak-dikenal"
                )
        return INVALID if _has_invalid(values.values()) else values

    def schema(self) -> dict[str, Any]:
        return {"type": "object", "additionalProperties": self.item.schema()}

    def expected(self) -> str:
        return "isian berkunci"


@frozen
class Either:
    """One of several shapes, chosen by looking at the node."""

    choose: Callable[[Node], Shape]
    options: tuple[Shape, ...]

    def read(self, node: Node, place: Place) -> Any:
        return self.choose(node).read(node, place)

    def schema(self) -> dict[str, Any]:
        return {"anyOf": [option.schema() for option in self.options]}

    def expected(self) -> str:
        return " atau ".join(option.expected() for option in self.options)


@attrs.frozen  # with slots: an engine that is sent elsewhere leaves behind what was made
class Lazy(Wrapper):
    """A shape that is made when a value of it is met: what most inputs do without costs them nothing."""

    make: Callable[[], Shape]

    @cached_property
    def shape(self) -> Shape:  # type: ignore[override]  # nobody sets it
        return self.make()

    def read(self, node: Node, place: Place) -> Any:
        return self.shape.read(node, place)


@frozen
class Anything:
    """Any plain value; somebody further on knows its shape."""

    def read(self, node: Node, place: Place) -> Any:  # noqa: ARG002  # every shape has this signature
        return node.plain()

    def schema(self) -> dict[str, Any]:
        return {}

    def expected(self) -> str:
        return "isian apa pun"


@frozen
class Field:
    """A key of a record."""

    shape: Shape
    required: bool = True
    title: str = ""
    default: Any = None


@frozen
class Record:
    """Known keys, each with its own shape; any other key is refused.

    A key that is absent and not required gets its field's ``default`` in the value read.
    """

    fields: Mapping[str, Field]
    title: str = ""
    unknown: str = "kunci-tidak-dikenal"  # the `kode` of another key

    def read(self, node: Node, place: Place) -> Any:
        if not isinstance(node.value, dict) and not isinstance((node := _as_mapping(node, place)).value, dict):
            remedy = "isi atau hapus kunci ini" if node.value is None else ""
            return place.note(
                f"{shown(node.value)} bukan isian berkunci", self.expected(), remedy, kode="bukan-isian-berkunci"
            )
        values = self.parts(node, place)
        return INVALID if _has_invalid(values.values()) else values

    def parts(self, node: Node, place: Place) -> dict[str, Any]:
        """The value of each key, INVALID where it or the key itself was refused: some are of use without the others."""
        nodes, lines = node.value, node.key_lines
        values = self.absent()
        if not nodes.keys() <= self.fields.keys():
            values |= {key: self._unknown(node, key, place) for key in nodes if key not in self.fields}
        for key in sorted(self._required | (nodes.keys() & self._positions.keys()), key=self._positions.__getitem__):
            shape = self.fields[key].shape
            if key in nodes:
                child = nodes[key]
                if place.host and child.is_blank() and not self.fields[key].required:
                    continue
                values[key] = shape.read(child, place.key(key, lines.get(key) or child.line, child.file))
            else:
                expected, remedy = shape.expected(), f"tambahkan `{key}:`"
                values[key] = place.note(
                    f"kunci wajib `{key}` tidak ada", expected, remedy, kode="kunci-wajib-tidak-ada"
                )
        return values

    def absent(self) -> dict[str, Any]:
        """The value of each key that a node leaves out."""
        values = self._defaults.copy()
        for key in self._mappings:
            values[key] = dict(values[key])  # each reader gets its own
        return values

    @cached_property
    def _positions(self) -> dict[str, int]:
        return {key: position for position, key in enumerate(self.fields)}

    @cached_property
    def _required(self) -> set[str]:
        return {key for key, item in self.fields.items() if item.required}

    @cached_property
    def _mappings(self) -> tuple[str, ...]:
        return tuple(key for key, default in self._defaults.items() if type(default) is dict)

    @cached_property
    def _defaults(self) -> dict[str, Any]:
        return {key: item.default for key, item in self.fields.items()}

    def advise(self, key: str) -> str:
        """Return what to do about an unknown key."""
        parent, _, rest = key.partition(".")
        if rest and parent in self.fields:
            return f"tulis `{one_line(rest)}` di bawah `{parent}`"
        return nearest(key, self.fields) or self._advise_nesting(key) or "hapus kunci ini"

    def _advise_nesting(self, key: str) -> str:
        """Return where a key belongs that one of the parts has, such as a price in a bidder's row."""
        for name, part in self.fields.items():
            if isinstance(part.shape, Record) and key in part.shape.fields:
                return f"tulis `{key}` di bawah `{name}`"
        return ""

    def _unknown(self, node: Node, key: str, place: Place) -> Any:
        child = node.value[key]
        here = place.key(one_line(key), node.key_lines.get(key) or child.line, child.file)
        remedy = self.advise(key)
        if child.value is None and not re.fullmatch("[a-z][a-z0-9_-]*", key):  # YAML splits `{nama: Ani, S.T.}`
            remedy = "bila ini lanjutan teks sebelum koma, apit seluruh teks itu dengan tanda kutip"
        return here.note(
            f"kunci `{one_line(key)}` tidak dikenal",
            "salah satu dari " + ", ".join(self.fields),
            remedy,
            self.unknown,
        )

    def schema(self) -> dict[str, Any]:
        properties = {}
        for key, item in self.fields.items():
            properties[key] = {**item.shape.schema(), **({"description": item.title} if item.title else {})}
        required = [key for key, item in self.fields.items() if item.required]
        return {
            "type": "object",
            **({"title": self.title} if self.title else {}),
            "additionalProperties": False,
            "properties": properties,
            **({"required": required} if required else {}),
        }

    def expected(self) -> str:
        return "isian berkunci " + ", ".join(self.fields)
