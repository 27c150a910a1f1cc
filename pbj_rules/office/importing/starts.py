"""When an imported package starts: by its own date, month or budget year, else on the day given for the import."""

from __future__ import annotations

import re
from collections.abc import Sequence
from contextlib import suppress
from datetime import date
from functools import lru_cache

from attrs import frozen

from pbj_rules.documents.tables.account import Account
from pbj_rules.engine.regulation.calendar import Calendar
from pbj_rules.office.importing.incoming import Record
from pbj_rules.values.convention import FORM, ParseError
from pbj_rules.values.dates import parse_date
from pbj_rules.values.formatting import angka, tanggal_panjang

__all__ = ["Starts"]


@frozen
class Starts:
    """``day``: the start given for the import. It also serves a row whose month or year contains it."""

    calendar: Calendar
    day: date

    def choose(self, record: Record) -> date:
        """Return the day on which a row's package starts."""
        return self._read_cell(record) or self._read_year(record) or self.day

    def explain(self, records: Sequence[Record], account: Account) -> None:
        """Note when the new packages start, and why."""
        reasons: dict[str, list[date]] = {}
        for record in records:
            if self._read_cell(record):
                reason = "menurut waktu pemilihannya dalam tabel"
            elif record.when:
                reason = "karena waktu pemilihannya tidak terbaca"
            else:
                reason = (
                    "menurut tahun anggarannya" if self._read_year(record) else "karena tabel tidak menyebut waktunya"
                )
            reasons.setdefault(reason, []).append(self.choose(record))
        for reason, days in reasons.items():
            span = " s.d. ".join(map(tanggal_panjang, sorted({min(days), max(days)})))
            account.note(f"{angka(len(days))} paket baru dianggap mulai {span}, {reason}.")

    def _read_cell(self, record: Record) -> date | None:
        if not record.when:
            return None
        first, is_month = _parse_start(record.when, record.value.get("tahun_anggaran") or self.day.year)
        if first is None or not is_month:
            return first
        return self.day if self.day.replace(day=1) == first else self.calendar.open_from(first)

    def _read_year(self, record: Record) -> date | None:
        year = record.value.get("tahun_anggaran")
        if not isinstance(year, int) or not date.min.year <= year <= date.max.year:
            return None
        return self.day if year == self.day.year else self.calendar.open_from(date(year, 1, 1))


@lru_cache(maxsize=256)
def _parse_start(text: str, year: int) -> tuple[date | None, bool]:
    """Return the first day of a date, a month or a range of them, and whether only the month is known."""
    first, *rest = re.split(r" (?:-|s[./]?d\.?|sampai|hingga) ", text.strip(), flags=re.IGNORECASE)
    year = next((int(found[0]) for one in rest if (found := re.search(r"\b20[0-9]{2}\b", one))), year)
    forms = (first, f"1 {first}", f"1/{first}", f"{first}-01", f"1 {first} {year}")
    for number, form in enumerate(forms):
        with suppress(ParseError):
            return parse_date(form, FORM), number > 0
    return None, False
