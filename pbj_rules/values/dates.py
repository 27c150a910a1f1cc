"""The grammar of dates, alone or inside free text."""

from __future__ import annotations

import re
from collections.abc import Iterable
from contextlib import suppress
from datetime import date, datetime, timedelta
from typing import Final, NamedTuple

from pbj_rules.values.convention import DAY_FIRST, FORM, MONTH_FIRST, Convention, ParseError
from pbj_rules.values.formatting import MONTHS, hari, tanggal_panjang
from pbj_rules.values.numbers import to_decimal
from pbj_rules.values.text import MAX_LENGTH, normalize_text
from pbj_rules.values.zones import ZONES, Clock, find_local_day

__all__ = ["FoundDate", "add_months", "find_date", "find_date_orders", "infer_date_order", "parse_date"]

_RELATIVE: Final = {"kemarin": -1, "hari ini": 0, "besok": 1}
_OTHER_NAMES: Final = (
    "january", "february pebruari", "march mrt", "", "may", "june", "july", "august ags agt agst", "", "october",
    "nopember", "december",
)  # fmt: skip
_MONTHS: Final = {
    name[:length]: number
    for number, (month, others) in enumerate(zip(MONTHS, _OTHER_NAMES, strict=True), 1)
    for name in (month.lower(), *others.split())
    for length in range(3, len(name) + 1)
}
_WEEKDAY_NAMES: Final = (
    "senin monday", "selasa tuesday", "rabu wednesday", "kamis thursday", "jumat jum'at friday", "sabtu saturday",
    "minggu ahad sunday",
)  # fmt: skip
_WEEKDAYS: Final = {
    form: number for number, names in enumerate(_WEEKDAY_NAMES) for name in names.split() for form in (name, name[:3])
}
_DAY: Final = r"(?P<day>[0-9]{1,2})(?:st|nd|rd|th)?"
_YEAR: Final = r"(?P<year>[0-9]{4}|[0-9]{2}(?![.:][0-9]))"
_NUMERIC: Final = rf"{_DAY} ?(?P<sign>[-/. ]) ?(?P<month>[0-9]{{1,2}}) ?(?P=sign) ?{_YEAR}"
_FORMS: Final = (
    rf"(?P<year>[0-9]{{4}})(?P<gap>[-/. ])(?P<month>[0-9]{{1,2}}|[a-z]{{3,9}})(?P=gap){_DAY}",
    rf"{_DAY}\.? ?[-/]? ?(?P<month>[a-z]{{3,9}})[.,]? ?(?:[-/']|tahun)? ?{_YEAR}",
    _NUMERIC,
    rf"(?P<month>[a-z]{{3,9}})\.?[-/ ]{_DAY}(?:, ?|[-/ ])(?P<year>[0-9]{{4}})",
)
_COMPACT: Final = r"(?P<year>(?:19|20)[0-9]{2})(?P<month>0[1-9]|1[0-2])(?P<day>[0-9]{2})"
_TIME: Final = (
    r"(?:(?:t|,? (?:pukul |pkl\.? |jam |at |- )?)(?P<hour>[01]?[0-9]|2[0-4])[:.](?P<minute>[0-5][0-9])"
    r"(?:[:.][0-5][0-9](?:[.,][0-9]+)?)?(?: ?(?P<half>[ap])m)?(?: ?(?:(?P<utc>z|utc|gmt)|(?P<zone>wib|wita|wit)))?"
    r"(?: ?(?P<offset>[-+][0-9]{2})(?::?(?P<minutes>[0-9]{2}))?)?)?\.?"
)
_SERIAL_ZERO: Final = date(1899, 12, 30)
_SERIALS: Final = range(32_874, 73_051)  # 1990 to 2099; any other number is not taken for a spreadsheet's date


class FoundDate(NamedTuple):
    """The dates in a text, in order. ``problem`` says why one could not be read; there are no ``days`` then."""

    days: tuple[date, ...] = ()
    problem: str = ""

    @property
    def day(self) -> date | None:
        """The first date."""
        return self.days[0] if self.days else None


