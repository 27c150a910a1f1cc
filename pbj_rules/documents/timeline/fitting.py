"""Narrows the possible days of proposals until all links between them hold.

Each date has an earliest and a latest day. A link moves those bounds, and the move spreads along the other links.
A link that would leave some date without a day is refused, so callers add the most important links first.
"""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Mapping
from datetime import date, timedelta
from typing import Final, NamedTuple

from pbj_rules.engine.regulation.calendar import Calendar

_DAY: Final = timedelta(days=1)
_MOST_MOVES: Final = 5000  # only links that contradict each other in a circle need more


class Key(NamedTuple):
    """Names a date: an entry of one copy of a paper, or an edge of a stage in one round."""

    owner: str
    number: int
    entry: str


class Link(NamedTuple):
    """``later`` lies at least ``days`` after ``earlier``; with a negative number, at most that many before it.

    Attributes:
        check: The id of the check that demands it, if any.
        rolls: With a negative number: a deadline that falls on a day off lasts until the next working day.
    """

    earlier: Key
    later: Key
    days: int = 0
    working: bool = False
    check: str = ""
    rolls: bool = False


class Bound(NamedTuple):
    """A first or last possible day, and the date that it follows from."""

    day: date
    cause: Key


class Fitting:
    """The bounds of all dates. ``clash``: the two dates that left no day when something was last refused."""

    def __init__(self, calendar: Calendar, stated: Mapping[Key, date]) -> None:
        self.earliest = {key: Bound(day, key) for key, day in stated.items()}
        self.latest = dict(self.earliest)
        self.clash: tuple[Key, ...] = ()
        self._calendar = calendar
        self._forward: dict[Key, list[Link]] = defaultdict(list)
        self._backward: dict[Key, list[Link]] = defaultdict(list)
        self._working: set[Key] = set()
        self._moves: list[tuple[dict[Key, Bound], Key, Bound | None]] = []
        self._pending: deque[tuple[dict[Key, Bound], Key]] = deque()

    def add_link(self, link: Link) -> bool:
        """Make a link hold from now on. Return False, and change nothing, if it cannot."""
        self._forward[link.earlier].append(link)
        self._backward[link.later].append(link)
        self._push_later(link)
        self._pull_earlier(link)
        if self._spread():
            return True
        self._forward[link.earlier].pop()
        self._backward[link.later].pop()
        return False

    def require_working_day(self, key: Key) -> None:
        """Keep a date off weekends and holidays, if it can be."""
        self._working.add(key)
        if key in self.earliest:
            self._raise_earliest(key, *self.earliest[key])
        if key in self.latest:
            self._lower_latest(key, *self.latest[key])
        if not self._spread():
            self._working.remove(key)

    def settle(self, key: Key, wish: date) -> date:
        """Fix a date on the possible day that is nearest to a wish, and return that day."""
        day = self._calendar.open_from(wish) if key in self._working else wish
        if key in self.earliest:
            day = max(day, self.earliest[key].day)
        if key in self.latest:
            day = min(day, self.latest[key].day)
        # Days off can leave gaps between the bounds, but the earliest day always fits.
        for choice in (day, self.earliest.get(key, Bound(day, key)).day):
            self._raise_earliest(key, choice, key)
            self._lower_latest(key, choice, key)
            if self._spread():
                return choice
        return day

    def _push_later(self, link: Link) -> None:
        if (bound := self.earliest.get(link.earlier)) is None:
            return
        day = bound.day
        if link.rolls:  # a deadline on any of the days off before it would do
            day = self._calendar.open_until(day - _DAY) + _DAY
        elif link.working and link.days < 0:  # an act on a day off misses a deadline on the working day before it
            day = self._calendar.open_from(day)
        day = self._count(day, link.days, link.working)
        known = self.earliest.get(link.later)
        if known is None or day > known.day:  # most links hold already
            self._raise_earliest(link.later, day, bound.cause)

    def _pull_earlier(self, link: Link) -> None:
        if (bound := self.latest.get(link.later)) is None:
            return
        day = self._count(bound.day, -link.days, link.working)
        if link.rolls:
            day = self._calendar.open_from(day)
        elif link.working and link.days >= 0:  # the days off after it add no working day
            day = self._calendar.open_from(day + _DAY) - _DAY
        known = self.latest.get(link.earlier)
        if known is None or day < known.day:
            self._lower_latest(link.earlier, day, bound.cause)

    def _count(self, day: date, days: int, working: bool) -> date:
        """As in the checks, a day off counts like the working day before it."""
        if working:
            return self._calendar.after(self._calendar.open_until(day), days, working=True)
        return day + days * _DAY if days else day

    def _raise_earliest(self, key: Key, day: date, cause: Key) -> None:
        if key in self._working:
            day = self._calendar.open_from(day)
        if key not in self.earliest or day > self.earliest[key].day:
            self._move(self.earliest, key, Bound(day, cause))

    def _lower_latest(self, key: Key, day: date, cause: Key) -> None:
        if key in self._working:
            day = self._calendar.open_until(day)
        if key not in self.latest or day < self.latest[key].day:
            self._move(self.latest, key, Bound(day, cause))

    def _move(self, bounds: dict[Key, Bound], key: Key, bound: Bound) -> None:
        self._moves.append((bounds, key, bounds.get(key)))
        bounds[key] = bound
        self._pending.append((bounds, key))

    def _spread(self) -> bool:
        """Pass the pending moves along the links. If that leaves a date without a day, undo them and return False."""
        while self._pending:
            bounds, key = self._pending.popleft()
            first, last = self.earliest.get(key), self.latest.get(key)
            if (first and last and first.day > last.day) or len(self._moves) > _MOST_MOVES:
                self.clash = (first.cause, last.cause) if first and last else ()
                self._undo()
                return False
            if bounds is self.earliest:
                for link in self._forward[key]:
                    self._push_later(link)
            else:
                for link in self._backward[key]:
                    self._pull_earlier(link)
        self._moves.clear()
        return True

    def _undo(self) -> None:
        self._pending.clear()
        while self._moves:
            bounds, key, bound = self._moves.pop()
            if bound is None:
                del bounds[key]
            else:
                bounds[key] = bound
