"""Indonesia's time zones, and the day on which a moment falls in an office."""

from __future__ import annotations

from datetime import date, datetime, timedelta, timezone
from typing import Final

from pbj_rules.values.convention import ParseError
from pbj_rules.values.formatting import tanggal_panjang

__all__ = ["ZONES", "find_local_day"]

# None has summer time, so no zone database is needed.
ZONES: Final = {name: timezone(timedelta(hours=hours), name) for name, hours in (("WIB", 7), ("WITA", 8), ("WIT", 9))}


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
