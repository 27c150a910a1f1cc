"""Which derived facts a row works out because an office's papers print them."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NamedTuple, TypeAlias

from pbj_rules.engine.language.tree import Source, Symbol
from pbj_rules.engine.regulation.decisions import Decision
from pbj_rules.engine.regulation.derivations import list_counted_from_day
from pbj_rules.engine.regulation.flow import is_always_before
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row

__all__ = ["Printed", "PrintedFacts", "list_printed", "list_printed_off_row"]

# By paper: the facts that its template reads, each with whether it does so whatever its conditions say.
PrintedFacts: TypeAlias = "Mapping[str, Mapping[str, bool]]"


class Printed(NamedTuple):
    """The row waits for the inputs of the ``required`` facts. It works out the ``optional`` ones if it can."""

    required: tuple[Symbol, ...] = ()
    optional: tuple[Symbol, ...] = ()


def list_printed(regulation: Regulation, row: Row, facts: Mapping[str, bool]) -> Printed:
    """Return what a row must add to the decisions before it, for a paper that reads these facts."""
    if not facts:
        return Printed()
    earlier = _list_earlier_decisions(regulation, row)
    settled = _list_settled(regulation, earlier)
    decided = {f"keputusan.{decision.id}" for decision in earlier}
    required, optional = [], []
    for name, is_always_printed in facts.items():
        fact = regulation.fakta.get(name)
        if fact is None or not fact.is_derived or fact.lookups or name in settled:
            continue
        inputs = regulation.with_inputs([fact.symbol])
        is_due = all(symbol.name in decided for symbol in inputs if symbol.source is Source.DECISION)
        # What a rule reads, and a paper prints only sometimes, usually belongs to one branch.
        if is_due and (is_always_printed or not fact.baris):
            required.append(fact.symbol)
        else:
            optional.append(fact.symbol)
    return Printed(tuple(required), tuple(optional))


def list_printed_off_row(regulation: Regulation, row: Row, printed: PrintedFacts) -> tuple[Symbol, ...]:
    """Return what a last row works out for the papers that no row makes. It never waits for those."""
    if not printed or not (row.ends or (row.lanjut is None and not row.keputusan)):
        return ()
    of_rows = {paper.id for other in regulation.rows() for paper in other.dokumen}
    symbols: list[Symbol] = []
    for paper, facts in printed.items():
        if paper not in of_rows:
            required, optional = list_printed(regulation, row, facts)
            symbols += required + optional
    return tuple(dict.fromkeys(symbols))


def _list_earlier_decisions(regulation: Regulation, row: Row) -> list[Decision]:
    """Return the decisions that every case has taken when a row makes its papers."""
    decisions: list[Decision] = []
    for other in regulation.rows():
        if other.keputusan and (other.id == row.id or is_always_before(regulation, other, row)):
            decisions += other.keputusan
    return decisions


def _list_settled(regulation: Regulation, earlier: Iterable[Decision]) -> set[str]:
    """Return the facts that those decisions have worked out, and those that only a decision's own day can give."""
    symbols: list[Symbol] = []
    for decision in earlier:
        symbols += regulation.with_inputs(decision.list_required())
    for row in regulation.rows():
        for decision in row.keputusan:
            if decision.hari is not None:
                symbols += [fact.symbol for fact in list_counted_from_day(decision.fakta, regulation.fakta)]
    return {symbol.name for symbol in symbols}
