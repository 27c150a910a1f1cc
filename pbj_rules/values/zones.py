"""Indonesia's time zones, and the day on which a moment falls in an office."""

from __future__ import annotations

from datetime import date, datetime, timedelta, timezone
from typing import Final, NamedTuple

from pbj_rules.values.convention import ParseError
from pbj_rules.values.formatting import tanggal_panjang

__all__ = ["ZONES", "Clock", "find_local_day"]

# None has summer time, so no zone database is needed.
ZONES: Final = {name: timezone(timedelta(hours=hours), name) for name, hours in (("WIB", 7), ("WITA", 8), ("WIT", 9))}


class Clock(NamedTuple):
    """An hour as it is written, which may be 24.00. ``offset``: from UTC, if it names a zone."""

    hour: int
    minute: int
    offset: timedelta | None = None

    def __str__(self) -> str:
        return f"{self.hour:02}.{self.minute:02}"

    def build_moment(self, day: date) -> datetime:
        """Return this hour on a day, in its own zone. Raises ParseError if there is no such moment."""
        try:
            midnight = datetime(day.year, day.month, day.day, tzinfo=timezone(self.offset or timedelta()))
            return midnight + timedelta(hours=self.hour, minutes=self.minute)
        except (ValueError, OverflowError):
            raise ParseError("memuat jam atau zona waktu yang tidak ada") from None


def find_local_day(moment: datetime, zone: str) -> date:
    """Return the day of an aware moment in a zone. Where that is unknown, raise ParseError if it would matter."""
    if zone not in ZONES and timezone(moment.utcoffset() or timedelta()) in ZONES.values():
        return moment.date()  # it names its own
    try:
        days = {name: moment.astimezone(ZONES[name]).date() for name in ([zone] if zone in ZONES else ZONES)}
    except OverflowError:
        raise ParseError("tidak ada dalam kalender") from None
    first, last = min(days.values()), max(days.values())
    if first != last:
        raise ParseError(
            f"dapat berarti dua: {tanggal_panjang(first)} di WIB, {tanggal_panjang(last)} di WIT",
            "tulis tanggalnya saja, atau isi `zona_waktu` (WIB, WITA atau WIT) dalam profil kantor",
        )
    return first
