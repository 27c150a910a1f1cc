"""Parses the expressions of all papers, each by the names that it may read and the types that the rules give them."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from datetime import date
from functools import cached_property, partial
from pathlib import Path
from typing import Any, TypeAlias

from attrs import define, evolve, field

from pbj_rules.documents.fields.declared import Fields, key_of
from pbj_rules.documents.fields.derived import Derived, Each
from pbj_rules.documents.fields.formulas.base import Formula
from pbj_rules.documents.fields.formulas.expressions import ExpressionFormula
from pbj_rules.documents.fields.formulas.older import OlderFormula
from pbj_rules.documents.fields.formulas.parsing import parse_formula, translate_formula
from pbj_rules.documents.fields.meanings import Items, Meaning, Parts
from pbj_rules.documents.fields.names import given_to, name_revision_inputs, package_name, scoring_names, shared_names
from pbj_rules.engine.evaluation.negatives import UNSIGNED_KINDS, list_expected_negatives
from pbj_rules.engine.language.lexer import ConditionError
from pbj_rules.engine.language.tree import BARE, Kind, Type, symbols_of
from pbj_rules.engine.regulation.library import in_force, shipped_regulations
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.unclear import describe_unclear
from pbj_rules.errors import InputError, Problem
from pbj_rules.runtime.lazy_mapping import Deferred
from pbj_rules.runtime.records import frozen
from pbj_rules.runtime.resources import templates_directory

__all__ = ["copy_shipped_trees", "parse_formulas"]

Names: TypeAlias = "Mapping[str, Meaning]"
Change: TypeAlias = "Callable[[tuple[Derived, ...], Callable[[], Names]], tuple[Derived, ...]]"


def parse_formulas(fields: Fields, *, is_shipped: bool = False) -> Fields:
    """Return the fields with an office's own expressions parsed, or the shipped ones. Raises InputError."""
    parser = _FormulaParser(fields, is_shipped)
    parsed = _change_formulas(fields, parser.parse_all)
    if parser.problems:
        raise InputError(list(dict.fromkeys(parser.problems)))
    return parsed


def copy_shipped_trees(fields: Fields, shipped: Fields) -> Fields:
    """Return an office's fields with the shipped expressions as they parse without it, so that it cannot break one."""
    parsed = {}
    for value in shipped.list_derived():
        if isinstance(value.how, ExpressionFormula):
            parsed[value.how.written_at, value.name] = value.how
    originals = {(Path(file or "").name, name) for (file, _), name in parsed}

    def copy_trees(derived: tuple[Derived, ...], _names: object = None) -> tuple[Derived, ...]:
        copied = []
        for value in derived:
            how = value.how
            if isinstance(how, Each):
                how = evolve(how, derived=copy_trees(how.derived))
            elif isinstance(how, ExpressionFormula) and (same := parsed.get((how.written_at, value.name))):
                how = evolve(how, tree=same.tree, result=same.result)
            elif isinstance(how, ExpressionFormula | OlderFormula):
                copied.append(evolve(value, is_copy=(Path(how.written_at[0] or "").name, value.name) in originals))
                continue
            copied.append(value if how is value.how else evolve(value, how=how))
        return tuple(copied)

    fields = _change_formulas(fields, copy_trees)
    return evolve(fields, has_own_formulas=any(_is_own(value.how) for value in fields.list_derived()))


def _change_formulas(fields: Fields, change: Change) -> Fields:
    """Apply a change to each list of derived values, with those first that others read."""
    if fields.scoring is not None:
        derived = change(fields.scoring.derived, partial(scoring_names, fields))
        if derived is not fields.scoring.derived:
            fields = evolve(fields, scoring=evolve(fields.scoring, derived=derived))
    for name, shared in fields.shared.items():
        derived = change(shared.derived, partial(shared_names, fields, name))
        if derived is not shared.derived:
            fields = evolve(fields, shared={**fields.shared, name: evolve(shared, derived=derived)})
    papers = {}
    for name, paper in fields.papers.items():
        derived = change(paper.derived, partial(given_to, fields, paper))
        papers[name] = paper if derived is paper.derived else evolve(paper, derived=derived)
    fields = evolve(fields, papers=papers)
    for name, shared in fields.shared.items():
        if shared.revision is not None and shared.revision.paper in papers:
            derived = change(shared.revision.derived, partial(name_revision_inputs, fields, name, shared.revision))
            revised = evolve(shared, revision=evolve(shared.revision, derived=derived))
            fields = evolve(fields, shared={**fields.shared, name: revised})
    return fields


