"""Number series: where each continues, and which numbers occur twice."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import date, datetime
from typing import TYPE_CHECKING, Any, Final

from attrs import asdict, frozen
from sqlalchemy import ColumnElement, Connection, Row, Table, and_, exists, func, insert, select, tuple_, update

from pbj_rules.documents.papers.letters import Letter
from pbj_rules.documents.papers.printed_values import PrintedValues
from pbj_rules.office.store.counting.counters import SharedCounter, choose_start, find_counter, read_starts
from pbj_rules.office.store.positions import REPLACED, SAME_PAPER, find_corrected, find_position
from pbj_rules.office.store.tables import CASES, ISSUED, ISSUED_VALUES, NUMBERS, PRINTED, STARTS
from pbj_rules.office.store.units import Roster, find_unit
from pbj_rules.values.names import fold_name, fold_number

if TYPE_CHECKING:
    from pbj_rules.documents.papers.profile import Profile

__all__ = [
    "MISSING_ORIGINAL",
    "Duplicate",
    "Series",
    "SeriesBook",
    "describe_printed",
    "find_next",
    "match_series",
    "select_printed",
]

# The numbers of an old register whose paper was neither adopted nor declared lost.
MISSING_ORIGINAL: Final = and_(NUMBERS.c.asal != "", NUMBERS.c.tanpa_asli == "", ~exists().where(SAME_PAPER))


@frozen
class Series:
    """A series with its last and next running number. ``unit`` or ``naskah`` is None in a setting for all of them."""

    unit: str | None
    naskah: str | None
    tahun: int
    terakhir: int
    berikut: int

    def to_dict(self) -> dict[str, Any]:
        """Return the series as JSON values."""
        return asdict(self)


@frozen
class Duplicate:
    """Papers that share a number: ``nomor`` and ``kasus`` hold one entry for each.

    ``unit`` and ``naskah`` list them with commas where they differ.
    ``dikoreksi``: corrections have replaced all of them but one.
    """

    unit: str
    naskah: str
    tahun: int
    nomor: tuple[str, ...]
    kasus: tuple[str, ...]
    dikoreksi: bool

    def __str__(self) -> str:
        papers = "; ".join(f"{number} (kasus {case})" for number, case in zip(self.nomor, self.kasus, strict=True))
        advice = "Sudah dikoreksi" if self.dikoreksi else "Naskahnya tidak diubah; koreksi memberinya nomor baru"
        return f"nomor ganda pada {self.naskah} {self.tahun}, {self.unit}: {papers}. {advice}"

    def to_dict(self) -> dict[str, Any]:
        """Return the duplicate as JSON values."""
        return asdict(self) | {"nomor": list(self.nomor), "kasus": list(self.kasus)}


@frozen
class SeriesBook:
    """The series of one transaction, grouped by the units of ``roster``, which need not be stored yet.

    ``profile``: its patterns say which series share a counter.
    """

    connection: Connection
    roster: Roster
    profile: Profile | None = None

    def list_series(self) -> tuple[Series, ...]:
        """Return every series that has a number or a starting point, the latest year first.

        Series that share a counter all show its last and next number.
        """
        starts = read_starts(self.connection)
        numbered = self._read_numbered()
        keys: dict[tuple[int | None, str | None, int], None] = {}
        for start in starts:
            unit = None if start.unit is None else self.roster.names[start.unit].unit
            keys[unit, start.naskah, start.tahun] = None
        keys |= dict.fromkeys(numbered)
        found = []
        positions: dict[object, tuple[int, int]] = {}
        for unit, paper, year in keys:
            name = None if unit is None else self.roster.list_names(unit)[0]
            if name is None or paper is None:
                found.append(Series(name, paper, year, 0, choose_start(starts, self.roster, unit, paper, year)))
                continue
            counter = find_counter(self.roster, self.profile, name, paper, year)
            key = frozenset(counter.papers.items()), counter.year
            if key not in positions:
                rows = [row for series, own in numbered.items() if counter.has(*series) for row in own]
                positions[key] = self._find_position(rows, counter.find_start(starts, self.roster))
            found.append(Series(name, paper, year, *positions[key]))
        return tuple(sorted(found, key=lambda series: (-series.tahun, series.unit or "", series.naskah or "")))

    def _read_numbered(self) -> dict[tuple[int, str, int], list[Row[Any]]]:
        """Return, by unit, kind and year, a row for each name that the unit was written with."""
        series = NUMBERS.c.kantor, NUMBERS.c.naskah, NUMBERS.c.tahun
        corrected = func.count(ISSUED.c.id).label("dikoreksi")
        statement = select(*series, func.max(NUMBERS.c.urut).label("terakhir"), corrected).group_by(*series)
        numbered: dict[tuple[int, str, int], list[Any]] = defaultdict(list)
        for row in self.connection.execute(statement.outerjoin_from(NUMBERS, ISSUED, and_(SAME_PAPER, REPLACED))):
            numbered[self.roster.add(row.kantor), row.naskah, row.tahun].append(row)
        return numbered

    def _find_position(self, rows: Sequence[Row[Any]], start: int) -> tuple[int, int]:
        """The rows are matched by name, because the stored units may not be those of the roster yet."""
        if not any(row.dikoreksi for row in rows):
            last = max((row.terakhir for row in rows), default=0)
            return last, max(last + 1, start)
        written = tuple_(NUMBERS.c.kantor, NUMBERS.c.naskah, NUMBERS.c.tahun)
        return find_position(self.connection, written.in_([tuple(row[:3]) for row in rows]), start)

    def set_start(self, unit: str | None, paper: str | None, year: int, number: int, who: str, when: datetime) -> None:
        """Record the next number of the series that match."""
        series = {"unit": None if unit is None else fold_name(unit), "naskah": paper, "tahun": year}
        self.connection.execute(insert(STARTS).values(**series, berikut=number, oleh=who, kapan=when.isoformat()))

    def find_duplicates(self) -> tuple[Duplicate, ...]:
        """Return the papers that share a running number, within a series, or a printed number."""
        found: dict[frozenset[tuple[Any, ...]], Duplicate] = {}
        for table in (NUMBERS, PRINTED):
            groups = defaultdict(list)
            for row in self._read_candidates(table):
                groups[self.roster.add(row.kantor), row.naskah, row.tahun, row.kunci].append(row)
            for (unit, paper, year, _), rows in groups.items():
                papers = frozenset((row.nama, paper, row.pembuatan, row.koreksi, row.putaran) for row in rows)
                if len(papers) > 1 and not (table is PRINTED and any(papers <= known for known in found)):
                    numbers = tuple(row.nomor or f"nomor urut {row.kunci}" for row in rows)
                    name, corrected = self.roster.list_names(unit)[0], sum(not row.diganti for row in rows) < 2
                    found[papers] = Duplicate(name, paper, year, numbers, tuple(row.nama for row in rows), corrected)
        for rows in self._group_printed_alike():
            papers = frozenset((row.nama, row.naskah, row.pembuatan, row.koreksi, row.putaran) for row in rows)
            if len(papers) > 1 and not any(papers <= known for known in found):
                found = {known: duplicate for known, duplicate in found.items() if not known < papers}
                found[papers] = self._describe_printed_alike(rows)
        return tuple(found.values())

    def _group_printed_alike(self) -> list[list[Row[Any]]]:
        """Return the numbered papers of any units, kinds and years that print one number, without annexes."""
        repeated = select(PRINTED.c.kunci).group_by(PRINTED.c.kunci).having(func.count() > 1)
        paper = (ISSUED.c[name] for name in ("naskah", "pembuatan", "koreksi", "putaran", "nomor", "kantor"))
        statement = (
            select(*paper, PRINTED.c.kunci, PRINTED.c.tahun, CASES.c.nama, ISSUED_VALUES.c.nilai)
            .add_columns(REPLACED.label("diganti"))
            .select_from(PRINTED.join(ISSUED).join(CASES).outerjoin(ISSUED_VALUES))
            .where(PRINTED.c.kunci.in_(repeated), exists().where(SAME_PAPER))
        )
        groups: dict[str, list[Row[Any]]] = defaultdict(list)
        for row in self.connection.execute(statement.order_by(ISSUED.c.id)):
            follows_own_case = any(earlier.nama == row.nama for earlier in groups[row.kunci])
            if not (follows_own_case and _was_typed(row)):
                groups[row.kunci].append(row)
        return list(groups.values())

    def _describe_printed_alike(self, rows: Sequence[Row[Any]]) -> Duplicate:
        units = dict.fromkeys(self.roster.list_names(self.roster.add(row.kantor))[0] for row in rows)
        kinds = dict.fromkeys(row.naskah for row in rows)
        numbers = tuple(row.nomor for row in rows)
        cases = tuple(row.nama for row in rows)
        is_corrected = sum(not row.diganti for row in rows) < 2
        return Duplicate(", ".join(units), ", ".join(kinds), rows[0].tahun, numbers, cases, is_corrected)

    def _read_candidates(self, table: Table) -> Sequence[Row[Any]]:
        """Read the numbers that are marked as repeated, and those of units that the roster regroups."""
        moves = [(one.unit, self.roster.names[key].unit) for key, one in Roster.load(self.connection).names.items()]
        regrouped = {unit for old, new in moves if old != new for unit in (old, new)}
        of, other, key = table.c, table.alias(), "urut" if table is NUMBERS else "kunci"
        same = (other.c[name] == of[name] for name in ("unit", "naskah", "tahun", key))
        paper = NUMBERS if table is NUMBERS else ISSUED
        joined = NUMBERS.outerjoin(ISSUED, SAME_PAPER) if table is NUMBERS else PRINTED.join(ISSUED)
        replaced = REPLACED.label("diganti")
        statement = (
            select(of.kantor, of.naskah, of.tahun, of[key].label("kunci"))
            .add_columns(CASES.c.nama, paper.c.pembuatan, paper.c.koreksi, paper.c.putaran, ISSUED.c.nomor, replaced)
            .select_from(joined.join(CASES, CASES.c.id == paper.c.kasus))
            .where(exists().where(*same, other.c.ganda > 0) | of.unit.in_(regrouped))
        )
        return self.connection.execute(statement.order_by(of.tahun, of.naskah, of[key], CASES.c.id)).all()

    def count_missing_originals(self) -> dict[str, int]:
        """Return, by case name, how many numbers of an earlier version have no stored paper."""
        counted = select(CASES.c.nama, func.count()).join(NUMBERS).where(MISSING_ORIGINAL).group_by(CASES.c.nama)
        return {row[0]: row[1] for row in self.connection.execute(counted.order_by(CASES.c.nama))}

    def waive_originals(self, case: str, who: str, when: datetime) -> None:
        """Record that the originals of a case are lost."""
        own = NUMBERS.c.kasus.in_(select(CASES.c.id).where(CASES.c.nama == case))
        waived = update(NUMBERS).where(own, MISSING_ORIGINAL).values(tanpa_asli=f"{when.isoformat()} {who}")
        self.connection.execute(waived)


def _was_typed(row: Row[Any]) -> bool:
    """Return whether the case of an issued paper stated its number."""
    if row.nilai is None:
        return False
    return PrintedValues.from_json(row.nilai).stated.get(f"isian.{row.naskah}[{row.pembuatan}].nomor") is not None


def match_series(unit: int | None, paper: str, year: int) -> ColumnElement[bool]:
    """Return the condition for the rows of one unit, kind and year in `NUMBERS`; an unknown unit has none."""
    return and_(NUMBERS.c.unit == unit, NUMBERS.c.naskah == paper, NUMBERS.c.tahun == year)


def find_latest_day(connection: Connection, office: str, paper: str, today: date) -> date | None:
    """Return the date of the latest paper of a kind that an office has numbered in any year, up to ``today``."""
    is_of_series = and_(NUMBERS.c.unit == find_unit(connection, office), NUMBERS.c.naskah == paper)
    day: date | None = connection.scalar(
        select(func.max(NUMBERS.c.tanggal)).where(is_of_series, NUMBERS.c.tanggal <= today)
    )
    return day


def find_next(connection: Connection, counter: SharedCounter, roster: Roster, letter: Letter, least: int = 1) -> int:
    """Return the next running number of a counter, for a letter that may correct a mistyped one."""
    series = counter.match_numbers()
    start = max(least, counter.find_start(read_starts(connection), roster))
    return find_position(connection, series, start, find_corrected(connection, series, letter))[1]


def select_printed(connection: Connection, numbers: Iterable[str]) -> set[str]:
    """Return those of these numbers that an issued paper prints, in any series or year."""
    keys = {number: fold_number(number) for number in numbers}
    taken = set(connection.scalars(select(PRINTED.c.kunci).where(PRINTED.c.kunci.in_(set(keys.values())))))
    return {number for number, key in keys.items() if key in taken}


def describe_printed(office: str, paper: str, day: date, number: str) -> dict[str, Any]:
    """Return the columns of `PRINTED` for a number. A paper of January may bear a number of the year before."""
    year = next((one for one in (day.year, day.year - 1, day.year + 1) if str(one) in number), day.year)
    return {"kantor": office, "naskah": paper, "tahun": year, "kunci": fold_number(number)}
