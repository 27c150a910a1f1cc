"""Proposals of several cells, such as a schedule, laid out as tables with named rows."""

from __future__ import annotations

from collections.abc import Mapping

from attrs import evolve, frozen

from pbj_rules.app.editor.confirmations import Proposal
from pbj_rules.app.editor.inputs import Input
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import called, entries_in, entry_of
from pbj_rules.app.stage_forms.stage_tables import find_table


@frozen
class ProposedTable:
    """``rows``: by the name of each row, its inputs by column. Their ``fallback`` is the proposed text."""

    heading: str
    columns: tuple[str, ...]
    rows: Mapping[str, Mapping[str, Input]]

    @property
    def is_schedule(self) -> bool:
        """Whether all its cells are dates."""
        return all(cell.kind == "tanggal" for row in self.rows.values() for cell in row.values())

    @property
    def contents(self) -> set[tuple[str, str, str]]:
        """Its cells without the numbers of their rows, which differ between papers."""
        rows = self.rows.items()
        return {(name.partition(". ")[2], column, cell.fallback) for name, row in rows for column, cell in row.items()}


def build_proposed_table(package: Package, proposal: Proposal, inputs: Mapping[str, Input]) -> ProposedTable | None:
    """Return the table of the proposed cells that have one of the ``inputs``; None if a proposal makes no table."""
    if not proposal.rows or len(proposal.places) != len(proposal.texts):  # one value, or a cell that is a list
        return None
    rows: dict[str, dict[str, Input]] = {}
    for place, row, text in zip(proposal.places, proposal.rows, proposal.texts, strict=True):
        entry = entry_of(package, place)
        if entry is not None and place in inputs:
            rows.setdefault(row, {})[entry.title] = evolve(inputs[place], fallback=text)
    if not rows:
        return None
    heading = entries_in(package, find_table(proposal.places[0]) or "penyedia")[0].title
    columns = dict.fromkeys(column for cells in rows.values() for column in cells)
    return ProposedTable(heading, tuple(columns), rows)


def find_repeated(package: Package, tables: Mapping[str, ProposedTable]) -> dict[str, str]:
    """Return, by the place of each schedule that only repeats another, the title of that other."""
    schedules = [place for place, table in tables.items() if table.is_schedule]
    originals: list[str] = []
    repeated = {}
    for place in sorted(schedules, key=lambda place: -len(tables[place].rows)):
        original = next((other for other in originals if tables[place].contents <= tables[other].contents), None)
        if original is None:
            originals.append(place)
        else:
            repeated[place] = called(package, find_table(original))
    return repeated
