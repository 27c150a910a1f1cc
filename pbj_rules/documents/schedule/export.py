"""A schedule as a file: a calendar, a workbook or a chart."""

from __future__ import annotations

from pbj_rules.documents.schedule.calendar_file import Revision, schedule_calendar
from pbj_rules.documents.schedule.stages import Schedule
from pbj_rules.engine.regulation.calendar import Calendar
from pbj_rules.errors import InputError, explain_missing_extra

__all__ = ["export_schedule"]


def export_schedule(schedule: Schedule, suffix: str, calendar: Calendar, revision: Revision) -> bytes:
    """Return the ``ics``, ``xlsx`` or ``svg`` file. Raises InputError."""
    if suffix == "ics":
        return schedule_calendar(schedule, revision)
    if suffix == "svg":
        from pbj_rules.documents.schedule.chart import schedule_chart

        return schedule_chart(schedule, calendar)
    if suffix == "xlsx":
        try:
            from pbj_rules.documents.schedule.workbook import schedule_workbook
        except ImportError:
            raise explain_missing_extra("jadwal .xlsx", "openpyxl", "xlsx") from None
        return schedule_workbook(schedule)
    message = f"jadwal tidak tersedia sebagai `{suffix}`"
    raise InputError.of(message, expected="ics, xlsx, atau svg", kode="pilihan-tidak-dikenal")
