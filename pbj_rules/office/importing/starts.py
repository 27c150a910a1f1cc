"""When an imported package starts: by its own date, month or budget year, else on the day given for the import."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Sequence
from contextlib import suppress
from datetime import date
from functools import lru_cache
from typing import Final

from attrs import frozen

from pbj_rules.documents.tables.account import Account
from pbj_rules.engine.regulation.library import in_force
from pbj_rules.errors import InputError
from pbj_rules.office.importing.incoming import Record
from pbj_rules.office.model import Office
from pbj_rules.values.convention import FORM, ParseError
from pbj_rules.values.dates import parse_date
from pbj_rules.values.formatting import angka, tanggal_panjang
from pbj_rules.values.parse import parse_value

__all__ = ["Starts", "parse_start"]

_YEARS: Final = range(2000, 2101)  # as for a budget year


def parse_start(office: Office, raw: date | str | None, today: date) -> date:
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

    office: Office
    day: date
    is_given: bool = False

    def choose(self, record: Record) -> tuple[date, str]:
        """Return the day on which a row's package starts, and why."""
        year = record.value.get("tahun_anggaran")
        first, is_month = _parse_cell(record.when, year or self.day.year)
        if first is None and not self.is_given and (recorded := _parse_cell(record.recorded, self.day.year)[0]):
            first, reason, has_day = recorded, "menurut tanggalnya di SPSE", False
        elif first is not None:
            reason, has_day = "menurut waktu pemilihannya dalam tabel", is_month and first == self.day.replace(day=1)
        else:
            reason = "menurut tahun anggarannya" if year else "karena tabel tidak menyebut waktunya"
            reason = "karena tanggalnya di SPSE tidak terbaca" if record.recorded and not self.is_given else reason
            reason = "karena waktu pemilihannya tidak terbaca" if record.when else reason
            first, has_day = date(year or self.day.year, 1, 1), year in (None, self.day.year)
            is_month = True
        if has_day:
            return self.day, reason
        if not _has_law(self.office, first):
            return self.day, "karena hukum pada waktunya dalam tabel tidak dimuat"
        return self.office.calendar.open_from(first) if is_month else first, reason

    def explain(self, records: Sequence[Record], account: Account) -> None:
        """Note when the new packages start, and why."""
        reasons: dict[str, list[date]] = {}
        for day, reason in map(self.choose, records):
            reasons.setdefault(reason, []).append(day)
        for reason, days in reasons.items():
            span = " s.d. ".join(map(tanggal_panjang, sorted({min(days), max(days)})))
            account.note(f"{angka(len(days))} paket baru dianggap mulai {span}, {reason}.")
        unstated = {self.choose(one)[0].year for one in records if "tahun_anggaran" not in one.value}
        if self.is_given and (others := ", ".join(map(str, sorted(unstated - {self.day.year})))):
            account.note(f"Tanpa kolom Tahun Anggaran, paket yang mulai pada {others} masuk anggaran tahun itu.")
        regulations = self.office.engine.regulations
        laws = Counter(in_force(regulations, day).newest_layer for days in reasons.values() for day in days)
        del laws[""]
        if named := ", ".join(f"{_cite(law)} ({angka(count)} paket)" for law, count in laws.items()):
            account.note(f"Tanggal mulai memilih hukum nasionalnya: {named}.")


def _cite(law: str) -> str:
    return re.sub(r"-([0-9]+)-(?=[0-9]{4}$)", r" \1/", law).capitalize()


def _has_law(office: Office, day: date) -> bool:
    """Before the first national law most methods have no procedure, so the package could not be opened."""
    then = in_force(office.engine.regulations, day).layers
    ever = in_force(office.engine.regulations, date.max).layers
    return day.year in _YEARS and (bool(then) or not ever)


@lru_cache(maxsize=256)
def _parse_cell(text: str, year: int) -> tuple[date | None, bool]:
    """Return the first day of a date, a month or a range of them, and whether only the month is known."""
    first, *rest = re.split(r" (?:-|s[./]?d\.?|sampai|hingga) ", text.strip(), flags=re.IGNORECASE)
    year = next((int(found[0]) for one in rest if (found := re.search(r"\b20[0-9]{2}\b", one))), year)
    forms = (first, f"1 {first}", f"1/{first}", f"{first}-01", f"1 {first} {year}")
    for number, form in enumerate(forms if first else ()):
        with suppress(ParseError):
            return parse_date(form, FORM), number > 0
    return None, False
