"""What a page says of its date box."""

from __future__ import annotations

from datetime import date
from typing import Final

from attrs import frozen

from pbj_rules.values.formatting import tanggal_panjang
from pbj_rules.values.parse import parse_value

DAY: Final = "tanggal_naskah"
SHOWN_ON: Final = "hari_dibuka"
FORMER: Final = "hari_semula"
_EMPTY: Final = "-"  # what a page remembers of an empty box


@frozen
class SentDay:
    """The box as it was sent.

    Attributes:
        text: What stood in it.
        shown_on: The day on which its page was shown, in ISO form.
        former: What it said before anybody typed in it, from `mark_day`; empty on a page without papers to date.
    """

    text: str
    shown_on: str = ""
    former: str = ""

    def read(self, today: date) -> date | None:
        """Return the day; None for the days of the schedule. A box that said "today" still does. Raises InputError."""
        return today if self.is_outdated(today) else self._parse(today)

    def is_changed(self, today: date) -> bool:
        """Return whether somebody typed in the box."""
        return mark_day(self._parse(today)) != (self.former or _EMPTY)

    def is_outdated(self, today: date) -> bool:
        """Return whether the untouched box has the day on which its page was shown, and that day is over."""
        day = self._parse(today)
        return day is not None and day != today and day.isoformat() == self.shown_on and not self.is_changed(today)

    def describe_change(self, today: date) -> str:
        """Return what a person must see before an outdated form is issued."""
        shown = tanggal_panjang(date.fromisoformat(self.shown_on))
        return (
            f"Belum terbit: halaman ini dibuka pada {shown}, sedangkan hari ini {tanggal_panjang(today)}. "
            "Tanggal naskahnya kini hari ini; periksa lagi, lalu terbitkan"
        )

    def _parse(self, today: date) -> date | None:
        day: date | None = parse_value("tanggal", self.text, today=today, place=DAY)
        return day


def mark_day(day: date | None) -> str:
    """Return the word by which a page remembers what its box said."""
    return day.isoformat() if day else _EMPTY
