"""Parses a paper's expression with the rules' parser, by the types of the names around it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any, Final

from attrs import evolve

from pbj_rules.documents.fields.formulas.expressions import ExpressionFormula
from pbj_rules.documents.fields.formulas.older import OlderFormula
from pbj_rules.documents.fields.meanings import ANYTHING, Items, Meaning, Parts, Value, columns_of, meaning_at
from pbj_rules.engine.language.calculation_parser import parse_term
from pbj_rules.engine.language.doubts import find_doubt
from pbj_rules.engine.language.lexer import ConditionError, tokens_of
from pbj_rules.engine.language.parser import Vocabulary
from pbj_rules.engine.language.statements import Divisor, Subject
from pbj_rules.engine.language.tree import BARE, RATIO, Kind, Source, Symbol, Type, list_nodes, symbols_of
from pbj_rules.engine.language.units import NUMBERS, is_whole
from pbj_rules.engine.regulation.unclear import describe_unclear
from pbj_rules.inputs import node_from_python
from pbj_rules.inputs.declarations import Made
from pbj_rules.inputs.shapes import nearest, read_shape
from pbj_rules.runtime.lazy_mapping import Deferred

__all__ = ["parse_formula", "translate_formula"]

_ANY_NUMBER: Final = Type(Kind.NUMBER, unit=BARE)
_KINDS: Final = {
    "rupiah": Kind.RUPIAH,
    "jumlah": Kind.COUNT,
    "bilangan": Kind.NUMBER,
    "ukuran": Kind.NUMBER,
    "tanggal": Kind.DAY,
    "ya-tidak": Kind.FLAG,
}
_WORDS: Final = {Kind.DAYS: "jumlah", Kind.SHARE: "bilangan", Kind.CHOICE: "teks", Kind.CHOICES: "teks"}


def parse_formula(
    formula: ExpressionFormula, name: str, names: Mapping[str, Meaning], rates: Mapping[str, Any]
) -> ExpressionFormula:
    """Return a formula with its tree. ``rates``: as for `find_doubt`. Raises ConditionError."""
    if sum(map(bool, (formula.rounding, formula.places is not None, formula.whole_like))) > 1:
        raise ConditionError("pembulatannya disebut dua kali", 1, "satu dari `pembulatan`, `desimal`, `bulat_seperti`")
    for other in formula.whole_like:
        if _find_meaning(names, other) is None:
            raise _refuse_name(other, 1, names)
    try:
        tree = parse_term(formula.text, _collect_vocabulary(formula.text, names))
    except ConditionError as error:
        raise _explain_unknown(error, formula.text, names) from None
    of: Type = getattr(tree, "type", Type(Kind.FLAG))
    if of.kind not in NUMBERS and (formula.rounding or formula.places is not None or formula.whole_like):
        raise ConditionError("hanya bilangan yang dibulatkan", 1, remedy="hapus pembulatannya")
    doubt = find_doubt(tree, rates=rates)
    fault = describe_unclear(f"rumus `{name}`", doubt, formula.written_at) if doubt else None
    return evolve(formula, tree=tree, result=_describe_result(formula, tree, of), fault=fault)


def translate_formula(
    older: OlderFormula, name: str, names: Mapping[str, Meaning], rates: Mapping[str, Any]
) -> ExpressionFormula:
    """Return the expression that gives an older formula's values.

    One that mixes kinds which no expression can, such as a truth as a factor, reads its names as plain numbers.
    """
    kinds = {use.name: use.kind for use in older.uses()}
    types = {read: _find_type(meaning_at(names, read)) for read in kinds}
    quantities = [read for read in kinds if getattr(meaning_at(names, read), "kind", "") == "ukuran"]
    older = evolve(older, quantities=tuple(quantities))
    formula = None
    with suppress(ConditionError):
        formula = parse_formula(_read_translation(older, types), name, names, rates)
    if formula is None or any(kinds[read] == "bilangan" and types[read].kind not in NUMBERS for read in kinds):
        types = {read: Type(Kind.DAY) if kinds[read] == "tanggal" else Type(Kind.COUNT, unit=BARE) for read in kinds}
        formula = _read_translation(older, types)
        symbols = {read: Symbol(read, Source.PACKAGE, of) for read, of in types.items()}
        tree = parse_term(formula.text, Vocabulary(symbols, {}))
        result = older.gives if older.gives.kind == "tanggal" else Value("bilangan", type=_ANY_NUMBER)
        formula = evolve(formula, text="", tree=tree, result=result)
    if older.split_number:
        word = "dibagi" if older.splits_divisor else "kali"
        doubt = (
            f"`{older.split_number}` dalam daftar dibaca sebagai dua bilangan; untuk dua beri spasi sesudah koma, "
            f'dan untuk satu tulis rumusnya sebagai hitungan, mis. `nilai: "harga {word} {older.split_number}"`'
        )
        return evolve(formula, text="", fault=describe_unclear(f"rumus `{name}`", doubt, older.written_at))
    if formula.fault is not None:  # its advice is about a spelling that its author has not seen
        remedy = f'tulis rumus ini sebagai `nilai: "{formula.text}"`, dengan perbaikan itu'
        return evolve(formula, fault=evolve(formula.fault, remedy=remedy))
    return formula


def _read_translation(older: OlderFormula, types: Mapping[str, Type]) -> ExpressionFormula:
    formula: ExpressionFormula = read_shape(Made(ExpressionFormula), node_from_python(older.translate(types)), None)[0]
    return evolve(formula, written_at=older.written_at, older=older)


def _collect_vocabulary(text: str, names: Mapping[str, Meaning]) -> Vocabulary:
    """Return only the names that a text has: a paper is given thousands."""
    symbols, lists = {}, {}
    for token in tokens_of(text, of_check=True):
        meaning = _find_meaning(names, token.text) if token.kind == "word" else None
        if isinstance(meaning, Value):
            symbols[token.text] = Symbol(token.text, Source.PACKAGE, _find_type(meaning), meaning.title)
        elif isinstance(meaning, Items):
            lists[token.text] = Subject(token.text, parts=_list_subjects(meaning), many=True)
    return Vocabulary(symbols, {}, lists)


def _list_subjects(record: Meaning) -> Mapping[str, Subject]:
    def list_parts() -> Iterator[tuple[str, Subject]]:
        for name, part in columns_of(record).items():
            if isinstance(part, Value):
                yield name, Subject(part.title, _find_type(part))
            elif isinstance(part, Parts):
                yield name, Subject(name, parts=_list_subjects(part))

    return Deferred(lambda: dict(list_parts()))


def _find_meaning(names: Mapping[str, Meaning], path: str) -> Meaning | None:
    """Return what a dotted name stands for; None if it is unknown."""
    found: Meaning | None = Parts(names)
    for part in path.split("."):
        if found is None or found == ANYTHING:
            break
        found = columns_of(found).get(part)
    return found


def _find_type(meaning: Meaning) -> Type:
    if not isinstance(meaning, Value) or not (meaning.kind or meaning.type):
        return _ANY_NUMBER
    if meaning.type is not None:
        return meaning.type
    return Type(_KINDS.get(meaning.kind, Kind.CHOICE if meaning.choices else Kind.TEXT), meaning.choices)


def _describe_result(formula: ExpressionFormula, tree: Any, of: Type) -> Value:
    """Return the meaning of a formula's value, which states no type as a fact does."""
    if of.kind in NUMBERS and of.kind not in (Kind.RUPIAH, Kind.SHARE):
        is_rounded_whole = bool(formula.rounding) or formula.places == 0
        unit = of.unit
        if any(symbol.type.unit == BARE for symbol in symbols_of(tree)):  # a table's number may be an amount
            unit = BARE
        elif unit == RATIO:
            unit = "" if is_rounded_whole else RATIO
        elif any(isinstance(part, Divisor) for part in list_nodes(tree)):  # days may have become months
            unit = ""
        of = Type(Kind.COUNT if is_rounded_whole or is_whole(of) else Kind.NUMBER, unit=unit)
    return Value(_WORDS.get(of.kind, of.kind.value), type=of)


def _explain_unknown(error: ConditionError, text: str, names: Mapping[str, Meaning]) -> ConditionError:
    """Offer the nearest of all the paper's names, of which the parser knew only a few."""
    name = text[error.column - 1 :].split(maxsplit=1)[0].strip("(),") if error.column <= len(text) else ""
    if error.message == f"nama `{name}` tidak dikenal" and f"{name.partition('.')[0]} dalam" not in text:
        return _refuse_name(name, error.column, names)
    return error


def _refuse_name(name: str, column: int, names: Mapping[str, Meaning]) -> ConditionError:
    holder, dot, _ = name.rpartition(".")
    offered = [f"{holder}{dot}{part}" for part in (columns_of(meaning_at(names, holder)) if dot else names)]
    offered += [f"{head}.{name}" for head in ("fakta", "parameter", "hasil") if _find_meaning(names, f"{head}.{name}")]
    exact = [other for other in offered if other.endswith(f".{name}")]
    remedy = f"mungkin maksudnya `{exact[0]}`" if exact else nearest(name, offered)
    return ConditionError(f"nama `{name}` tidak dikenal", column, remedy=remedy or "pakai nama dari `pbj fields`")
