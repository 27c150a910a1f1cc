"""What tells that two payments are for one invoice. The store keeps the keys: a change needs a migration."""

from __future__ import annotations

import re
from datetime import date
from decimal import Decimal
from hashlib import sha256
from itertools import product
from typing import Final

from attrs import frozen

from pbj_rules.documents.fields.payments import Payment
from pbj_rules.documents.finals.suppliers import Supplier
from pbj_rules.engine.sanctions.names import normalize_name
from pbj_rules.values.dates import drop_dates, find_date
from pbj_rules.values.formatting import bulan_romawi
from pbj_rules.values.names import fold_number
from pbj_rules.values.npwp import parse_npwp
from pbj_rules.values.text import normalize_text

__all__ = ["Invoice", "identify_invoice"]

_DATE_WORD: Final = re.compile(r"\b(?:tertanggal|tanggal|tgl)(?![a-z])\.?")
_DAY_AND_WORD: Final = re.compile(r"[ ,(]([0-9]{1,2}[ -][a-z]+)\W*$")
_BEFORE_NUMBER: Final = re.compile(r"^[a-z ]*? (?:nomor|nomer|no)[ .:]")  # as in "faktur penjualan no. 5"
_WEEKDAY: Final = re.compile(r"\b(?:hari )?(?:senin|selasa|rabu|kamis|jum'?at|sabtu|minggu)\b")
_HEADING_WORDS: Final = "nomor|nomer|no|nota|faktur|invoice|bon|kuitansi|tagihan|surat|pembelian|penjualan"
_HEADING: Final = re.compile(rf"^\W*(?:(?:{_HEADING_WORDS})(?![a-z])\W*)+")
_LEAP_YEAR: Final = 2024
_YEAR: Final = re.compile(r"(?<![0-9])20[0-9]{2}(?![0-9])")
_ROMAN_MONTHS: Final = {bulan_romawi(date(_LEAP_YEAR, month, 1)).lower(): month for month in range(1, 13)}
_PERIOD: Final = re.compile(r"(?<=[ /.-])(?:(?P<month>[ivx]+)[ /.-]+)?(?:20)?(?P<year>[0-9]{2})\W*$")
_AND: Final = re.compile(r" (?:dan|serta) |[;&\n]")
_THOUSANDS_DOT: Final = re.compile(r"(?<=[0-9])\.(?=[0-9]{3}(?![0-9]))")


@frozen(kw_only=True)
class Invoice:
    """What a payment is for, without its spelling.

    Attributes:
        number: The readings of the invoice's number, with a space between them; empty if the paper cites none.
        dated: The invoice's own date, if the paper cites it.
        years: The first and the last year that the invoice may be of.
        day: The day of the payment, and ``amount`` its gross amount; None if that is unknown.
    """

    supplier: Supplier
    number: str
    dated: date | None
    years: tuple[int, int]
    day: date
    amount: int | Decimal | None

    def is_same(self, other: Invoice) -> bool:
        """Return whether both pay one invoice. If either has no number, the day and the amount decide.

        A number that is only part of the other, as "457" is of "INV 457", counts if the amounts are equal.
        """
        if not self.supplier.may_be(other.supplier):
            return False
        is_same_amount = self.amount is not None and self.amount == other.amount
        if not self.number or not other.number:
            is_same_date = self.dated is not None and self.dated == other.dated
            return is_same_amount and (is_same_date or self.day == other.day)
        if set(self.years).isdisjoint(other.years):
            return False
        for reading, other_reading in product(self.number.split(), other.number.split()):
            if reading == other_reading or (is_same_amount and _is_part(reading, other_reading)):
                return True
        return False

    def list_marks(self) -> list[str]:
        """Return texts of which two payments of one invoice share at least one, whoever the supplier is."""
        marks = []
        for reading, year in product(self.number.split(), self.years):
            marks.append(f"{year} {reading}")
            if self.amount is not None:
                marks.append(f"{year} {_find_first_figure(reading)} {self.amount:.2f}")
        if self.amount is not None:
            marks += (f"{day} {self.amount:.2f}" for day in (self.day, self.dated) if day)
        return list(dict.fromkeys(marks))

    def list_keys(self) -> list[str]:
        """Return the keys of the index: each mark with each key of the supplier."""
        keys = []
        for party in self.supplier.list_keys():
            keys += [_digest(f"{party} {mark}") for mark in self.list_marks()]
        return keys


