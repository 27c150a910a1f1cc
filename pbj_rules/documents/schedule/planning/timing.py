"""What the rules say about the time that a row takes, whatever the case."""

from __future__ import annotations

import re
from collections.abc import Mapping

from attrs import frozen

from pbj_rules.engine.explanation.rules import activity_in_short
from pbj_rules.engine.regulation.deadlines import ORDINARY_TIME_WORDS, Count, Deadline, Moment, TimeWord
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.runtime.rule_caches import cache_with_rules

__all__ = ["Time", "Timing", "lasts_a_contract", "read_timing"]


@frozen
class Time:
    """What the column Waktu of a row says: so many of a count; ``word`` None for a row that says nothing."""

    amount: int
    word: TimeWord | None

    @property
    def opens(self) -> bool:
        """Whether the row's paper opens that time, as an announcement does."""
        return self.word is not None and self.word.sejak_naskah

    @property
    def count(self) -> Count | None:
        """What is counted: working days, months, the length of the contract and so on."""
        return self.word.hitungan if self.word is not None else None

    @classmethod
    def of(cls, row: Row, words: Mapping[str, TimeWord]) -> Time:
        """Read the column Waktu of a row, by the regulation's own ``words`` or else the ordinary ones."""
        amount, unit = _split_time(row.waktu.casefold())
        for word in words.values():
            applies_here = not word.baris or row.id in word.baris
            if word.tertulis == unit and applies_here:
                return cls(amount, word)
        return cls(amount, ORDINARY_TIME_WORDS.get(unit))


def _split_time(text: str) -> tuple[int, str]:
    """Return the number and the unit of a time such as `2 (dua) hari`. A text without a number is one unit."""
    number, _, unit = text.partition(" ")
    if not number.isdigit():
        return 1, text
    return int(number), re.sub(r"^\([a-z ]+\) ", "", unit)


@frozen
class Timing:
    """A row's own ``time``, its legal ``limits``, and the ``moments``: the fields of papers that date it."""

    title: str
    time: Time
    limits: tuple[Deadline, ...]
    moments: tuple[tuple[str, Moment], ...]

    @property
    def is_contract(self) -> bool:
        return self.time.count is Count.CONTRACT


@cache_with_rules(2048)
def read_timing(regulation: Regulation, row_id: str) -> Timing:
    """Return a row's timing. Cached: one edit lays out every row several times."""
    row = regulation.row(row_id)
    return Timing(
        title=activity_in_short(row),
        time=Time.of(row, regulation.satuan_waktu),
        limits=tuple(limit for limit in regulation.tenggat.values() if limit.baris == row_id),
        moments=tuple(pair for pair in regulation.hari_naskah.items() if row_id in pair[1].names and not pair[1].kinds),
    )


def lasts_a_contract(regulation: Regulation, row: str) -> bool:
    """Whether a row ends with a contract at the latest: the day that the contract names is not when it did."""
    return read_timing(regulation, row).is_contract
