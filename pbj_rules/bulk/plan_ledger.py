"""Sorts and adds up the judged rows of a plan in a temporary database, so that memory does not grow with the plan."""

from __future__ import annotations

import sqlite3
from collections import Counter
from collections.abc import Iterable, Iterator
from functools import cached_property, lru_cache
from typing import Final, NamedTuple

from pbj_rules.bulk.plan_rows import NO_KIND, PlanRow, Verdict
from pbj_rules.bulk.plan_rules import load_plan_rules
from pbj_rules.values.formatting import angka
from pbj_rules.values.names import fold_name

__all__ = ["Group", "PlanLedger", "Unit"]

_MAX_NOTES: Final = 30  # notes may quote cells
_COLUMNS: Final = ", ".join(PlanRow._fields)
_fold_unit: Final = lru_cache(maxsize=2048)(fold_name)
# An export repeats a package that was tendered again, so each code counts once.
_GROUPS: Final = """
CREATE INDEX by_family ON plan (unit_key, family) WHERE family != '';
CREATE TABLE groups AS
SELECT unit_key, family, min(unit) unit, min(name) name, count(*) size, round(sum(value), 2) total, max(ceiling) ceiling
FROM (
    SELECT unit_key, family, unit, name, ceiling, max(coalesce(estimate, budget)) value
    FROM plan WHERE family != '' GROUP BY unit_key, family, coalesce(nullif(code, ''), rowid)
)
GROUP BY unit_key, family HAVING size > 1 AND total > max(ceiling);
"""


class Group(NamedTuple):
    """Packages that each fit their method, and together pass its limit."""

    unit_key: str
    family: str
    unit: str
    name: str
    size: int
    total: float
    ceiling: float


class Unit(NamedTuple):
    """``counts``: packages by `Verdict`. ``groups``: how many questions about splitting it gets."""

    name: str
    budget: float
    counts: list[int]
    groups: int


class PlanLedger:
    """Add all rows first, then read, then close."""

    def __init__(self) -> None:
        self.rules = load_plan_rules()
        self.verdicts = Counter[int]()
        self.notes = Counter[str]()
        self._methods = Counter[str]()
        self._db = sqlite3.connect("")  # an unnamed file, which goes with the connection
        self._db.execute(f"CREATE TABLE plan (unit_key, {_COLUMNS})")

    def close(self) -> None:
        self._db.close()

    def add(self, rows: Iterable[PlanRow]) -> None:
        insert = f"INSERT INTO plan VALUES (?{', ?' * len(PlanRow._fields)})"
        for row in rows:
            self._db.execute(insert, (_fold_unit(row.unit), *row))
            self.verdicts[row.verdict] += 1
            if row.verdict != Verdict.UNDECIDED:
                self._methods[row.method] += 1
            for note in row.notes.splitlines():
                text = f"{note} ({Verdict(row.verdict).label.lower()})"
                self.notes[text if text in self.notes or len(self.notes) < _MAX_NOTES else "Catatan lain"] += 1

    @cached_property
    def groups_by_unit(self) -> Counter[str]:
        self._db.executescript(_GROUPS)
        return Counter(key for (key,) in self._db.execute("SELECT unit_key FROM groups"))

    def list_units(self) -> Iterator[Unit]:
        groups, sums = self.groups_by_unit, ", ".join(f"sum(verdict = {one:d})" for one in Verdict)
        query = f"SELECT unit_key, min(unit), total(budget), {sums} FROM plan GROUP BY unit_key ORDER BY unit_key"
        return (Unit(name, budget, counts, groups[key]) for key, name, budget, *counts in self._db.execute(query))

    def list_rows(self, verdict: Verdict) -> Iterator[PlanRow]:
        return self._select("verdict = ?", int(verdict))

    def list_noted(self) -> Iterator[PlanRow]:
        """The rows that fit in spite of a note. A kind that the rules did not need is only counted."""
        return self._select("verdict = ? AND notes NOT IN ('', ?)", int(Verdict.FITS), NO_KIND)

    def list_groups(self) -> Iterator[Group]:
        if self.groups_by_unit:
            yield from map(Group._make, self._db.execute("SELECT * FROM groups ORDER BY unit_key, total DESC, family"))

    def list_members(self, group: Group) -> Iterator[PlanRow]:
        return self._select("family != '' AND unit_key = ? AND family = ?", group.unit_key, group.family)

    def list_caveats(self) -> Iterator[str]:
        for caveat in self.rules.keterbatasan:
            if not caveat.metode:
                yield caveat.pesan
            elif count := sum(self._methods[method] for method in caveat.metode):
                yield f"{angka(count)} paket: {caveat.pesan}"

    def _select(self, condition: str, *values: object) -> Iterator[PlanRow]:
        query = f"SELECT {_COLUMNS} FROM plan WHERE {condition} ORDER BY unit_key, budget DESC, rowid"
        return map(PlanRow._make, self._db.execute(query, values))