def identify_invoice(payment: Payment, day: date) -> Invoice:
    """Return what a payment of this day is for."""
    dated = find_date(_DATE_WORD.split(normalize_text(payment.tagihan))[-1]).day
    return Invoice(
        supplier=Supplier(normalize_name(payment.penyedia)[0], parse_npwp(payment.npwp) or ""),
        number=_fold_cited_numbers(payment.tagihan),
        dated=dated,
        years=_find_years(payment.tagihan, dated, payment.diserahkan or day, day),
        day=day,
        amount=payment.bruto,
    )


def _is_part(reading: str, other: str) -> bool:
    is_within = reading in other or other in reading
    return is_within and _find_first_figure(reading) == _find_first_figure(other)


def _find_first_figure(reading: str) -> str:
    """A reading has a dot after each figure."""
    return "".join(filter(str.isdecimal, reading.partition(".")[0]))


def _fold_cited_numbers(cited: str) -> str:
    """Return the readings of every number in a text. A comma parts only numbers of one series, and no remark."""
    readings = _fold_invoice_number(cited).split()
    for part in _AND.split(cited.lower()):
        numbers = [number.split() for number in map(_fold_invoice_number, part.split(", ")) if number]
        for number in numbers:
            if _name_series(number[-1]) == _name_series(numbers[0][-1]):
                readings += number
    return " ".join(dict.fromkeys(readings))


def _name_series(reading: str) -> str:
    return "".join(filter(str.isalpha, reading))


def _fold_invoice_number(cited: str) -> str:
    """Return the number in a text such as "Nota No. F-19 tanggal 3 Desember 2026"; empty if it has no digit."""
    head, *dated = _DATE_WORD.split(normalize_text(cited))
    for part in (head, *dated):
        undated = _drop_day_and_month(_WEEKDAY.sub(" ", drop_dates(f" {part}")))
        number = _fold_bare_number(undated)
        if not number and part is head and dated:  # a number may look like a date, if the date follows it
            number = _fold_bare_number(head)
        if number:
            return number
    return ""


def _drop_day_and_month(text: str) -> str:
    """Return a text without the date that ends it and has no year, such as "3 Des"."""
    found = _DAY_AND_WORD.search(text)
    is_date = found is not None and find_date(f"{found[1]} {_LEAP_YEAR}").day is not None
    return text[: found.start()] if found and is_date else text


def _fold_bare_number(text: str) -> str:
    """A space between two figures may mean nothing, as in "77 81", or stand for a slash, as in "001 2026"."""
    bare = _HEADING.sub("", _BEFORE_NUMBER.sub("", text.strip()))
    readings = ("".join(bare.split()), bare, _THOUSANDS_DOT.sub("", bare), _shorten_period(bare))
    return " ".join(dict.fromkeys(map(fold_number, readings)))


def _match_period(number: str) -> re.Match[str] | None:
    """Return the month and year that follow a running number, as in "45/sj/xii/26". In "f-26" there are none."""
    period = _PERIOD.search(number)
    is_after_number = period is not None and bool(fold_number(number[: period.start()]))
    return period if is_after_number else None


def _shorten_period(number: str) -> str:
    """Return a number with its month in figures and its year in two."""
    period = _match_period(number)
    if period is None:
        return number
    month = _ROMAN_MONTHS.get(period["month"], period["month"] or "")
    return f"{number[: period.start()]}{month}/{period['year']}"


def _find_years(cited: str, dated: date | None, delivered: date, paid: date) -> tuple[int, int]:
    """Return the years of the invoice's date and in its number, else those of the delivery and the payment."""
    written = [year for year in (paid.year, paid.year - 1) if str(year) in _YEAR.findall(cited)]
    years = written[:1] if dated is None else [dated.year, *written]
    if dated is not None and abs(dated.year - paid.year) > 1:  # it may be mistyped, by more than a guard can tell
        years.append(delivered.year)
    if years:
        return min(years), max(years)
    period = _match_period(normalize_text(cited))
    if period is not None and int(period["year"]) == (paid.year - 1) % 100:  # two figures may also be no year
        return paid.year - 1, paid.year
    return delivered.year, paid.year


def _digest(text: str) -> str:
    """Keys are short, as PostgreSQL limits the size of an index entry."""
    return sha256(text.encode(errors="replace")).hexdigest()[:24]