@define
class _FormulaParser:
    """``is_shipped``: it parses the shipped formulas, each once for all the papers that include it."""

    fields: Fields
    is_shipped: bool
    problems: list[Problem] = field(factory=list)
    _shared: dict[int, tuple[Derived, Derived]] = field(factory=dict)  # by id, which the first keeps in use

    def parse_all(self, derived: tuple[Derived, ...], get_names: Callable[[], Names]) -> tuple[Derived, ...]:
        if not any(self._is_due(inner.how) for value in derived for inner in value.list_with_columns()):
            return derived
        names = dict(get_names())
        for head in self._rule_heads & names.keys():
            names[head] = self._add_types(names[head], head)
        parsed = self._parse_in_order(derived, names)
        return parsed if self.is_shipped else _mark_unsigned(parsed, _list_expected(parsed))

    def _is_due(self, how: Formula) -> bool:
        return _is_own(how) or (self.is_shipped and isinstance(how, ExpressionFormula))

    def _parse_in_order(self, derived: Sequence[Derived], names: dict[str, Meaning]) -> tuple[Derived, ...]:
        parsed = []
        for written in derived:
            if not self.is_shipped or id(written) not in self._shared:
                self._shared[id(written)] = written, self._parse_value(written, names)
            value = self._shared[id(written)][1]
            if value.name not in names or value.widens:
                names[value.name] = value.meaning(names)
            parsed.append(value)
        return tuple(parsed)

    def _parse_value(self, value: Derived, names: Names) -> Derived:
        how = value.how
        if isinstance(how, Each):
            return evolve(value, how=evolve(how, derived=self._parse_in_order(how.derived, how.seen(names))))
        if isinstance(how, ExpressionFormula) and how.older is not None:
            how = how.older
        if isinstance(how, OlderFormula):
            translated = translate_formula(how, value.name, names, self._rates)
            return evolve(value, how=self._doubt_units(translated, value.name))
        if not isinstance(how, ExpressionFormula) or not self._is_due(how):
            return value
        try:
            return evolve(value, how=self._doubt_units(parse_formula(how, value.name, names, self._rates), value.name))
        except ConditionError as error:
            message, path = error.describe(how.text), f"turunan.{value.name}.nilai"
            self.problems.append(Problem(message, *how.written_at, path, error.expected, error.remedy, "kondisi-salah"))
            return value

    def _doubt_units(self, formula: ExpressionFormula, name: str) -> ExpressionFormula:
        """A formula is parsed once for the cases of all days, so it cannot follow a unit that has changed."""
        for law in self.fields.own_rules:
            for symbol in symbols_of(formula.tree):
                head, _, read = symbol.name.partition(".")
                is_parameter = head in ("parameter", "menurut_aturan") and read in law.parameter
                if is_parameter and law.parameter[read].has_dated_unit:
                    doubt = f"satuan `{read}` berubah menurut tanggal kasus; hitung dalam aturan, sebagai `hasil`"
                    return evolve(formula, fault=describe_unclear(f"rumus `{name}`", doubt, formula.written_at))
        return formula

    def _add_types(self, meaning: Meaning, path: str) -> Meaning:
        """Return a meaning with the types that the rules declare for it, or for its parts."""
        if isinstance(meaning, Items):
            return Items(self._add_types(meaning.item, path))
        if isinstance(meaning, Parts):
            return Parts(_ChangedParts(meaning.names, lambda name, part: self._add_types(part, f"{path}.{name}")))
        return evolve(meaning, type=self._types[path]) if path in self._types else meaning

    @cached_property
    def _rule_heads(self) -> set[str]:
        heads = {"parameter", "menurut_aturan", "fakta", "hasil", "keputusan", *self.fields.case_parts}
        heads |= {name.partition(".")[0] for name in self.fields.rule_lists}
        return heads | {package_name(entry.name) for entry in self.fields.case_parts.get("paket", ())}

    @cached_property
    def _laws(self) -> tuple[Regulation, ...]:
        shipped = shipped_regulations()
        if self.is_shipped:  # those formulas read only what every law has, so the others need not load
            return (shipped[in_force(shipped, date.max).oldest_layer],)
        return (*shipped.values(), *self.fields.own_rules)

    @cached_property
    def _types(self) -> dict[str, Type]:
        """The office's rules count before the shipped ones."""
        return {path: of for law in self._laws for path, of in _list_types(law)}

    @cached_property
    def _rates(self) -> Mapping[str, Any]:
        def list_rates() -> Iterator[tuple[str, Any]]:
            for law in self._laws:
                for name, parameter in law.parameter.items():
                    yield f"parameter.{name}", parameter.nilai
                    yield f"menurut_aturan.{name}", parameter.nilai

        return Deferred(lambda: dict(list_rates()))


