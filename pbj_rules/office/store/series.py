"""Number series: where each continues, and which numbers occur twice."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import date, datetime
from typing import Any, Final

from attrs import asdict, frozen
from sqlalchemy import ColumnElement, Connection, Row, Table, and_, exists, func, insert, select, update

from pbj_rules.documents.papers.letters import Letter
from pbj_rules.office.store.positions import REPLACED, SAME_PAPER, find_corrected, find_position
from pbj_rules.office.store.tables import CASES, ISSUED, NUMBERS, PRINTED, STARTS, UNIT_NAMES
from pbj_rules.office.store.units import Roster, find_unit
from pbj_rules.values.names import fold_name, fold_number

__all__ = [
    "MISSING_ORIGINAL",
    "Duplicate",
    "Series",
    "SeriesBook",
    "describe_printed",
    "find_next",
    "find_start",
    "has_printed",
    "match_series",
    "select_printed",
]

_ANY_PRINTED: Final = select(PRINTED.c.terbit).limit(1)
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
    """Papers of one series that share a number: ``nomor`` and ``kasus`` hold one entry for each.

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
    """The series of one transaction, grouped by the units of ``roster``, which need not be stored yet."""

    connection: Connection
    roster: Roster

    def list_series(self) -> tuple[Series, ...]:
        """Return every series that has a number or a starting point, the latest year first."""
        of, names = NUMBERS.c, self.roster.names
        starts = self.connection.execute(select(STARTS).order_by(STARTS.c.id)).all()
        last = {(None if one.unit is None else names[one.unit].unit, one.naskah, one.tahun): 0 for one in starts}
        highest = select(of.kantor, of.naskah, of.tahun, func.max(of.urut)).group_by(of.kantor, of.naskah, of.tahun)
        written = defaultdict(list)
        for name, paper, year, number in self.connection.execute(highest):
            key = self.roster.find(name), paper, year
            last[key] = max(number, last.get(key, 0))
            written[key].append(name)
        replaced = select(of.kantor, of.naskah, of.tahun).join_from(NUMBERS, ISSUED, SAME_PAPER).where(REPLACED)
        corrected = {(self.roster.find(name), paper, year) for name, paper, year in self.connection.execute(replaced)}
        found = []
        for (unit, paper, year), number in last.items():
            own = (one for one in starts if one.tahun == year and (one.unit is None or names[one.unit].unit == unit))
            name = None if unit is None else self.roster.list_names(unit)[0]
            start = _choose_start(own, paper)
            position = number, max(number + 1, start)
            if (unit, paper, year) in corrected:
                series = and_(of.kantor.in_(written[unit, paper, year]), of.naskah == paper, of.tahun == year)
                position = find_position(self.connection, series, start)
            found.append(Series(name, paper, year, *position))
        return tuple(sorted(found, key=lambda one: (-one.tahun, one.unit or "", one.naskah or "")))

    def set_start(self, unit: str | None, paper: str | None, year: int, number: int, who: str, when: datetime) -> None:
        """Record the next number of the series that match."""
        series = {"unit": None if unit is None else fold_name(unit), "naskah": paper, "tahun": year}
        self.connection.execute(insert(STARTS).values(**series, berikut=number, oleh=who, kapan=when.isoformat()))

    def find_duplicates(self) -> tuple[Duplicate, ...]:
        """Return the papers that share a running number, or a printed number, within a series."""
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
        return tuple(found.values())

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


def match_series(unit: int | None, paper: str, year: int) -> ColumnElement[bool]:
    """Return the condition for the rows of a series in `NUMBERS`; an unknown unit has none."""
    return and_(NUMBERS.c.unit == unit, NUMBERS.c.naskah == paper, NUMBERS.c.tahun == year)


def find_latest_day(connection: Connection, office: str, paper: str, today: date) -> date | None:
    """Return the date of the latest paper of a kind that an office has numbered in any year, up to ``today``."""
    is_of_series = and_(NUMBERS.c.unit == find_unit(connection, office), NUMBERS.c.naskah == paper)
    day: date | None = connection.scalar(
        select(func.max(NUMBERS.c.tanggal)).where(is_of_series, NUMBERS.c.tanggal <= today)
    )
    return day


def find_next(connection: Connection, unit: int, paper: str, year: int, letter: Letter | None = None) -> int:
    """Return the next running number of a series; for ``letter``, which may correct a mistyped one."""
    series = match_series(unit, paper, year)
    corrected = None if letter is None else find_corrected(connection, series, letter)
    return find_position(connection, series, find_start(connection, unit, paper, year), corrected)[1]


def find_start(connection: Connection, unit: int, paper: str, year: int) -> int:
    """Return the number from which a series was told to continue, else 1."""
    own = STARTS.c.unit.is_(None) | STARTS.c.unit.in_(select(UNIT_NAMES.c.kunci).where(UNIT_NAMES.c.unit == unit))
    return _choose_start(connection.execute(select(STARTS).where(own, STARTS.c.tahun == year)), paper)


def _choose_start(starts: Iterable[Row[Any]], paper: str | None) -> int:
    """The most specific setting counts, then the latest."""
    own = [one for one in starts if one.naskah in (None, paper)]
    start = max(own, key=lambda one: (one.naskah is not None, one.unit is not None, one.id), default=None)
    return int(start.berikut) if start else 1


def has_printed(connection: Connection) -> bool:
    """Return whether any paper was issued with a number."""
    return connection.scalar(_ANY_PRINTED) is not None


def select_printed(connection: Connection, numbers: Iterable[str]) -> set[str]:
    """Return those of these numbers that an issued paper prints, in any series or year."""
    keys = {number: fold_number(number) for number in numbers}
    taken = set(connection.scalars(select(PRINTED.c.kunci).where(PRINTED.c.kunci.in_(set(keys.values())))))
    return {number for number, key in keys.items() if key in taken}


def describe_printed(office: str, paper: str, day: date, number: str) -> dict[str, Any]:
    """Return the columns of `PRINTED` for a number. A paper of January may bear a number of the year before."""
    year = next((one for one in (day.year, day.year - 1, day.year + 1) if str(one) in number), day.year)
    return {"kantor": office, "naskah": paper, "tahun": year, "kunci": fold_number(number)}
