"""Pairs the first and the last day of each period, and doubts one that ends before it starts."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from pbj_rules.documents.fields.guard_terms import DateLimits
from pbj_rules.documents.guards.declared_values import DeclaredValue, Slip
from pbj_rules.engine.result import ODD_DATE
from pbj_rules.values.formatting import kapital_awal, tanggal_panjang

__all__ = ["StatedPeriod", "describe_day", "doubt_periods", "is_end", "pair_periods"]


class StatedPeriod(NamedTuple):
    """Two dates of one record, such as ``sewa_mulai`` and ``sewa_selesai``."""

    start: DeclaredValue
    end: DeclaredValue


def pair_periods(days: Sequence[DeclaredValue], limits: DateLimits) -> list[StatedPeriod]:
    """Return the dates of one record whose keys differ only in a word for the start and one for the end."""
    starts = {}
    for day in days:
        if (subject := _drop_word(day.key, limits.start_words)) is not None:
            starts[day.record, subject] = day
    periods = []
    for day in days:
        subject = _drop_word(day.key, limits.end_words)
        if subject is not None and (day.record, subject) in starts:
            periods.append(StatedPeriod(starts[day.record, subject], day))
    return periods


def is_end(day: DeclaredValue, limits: DateLimits) -> bool:
    """Return whether a date ends a period or is a deadline."""
    return _drop_word(day.key, limits.end_words) is not None


def doubt_periods(periods: Sequence[StatedPeriod]) -> Iterator[Slip]:
    """Yield a doubt for each period that ends before it starts."""
    for start, end in periods:
        if end.value < start.value:
            message = f"{describe_day(end)}, sebelum {start.entry.title} {tanggal_panjang(start.value)}."
            yield Slip(ODD_DATE, (end.place, start.place), message, is_located=False)


def describe_day(day: DeclaredValue) -> str:
    """Return the beginning of a sentence about a date."""
    return f"{kapital_awal(day.title)} tertulis {tanggal_panjang(day.value)}"


def _drop_word(key: str, words: Sequence[str]) -> str | None:
    """Return a key without one of some words; None if it has none of them."""
    parts = key.split("_")
    rest = [part for part in parts if part not in words]
    return "_".join(rest) if len(rest) < len(parts) else None
