"""What the origin of a value settles about spellings that have two meanings by themselves."""

from __future__ import annotations

from typing import Final, NamedTuple

__all__ = ["DAY_FIRST", "FILE", "FORM", "MONTH_FIRST", "Convention", "ParseError"]

DAY_FIRST: Final = "hari/bulan"
MONTH_FIRST: Final = "bulan/hari"


class Convention(NamedTuple):
    """How to read `1.250` and `6/1/2026`. Where a field is empty, such a spelling is refused."""

    decimal: str = ""  # the decimal sign
    date_order: str = ""
    scale: int = 1  # from a heading such as `Pagu (Rp juta)`
    table: bool = False  # cells may hold serial dates, and computed amounts that are finer than a sen
    conflict: str = ""  # why the column settles nothing
    notes: tuple[str, ...] = ()  # what was assumed or rounded, to be shown to the user
    zone: str | None = None  # where timestamps count: empty if unknown; None takes their day as written
    stated: bool = False  # somebody said how the column is written, so nothing in it is a guess


FILE: Final = Convention()  # may come from a program in any locale
FORM: Final = Convention(",", DAY_FIRST)  # typed on an Indonesian page, which shows the value as it was read


class ParseError(ValueError):
    """A value cannot be read. ``reason`` continues a sentence that begins with the value."""

    def __init__(self, reason: str = "", remedy: str = "") -> None:
        super().__init__(reason, remedy)
        self.reason = reason
        self.remedy = remedy
