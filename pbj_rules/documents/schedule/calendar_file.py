"""A schedule for calendar programs (iCalendar, RFC 5545); the same bytes for the same revision."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import UTC, date, datetime, timedelta
from os.path import getmtime

from attrs import frozen

from pbj_rules.documents.schedule.stages import Schedule
from pbj_rules.documents.schedule.wording import limit_said, shown_stages
from pbj_rules.engine.regulation.deadlines import Limit

__all__ = ["Revision", "schedule_calendar"]

_LONGEST = 74  # bytes of a line, which may have 75 with the blank that begins a folded one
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
    revision = revision or Revision(schedule.kasus, 0, datetime.combine(schedule.mulai, _EPOCH.timetz()))
    lines = ["BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//pbj-rules//pbj-jadwal 1//ID", "CALSCALE:GREGORIAN"]
    for stage in shown_stages(schedule):
        name = f"{stage.baris.replace('/', '-')}-{stage.kunjungan}"
        if stage.mulai is not None and stage.selesai is not None and stage.waktu:
            lines += _event(schedule, revision, name, stage.mulai, stage.selesai, stage.judul, stage.baris)
        for limit in stage.tenggat:
            first = limit.selesai if limit.batas == Limit.MOST else limit.mulai
            words = f"{limit_said(limit)}. {limit.menurut}: {limit.kutipan}" if limit.menurut else limit_said(limit)
            lines += _event(
                schedule, revision, f"{name}-{limit.id}", first, limit.selesai, f"Tenggat: {limit.judul}", words
            )
    return "".join(f"{folded}\r\n" for line in (*lines, "END:VCALENDAR") for folded in _folded(line)).encode()


def _event(
    schedule: Schedule, revision: Revision, name: str, first: date, last: date, title: str, words: str
) -> Iterator[str]:
    case = "".join(sign if sign.isalnum() and sign.isascii() else "-" for sign in revision.name)
    yield "BEGIN:VEVENT"
    yield f"UID:{case}-{name}@pbj-rules"
    yield f"DTSTAMP:{revision.time.astimezone(UTC):%Y%m%dT%H%M%S}Z"
    yield f"SEQUENCE:{revision.sequence}"
    yield f"DTSTART;VALUE=DATE:{first:%Y%m%d}"
    yield f"DTEND;VALUE=DATE:{last + timedelta(days=1):%Y%m%d}"  # the day after the last
    yield f"SUMMARY:{_escaped(title)}"
    yield f"DESCRIPTION:{_escaped(f'{schedule.kasus}: {words}')}"
    yield "TRANSP:TRANSPARENT"
    yield "END:VEVENT"


def _escaped(text: str) -> str:
    for sign in "\\;,":
        text = text.replace(sign, f"\\{sign}")
    return text.replace("\n", "\\n")


def _folded(line: str) -> Iterator[str]:
    """A long line in pieces, none of which cuts a letter in two."""
    piece = ""
    for sign in line:
        if len((piece + sign).encode()) > _LONGEST:
            yield piece
            piece = " "
        piece += sign
    yield piece
