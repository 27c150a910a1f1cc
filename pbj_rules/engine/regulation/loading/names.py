"""The first reading of rule files: the names that they declare, which conditions and references may then use."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from graphlib import CycleError, TopologicalSorter
from pathlib import Path
from typing import Any, Final, NamedTuple

from attrs import evolve, frozen

from pbj_rules.engine.case.columns import BIDS, declare_bidders
from pbj_rules.engine.language.lexer import ConditionError
from pbj_rules.engine.language.parser import Vocabulary
from pbj_rules.engine.language.tree import Kind, Source, Symbol, Type
from pbj_rules.engine.regulation.amending.case_fields import declare_case_fields
from pbj_rules.engine.regulation.decisions import Decision
from pbj_rules.engine.regulation.files import FILES, SOP_FILE, Files
from pbj_rules.engine.regulation.known import Known
from pbj_rules.engine.regulation.loading.overlays import RuleFiles
from pbj_rules.engine.regulation.loading.sources import read_value
from pbj_rules.engine.regulation.tables import Sop
from pbj_rules.engine.regulation.vocabulary import Fact
from pbj_rules.errors import Problem
from pbj_rules.inputs import Node
from pbj_rules.inputs.places import value_at, values_at_places
from pbj_rules.runtime.resources import DEFAULT_REGULATION, HEAD_NAME

__all__ = ["Declarations", "add_missing_parts", "collect_names", "read_declarations", "read_part"]

_BRANCH_VALUE: Final = re.compile(r"(.+)\.cabang\[[0-9]+\]\.nilai")


@frozen
class Declarations:
    """What rule files declare.

    Attributes:
        parts: The files of the vocabulary, with the case's own fields declared in them.
        entries: What those declare, by kind (`fakta`, `parameter` and so on) and id.
        tables: The SOPs, whose conditions are not read yet.
    """

    parts: Files
    entries: dict[str, Any]
    tables: Sequence[Sop]


class _Outcome(NamedTuple):
    decision: str
    value: str


def read_declarations(written: Files, base: Path, problems: list[Problem]) -> Declarations:
    """Read every file for its shape and its names. ``base``: the regulation's folder."""
    files = add_missing_parts(declare_case_fields(written, base), base)
    if not files.tables:
        problems.append(_describe_missing_tables(base))
    entries: dict[str, Any] = {}
    for name in FILES:
        entries |= read_part(name, files, problems)
    tables = [read_value(SOP_FILE, table, problems) for table in files.tables]
    return Declarations(files, entries, tables)


def _describe_missing_tables(base: Path) -> Problem:
    remedy = f"bila folder ini hanya memuat bedanya, tulis `dasar: {DEFAULT_REGULATION}` dalam {HEAD_NAME}"
    return Problem("peraturan tanpa tabel SOP", str(base), expected="satu berkas setiap SOP", remedy=remedy)


def add_missing_parts(files: Files, base: Path) -> Files:
    """Let each absent file of the vocabulary count as an empty one: most regulations can do without some."""
    empty = {name: Node({}, file=str(base / f"{name}.yaml")) for name in FILES}
    return evolve(files, parts={**empty, **files.parts})


def read_part(name: str, files: Files, problems: list[Problem], known: Known | None = None) -> dict[str, Any]:
    """Return the entries of one file of the vocabulary, by kind; none if it does not have its shape."""
    return read_value(FILES[name], files.parts[name], problems, known) or {}


def collect_names(declarations: Declarations, rules: RuleFiles) -> Known:
    """Return every name that the second reading may meet."""
    entries = declarations.entries
    labels = _list_row_labels(declarations.tables)
    foreign = _list_foreign_outcomes(rules)
    symbols = _list_value_symbols(entries) | _list_decision_symbols(declarations.tables, foreign)
    collections = entries["koleksi"].values()
    columns = {collection.id: collection.kolom for collection in collections if not collection.is_own}
    lists = {collection.id: collection.subject for collection in collections if collection.is_own}
    vocabulary = Vocabulary(symbols, columns, {BIDS: declare_bidders(), **lists})
    known = Known(
        {**entries, "SOP": labels, "pengecualian": rules.sources.overrides},
        _type_calculated_facts(entries["fakta"], vocabulary),
        labels,
        _list_anomalies_by_row(entries),
        rules.gone,
    )
    known = evolve(known, settings=rules.settings.in_force)
    if any(collection.rows for collection in collections):
        known.vocabulary = _add_rule_lists(declarations.parts, known)
    return known


def _add_rule_lists(parts: Files, known: Known) -> Vocabulary:
    """Return the vocabulary in which each list of rules has its rows. The second reading reports their faults."""
    file = parts.parts["fakta"]
    only_lists = evolve(file, value={"koleksi": file.value["koleksi"]})
    entries = read_value(FILES["fakta"], only_lists, [], evolve(known, taken=set())) or {"koleksi": {}}
    made = {name: collection.subject for name, collection in entries["koleksi"].items() if collection.rows}
    return evolve(known.vocabulary, lists={**known.vocabulary.lists, **made})


