"""Says which of the schedule's dates only repeat a stated one, or are counted from it. Those are no proposals."""

from __future__ import annotations

from collections.abc import Iterable

from pbj_rules.documents.schedule.dates import STAGE, Dates
from pbj_rules.documents.schedule.legal_periods import LegalPeriod
from pbj_rules.documents.schedule.links import link_copies, link_term
from pbj_rules.documents.timeline.fitting import Key


def list_following_dates(dates: Dates, periods: Iterable[LegalPeriod]) -> set[Key]:
    """Return the dates that can only move with a stated one."""
    following = set(dates.shared)
    for link in (*link_copies(dates), *link_term(dates)):
        if link.earlier in dates.stated and not _is_forecast(dates, link.earlier):
            following.add(link.later)
    for period in periods:
        if period.opener in dates.stated:
            following.update(period.edges)
    return following


def _is_forecast(dates: Dates, key: Key) -> bool:
    """A table only forecasts a period for objections, which a late announcement still moves."""
    return key.owner == STAGE and key.entry.partition(".")[0] in dates.statements.terms.awaited