@frozen(eq=False)
class _ChangedParts(Mapping[str, Meaning]):
    """Changes a part only when it is read: listing the facts would load every law."""

    parts: Mapping[str, Meaning]
    change: Callable[[str, Meaning], Meaning]

    def __getitem__(self, name: str) -> Meaning:
        return self.change(name, self.parts[name])

    def __iter__(self) -> Iterator[str]:
        return iter(self.parts)

    def __len__(self) -> int:
        return len(self.parts)


def _is_own(how: Formula) -> bool:
    """Return whether a formula is an expression, or becomes one, that is not shipped."""
    if isinstance(how, ExpressionFormula) and how.older is None:
        return not Path(how.written_at[0] or "").is_relative_to(templates_directory())
    return isinstance(how, ExpressionFormula | OlderFormula)


def _list_types(law: Regulation) -> Iterator[tuple[str, Type]]:
    """Yield the type of each value of some rules, by the name that a paper has for it."""
    for name, parameter in law.parameter.items():
        yield f"parameter.{name}", parameter.type
        yield f"menurut_aturan.{name}", parameter.type
    for name, fact in law.fakta.items():
        yield f"fakta.{key_of(name)}", fact.symbol.type
    for place, declared in law.isian_kasus.items():
        yield place, declared.type
        if place.startswith("paket."):
            yield package_name(place.removeprefix("paket.")), declared.type
    for place, collection in law.koleksi.items():
        yield from ((f"{place}.{column}", of) for column, of in collection.kolom.items())
    yield from _list_decided_types(law)


def _list_decided_types(law: Regulation) -> Iterator[tuple[str, Type]]:
    results: dict[str, Type] = {}
    for decision in (decision for row in law.rows() for decision in row.keputusan):
        outcomes = tuple(dict.fromkeys(branch.nilai for branch in decision.cabang))
        yield f"keputusan.{key_of(decision.id)}", Type(Kind.CHOICE, outcomes)
        for name, tree in (result for branch in decision.cabang for result in branch.hasil.items()):
            if f"hasil.{name}" not in results or results[f"hasil.{name}"].unit == BARE:  # a 0 beside an amount
                results[f"hasil.{name}"] = getattr(tree, "type", Type(Kind.FLAG))
    yield from results.items()


def _list_expected(derived: Sequence[Derived]) -> set[str]:
    """Return the names that may be negative: a formula tests them for it, or they stand for a shipped one."""
    values = [inner for value in derived for inner in value.list_with_columns()]
    trees = [value.how.tree for value in values if isinstance(value.how, ExpressionFormula)]
    tested = {name.rpartition(".")[2] for name in list_expected_negatives(trees)}
    return tested | {value.name for value in values if value.is_copy}


def _mark_unsigned(derived: Sequence[Derived], expected: Collection[str]) -> tuple[Derived, ...]:
    """Return formulas whose own amounts and counts are doubted below zero, as those of a rule are."""
    marked = []
    for value in derived:
        how = value.how
        if isinstance(how, Each):
            how = evolve(how, derived=_mark_unsigned(how.derived, expected))
        elif isinstance(how, ExpressionFormula) and _is_own(how) and how.result.type is not None:
            how = evolve(how, is_unsigned=how.result.type.kind in UNSIGNED_KINDS and value.name not in expected)
        marked.append(value if how is value.how else evolve(value, how=how))
    return tuple(marked)
