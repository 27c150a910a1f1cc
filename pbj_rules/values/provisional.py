"""A day that may still move. It is printed between two marks, so that its place in a text can be found again."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from functools import wraps
from typing import Any, Final, TypeVar, cast

# Noncharacters, as those around a blank: no text that people write has them.
START: Final = "\ufdea"
END: Final = "\ufdeb"

Spelling = TypeVar("Spelling", bound=Callable[..., str])


class ProvisionalNumber(int):
    """A part of such a day, for a template that prints the parts one by one."""

    def __str__(self) -> str:
        return format(self)

    def __format__(self, form: str) -> str:
        return f"{START}{int(self):{form}}{END}"


class ProvisionalDay(date):
    """Adding days to it gives another, so a deadline that is counted from it is provisional too."""

    @property
    def year(self) -> int:
        return ProvisionalNumber(super().year)

    @property
    def month(self) -> int:
        return ProvisionalNumber(super().month)

    @property
    def day(self) -> int:
        return ProvisionalNumber(super().day)


def mark_provisional(spell: Spelling) -> Spelling:
    """Decorate a function that spells a day."""

    @wraps(spell)
    def spell_marked(day: date, *arguments: Any, **named: Any) -> str:
        if type(day) is not ProvisionalDay:
            return spell(day, *arguments, **named)
        return START + spell(date.fromordinal(day.toordinal()), *arguments, **named) + END

    return cast("Spelling", spell_marked)
