"""Follows the names in a template to the values that they are derived from."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

from attrs import field, frozen

from pbj_rules.documents.fields.declared import Fields
from pbj_rules.documents.fields.derived import Derived, Each
from pbj_rules.documents.fields.formulas.tables import Ordered, Picked
from pbj_rules.documents.fields.formulas.wording import First, Listed
from pbj_rules.documents.fields.meanings import Meaning, columns_of, meaning_at
from pbj_rules.documents.fields.names import given_to


@frozen(eq=False)
class Lineage:
    """The inputs of one paper's derived values. ``names``: the variables of its template.

    A value that can be typed is an input itself: checks and comments speak of its own place.
    """

    fields: Fields
    paper: str
    names: Mapping[str, Meaning]
    _typed: Collection[str] = field(init=False)
    _inputs: dict[str, tuple[str, ...]] = field(factory=dict, init=False)

    @_typed.default
    def _list_typed(self) -> Collection[str]:
        return given_to(self.fields, self.fields.papers[self.paper]).keys()

    def follow(self, names: Iterable[str]) -> tuple[str, ...]:
        """Return dotted names, each followed by those of its inputs."""
        found: dict[str, None] = {}
        for name in names:
            if name not in self._inputs:
                self._inputs[name] = tuple(self._follow_name(name))
            found |= dict.fromkeys(self._inputs[name])
        return tuple(found)

    def _follow_name(self, name: str) -> list[str]:
        found = _follow([name], self.fields.papers[self.paper].derived, self._typed, self.names)
        for group, shared in reversed([*self.fields.shared.items()]):
            own = columns_of(meaning_at(self.names, group))
            typed = [entry.name for entry in self.fields.entries_of(group)]
            inputs = _follow(_list_parts(found, group), shared.derived, typed, {**self.names, **own})
            found += (f"{group}.{read}" if _head(read) in own else read for read in inputs if read)
        return found


def _follow(
    wanted: Iterable[str], derived: Sequence[Derived], typed: Collection[str], names: Mapping[str, Meaning]
) -> list[str]:
    """A formula reads only those above it, so one pass upwards finds all inputs."""
    found = dict.fromkeys(wanted)
    heads = set(map(_head, found))
    for value in reversed(derived):
        if value.name in heads and (value.name not in typed or value.widens):
            inputs = list(_list_inputs(value, _list_parts(found, value.name), names))
            found |= dict.fromkeys(inputs)
            heads.update(map(_head, inputs))
    return list(found)


def _list_inputs(value: Derived, parts: Sequence[str], names: Mapping[str, Meaning]) -> Iterator[str]:
    """Yield what a formula reads to give these parts of its result."""
    formula = value.how
    for use in formula.uses():
        yield f"{use.of}.{use.name}" if use.of else use.name
        if isinstance(formula, Picked | Ordered | First | Listed) and use.kind in ("", "daftar"):
            yield from (f"{use.name}.{part}" for part in parts if part)  # it hands on whole rows
    if not isinstance(formula, Each):
        return
    columns = columns_of(meaning_at(names, formula.rows))
    typed = [name for name, column in columns.items() if getattr(column, "key", "").startswith("isian.")]
    computed = {column.name for column in formula.derived}
    for read in _follow(filter(None, parts), formula.derived, typed, formula.seen(names)):
        head = _head(read)
        if head in formula.beside:
            yield formula.beside[head] + read.removeprefix(head)
        elif head in columns:
            yield f"{formula.rows}.{read}"
        elif head not in computed:
            yield read


def _list_parts(names: Iterable[str], head: str) -> list[str]:
    """Return ``b.c`` for ``a.b.c`` under the head ``a``, and an empty text for ``a`` itself."""
    return [name.partition(".")[2] for name in names if _head(name) == head]


def _head(name: str) -> str:
    return name.partition(".")[0]
