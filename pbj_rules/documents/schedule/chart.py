"""A schedule as a chart for a meeting: a bar for each row on a time line, with its limits."""

from __future__ import annotations

from datetime import date, timedelta
from typing import Final

from attrs import frozen

from pbj_rules.documents.charts.canvas import GREY, INK, Canvas, short
from pbj_rules.documents.schedule.stages import Schedule, Tahap, Tenggat
from pbj_rules.documents.schedule.wording import days_said, shown_stages
from pbj_rules.engine.regulation.calendar import Calendar
from pbj_rules.engine.regulation.deadlines import Limit
from pbj_rules.values.formatting import MONTHS

__all__ = ["schedule_chart"]

_WIDTH: Final = 1400
_LABELS: Final = 540  # the columns of names and days
_DAYS: Final = _WIDTH - _LABELS - 250  # the time line; what is written beside the last bars needs the rest
_TOP: Final = 118
_ROW: Final = 26
_PALE: Final = "#eef1f4"
_DONE, _AHEAD, _LIMIT, _SILENT = "#1e3c5a", "#5b9bd5", "#c8720a", "#b3261e"
_MOST_DAYS: Final = 150  # beyond which single days off are too thin to be seen


def schedule_chart(schedule: Schedule, calendar: Calendar) -> bytes:
    """The chart as an SVG document."""
    stages = shown_stages(schedule)
    first = min((stage.mulai for stage in stages if stage.mulai is not None), default=schedule.mulai)
    ends = [stage.selesai for stage in stages if stage.selesai is not None]
    ends += [limit.selesai for stage in stages for limit in stage.tenggat]
    return _Chart(schedule, calendar, stages, first, max(ends, default=first)).drawn()


@frozen
class _Chart:
    schedule: Schedule
    calendar: Calendar
    stages: tuple[Tahap, ...]
    first: date
    last: date

    def x(self, day: date) -> float:
        """Where a day begins."""
        return _LABELS + _DAYS * (day - self.first).days / ((self.last - self.first).days + 1)

    def drawn(self) -> bytes:
        height = _TOP + _ROW * len(self.stages) + 64
        page = Canvas(_WIDTH, height, f"Jadwal {self.schedule.kasus}")
        page.words(24, 64, days_said(self.first, self.last), 14, GREY)
        self.time_line(page, height - 56)
        for number, stage in enumerate(self.stages):
            self.stage(page, stage, _TOP + _ROW * number)
        self.legend(page, height - 22)
        return page.drawn()

    def time_line(self, page: Canvas, bottom: float) -> None:
        """Months, and Mondays where they have room; days off are shaded."""
        length = (self.last - self.first).days + 1
        for day in (self.first + timedelta(days=number) for number in range(length)):
            if length <= _MOST_DAYS and self.calendar.closed(day):
                page.box(self.x(day), _TOP - 4, _DAYS / length, bottom - _TOP, _PALE)
        for day in (self.first + timedelta(days=number) for number in range(length)):
            x = self.x(day)
            if day.day == 1 or day == self.first:
                page.add("line", x1=x, x2=x, y1=_TOP - 34, y2=bottom - 4, stroke="#c5ccd3")
                following = date(day.year + day.month // 12, day.month % 12 + 1, 1)
                room, month = self.x(min(following, self.last)) - x, MONTHS[day.month - 1]
                if room > 30:
                    page.words(x + 4, _TOP - 24, f"{month} {day.year}" if room > 115 else month[:3], 13, INK, bold=True)
            if day.weekday() == 0 and length <= _MOST_DAYS:
                page.words(x + 2, _TOP - 9, str(day.day), 11, GREY)

    def stage(self, page: Canvas, stage: Tahap, y: float) -> None:
        runs = stage.tingkat == 0 and any(one.tingkat for one in self.stages)
        page.words(24 + 14 * stage.tingkat, y + 16, short(stage.judul, 56 - 2 * stage.tingkat), 13, INK, bold=runs)
        if stage.mulai is None or stage.selesai is None:
            page.words(_LABELS + 4, y + 16, days_said(stage.mulai, stage.selesai), 12, GREY)
            return
        left, right = self.x(stage.mulai), self.x(stage.selesai + timedelta(days=1))
        page.words(_LABELS - 10, y + 16, _short_days(stage.mulai, stage.selesai), 12, GREY, anchor="end")
        colour = _DONE if stage.keadaan == "terjadi" else _AHEAD
        page.box(left, y + (10 if runs else 5), max(right - left, 3), 5 if runs else 14, colour)
        end = max([right, *(self.limit(page, limit, y) for limit in stage.tenggat)])
        for other in stage.ujung_lain:
            if other.selesai <= self.last:
                x = self.x(other.selesai + timedelta(days=1))
                dashes = {"stroke-dasharray": "3 3"}
                page.add("line", x1=min(x, right), x2=max(x, right), y1=y + 12, y2=y + 12, stroke=colour, **dashes)
                page.add("line", x1=x, x2=x, y1=y + 5, y2=y + 19, stroke=colour)
                end = max(end, x)
        self.notes(page, stage, end + 8, y + 16)

    def notes(self, page: Canvas, stage: Tahap, x: float, y: float) -> None:
        """What must be waited for, and the latest days, in words beside the bar as far as there is room."""
        told = [limit for limit in stage.tenggat if limit.batas != Limit.LEAST]
        for limit in sorted(told, key=lambda one: not one.bila_lewat)[:1]:
            latest = "paling lambat " if limit.batas == Limit.MOST else ""
            days = _short_days(limit.selesai if latest else limit.mulai, limit.selesai)
            said = f"{latest}{days}: {limit.bila_lewat}" if limit.bila_lewat else f"{limit.judul} {latest}{days}"
            colour = _SILENT if limit.bila_lewat else _LIMIT
            page.words(x, y, short(said, int((_WIDTH - x - 8) / 6.2)), 11, colour)

    def limit(self, page: Canvas, limit: Tenggat, y: float) -> float:
        """A window as a frame, a latest day as a mark. Returns where it ends."""
        right = self.x(limit.selesai + timedelta(days=1))
        colour = _SILENT if limit.bila_lewat else _LIMIT
        if limit.batas == Limit.MOST:
            points = f"{right:.1f},{y + 4:.1f} {right:.1f},{y + 20:.1f} {right - 7:.1f},{y + 12:.1f}"
            page.add("polygon", points=points, fill=colour)
        else:
            left = self.x(limit.mulai)
            page.add("rect", x=left, y=y + 3, width=right - left, height=18, fill="none", stroke=colour)
        return right

    def legend(self, page: Canvas, y: float) -> None:
        x = 24.0
        for colour, words in (
            (_DONE, "sudah dijalani"),
            (_AHEAD, "rencana"),
            (_LIMIT, "kotak: masa yang harus dilewati; segitiga: paling lambat"),
            (_SILENT, "diam berakibat hukum"),
            (_PALE, "hari libur"),
        ):
            page.box(x, y - 10, 14, 12, colour)
            page.words(x + 20, y, words, 12, GREY)
            x += 44 + 6.3 * len(words)


def _short_days(first: date, last: date) -> str:
    """``23–27 Feb``, as a narrow column has it."""
    month = MONTHS[last.month - 1][:3]
    if first == last:
        return f"{last.day} {month}"
    return f"{first.day}{'' if first.month == last.month else f' {MONTHS[first.month - 1][:3]}'}–{last.day} {month}"
