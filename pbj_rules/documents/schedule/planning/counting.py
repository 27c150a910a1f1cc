"""Counts the time that the column Waktu gives a row."""

from __future__ import annotations

from datetime import date
from typing import NamedTuple

from pbj_rules.documents.schedule.planning.model import ONE_DAY, Days, Terms
from pbj_rules.documents.schedule.planning.statements import get_contract
from pbj_rules.documents.schedule.planning.timing import Time
from pbj_rules.engine.regulation.deadlines import Count
from pbj_rules.values.dates import add_months

__all__ = ["DayCounter"]


class DayCounter(NamedTuple):
    """Counts days at one point of a plan. ``floor`` and ``contract_end``: as `Progress` has them there."""

    terms: Terms
    floor: date
    contract_end: date | None

    def count_days(self, since: date | None, time: Time) -> Days:
        """Return the first and last day of a row that takes ``time`` after ``since``; unknown if that is None.

        A row that takes less than a day, or states no time, falls on ``since`` itself, but not before ``floor``.
        """
        if since is None:
            return Days()
        calendar = self.terms.calendar
        match time.count:
            case Count.CALENDAR:
                first = calendar.open_from(since + ONE_DAY)
                last = calendar.open_from(calendar.after(first, time.amount - 1))
            case Count.WORKING:
                first = calendar.after(since, 1, working=True)
                last = calendar.after(since, time.amount, working=True)
            case Count.MONTHS:
                first = since + ONE_DAY
                last = add_months(since, time.amount)
            case Count.CONTRACT:
                return self._count_contract(since)
            case Count.SAME_DAY:  # a day off moves it to the next working day
                first = last = calendar.open_from(max(since, self.floor))
            case _:
                first = last = max(since, self.floor)
        return Days(first, last)

    def _count_contract(self, since: date) -> Days:
        """Return the days of the work. It lasts at least until the day after it was last seen unfinished."""
        execution = self.terms.execution
        end = execution.amended_end or self._find_signed_end(since)
        if end is None:
            return Days()
        last_unfinished = max(since, execution.unfinished_on or since)
        return Days(since + ONE_DAY, max(end, last_unfinished + ONE_DAY))

    def _find_signed_end(self, since: date) -> date | None:
        """Return the end that the contract states, else the one that follows from its length."""
        contract = get_contract(self.terms.case)
        end: date | None = contract.get("selesai") or self.contract_end
        length: int | None = contract.get("masa_hari")
        if end is not None or length is None:
            return end
        work_start: date = contract.get("mulai") or since
        return work_start + (length - 1) * ONE_DAY