def parse_date(raw: object, convention: Convention, today: date | None = None) -> date:
    """Read a date. A time after it is dropped, but one in UTC or with an offset counts in ``convention.zone``."""
    if isinstance(raw, datetime) and raw.utcoffset() is not None and convention.zone is not None:
        return find_local_day(raw, convention.zone)
    if isinstance(raw, date):
        return date(raw.year, raw.month, raw.day)
    if isinstance(raw, str) and len(raw) == 10 and raw[4] == raw[7] == "-":  # most dates
        with suppress(ValueError):
            return date.fromisoformat(raw)
    text = normalize_text(raw) if isinstance(raw, str) else f"{to_decimal(raw):f}"
    if today is not None and text in _RELATIVE:
        return today + timedelta(_RELATIVE[text])
    if convention.table and re.fullmatch(r"[0-9]{5}(?:[.,][0-9]+)?", text) and int(text[:5]) in _SERIALS:
        return _SERIAL_ZERO + timedelta(int(text[:5]))
    weekday, text = _split_weekday(text)
    for form in (*_FORMS, _COMPACT):
        if found := re.fullmatch(form + _TIME, text):
            day = _build_date(found, convention)
            if weekday not in (None, day.weekday()):
                raise ParseError(f"salah hari: {tanggal_panjang(day)} hari {hari(day)}")
            return day if convention.zone is None else _localize(day, found, convention.zone)
    raise ParseError


def find_time(raw: object) -> Clock | None:
    """Return the time that `parse_date` drops, if there is one.

    >>> str(find_time("14 April 2026 9:05")), find_time("14.04.2026")
    ('09.05', None)
    """
    if isinstance(raw, datetime):
        offset = raw.utcoffset()
        is_plain_date = offset is None and not (raw.hour or raw.minute)  # a spreadsheet gives those as midnight
        return None if is_plain_date else Clock(raw.hour, raw.minute, offset)
    _, text = _split_weekday(normalize_text(str(raw)))
    for form in _FORMS:
        found = re.fullmatch(form + _TIME, text)
        if found and found["hour"]:
            return _read_clock(found, is_iso="gap" in found.re.groupindex)
    return None


def parse_clock(text: str) -> Clock | None:
    """Return the time of a text that holds nothing else, such as `10:00 WIB`."""
    found = re.fullmatch(_TIME, f" {normalize_text(text)}")
    return _read_clock(found, is_iso=False) if found and found["hour"] else None


def _read_clock(found: re.Match[str], *, is_iso: bool) -> Clock:
    hour = int(found["hour"]) % 12 + 12 * (found["half"] == "p") if found["half"] else int(found["hour"])
    offset = found["offset"] or ""
    shift = None
    if found["zone"]:
        shift = ZONES[found["zone"].upper()].utcoffset(None)
    elif found["utc"] or offset.startswith("+") or (offset and is_iso):  # in prose, `10.00-12` is a span
        shift = timedelta(hours=int(offset or 0), minutes=int(offset[:1] + (found["minutes"] or "0")))
    return Clock(hour, int(found["minute"]), shift)


def _localize(day: date, found: re.Match[str], zone: str) -> date:
    if not found["hour"] or found["zone"]:  # who writes `WIB` means that day
        return day
    clock = _read_clock(found, is_iso="gap" in found.re.groupindex)
    return day if clock.offset is None else find_local_day(clock.build_moment(day), zone)


def find_date_orders(text: str) -> tuple[str, ...]:
    """Return the orders that a date in figures allows: both for `6/1/2026`, none where the order does not matter."""
    found = re.fullmatch(_NUMERIC + _TIME, _split_weekday(normalize_text(text[:MAX_LENGTH]))[1])
    return _possible_orders(int(found["day"]), int(found["month"])) if found else ()


def infer_date_order(texts: Iterable[str]) -> str:
    """Return the order that the dates among these texts prove; empty where they prove none, or both."""
    dated = (text for text in texts if re.search("[-/.](?:19|20)[0-9]{2}", text))  # `5.22.01` is an account code
    proven = {orders[0] for orders in map(find_date_orders, dated) if len(orders) == 1}
    return proven.pop() if len(proven) == 1 else ""


def find_date(text: str) -> FoundDate:
    """Find the dates in Indonesian prose; never raises.

    >>> find_date("44/CTP/VIII/2020 tanggal 19/8/2020").day
    datetime.date(2020, 8, 19)
    >>> find_date("31 Juni 2020 pukul 10.00").problem
    '“31 juni 2020” tidak ada dalam kalender'
    """
    days = []
    for found in _match_dates(_space_dates(text)):
        try:
            days.append(_build_date(found, FORM))
        except ParseError as error:
            return FoundDate(problem=f"“{found[0]}” {error.reason}")
    return FoundDate(tuple(days))


