"""Number series: where each continues, and which numbers occur twice. `counting` says which papers share one."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import date, datetime
from typing import Any, Final

from attrs import asdict, evolve, field, frozen
from sqlalchemy import Connection, Row, Table, and_, exists, func, insert, select, true, update

from pbj_rules.documents.papers.letters import Letter
from pbj_rules.documents.papers.printed_values import PrintedValues
from pbj_rules.store.counting.counters import SharedCounter, read_starts
from pbj_rules.store.positions import REPLACED, SAME_PAPER, find_corrected, find_position
from pbj_rules.store.tables import CASES, ISSUED, ISSUED_VALUES, NUMBERS, PRINTED, STARTS
from pbj_rules.store.units import Roster
from pbj_rules.values.names import fold_name, fold_number

__all__ = [
    "MISSING_ORIGINAL",
    "Duplicate",
    "Series",
    "SeriesBook",
    "describe_printed",
    "find_next",
    "select_printed",
]

# The numbers of an old register whose paper was neither adopted nor declared lost.
MISSING_ORIGINAL: Final = and_(NUMBERS.c.asal != "", NUMBERS.c.tanpa_asli == "", ~exists().where(SAME_PAPER))


@frozen
class Series:
    """A series with its last and next running number. ``unit`` or ``naskah`` is None if it counts several.

    Attributes:
        bentuk: How its numbers look, such as ``000.3/…/DISDIK/2026``; empty if that is not known.
        is_yearless: It runs on through the years; ``tahun`` is then its latest.
    """

    unit: str | None
    naskah: str | None
    tahun: int
    terakhir: int
    berikut: int
    bentuk: str = field(default="", eq=False, repr=False)
    is_yearless: bool = field(default=False, eq=False, repr=False)

    @property
    def is_start(self) -> bool:
        """Whether it only says where several series without a number will begin."""
        return not self.bentuk and (self.unit is None or self.naskah is None)

    def describe_papers(self, titles: Mapping[str, str] | None = None) -> str:
        """Return which papers it numbers, in Indonesian. Without ``titles`` a kind is called by its id."""
        if self.naskah is None:
            return "deret yang belum dipakai" if self.is_start else f"naskah bernomor {self.bentuk}"
        title = (titles or {}).get(self.naskah, self.naskah)
        return f"{title} yang belum pernah diberi nomor" if self.is_start else title

    def describe_year(self) -> str:
        """Return its year in Indonesian."""
        return "semua tahun" if self.is_yearless else str(self.tahun)

    def to_dict(self) -> dict[str, Any]:
        """Return the series as JSON values."""
        return {name: getattr(self, name) for name in ("unit", "naskah", "tahun", "terakhir", "berikut")}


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
    """The stored numbers of one transaction, grouped by the units of ``roster``, which need not be stored yet."""

    connection: Connection
    roster: Roster

    def set_start(self, unit: str | None, paper: str | None, year: int, number: int, who: str, when: datetime) -> None:
        """Record the next number of the series that match."""
        series = {"unit": None if unit is None else fold_name(unit), "naskah": paper, "tahun": year}
        self.connection.execute(insert(STARTS).values(**series, berikut=number, oleh=who, kapan=when.isoformat()))

    def find_duplicates(self) -> tuple[Duplicate, ...]:
        """Return the papers that share a running number, within a unit, kind and year, or a printed number."""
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


def find_latest_day(connection: Connection, counter: SharedCounter | None, today: date) -> date | None:
    """Return the date of the latest paper that a series, or with None any, has numbered in any year up to ``today``."""
    in_any_year = true() if counter is None else evolve(counter, year=None).match_numbers()
    day: date | None = connection.scalar(
        select(func.max(NUMBERS.c.tanggal)).where(in_any_year, NUMBERS.c.tanggal <= today)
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
