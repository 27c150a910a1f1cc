"""Where each series stands, for people to read. It reserves nothing."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Hashable, Iterator, Sequence
from datetime import date
from functools import cached_property
from typing import TYPE_CHECKING, Any

from attrs import define, evolve, field
from sqlalchemy import Connection, Row, and_, func, select, tuple_

from pbj_rules.documents.papers.letters import Letter
from pbj_rules.documents.papers.numbering import describe_form
from pbj_rules.store.counting.case_numbers import CaseNumbers
from pbj_rules.store.counting.counters import (
    SharedCounter,
    choose_start,
    find_counter,
    list_counters,
    read_starts,
)
from pbj_rules.store.positions import REPLACED, SAME_PAPER, find_position
from pbj_rules.store.series import Series
from pbj_rules.store.tables import ISSUED, NUMBERS
from pbj_rules.store.units import Roster

if TYPE_CHECKING:
    from pbj_rules.documents.papers.profile import Profile


@define
class SeriesListing:
    """The series of one transaction, grouped by the units of ``roster``, which need not be stored yet.

    Without a ``profile`` no pattern is known, and each unit, kind and year is listed alone.
    """

    connection: Connection
    roster: Roster
    profile: Profile | None
    today: date
    _found: dict[Hashable, Series] = field(factory=dict, init=False)

    def list_series(self) -> tuple[Series, ...]:
        """Return each series that has a number or a starting point once, the latest year first.

        A starting point of several series without a number stands for them all.
        """
        used = {}
        for unit, paper, year in sorted(self._numbered, key=lambda key: -key[2]):
            counter = find_counter(self.roster, self.profile, self._name_unit(unit), paper, year)
            if counter.key not in used:
                used[counter.key] = self._describe(counter, year)
        listed = list(used.values())
        for start in self._list_start_rows():
            unused = [counter for counter in self._select_started(start) if counter.key not in used]
            if len(unused) == 1:
                used[unused[0].key] = self._describe(unused[0], start.tahun)
                listed.append(used[unused[0].key])
            elif unused or (self.profile is None and start.is_start):
                listed.append(start)
        return _sort_series(listed)

    def list_rows(self) -> tuple[Series, ...]:
        """Return a row for each starting point and each unit, kind and year, with the numbers of its series."""
        rows: dict[tuple[str | None, str | None, int], Series] = {}
        for start in self._list_start_rows():
            rows[start.unit, start.naskah, start.tahun] = start
        for unit, paper, year in self._numbered:
            name = self._name_unit(unit)
            rows[name, paper, year] = Series(name, paper, year, 0, 1)
        for key, row in rows.items():
            if row.unit is not None and row.naskah is not None:
                series = self.find_series(row.unit, row.naskah, row.tahun)
                rows[key] = evolve(row, terakhir=series.terakhir, berikut=series.berikut)
        return _sort_series(list(rows.values()))

    def find_only_series(self, office: str | None, paper: str | None, year: int) -> Series | None:
        """Return the series that a unit and a kind of paper name; None if they name several. None stands for any."""
        counters = list(self._select_counters(office, paper, year))
        return self._describe(counters[0], year) if len(counters) == 1 else None

    def find_series(self, office: str, paper: str, year: int) -> Series:
        """Return the series that numbers a paper under a letterhead."""
        return self._describe(find_counter(self.roster, self.profile, office, paper, year), year)

    @cached_property
    def _starts(self) -> list[Row[Any]]:
        return read_starts(self.connection)

    @cached_property
    def _numbered(self) -> dict[tuple[int, str, int], list[Row[Any]]]:
        """By unit, kind and year, a row for each name that the unit was written with."""
        written = NUMBERS.c.kantor, NUMBERS.c.naskah, NUMBERS.c.tahun
        corrected = func.count(ISSUED.c.id).label("dikoreksi")
        statement = select(*written, func.max(NUMBERS.c.urut).label("terakhir"), corrected).group_by(*written)
        numbered: dict[tuple[int, str, int], list[Any]] = defaultdict(list)
        for row in self.connection.execute(statement.outerjoin_from(NUMBERS, ISSUED, and_(SAME_PAPER, REPLACED))):
            numbered[self.roster.add(row.kantor), row.naskah, row.tahun].append(row)
        return dict(numbered)

    def _name_unit(self, unit: int) -> str:
        return self.roster.list_names(unit)[0]

    def _list_start_rows(self) -> list[Series]:
        rows = []
        for start in self._starts:
            unit = None if start.unit is None else self.roster.names[start.unit].unit
            name = None if unit is None else self._name_unit(unit)
            number = choose_start(self._starts, self.roster, unit, start.naskah, start.tahun)
            rows.append(Series(name, start.naskah, start.tahun, 0, number))
        return list(dict.fromkeys(rows))

    def _select_counters(self, office: str | None, paper: str | None, year: int) -> Iterator[SharedCounter]:
        if office is not None and paper is not None:
            yield find_counter(self.roster, self.profile, office, paper, year)
        elif self.profile is not None:
            unit = None if office is None else self.roster.add(office)
            for counter in list_counters(self.roster, self.profile, year):
                if counter.concerns(unit, paper):
                    yield counter

    def _select_started(self, start: Series) -> Iterator[SharedCounter]:
        """Yield the series whose first number a starting point decides."""
        for counter in self._select_counters(start.unit, start.naskah, start.tahun):
            if counter.find_start(self._starts, self.roster) == start.berikut:
                yield counter

    def _describe(self, counter: SharedCounter, year: int) -> Series:
        if counter.key in self._found:
            return self._found[counter.key]
        unit, own_kinds = next(iter(counter.papers.items()))
        day = self.today if self.today.year == year else date(year, 1, 1)
        letter = Letter(min(own_kinds), day, self._name_unit(unit), "", 1)
        last, following = self._find_position(counter, counter.find_start(self._starts, self.roster))
        while CaseNumbers(self.profile).is_taken(self.connection, counter, letter, following):
            following = self._find_position(counter, following + 1)[1]
        form = ""
        if self.profile is not None and counter.form:
            form = describe_form(self.profile, letter.paper, letter.office, year)
        name = letter.office if len(counter.papers) == 1 else None
        kind = letter.paper if len(counter.kinds) == 1 else None
        self._found[counter.key] = Series(name, kind, year, last, following, form, counter.year is None)
        return self._found[counter.key]

    def _find_position(self, counter: SharedCounter, start: int) -> tuple[int, int]:
        """The rows are matched by name, because the stored units may not be those of the roster yet."""
        rows = []
        for key, own in self._numbered.items():
            if counter.has(*key):
                rows += own
        if not any(row.dikoreksi for row in rows):
            last = max((row.terakhir for row in rows), default=0)
            return last, max(last + 1, start)
        written = tuple_(NUMBERS.c.kantor, NUMBERS.c.naskah, NUMBERS.c.tahun)
        return find_position(self.connection, written.in_([tuple(row[:3]) for row in rows]), start)


def _sort_series(listed: Sequence[Series]) -> tuple[Series, ...]:
    return tuple(sorted(listed, key=lambda series: (-series.tahun, series.unit or "", series.naskah or "")))
