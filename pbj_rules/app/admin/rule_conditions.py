"""A decision's conditions as lawyers give them: rows of fact, comparison and value, or text with ordinary amounts."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Final, NamedTuple

from attrs import frozen

from pbj_rules.engine.case.parts import name_typed_kind
from pbj_rules.engine.language.lexer import ConditionError
from pbj_rules.engine.language.normal import alternatives, count_alternatives
from pbj_rules.engine.language.parser import Vocabulary, parse_condition
from pbj_rules.engine.language.saying import say_choice, say_value
from pbj_rules.engine.language.tree import (
    NUMBER_KINDS,
    And,
    Compare,
    Condition,
    Contains,
    IsEmpty,
    Kind,
    Literal,
    Not,
    OneOf,
    Operator,
    Or,
    Present,
    Source,
    Symbol,
    Term,
)
from pbj_rules.engine.language.writing import negate, write_condition
from pbj_rules.errors import InputError
from pbj_rules.values.parse import parse_value

__all__ = ["Clause", "Conditions", "normalize_condition"]

_ORDER: Final = {"lebih dari": ">", "paling sedikit": ">=", "kurang dari": "<", "paling banyak": "<="}
_EQUALITY: Final = {"sama dengan": "=", "bukan": "!="}
_OPERATORS: Final = _ORDER | _EQUALITY
_WORDS: Final = {sign: words for words, sign in _OPERATORS.items()}
_SIGNS: Final = {"≥": ">=", "≤": "<=", "≠": "!=", "tidak sama dengan": "!=", **_OPERATORS}
_SIGN: Final = re.compile("|".join(rf"(?<![\w-]){one}(?![\w-])" if one[0].isalpha() else one for one in _SIGNS))
_AMOUNT: Final = re.compile(
    r"""(?<![\w.-]) (?![0-9]{4}-[0-9]{2}-) (?:rp\.?\s*)? [0-9](?:[0-9.,]*[0-9])? (?:[,.]-+)?
        (?:\s*(?!(?:dan|atau|antara|hari)\b)[a-z]+\b)* (?:\s*\([a-z ]+\ rupiah\))?""",
    re.IGNORECASE | re.VERBOSE,
)
_ORDERED: Final = (*NUMBER_KINDS, Kind.DAY)
_DECIMAL: Final = re.compile(r"[0-9]+,[0-9]+")
_MAX_ALTERNATIVES: Final = 20
_HAS: Final = ("memuat", "tidak memuat")
_FILLED: Final = ("ada isinya", "tidak ada isinya")


class Clause(NamedTuple):
    """One row of the form. ``hubung`` joins it to the row above: `dan`, which binds first, or `atau`."""

    hubung: str = "dan"
    fakta: str = ""
    banding: str = ""
    nilai: str = ""


def normalize_condition(text: str, path: str, *, has_decimals: bool = False) -> str:
    """Return typed text in the language of rule files. Raises InputError for an unreadable amount.

    ``has_decimals``: the decision compares a `bilangan` or `persen`, so `1,125` is no amount.

    >>> normalize_condition("paket.pagu lebih dari Rp200.000.000,- dan paket.hps ≤ 1,5 miliar", "")
    'paket.pagu > 200000000 dan paket.hps <= 1500000000'
    """

    def write_amount(found: re.Match[str]) -> str:
        figures = found[0]
        is_share = found.string.startswith("%", found.end())
        if figures.isdecimal() or is_share or (has_decimals and _DECIMAL.fullmatch(figures)):
            return figures
        return str(_parse_amount(figures, path))

    text = _SIGN.sub(lambda found: _SIGNS[found[0]], " ".join(text.split()))
    return _AMOUNT.sub(write_amount, text)


@frozen
class Conditions:
    """Converts between text and rows. ``symbols``: the facts and parameters that a decision may compare, by name."""

    symbols: Mapping[str, Symbol]

    @property
    def facts(self) -> list[Symbol]:
        return [one for one in self.symbols.values() if one.source is not Source.PARAMETER]

    @property
    def comparisons(self) -> list[str]:
        """Those that fit any of the facts."""
        return list(dict.fromkeys(words for one in self.facts for words in _list_comparisons(one)))

    def suggest_values(self, fact: Symbol) -> list[str]:
        """Return what a fact can be compared with, besides a typed number or date."""
        if fact.type.kind is Kind.FLAG:
            return ["ya", "tidak"]
        return [*map(say_choice, fact.type.values), *(one.title for one in self._list_parameters(fact))]

    def list_clauses(self, text: str) -> list[Clause] | None:
        """Return a condition as rows; None if only text can say it."""
        try:
            tree = self._parse(text)
        except ConditionError:
            return None
        clauses = _describe_groups(
            [one.parts if isinstance(one, And) else (one,) for one in (tree.parts if isinstance(tree, Or) else (tree,))]
        )
        if clauses is None and count_alternatives(tree) <= _MAX_ALTERNATIVES:  # nested brackets, multiplied out
            return _describe_groups(alternatives(tree))
        return clauses

    def write_clauses(self, clauses: Sequence[Clause], title: str) -> str:
        """Return rows as text; one without a fact is left out. Raises InputError that names the row."""
        groups: list[list[Condition]] = []
        is_new_group = True
        for number, clause in enumerate(clauses, 1):
            is_new_group |= clause.hubung == "atau"
            if not clause.fakta:
                continue
            try:
                test = self._build_test(clause)
            except InputError as error:
                problem = error.problems[0]
                message = f"{title}, baris {number}: {problem.message}"
                raise InputError.of(
                    message, path="nilai", expected=problem.expected, remedy=problem.remedy, kode=problem.kode
                ) from None
            groups += [[]] if is_new_group else []
            groups[-1].append(test)
            is_new_group = False
        if not groups:
            raise InputError.of(f"{title}: belum ada fakta yang dipilih", path="nilai", kode="teks-kosong")
        parts = tuple(And(tuple(group)) if group[1:] else group[0] for group in groups)
        return write_condition(Or(parts) if parts[1:] else parts[0])

    def _parse(self, text: str) -> Condition:
        return parse_condition(text, Vocabulary(self.symbols, {}))

    def _list_parameters(self, fact: Symbol) -> list[Symbol]:
        parameters = (one for one in self.symbols.values() if one.source is Source.PARAMETER)
        return [one for one in parameters if one.type.kind is fact.type.kind]

    def _build_test(self, clause: Clause) -> Condition:
        fact = self.symbols[parse_value("pilihan", clause.fakta, [one.name for one in self.facts])]
        if clause.banding not in (fitting := _list_comparisons(fact)):
            message = f"pilih pembanding yang cocok untuk “{fact.title}”"
            raise InputError.of(message, expected=", ".join(fitting), kode="pilihan-tidak-dikenal")
        if clause.banding in _FILLED:
            filled = Not(IsEmpty(fact)) if fact.wajib else Present(fact)
            return filled if clause.banding == _FILLED[0] else negate(filled)
        if not clause.nilai.strip(" ,"):
            raise InputError.of("nilainya belum diisi", kode="teks-kosong")
        if not fact.type.values:
            return Compare(fact, Operator(_OPERATORS[clause.banding]), self._parse_operand(fact, clause.nilai))
        words = filter(str.strip, re.split(r",|\batau\b", clause.nilai))
        values = tuple(Literal(parse_value("pilihan", one.strip(), fact.type.values), fact.type) for one in words)
        if not values:
            raise InputError.of("nilainya belum diisi", kode="teks-kosong")
        if clause.banding in _HAS:
            return Contains(fact, values) if clause.banding == _HAS[0] else Not(Contains(fact, values))
        if not values[1:]:
            return Compare(fact, Operator(_OPERATORS[clause.banding]), values[0])
        return OneOf(fact, values) if clause.banding == "sama dengan" else negate(OneOf(fact, values))

    def _parse_operand(self, fact: Symbol, text: str) -> Term:
        typed = " ".join(text.casefold().split())
        for one in self.symbols.values():
            if one.type.kind is fact.type.kind and typed in (one.name, one.title.casefold()):
                return one
        if fact.type.kind is Kind.RUPIAH:
            return Literal(_parse_amount(text, ""), fact.type)
        kind = name_typed_kind(fact.type.kind) if fact.type.kind in _ORDERED else "ya-tidak"
        return Literal(parse_value(kind, text, is_signed=True), fact.type)


def _parse_amount(text: str, path: str) -> int:
    amount = parse_value("rupiah", text, place=path, is_signed=True)
    if not isinstance(amount, int):
        raise InputError.of(f"“{text:.60}” memuat sen", path=path, expected="rupiah bulat", kode="bukan-bilangan-bulat")
    return amount


def _list_comparisons(fact: Symbol) -> tuple[str, ...]:
    if not fact.wajib:
        return (*_EQUALITY, *_FILLED) if fact.type.kind is Kind.CHOICE else _FILLED
    if fact.type.kind is Kind.CHOICES:
        return (*_HAS, *_FILLED)
    return (*_EQUALITY, *_ORDER) if fact.type.kind in _ORDERED else (*_EQUALITY,)


def _describe_groups(groups: Sequence[Sequence[Condition]]) -> list[Clause] | None:
    clauses: list[Clause] = []
    for group in groups:
        for at, test in enumerate(group):
            if (row := _describe_test(test)) is None:
                return None
            clauses.append(Clause("atau" if clauses and not at else "dan", *row))
    return clauses


def _describe_test(test: Condition) -> tuple[str, str, str] | None:
    match test:
        case Compare(Symbol() as fact, operator, right) if fact.source is not Source.PARAMETER:
            return fact.name, _WORDS[operator.value], _say_operand(right)
        case OneOf(fact, values):
            return fact.name, "sama dengan", ", ".join(map(_say_operand, values))
        case Contains(fact, values) | Not(Contains(fact, values)):
            return fact.name, _HAS[isinstance(test, Not)], ", ".join(map(_say_operand, values))
        case Present(fact) | Not(IsEmpty(fact)):
            return fact.name, _FILLED[0], ""
        case IsEmpty(fact) | Not(Present(fact)):
            return fact.name, _FILLED[1], ""
    return None


def _say_operand(term: Term) -> str:
    if not isinstance(term, Literal):
        return term.title if isinstance(term, Symbol) else write_condition(term)
    return say_choice(term.value) if isinstance(term.value, str) else say_value(term.value, term.type.kind)
