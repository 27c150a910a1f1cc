"""A schedule for calendar programs (iCalendar, RFC 5545); the same bytes for the same revision."""

from __future__ import annotations

from datetime import UTC, date, datetime, timedelta
from os.path import getmtime
from typing import TYPE_CHECKING

from attrs import frozen

from pbj_rules.documents.schedule.stages import Schedule
from pbj_rules.documents.schedule.wording import limit_said, shown_stages
from pbj_rules.engine.regulation.deadlines import Limit

if TYPE_CHECKING:  # imported where it is used: every desk needs `Revision`
    from icalendar import Event

__all__ = ["Revision", "schedule_calendar"]

_EPOCH = datetime(2020, 1, 1, tzinfo=UTC)  # seconds since then fit SEQUENCE, a 32-bit integer


@frozen
class Revision:
    """Makes a calendar replace its events: ``name`` stays the same, while ``sequence`` and ``time`` rise."""

    name: str
    sequence: int
    time: datetime

    @classmethod
    def from_file(cls, name: str, path: str) -> Revision:
        """A case file has no history, so its modification time is its revision."""
        saved = max(datetime.fromtimestamp(getmtime(path), UTC), _EPOCH)
        return cls(name, int((saved - _EPOCH).total_seconds()), saved)


def schedule_calendar(schedule: Schedule, revision: Revision | None = None) -> bytes:
    """The file: an event for each stage, and one for each limit, on its last day."""
    from icalendar import Calendar

    revision = revision or Revision(schedule.kasus, 0, datetime.combine(schedule.mulai, _EPOCH.timetz()))
    calendar = Calendar(version="2.0", prodid="-//pbj-rules//pbj-jadwal 1//ID", calscale="GREGORIAN")
    for stage in shown_stages(schedule):
        name = f"{stage.baris.replace('/', '-')}-{stage.kunjungan}"
        if stage.mulai is not None and stage.selesai is not None and stage.waktu:
            event = _build_event(schedule, revision, name, stage.mulai, stage.selesai, stage.judul, stage.baris)
            calendar.add_component(event)
        for limit in stage.tenggat:
            first = limit.selesai if limit.batas == Limit.MOST else limit.mulai
            words = f"{limit_said(limit)}. {limit.menurut}: {limit.kutipan}" if limit.menurut else limit_said(limit)
            title = f"Tenggat: {limit.judul}"
            event = _build_event(schedule, revision, f"{name}-{limit.id}", first, limit.selesai, title, words)
            calendar.add_component(event)
    return bytes(calendar.to_ical())


def _build_event(
    schedule: Schedule, revision: Revision, name: str, first: date, last: date, title: str, words: str
) -> Event:
    from icalendar import Event

    case = "".join(sign if sign.isalnum() and sign.isascii() else "-" for sign in revision.name)
    event = Event()
    event.add("uid", f"{case}-{name}@pbj-rules")
    event.add("dtstamp", revision.time.astimezone(UTC))
    event.add("sequence", revision.sequence)
    event.add("dtstart", first)
    event.add("dtend", last + timedelta(days=1))  # the day after the last
    event.add("summary", title)
    event.add("description", f"{schedule.kasus}: {words}")
    event.add("transp", "TRANSPARENT")
    return event
