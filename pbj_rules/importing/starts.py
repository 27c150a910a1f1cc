"""When an imported package starts: by its own date, month or budget year, else on the day given for the import."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from contextlib import suppress
from datetime import date
from functools import lru_cache
from itertools import chain
from typing import Final, NamedTuple

from attrs import frozen

from pbj_rules.engine.regulation.library import in_force
from pbj_rules.errors import InputError
from pbj_rules.importing.incoming import Record
from pbj_rules.importing.tables.account import Account
from pbj_rules.office.parts import OfficeParts
from pbj_rules.values.convention import FORM, ParseError
from pbj_rules.values.dates import parse_date
from pbj_rules.values.formatting import angka, tanggal_panjang
from pbj_rules.values.parse import parse_value

__all__ = ["Starts", "parse_start"]

_YEARS: Final = range(2000, 2101)  # as for a budget year
_UNTIL: Final = re.compile(r" (?:-|s[./]?d\.?|sampai|hingga) ", re.IGNORECASE)


class _Start(NamedTuple):
    """The first ``day`` that a row names, and the ``reason`` to take it.

    ``is_period``: the row names only its month or year. ``has_import_day``: the import's own day lies in that.
    """

    day: date
    reason: str
    is_period: bool
    has_import_day: bool


def parse_start(office: OfficeParts, raw: date | str | None, today: date) -> date:
    """Return the start that somebody gave, else today. Raises InputError at `tanggal`."""
    day: date = parse_value("tanggal", raw, (), today, "tanggal") or today
    if day != today and not _has_law(office, day):
        message = f"hukum yang berlaku pada {tanggal_panjang(day)} tidak dimuat"
        raise InputError.of(message, path="tanggal", remedy="periksa tahunnya", kode="di-luar-batas")
    return day


@frozen
class Starts:
    """``day``: the start given for the import. It also serves a row whose month or year contains it.

    ``is_given``: somebody gave that day, so it beats the dates that SPSE recorded.
    """

    office: OfficeParts
    day: date
    is_given: bool = False

    def choose(self, record: Record) -> tuple[date, str]:
        """Return the day on which a row's package starts, and why.

        A month or year gives the import's day if it contains that, else its own first working day.
        If no law is loaded for the row's time, the import's day is taken too.
        """
        start = self._read_start(record)
        if start.has_import_day:
            return self.day, start.reason
        if not _has_law(self.office, start.day):
            return self.day, "karena hukum pada waktunya dalam tabel tidak dimuat"
        if start.is_period:
            return self.office.calendar.open_from(start.day), start.reason
        return start.day, start.reason

    def _read_start(self, record: Record) -> _Start:
        """Return what a row says of its start: its time of selection, else its date in SPSE, else its budget year."""
        year = record.value.get("tahun_anggaran") or self.day.year
        planned, is_month = _parse_cell(record.when, year)
        if planned is not None:
            has_import_day = is_month and planned == self.day.replace(day=1)
            return _Start(planned, "menurut waktu pemilihannya dalam tabel", is_month, has_import_day)
        recorded, _ = _parse_cell(record.recorded, self.day.year)
        if recorded is not None and not self.is_given:
            return _Start(recorded, "menurut tanggalnya di SPSE", is_period=False, has_import_day=False)
        return _Start(
            date(year, 1, 1), self._explain_year(record), is_period=True, has_import_day=year == self.day.year
        )

    def _explain_year(self, record: Record) -> str:
        """Say why only a year is known of a row's start."""
        if record.when:
            return "karena waktu pemilihannya tidak terbaca"
        if record.recorded and not self.is_given:
            return "karena tanggalnya di SPSE tidak terbaca"
        if record.value.get("tahun_anggaran"):
            return "menurut tahun anggarannya"
        return "karena tabel tidak menyebut waktunya"

    def explain(self, records: Sequence[Record], account: Account) -> None:
        """Note when the new packages start and why, and what follows for their budget years and their laws."""
        days_by_reason: dict[str, list[date]] = {}
        for day, reason in map(self.choose, records):
            days_by_reason.setdefault(reason, []).append(day)
        for reason, days in days_by_reason.items():
            span = " s.d. ".join(map(tanggal_panjang, sorted({min(days), max(days)})))
            account.note(f"{angka(len(days))} paket baru dianggap mulai {span}, {reason}.")
        self._note_other_years(records, account)
        self._note_laws(chain.from_iterable(days_by_reason.values()), account)

    def _note_other_years(self, records: Sequence[Record], account: Account) -> None:
        """Note the packages without a budget year that start in another year than the one given."""
        undated = [record for record in records if "tahun_anggaran" not in record.value]
        other_years = {day.year for day, _ in map(self.choose, undated)} - {self.day.year}
        if self.is_given and other_years:
            named = ", ".join(map(str, sorted(other_years)))
            account.note(f"Tanpa kolom Tahun Anggaran, paket yang mulai pada {named} masuk anggaran tahun itu.")

    def _note_laws(self, starts: Iterable[date], account: Account) -> None:
        """Note how many of these starts fall under each national law."""
        laws = Counter(in_force(self.office.engine.regulations, day).newest_layer for day in starts)
        named = [f"{_cite(law)} ({angka(count)} paket)" for law, count in laws.items() if law]
        if named:
            account.note(f"Tanggal mulai memilih hukum nasionalnya: {', '.join(named)}.")


def _cite(law: str) -> str:
    """Write `peraturan-lkpp-3-2026` as `Peraturan LKPP 3/2026`."""
    kind, _, issuer = re.sub(r"-([0-9]+)-(?=[0-9]{4}$)", r" \1/", law).partition("-")
    return f"{kind.capitalize()} {issuer.upper()}".strip()


def _has_law(office: OfficeParts, day: date) -> bool:
    """Return whether a package can start on a day: in 2000 to 2100, and under a national law if the rules have any.

    Before the first national law most methods have no procedure, so the package could not be opened.
    """
    laws_then = in_force(office.engine.regulations, day).layers
    laws_ever = in_force(office.engine.regulations, date.max).layers
    return day.year in _YEARS and (bool(laws_then) or not laws_ever)


@lru_cache(maxsize=256)
def _parse_cell(text: str, year: int) -> tuple[date | None, bool]:
    """Return the first day of a date, a month or a range of them, and whether only the month is known.

    A month without a year takes that of the range's end, as in `Maret - Mei 2026`, else the given one.
    """
    start, *ends = _UNTIL.split(text.strip())
    if not start:
        return None, False
    with suppress(ParseError):
        return parse_date(start, FORM), False
    end_year = re.search(r"\b20[0-9]{2}\b", " ".join(ends))
    first_day = _parse_month(start, int(end_year[0]) if end_year else year)
    return first_day, first_day is not None


def _parse_month(text: str, year: int) -> date | None:
    """Return the first day of a month written as `Maret 2026`, `03/2026`, `2026-03`, or `Maret` in the given year."""
    for as_date in (f"1 {text}", f"1/{text}", f"{text}-01", f"1 {text} {year}"):
        with suppress(ParseError):
            return parse_date(as_date, FORM)
    return None