def drop_dates(text: str) -> str:
    """Return prose in lower case without its dates. One that is joined to a word by a hyphen is part of a code.

    >>> drop_dates("INV-2026-12-03 (3 Des 2026)")
    'inv-2026-12-03 ()'
    """
    text = _space_dates(text)
    for found in reversed(_match_dates(text)):
        before = text[: found.start()]
        if not re.search(r"\w-$", before):
            text = before + text[found.end() :]
    return text


def _space_dates(text: str) -> str:
    text = re.sub(r"\b(s\.d\.?|s/d|tgl\.)", r"\1 ", normalize_text(text))
    return re.sub(r"([ /]20[0-9]{2})-(?=[0-9]{1,2}(?:/| [a-z]{3,9} 20))", r"\1 - ", text)  # a range without spaces


def _match_dates(text: str) -> list[re.Match[str]]:
    """Return the dates of a text in order. Of two that overlap, the first counts."""
    matches = [
        found
        for form in _FORMS
        for found in re.finditer(rf"(?<![\w/])(?<![0-9][.:]){form}(?![0-9/]|[-.][0-9]|[a-su-z])", text)
        if _is_date_in_prose(found)
    ]
    apart: list[re.Match[str]] = []
    for found in sorted(matches, key=lambda found: found.start()):
        if not apart or found.start() >= apart[-1].end():
            apart.append(found)
    return apart


def _is_date_in_prose(found: re.Match[str]) -> bool:
    """Tell a date from a letter number (`12/ppk/2020`), a time (`10.00.00`) or a row of figures."""
    if len(found["year"]) == 4 and found["year"][:2] not in ("19", "20"):
        return False
    if not found["month"].isdecimal():
        return found["month"] in _MONTHS and found.groupdict().get("gap") != " "
    sign = found.groupdict().get("sign") or found["gap"]
    return sign in "/-" or (sign == "." and len(found["year"]) == 4)


def _split_weekday(text: str) -> tuple[int | None, str]:
    if not text[:1].isalpha():
        return None, text
    weekday = None
    if (found := re.match(r"(?:hari )?([a-z']+)[ ,./]+", text)) and found[1] in _WEEKDAYS:
        weekday, text = _WEEKDAYS[found[1]], text[found.end() :]
    return weekday, re.sub(r"^(?:tanggal|tgl\.?) ?", "", text)


def _possible_orders(first: int, second: int) -> tuple[str, ...]:
    readings = ((DAY_FIRST, first, second), (MONTH_FIRST, second, first))
    return tuple(order for order, day, month in readings if 0 < day <= 31 and 0 < month <= 12 and day != month)


def _build_date(found: re.Match[str], convention: Convention) -> date:
    day, year = int(found["day"]), int(found["year"])
    month = int(found["month"]) if found["month"].isdecimal() else _MONTHS.get(found["month"])
    if month is None:
        raise ParseError("memuat nama bulan yang tidak dikenal")
    if len(found["year"]) == 2:
        year += 2000
    if "sign" in found.re.groupindex:
        orders = _possible_orders(day, month)
        dotted = found["sign"] == "." and not convention.conflict  # no locale puts the month first with dots
        if len(orders) == 2 and not convention.date_order and not dotted:
            raise ParseError(
                f"dapat berarti dua: {convention.conflict or 'hari/bulan atau bulan/hari'}",
                f"tulis `{day} {MONTHS[month - 1]} {year}` atau `{month} {MONTHS[day - 1]} {year}`",
            )
        if (orders[0] if len(orders) == 1 else convention.date_order) == MONTH_FIRST:
            day, month = month, day
    try:
        return date(year, month, day)
    except ValueError:
        raise ParseError("tidak ada dalam kalender") from None


def add_months(day: date, number: int) -> date:
    """Return the same day of another month, or that month's last day."""
    from calendar import monthrange  # it loads `locale`, which a start need not wait for

    years, month_index = divmod(day.month - 1 + number, 12)
    year = day.year + years
    month = month_index + 1
    last_day = monthrange(year, month)[1]
    return date(year, month, min(day.day, last_day))
