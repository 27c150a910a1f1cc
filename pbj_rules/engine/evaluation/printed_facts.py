"""Which facts and lists a row works out or asks for because an office's papers print them."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, NamedTuple, TypeAlias

from pbj_rules.engine.language.tree import Kind, Source, Symbol
from pbj_rules.engine.regulation.decisions import Decision
from pbj_rules.engine.regulation.derivations import list_counted_from_day, list_derived
from pbj_rules.engine.regulation.flow import is_always_before
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row

if TYPE_CHECKING:
    from pbj_rules.engine.language.statements import Calculation

__all__ = ["Printed", "PrintedFacts", "flatten_rows", "list_printed", "list_printed_off_row", "restore_rows"]

# By paper: the facts and lists of rules that its template reads, each with whether it always does.
PrintedFacts: TypeAlias = "Mapping[str, Mapping[str, bool]]"


class Printed(NamedTuple):
    """The row waits for the inputs of the ``required`` facts. It works out the ``optional`` ones if it can.

    ``lists``: those of rules, each with whether the row waits for it.
    """

    required: tuple[Symbol, ...] = ()
    optional: tuple[Symbol, ...] = ()
    lists: tuple[tuple[Calculation, bool], ...] = ()


def list_printed(regulation: Regulation, row: Row, facts: Mapping[str, bool]) -> Printed:
    """Return what a row must add to the decisions before it, for a paper that reads these facts."""
    if not facts:
        return Printed()
    earlier = _list_earlier_decisions(regulation, row)
    settled = _list_settled(regulation, earlier)
    decided = {f"keputusan.{decision.id}" for decision in earlier}

    def is_due(symbols: Iterable[Symbol]) -> bool:
        inputs = regulation.with_inputs(symbols)
        return all(symbol.name in decided for symbol in inputs if symbol.source is Source.DECISION)

    required: list[Symbol] = []
    optional: list[Symbol] = []
    lists = []
    for name, is_always_printed in facts.items():
        if name in regulation.koleksi and (made := regulation.koleksi[name].made) is not None:
            from pbj_rules.engine.language.statements import Calculation  # most rules calculate nothing

            rows = Calculation(made, Kind.TEXT)
            lists.append((rows, is_due(rows.inputs)))
            optional += rows.inputs
        fact = regulation.fakta.get(name)
        if fact is None or (fact.baris and not fact.is_derived) or fact.lookups or name in settled:
            continue
        # What a rule reads, and a paper prints only sometimes, usually belongs to one branch.
        if fact.wajib and is_due([fact.symbol]) and (is_always_printed or not fact.baris):
            required.append(fact.symbol)
        else:
            optional.append(fact.symbol)
    return Printed(tuple(required), tuple(optional), tuple(lists))


def list_printed_off_row(regulation: Regulation, row: Row, printed: PrintedFacts) -> Printed:
    """Return what a last row works out for the papers that no row makes. It never waits for those."""
    if not printed or not (row.ends or (row.lanjut is None and not row.keputusan)):
        return Printed()
    of_rows = {paper.id for other in regulation.rows() for paper in other.dokumen}
    symbols: list[Symbol] = []
    lists: list[tuple[Calculation, bool]] = []
    for paper, facts in printed.items():
        if paper not in of_rows:
            found = list_printed(regulation, row, facts)
            symbols += found.required + found.optional
            lists += ((rows, False) for rows, _ in found.lists)
    return Printed((), tuple(dict.fromkeys(symbols)), tuple(dict.fromkeys(lists)))


def flatten_rows(name: str, rows: Iterable[Mapping[str, Any]]) -> dict[str, Any]:
    """Return a list as premises, which are single values: its length, and each cell as in `daftar[1].kolom`."""
    premises: dict[str, Any] = {name: 0}
    for number, row in enumerate(rows, 1):
        premises[name] = number
        premises |= {f"{name}[{number}].{column}": value for column, value in row.items() if column != "ke"}
    return premises


def restore_rows(name: str, columns: Sequence[str], premises: Mapping[str, Any]) -> list[dict[str, Any]] | None:
    """Return the list that `flatten_rows` put among some premises; None if they lack it."""
    if name not in premises:
        return None
    numbers = range(1, premises[name] + 1)
    return [{column: premises.get(f"{name}[{number}].{column}") for column in columns} for number in numbers]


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
    settling = [fact for fact in list_derived(symbols, regulation.fakta) if fact.settling is not None]
    skippable = regulation.with_inputs(symbol for fact in settling for symbol in fact.needed_to_derive)
    return {symbol.name for symbol in symbols if symbol not in skippable}