def _type_calculated_facts(facts: Mapping[str, Fact], vocabulary: Vocabulary) -> Vocabulary:
    """Return the vocabulary in which each calculated number has the unit of its expression.

    What cannot be parsed keeps its declared type; the second reading reports it.
    """
    texts = {}
    for fact in facts.values():
        if fact.tipe in (Kind.COUNT, Kind.DAYS, Kind.NUMBER) and fact.derivation and fact.derivation.nilai:
            texts[fact.id] = str(fact.derivation.nilai)
    if not texts:
        return vocabulary
    from pbj_rules.engine.language.calculation_parser import parse_term  # the shipped rules calculate nothing

    symbols = dict(vocabulary.symbols)
    vocabulary = evolve(vocabulary, symbols=symbols)
    for name in _sort_by_inputs(texts):
        derivation = facts[name].derivation
        assert derivation is not None
        with suppress(ConditionError):
            tree = parse_term(texts[name], vocabulary)
            symbols[name] = evolve(facts[name], derivation=evolve(derivation, nilai=tree)).symbol
    return vocabulary


def _sort_by_inputs(texts: Mapping[str, str]) -> list[str]:
    """Return the names of some expressions, each after those that it mentions. In a circle, as they are written."""
    inputs = {}
    for name, text in texts.items():
        words = set(re.findall(r"[\w.]+", re.sub('"[^"]*"', "", text)))
        inputs[name] = sorted(words & texts.keys() - {name})
    try:
        return list(TopologicalSorter(inputs).static_order())
    except CycleError:
        return list(texts)


def _list_row_labels(tables: Iterable[Sop]) -> dict[str, set[str]]:
    """Return the labels of each SOP's rows."""
    labels: dict[str, set[str]] = {}
    for table in tables:
        labels.setdefault(table.id, set()).update(table.baris)
    return labels


def _list_anomalies_by_row(entries: Mapping[str, Any]) -> dict[str, tuple[str, ...]]:
    """Return the ids of the anomalies that concern each row."""
    anomalies: dict[str, tuple[str, ...]] = {}
    for anomaly in entries["anomali"].values():
        for row in anomaly.baris:
            anomalies[row] = (*anomalies.get(row, ()), anomaly.id)
    return anomalies


def _list_value_symbols(entries: Mapping[str, Any]) -> dict[str, Symbol]:
    """Return the facts and parameters as conditions name them."""
    symbols = {fact.id: fact.symbol for fact in entries["fakta"].values()}
    for parameter in entries["parameter"].values():
        symbols[parameter.id] = parameter.symbol
    return symbols


def _list_decision_symbols(tables: Iterable[Sop], foreign: Sequence[_Outcome]) -> dict[str, Symbol]:
    """Return the decisions as conditions name them, each with its outcomes here and under other laws."""
    symbols = {}
    for decision in _list_decisions(tables):
        values = [branch.nilai for branch in decision.cabang]
        values += [outcome.value for outcome in foreign if outcome.decision == decision.id]
        choices = Type(Kind.CHOICE, tuple(dict.fromkeys(values)))
        name = f"keputusan.{decision.id}"
        symbols[name] = Symbol(name, Source.DECISION, choices, decision.judul)
    return symbols


def _list_decisions(tables: Iterable[Sop]) -> Iterator[Decision]:
    for table in tables:
        for row in table.baris.values():
            yield from row.keputusan


def _list_foreign_outcomes(rules: RuleFiles) -> list[_Outcome]:
    """Return the decision outcomes, of any law, that the conditions of an office or an amendment mention.

    Those rules apply under every law, so they may name an outcome that this law lacks. The match is by words only.
    """
    words = _list_condition_words(rules.written)
    if not words:
        return []
    named = []
    for law in rules.sources.list_other_rules():
        for outcome in _list_outcomes(law.plain(), words):
            if outcome.decision in words:
                named.append(outcome)
    return named


def _list_condition_words(files: Iterable[Node]) -> set[str]:
    """Return the words of the texts that mention a decision."""
    conditions = [text for file in files for text in file.texts() if "keputusan." in text]
    return set(re.findall(r"[\w-]+", " ".join(conditions)))


def _list_outcomes(law: Any, values: set[str]) -> Iterator[_Outcome]:
    """Yield the decision id and value of each branch in a law's raw data whose value is one of ``values``."""
    for place, value in values_at_places(law):
        branch = _BRANCH_VALUE.fullmatch(place)
        if branch and value in values:
            decision_place = branch[1]
            yield _Outcome(value_at(law, f"{decision_place}.id"), value)
