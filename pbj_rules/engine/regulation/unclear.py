"""Finds the unclear expressions of a regulation's rules. They load, and a case that needs one is refused."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from pbj_rules.engine.language.doubts import find_doubt
from pbj_rules.engine.language.statements import RuleList
from pbj_rules.engine.language.tree import Type, declare_type, list_nodes
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.engine.regulation.vocabulary import Collection, Fact
from pbj_rules.errors import Problem
from pbj_rules.inputs.declarations import Position

__all__ = ["describe_unclear", "find_unclear", "name_condition", "name_fact", "name_list", "name_result"]


class _Written(NamedTuple):
    """An expression, with the name and the position by which its author finds it.

    ``title``: what a problem calls it, if not by its name. Branches that share a doubt then share one message.
    """

    name: str
    position: Position
    tree: Any
    declared: Type | None = None
    title: str = ""


def name_fact(fact: str) -> str:
    return f"turunan `{fact}`"


def name_condition(rule: str) -> str:
    return f"syarat `{rule}`"


def name_list(listed: str) -> str:
    return f"daftar `{listed}`"


def name_result(rule: str, result: str) -> str:
    return f"hasil `{result}` dari `{rule}`"


def find_unclear(
    facts: Iterable[Fact], lists: Iterable[Collection], rows: Iterable[Row], rates: Mapping[str, Any]
) -> dict[str, Problem]:
    """Return a problem for each unclear expression, by the name that one of the functions above gives it.

    One that reads a list of rules has the problem of that list.
    """
    found: dict[str, Problem] = {}
    for written in (*_list_cells(lists), *_list_derivations(facts), *_list_row_expressions(rows)):
        if doubt := find_doubt(written.tree, written.declared, rates):
            found.setdefault(written.name, describe_unclear(written.title or written.name, doubt, written.position))
        for part in list_nodes(written.tree) if found else ():
            if isinstance(part, RuleList) and name_list(part.id) in found:
                found.setdefault(written.name, found[name_list(part.id)])
    return found


def describe_unclear(name: str, doubt: str, position: Position) -> Problem:
    """Return the problem of an unclear expression."""
    return Problem(f"{name} tidak jelas: {doubt}", *position, kode="hitungan-tidak-jelas")


def _list_cells(lists: Iterable[Collection]) -> Iterator[_Written]:
    for listed in lists:
        if listed.made is None:
            continue
        for written, row in zip(listed.rows, listed.made.rows, strict=True):
            yield _Written(name_list(listed.id), written.written_at, written.jika)
            for cell in row.cells:
                yield _Written(
                    name_list(listed.id), written.written_at, cell.calculation.tree, listed.kolom[cell.column]
                )


def _list_derivations(facts: Iterable[Fact]) -> Iterator[_Written]:
    for fact in facts:
        if fact.derivation is None:
            continue
        position = fact.derivation.written_at
        if fact.calculation is None:
            yield _Written(name_fact(fact.id), position, fact.condition)
        else:
            declared = declare_type(fact.tipe, unit=fact.satuan)
            yield _Written(name_fact(fact.id), position, fact.calculation.tree, declared)


def _list_row_expressions(rows: Iterable[Row]) -> Iterator[_Written]:
    for row in rows:
        for paper in row.dokumen:
            yield _Written(name_condition(f"{row.id}:{paper.id}"), row.papers_at, paper.jika)
        for call in row.panggil:
            yield _Written(name_condition(f"{row.id}:{call.sop}"), row.written_at, call.jika)
        for decision in row.keputusan:
            title = f"syarat keputusan `{decision.id}`"
            for branch in decision.cabang:
                yield _Written(name_condition(branch.aturan), branch.written_at, branch.written, title=title)
                for name, tree in branch.hasil.items():
                    yield _Written(name_result(branch.aturan, name), branch.written_at, tree)
