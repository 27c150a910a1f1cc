"""The rows of a case's lists, and how checks and calculations go through them."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any, Final, TypeAlias

from pbj_rules.engine.language.statements import Elements, Statement
from pbj_rules.engine.language.texts import TEXT_KINDS, choose_normal_form
from pbj_rules.engine.language.tree import And, Compare, Operator, Symbol
from pbj_rules.runtime.records import frozen

__all__ = ["Alike", "Bindings", "Row", "alike_in", "each_of", "elements_of", "found_at"]

_LISTS: Final = (tuple, list)
_WRITTEN_NOWHERE: Final = dict.fromkeys(("id", "judul", "jawaban", "ke", "peran", "dihitung"), "")


class Row(dict[str, Any]):
    """A record of a case's file with its place there; a key that it does not have has no value.

    ``places``: where keys stand that are not written beneath that place; those that are written nowhere are empty.
    """

    __slots__ = ("path", "places")

    def __init__(self, values: Mapping[str, Any], path: str, places: Mapping[str, str] = _WRITTEN_NOWHERE) -> None:
        self.update(values)
        self.path = path
        self.places = places

    def place(self, key: str) -> str:
        """Where a value stands, if it does."""
        return self.places.get(key, f"{self.path}.{key}")

    def __missing__(self, key: str) -> Any:
        return None


Bindings: TypeAlias = "dict[str, Any]"  # the value of each name, and the row that each element stands for


def found_at(names: Bindings, path: str) -> Any:
    """The value of a path; of papers of one kind that of the latest."""
    if "." not in path or path in names:  # rules know a dotted name as a whole
        return names[path]
    first, *rest = path.split(".")
    found = names[first]
    for part in rest:
        if isinstance(found, _LISTS):
            found = found[-1] if found else None
        if found is None:
            return None
        found = found[part] if isinstance(found, Row) else found.get(part)
    return found


def elements_of(names: Bindings, of: tuple[str, ...]) -> Iterator[Row]:
    """The elements of lists, each knowing its place and its number; a record is a list of one."""
    for path in of:
        found = found_at(names, path)
        if isinstance(found, Row):
            yield found
        elif found and isinstance(found[0], Row):
            yield from found
        elif found:
            where = _place(names, path)
            for number, row in enumerate(found, 1):
                element = Row(row, f"{where}[{number}]")
                element["ke"] = number
                yield element


def _place(names: Bindings, path: str) -> str:
    """Where a list within a record stands."""
    first, _, rest = path.partition(".")
    holder = names[first]
    if isinstance(holder, tuple | list):
        holder = holder[-1]
    return f"{holder.path}.{rest}"


def each_of(names: Bindings, elements: Sequence[Elements], alike: Sequence[Alike | None] = ()) -> Iterator[None]:
    """Gives the names of elements their values, one after another; a later list may be within an earlier element.

    ``alike``: for each, what it must have in common with those before it; the others are passed over.
    """
    if not elements:
        yield None
        return
    first, wanted = elements[0], alike[0] if alike else None
    rest = elements[1:]
    for row in elements_of(names, first.of) if wanted is None else wanted.among(names, first.of):
        names[first.name] = row
        if rest:
            yield from each_of(names, rest, alike[1:])
        else:
            yield None


@frozen
class Alike:
    """That the ``key`` of an element says the same as ``other``, a path that is known by then."""

    key: str
    other: str
    same: Callable[[str], str]

    def of(self, row: Row) -> str | None:
        """What a row says there, as it is compared."""
        return None if row[self.key] is None else self.same(str(row[self.key]))

    def among(self, names: Bindings, of: tuple[str, ...]) -> Sequence[Row]:
        """The elements of which that is true."""
        by_key = self.index(names, of)
        value = found_at(names, self.other)
        return () if value is None else by_key.get(self.same(str(value)), ())

    def is_decided(self, names: Bindings, of: tuple[str, ...]) -> bool:
        """Return whether there are elements, and it is known of each whether that is true."""
        by_key = self.index(names, of)
        return bool(by_key) and None not in by_key and found_at(names, self.other) is not None

    def index(self, names: Bindings, of: tuple[str, ...]) -> Mapping[str | None, Sequence[Row]]:
        """Return the elements by what they say. They are sorted once, which is kept with the names."""
        kept = " ".join((*of, self.key, self.same.__name__))
        if kept not in names:
            by_key: dict[str | None, list[Row]] = {}
            names[kept] = by_key
            for row in elements_of(names, of):
                by_key.setdefault(self.of(row), []).append(row)
        found: Mapping[str | None, Sequence[Row]] = names[kept]
        return found


def alike_in(elements: Sequence[Elements], at: int, condition: Statement) -> Alike | None:
    """What a condition wants an element to have in common with something before it; only such need to be looked at."""
    if elements[at].within:
        return None
    later = {one.name for one in elements[at:]}
    for part in condition.parts if isinstance(condition, And) else (condition,):
        if not isinstance(part, Compare) or part.operator is not Operator.EQ or part.left.type.kind not in TEXT_KINDS:
            continue
        for mine, other in ((part.left, part.right), (part.right, part.left)):
            if isinstance(mine, Symbol) and isinstance(other, Symbol):
                name, _, key = mine.name.partition(".")
                if name == elements[at].name and "." not in key and other.name.partition(".")[0] not in later:
                    return Alike(key, other.name, choose_normal_form({mine.type.kind, other.type.kind}))
    return None
