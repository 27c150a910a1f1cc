"""The ways in which a value follows from others: each class is the shape of its declaration, and tells the value.

What is missing stays missing: what follows from a blank is that blank. An optional value that is absent adds nothing.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date, timedelta
from decimal import ROUND_HALF_UP, Context, Decimal
from functools import cached_property, partial
from itertools import chain
from math import prod
from typing import Any, Final, TypeAlias

import attrs

from pbj_rules.documents.fields.blanks import Blank, MissingList, PartlyBlank, Withheld
from pbj_rules.documents.fields.meanings import ANYTHING, Items, Meaning, Parts, Value, columns_of, meaning_at
from pbj_rules.inputs import shapes
from pbj_rules.inputs.declarations import Made, key
from pbj_rules.inputs.shapes import Flag, MapOf, Text, TupleOf
from pbj_rules.runtime.records import frozen
from pbj_rules.values.formatting import angka, tanggal_panjang
from pbj_rules.values.quantities import quantity_amount, quantity_unit

__all__ = [
    "NAME",
    "NUMBERS",
    "NUMBER_OR_TEXT",
    "WAYS",
    "Picked",
    "Scope",
    "Sparse",
    "Use",
    "Values",
    "Way",
    "Worded",
    "is_known",
    "is_same",
    "list_rows",
    "look_up",
]

Values: TypeAlias = Mapping[str, Any]
Term: TypeAlias = str | int

_MAX_PLACES: Final = 12
_HALF_UP: Final = Context(prec=100, rounding=ROUND_HALF_UP)
_STEPS: Final = tuple(Decimal(1).scaleb(-places) for places in range(_MAX_PLACES + 1))
_COUNT: Final = Value("jumlah")
NUMBERS: Final = ("rupiah", "jumlah", "bilangan", "ukuran")


@frozen
class Use:
    """A name that a value follows from, and under which key of its declaration that is said.

    ``kind``: what it must be: bilangan, daftar, tanggal, or one value. ``of``: the list of whose rows it is a column.
    """

    key: str
    name: str
    kind: str = ""
    of: str = ""


@frozen
class Way:
    """How a value follows from those that the keys of its declaration name.

    ``looks_at`` of a key: of which kind these must be; ``column``: the same for columns of ``rows``. ``gives``: what it
    stands for, where that does not depend on them.
    """

    rows = ""
    gives = _COUNT

    def uses(self) -> Iterator[Use]:
        for item in attrs.fields(type(self)):
            told, given = item.metadata, getattr(self, item.name)
            of, kind = (self.rows, told["column"]) if "column" in told else ("", told.get("looks_at"))
            if kind is None:
                continue
            if isinstance(given, Mapping):
                yield from (Use(f"{told['name']}.{key}", name, kind, of) for key, name in given.items())
            else:
                terms = given if isinstance(given, tuple) else (given,)
                yield from (Use(told["name"], term, kind, of) for term in terms if term and isinstance(term, str))

    def value(self, known: Values) -> Any:
        raise NotImplementedError

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:  # noqa: ARG002  # most look at them
        return self.gives


NAME: Final = Text(pattern=r"[a-z][a-z0-9_]*(\.[a-z][a-z0-9_]*)*", meaning="nama isian, mis. `rincian.jumlah`")
_WHOLE: Final = shapes.Integer(0, 10**15)
_TERM: Final = shapes.Either(lambda node: _WHOLE if isinstance(node.value, int) else NAME, (NAME, _WHOLE))
_TERMS: Final = TupleOf(_TERM)
_VALUES: Final = TupleOf(
    shapes.Either(lambda node: Flag() if isinstance(node.value, bool) else Text(), (Flag(), Text())), 1
)
NUMBER_OR_TEXT: Final = shapes.Either(
    lambda node: Text() if isinstance(node.value, str) and not shapes.Number.is_one(node.value) else shapes.Number(),
    (shapes.Number(), Text()),
)
_AMONG_WORDS: Final = re.compile(r"\{([a-z0-9_.]+)\}")
_CELLS: Final = MapOf(Text())
_START: Final = r"[0-9]{4}-[0-9]{2}-[0-9]{2}|[0-9]+(,[0-9]+)?"


@frozen(kw_only=True)
class Picked(Way):
    """Rows of a list whose column is filled in, is not, is one of some values, none of them, or what a name says."""

    rows: str = key(NAME, name="dari", looks_at="daftar")
    column: str = key(NAME, name="kolom", column="nilai")
    present: bool = key(Flag(), default=False, name="ada")
    absent: bool = key(Flag(), default=False, name="kosong")
    equal: tuple[Any, ...] = key(_VALUES, default=(), name="sama")
    other: tuple[Any, ...] = key(_VALUES, default=(), name="selain")
    alike: str = key(NAME, default="", name="seperti", looks_at="nilai")

    def value(self, known: Values) -> Any:
        rows = look_up(known, self.rows)
        if isinstance(rows, MissingList):
            return rows if self.other else []
        if self.alike:
            wanted = look_up(known, self.alike)
            return [
                row for row in rows or () if is_known(value := look_up(row, self.column)) and is_same(value, wanted)
            ]
        return [row for row in rows or () if self._fits(look_up(row, self.column))]

    def _fits(self, value: Any) -> bool:
        if self.present or self.absent:
            return is_known(value) is self.present
        if self.equal:
            return is_known(value) and value in self.equal
        return not is_known(value) or value not in self.other

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:
        return meaning_at(names, self.rows)


@frozen(kw_only=True)
class Summed(Way):
    """The sum of a column."""

    rows: str = key(NAME, name="dari", looks_at="daftar")
    column: str = key(NAME, name="kolom", column="bilangan")

    def value(self, known: Values) -> Any:
        return _sum(_amount(row, self.column) for row in list_rows(look_up(known, self.rows)))

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:
        return _column(names, self.rows, self.column)


@frozen(kw_only=True)
class Ordered(Way):
    """The rows by a column, the lowest first or the highest, each with its rank.

    Equal rows have none, as nothing says which comes first. What nobody knows could be anywhere: it comes first, and no
    row has a rank.
    """

    rows: str = key(NAME, name="dari", looks_at="daftar")
    column: str = key(NAME, name="kolom", column="bilangan")
    highest: bool = key(Flag(), default=False, name="tertinggi")

    def value(self, known: Values) -> Any:
        rows = look_up(known, self.rows)
        if isinstance(rows, MissingList):
            return rows
        value_of = partial(look_up, path=self.column)
        if not all(is_known(value_of(row)) for row in rows):
            return [{**row, "peringkat": None} for row in sorted(rows, key=lambda row: is_known(value_of(row)))]
        alike = Counter(map(value_of, rows))
        ranked = enumerate(sorted(rows, key=value_of, reverse=self.highest), 1)
        return [{**row, "peringkat": rank if alike[value_of(row)] == 1 else None} for rank, row in ranked]

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:
        of = meaning_at(names, self.rows)
        if not isinstance(of, Items) or not isinstance(of.item, Parts):
            return ANYTHING
        return Items(Parts({**of.item.names, "peringkat": _COUNT}))


@frozen(kw_only=True)
class Counted(Way):
    """The number of rows."""

    rows: str = key(NAME, name="dari", looks_at="daftar")

    def value(self, known: Values) -> Any:
        rows = look_up(known, self.rows)
        return rows.blank if isinstance(rows, MissingList) else len(rows)


@frozen(kw_only=True)
class Calculated(Way):
    """What is added less what is taken away, then times these, over the sum of those.

    Without ``places`` the result is rounded to the sen; a share of a whole amount is rounded to the rupiah, unless a
    value or list named in ``sen`` has sen.
    No times anything is nothing, also where nobody knows of what. The result is then limited to ``at_most``, and
    after that raised to ``at_least``.
    """

    plus: tuple[Term, ...] = key(_TERMS, default=(), name="tambah", looks_at="bilangan")
    minus: tuple[Term, ...] = key(_TERMS, default=(), name="kurang", looks_at="bilangan")
    times: tuple[Term, ...] = key(_TERMS, default=(), name="kali", looks_at="bilangan")
    over: tuple[Term, ...] = key(_TERMS, default=(), name="bagi", looks_at="bilangan")
    places: int | None = key(shapes.Integer(0, _MAX_PLACES), default=None, name="desimal")
    sen: tuple[str, ...] = key(TupleOf(NAME), default=(), name="sen", looks_at="")
    at_most: Term | None = key(_TERM, default=None, name="paling_banyak", looks_at="bilangan")
    at_least: Term | None = key(_TERM, default=None, name="paling_sedikit", looks_at="bilangan")

    def value(self, known: Values) -> Any:
        value = self._calculate(known)
        for limit, choose in ((self.at_most, min), (self.at_least, max)):
            # At its floor a result does not depend on the ceiling, so that is not asked for.
            if limit is not None and is_known(value) and value != self.at_least:
                bound = _amount(known, limit)
                value = choose(value, bound) if is_known(bound) else value if bound is None else bound
        return value

    def _calculate(self, known: Values) -> Any:
        plus: list[Any] = []
        minus: list[Any] = []
        times: list[Any] = []
        over: list[Any] = []
        blank, is_zero, is_absent = None, False, False
        # One pass, as this runs for most cells of every table.
        for terms, amounts in ((self.plus, plus), (self.minus, minus), (self.times, times), (self.over, over)):
            for term in terms:
                amounts.append(amount := _amount(known, term))
                if isinstance(amount, Blank):
                    blank = amount if blank is None else blank
                elif amounts is times:
                    is_zero, is_absent = is_zero or amount == 0, is_absent or amount is None
        if is_zero:
            return 0
        if blank is not None or is_absent:
            return blank
        total = prod(times, start=_sum(plus) - _sum(minus))
        if over:
            total = Decimal(total) / whole if (whole := _sum(over)) else 0
        if not times and not over:
            return _plain(total)
        if self.places is not None:
            return _rounded(total, self.places)
        in_sen = not over or _has_fraction([plus, minus, over, [look_up(known, name) for name in self.sen]])
        return _rounded(total, 2 if in_sen else 0)

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:
        if self.places:
            return Value("bilangan")
        found = [meaning_at(names, one.name) for one in self.uses()]
        amount = next((one for one in found if isinstance(one, Value) and one.kind == "rupiah"), None)
        return amount or next(iter(found), _COUNT)


@frozen(kw_only=True)
class Grouped(Way):
    """One row for each value of a column, with its name, the number of its rows, and sums of columns."""

    rows: str = key(NAME, name="dari", looks_at="daftar")
    column: str = key(NAME, name="menurut", column="nilai")
    sums: Mapping[str, str] = key(MapOf(NAME), default={}, name="jumlah", column="bilangan")

    def value(self, known: Values) -> Any:
        rows = look_up(known, self.rows)
        if isinstance(rows, MissingList):
            row = rows.row
            blanks = {name: look_up(row, column) for name, column in self.sums.items()}
            return MissingList(rows.blank, {"nama": look_up(row, self.column), "banyak": rows.blank, **blanks})
        found: dict[Any, list[Any]] = {}
        for row in rows:
            found.setdefault(look_up(row, self.column), []).append(row)
        return [
            {"nama": name, "banyak": len(same), **{total: _total(same, column) for total, column in self.sums.items()}}
            for name, same in found.items()
        ]

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:
        sums = {name: _column(names, self.rows, column) for name, column in self.sums.items()}
        return Items(Parts({"nama": _column(names, self.rows, self.column), "banyak": _COUNT, **sums}))


@frozen(kw_only=True)
class Taken(Way):
    """A column of one row of a list: of that with a number, from 1, else of the last; nothing where there is none.

    ``where``: a column that must say yes.
    """

    rows: str = key(NAME, name="dari", looks_at="daftar")
    column: str = key(NAME, name="kolom", column="")
    number: Term | None = key(_TERM, default=None, name="ke", looks_at="bilangan")
    where: str = key(NAME, default="", name="bila", column="nilai")

    def value(self, known: Values) -> Any:
        rows, number = look_up(known, self.rows), None if self.number is None else look_up(known, self.number)
        if isinstance(rows, MissingList):
            return look_up(rows.row, self.column)
        if isinstance(number, Blank):
            return number
        rows = rows or ()  # a list of a paper that was not made
        at = len(rows) if number is None else number
        if not 0 < at <= len(rows) or (self.where and look_up(rows[at - 1], self.where) is not True):
            return None
        return look_up(rows[at - 1], self.column)

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:
        return _column(names, self.rows, self.column)


@frozen(kw_only=True)
class Joined(Way):
    """The rows of the lists in one column, in order; with ``separator``, the texts in it as one text."""

    rows: str = key(NAME, name="dari", looks_at="daftar")
    column: str = key(NAME, name="kolom", column="")
    separator: str = key(Text(), default="", name="pemisah")

    def value(self, known: Values) -> Any:
        cells = [look_up(row, self.column) for row in list_rows(look_up(known, self.rows))]
        if self.separator:
            return f"{self.separator} ".join(str(_written(one)) for one in cells if is_known(one)) or None
        return [row for one in cells for row in (list_rows(one) if isinstance(one, list) else ())]

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:
        return Value("teks") if self.separator else _column(names, self.rows, self.column)


@frozen(kw_only=True)
class First(Way):
    """The first of several values that is there."""

    terms: tuple[Term, ...] = key(_TERMS, name="yang_ada", looks_at="")

    def value(self, known: Values) -> Any:
        first = None
        for term in self.terms:  # one at a time: the result must not rest on what it does not use
            if is_known(value := look_up(known, term)):
                return value
            first = value if first is None else first
        return first

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:
        return next((meaning_at(names, one.name) for one in self.uses()), _COUNT)


@frozen(kw_only=True)
class Looked(Way):
    """What a table says of a value: of just this one, or since the latest start that it has reached; else the rest.

    Words are the same in capitals.
    """

    name: str = key(NAME, name="nilai", looks_at="nilai")
    exact: Mapping[str, Any] = key(MapOf(NUMBER_OR_TEXT), default={}, name="isi")
    since: Mapping[str, Any] = key(MapOf(NUMBER_OR_TEXT, _START), default={}, name="sejak")
    rest: Any = key(NUMBER_OR_TEXT, default=None, name="lain")

    @cached_property
    def _folded(self) -> dict[str, Any]:
        return {said.casefold(): told for said, told in self.exact.items()}

    def value(self, known: Values) -> Any:
        value = look_up(known, self.name)
        if value is None or isinstance(value, Blank):
            return self.rest if value is None else value
        reached = [start for start in self.since if _start(start, value) <= value]
        latest = max(reached, key=lambda start: _start(start, value), default=None)
        told = self._folded.get(str(value).casefold(), self.rest if latest is None else self.since[latest])
        return quantity_amount(told) if shapes.Number.is_one(told) else told

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:  # noqa: ARG002  # every way has this signature
        told = next(iter((*self.exact.values(), *self.since.values(), self.rest)))
        return Value("teks" if isinstance(told, str) else "bilangan")


@frozen(kw_only=True)
class Unit(Way):
    """What a quantity counts: `unit` in `3 unit`."""

    name: str = key(NAME, name="dari", looks_at="nilai")
    gives = Value("teks")

    def value(self, known: Values) -> Any:
        value = look_up(known, self.name)
        return quantity_unit(value) if isinstance(value, str) else value


@frozen(kw_only=True)
class Worded(Way):
    """Words with values among them, as papers write them: `{nomor} tanggal {tanggal}`; nothing where one is absent."""

    words: str = key(Text(), name="bunyi")

    def uses(self) -> Iterator[Use]:
        yield from (Use("bunyi", name, "nilai") for name in _AMONG_WORDS.findall(self.words))

    def value(self, known: Values) -> Any:
        parts = _AMONG_WORDS.split(self.words)
        if len(parts) == 1:
            return self.words
        words, values = parts[::2], [look_up(known, name) for name in parts[1::2]]
        if any(value is None for value in values):
            return None
        if words == ["", ""] or (values and all(isinstance(value, Blank) for value in values)):
            return values[0]
        pieces = (*chain.from_iterable(zip(words, map(_written, values))), words[-1])  # noqa: B905  # one word more
        return "".join(pieces) if all(isinstance(one, str) for one in pieces) else PartlyBlank(pieces)

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:
        alone = _AMONG_WORDS.fullmatch(self.words)
        return meaning_at(names, alone[1]) if alone else Value("teks")


@frozen(kw_only=True)
class Listed(Way):
    """Rows as they are written here, with values among their words; a name is a record, or all rows of a list."""

    entries: tuple[str | Mapping[str, str], ...] = key(
        TupleOf(shapes.Either(lambda node: NAME if isinstance(node.value, str) else _CELLS, (NAME, _CELLS))),
        name="isi",
    )

    def uses(self) -> Iterator[Use]:
        for entry in self.entries:
            if isinstance(entry, str):
                yield Use("isi", entry)
            else:
                yield from (Use("isi", name, "nilai") for cell in entry.values() for name in _AMONG_WORDS.findall(cell))

    def value(self, known: Values) -> Any:
        made: list[Any] = []
        for entry in self.entries:
            if isinstance(entry, str):
                found = look_up(known, entry)
                made += [found] if isinstance(found, Mapping) else list_rows(found)
            else:
                made.append(Sparse({name: Worded(words=cell).value(known) for name, cell in entry.items()}))
        return made

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:
        columns: dict[str, Meaning] = {}
        for entry in self.entries:
            if isinstance(entry, str):
                columns |= columns_of(meaning_at(names, entry))
            else:
                columns |= {name: Worded(words=cell).meaning(names) for name, cell in entry.items()}
        return Items(Parts(columns))


@frozen(kw_only=True)
class Days(Way):
    """How many days lie between two; none where the second is not the later one."""

    first: str = key(NAME, name="dari", looks_at="tanggal")
    last: str = key(NAME, name="sampai", looks_at="tanggal")

    def value(self, known: Values) -> Any:
        first, last = look_up(known, self.first), look_up(known, self.last)
        if isinstance(first, date) and isinstance(last, date):
            return max((last - first).days, 0)
        return last if isinstance(first, date) else first


@frozen(kw_only=True)
class Year(Way):
    """The year of a date."""

    day: str = key(NAME, name="dari", looks_at="tanggal")

    def value(self, known: Values) -> Any:
        day = look_up(known, self.day)
        return day.year if isinstance(day, date) else day


@frozen(kw_only=True)
class Later(Way):
    """The day so many days after another; with ``weekdays``, Saturdays and Sundays do not count."""

    first: str = key(NAME, name="sesudah", looks_at="tanggal")
    days: Term = key(_TERM, name="hari", looks_at="bilangan")
    weekdays: bool = key(Flag(), default=False, name="tanpa_akhir_pekan")
    gives = Value("tanggal")

    def value(self, known: Values) -> Any:
        day, days = look_up(known, self.first), look_up(known, self.days)
        if not isinstance(day, date) or isinstance(days, Blank):
            return days if isinstance(day, date) else day
        if not self.weekdays or not days:
            return day + timedelta(int(days or 0))
        weeks, weekday = divmod(min(day.weekday(), 4) + int(days), 5)
        return day + timedelta(weeks=weeks, days=weekday - day.weekday())


class Sparse(dict[str, Any]):
    """A record that says nothing of what it does not have."""

    def __missing__(self, key: str) -> None:
        return None


class Scope(dict[str, Any]):
    """Names that hide those of an ``outer`` scope. Formulas read it several times faster than a ChainMap."""

    __slots__ = ("_outer",)

    def __init__(self, names: Values, outer: Values) -> None:
        super().__init__(names)
        self._outer = outer

    def __missing__(self, name: str) -> Any:
        return self._outer[name]


# How a value may follow: exactly one of these is written, or `setiap` (`derived.Each`).
WAYS: Final[Mapping[str, Made]] = {
    "saring": Made(Picked),
    "urut": Made(Ordered),
    "jumlah": Made(Summed),
    "banyak": Made(Counted),
    "hitung": Made(Calculated),
    "kelompok": Made(Grouped),
    "ambil": Made(Taken),
    "gabung": Made(Joined),
    "pakai": Made(First),
    "menurut": Made(Looked),
    "satuan": Made(Unit),
    "kalimat": Made(Worded),
    "baris": Made(Listed),
    "hari": Made(Days),
    "tanggal": Made(Later),
    "tahun": Made(Year),
}


def is_known(value: Any) -> bool:
    """Whether somebody gave it: an empty list is none, nor is a record without any value."""
    if isinstance(value, dict):
        return any(map(is_known, value.values()))
    if isinstance(value, list):
        return bool(value) and not isinstance(value, MissingList)
    return value is not None and not isinstance(value, Blank)


def is_same(one: Any, other: Any) -> bool:
    """Return whether two values are equal, ignoring the case and spacing of text."""
    if isinstance(one, Blank) or isinstance(other, Blank):
        return isinstance(one, Blank) and isinstance(other, Blank) and one.path == other.path
    if isinstance(one, str) and isinstance(other, str):
        return one.casefold().split() == other.casefold().split()
    return bool(one == other)


def look_up(record: Values, path: Term) -> Any:
    """The value of a dotted name, of a list that of its last row, if it has any; a number is itself."""
    if isinstance(path, int):
        return path
    if "." not in path:  # most names: time is spent here
        return record[path]
    found: Any = record
    for part in path.split("."):
        if isinstance(found, MissingList):
            found = found.row
        elif isinstance(found, list):
            found = found[-1] if found else None
        if found is None or isinstance(found, Blank):
            return found  # nothing is known of what is missing
        found = found[part]
    return found


def _amount(record: Values, path: Term) -> Any:
    """The number that stands there, or that of a quantity such as `120 orang bulan`."""
    value = look_up(record, path)
    if isinstance(value, PartlyBlank):
        return next((one for one in value.pieces if isinstance(one, Blank)), None)
    return quantity_amount(value) if isinstance(value, str) else value


def _written(value: Any) -> Any:
    """A value as a sentence has it; what is blank stays so until it is printed."""
    if isinstance(value, date):
        return tanggal_panjang(value)
    return angka(value) if isinstance(value, int | Decimal) else value


def list_rows(rows: Any) -> list[Any]:
    """The rows, without noting that a missing list was looked at."""
    return [rows.row] if isinstance(rows, MissingList) else list(rows or ())


def _sum(values: Iterable[Any]) -> Any:
    """The sum of what is there and may be told; a blank is the sum of all that it is among."""
    total: Any = 0
    for value in values:
        if isinstance(value, Blank):
            return value
        if value is not None and not isinstance(value, Withheld):
            total += value
    return total


def _total(rows: Sequence[Any], column: str) -> Any:
    """The sum of a group, None where no row has the value."""
    values = [_amount(row, column) for row in rows]
    return None if all(value is None for value in values) else _sum(values)


def _has_fraction(value: Any) -> bool:
    """Whether a number, or any number in a list or a row, is not whole."""
    if isinstance(value, list | dict):
        return any(map(_has_fraction, value.values() if isinstance(value, dict) else value))
    return isinstance(value, Decimal) and value != int(value)


def _rounded(number: int | Decimal, places: int) -> int | Decimal:
    """Round half up. The finest precision stands for "as it is", so it pads no more than two places."""
    rounded = _HALF_UP.quantize(Decimal(number), _STEPS[places])
    return _plain(rounded.normalize() + Decimal("0.00") if places == _MAX_PLACES else rounded)


def _plain(number: int | Decimal) -> int | Decimal:
    """A whole number as such, however it was come by."""
    return int(number) if number == int(number) else number


def _start(written: str, value: Any) -> Any:
    """Where a line of a table begins: a day beside days, else a number."""
    return date.fromisoformat(written) if isinstance(value, date) else quantity_amount(written)


def _column(names: Mapping[str, Meaning], rows: str, column: str) -> Meaning:
    return meaning_at(columns_of(meaning_at(names, rows)), column)
