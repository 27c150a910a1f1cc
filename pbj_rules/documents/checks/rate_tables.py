"""Lets checks read the dated tables that papers compute with, so that a rate is written once."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from datetime import date
from typing import Any

from attrs import evolve

from pbj_rules.documents.fields.decision_table import Condition, DecisionTable, TableRow
from pbj_rules.documents.fields.derived import Derived
from pbj_rules.engine.regulation.checks import Amount, Formula
from pbj_rules.errors import Problem
from pbj_rules.inputs.shapes import Number, nearest
from pbj_rules.values.quantities import quantity_amount

__all__ = ["expand_rate_tables"]


def expand_rate_tables(
    name: str, formula: Formula, tables: Mapping[str, Derived], problems: list[Problem]
) -> Iterator[Amount]:
    """Yield a quantity's alternatives, with one per row in place of each that names a table."""
    for amount in formula.nilai:
        if not amount.pada:
            yield amount
            continue
        table, _, column = str(amount.nilai).partition(".")
        how = tables[table].how if table in tables else None
        if not isinstance(how, DecisionTable) or not all(_is_dated_number(row, column) for row in how.lines):
            message = f"`{amount.nilai}` bukan kolom tabel bertanggal dalam isian/bagian/"
            expected = "kolom bilangan dari `tabel` yang syaratnya hanya `sejak`"
            remedy = nearest(table, tables) if how is None else ""
            problems.append(Problem(message, formula.file, formula.line, name, expected, remedy, "kondisi-salah"))
            continue
        for row in how.lines:
            since = (f"{amount.pada} >= {one.since}" for one in row.conditions.values())
            condition = " dan ".join(f"({part})" for part in (amount.bila, f"ada {amount.pada}", *since) if part)
            cell = row.cells[column]
            number: Any = cell
            if isinstance(cell, str):
                number = _find_parameter(cell) or quantity_amount(cell)
            yield evolve(amount, bila=condition, nilai=number, pada="")


def _is_dated_number(row: TableRow, column: str) -> bool:
    cell = row.cells.get(column)
    is_number = bool(Number.is_one(cell) or _find_parameter(cell)) if isinstance(cell, str) else cell is not None
    tests = row.conditions.values()
    dated = (isinstance(test.since, date) and test == Condition(since=test.since, fault=None) for test in tests)
    return is_number and all(dated)


def _find_parameter(cell: str) -> str:
    found = re.fullmatch(r"\{menurut_aturan\.(\w+)\}", cell)
    return found[1] if found else ""
