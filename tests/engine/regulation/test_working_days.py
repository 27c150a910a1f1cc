"""Days off and the arithmetic of deadlines, against a calendar that others keep."""

from __future__ import annotations

from datetime import date, timedelta
from pathlib import Path

import holidays
import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from pbj_rules import InputError, Office
from pbj_rules.engine.regulation.calendar import national_calendar
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import default_profile

CALENDAR = national_calendar()
YEARS = range(min(CALENDAR.years), max(CALENDAR.years) + 1)
KEPT = holidays.country_holidays("ID", years=YEARS, categories=("public", "government"))
DAYS = st.dates(date(2020, 2, 15), date(2027, 10, 31))  # thirty working days from these stay in the known years


def test_the_holidays_are_those_that_were_decided() -> None:
    """The package corrects its data between releases, so setup.cfg pins it: raise the pin with our calendar."""
    assert sorted(CALENDAR.days_off) == sorted(day for day in KEPT if day.year in YEARS)
    assert all(day.year == year.tahun for year in CALENDAR.years.values() for day in (*year.libur, *year.cuti_bersama))


@given(DAYS, st.integers(-30, 30).filter(bool))
@example(date(2020, 5, 20), 2)  # Lebaran in the year when its leave was moved to December
@example(date(2026, 3, 17), 1)  # Lebaran and Nyepi in one week
@example(date(2026, 3, 25), -1)
@example(date(2024, 2, 28), 1)  # a leap day
@example(date(2025, 12, 31), 1)
@settings(max_examples=300, deadline=None)
def test_working_days_are_counted_as_an_independent_calendar_counts_them(day: date, number: int) -> None:
    then = CALENDAR.after(day, number, working=True)
    assert then == KEPT.get_nth_working_day(day, number)
    assert CALENDAR.between(day, then, working=True) == number


@given(DAYS, st.integers(-60, 60))
@example(date(2024, 2, 28), 2)
@example(date(2026, 1, 31), 28)
@settings(deadline=None)
def test_calendar_days_are_counted_one_by_one(day: date, number: int) -> None:
    then = CALENDAR.after(day, number)
    passed = [day + timedelta(count) for count in range(min(number, 0), max(number, 0) + 1)]
    assert then == (passed[-1] if number > 0 else passed[0])
    assert CALENDAR.between(day, then) == number


def test_a_deadline_on_a_day_off_moves_to_the_next_working_day() -> None:
    assert CALENDAR.open_from(date(2026, 3, 18)) == date(2026, 3, 25)
    assert CALENDAR.open_from(date(2026, 3, 25)) == date(2026, 3, 25)


def test_an_office_adds_its_own_days_off_and_works_when_a_leave_is_revoked(tmp_path: Path) -> None:
    own = "kalender: {libur: {2026-04-15: Hari Jadi Kabupaten}, masuk: [2026-12-24, 2026-04-18]}\n"
    profile = tmp_path / "profil.yaml"
    profile.write_text(default_profile().read_text(encoding="utf-8").replace("logo:", "# logo:") + own, "utf-8")
    calendar = get_parts(Office.open(tmp_path)).calendar
    assert calendar.closed(date(2026, 4, 15)) == "Hari Jadi Kabupaten"
    assert not calendar.closed(date(2026, 12, 24))
    assert not calendar.closed(date(2026, 4, 18)), "a Saturday on which it works"
    assert calendar.closed(date(2026, 12, 25)) == "Hari Raya Natal"
    profile.write_text(profile.read_text(encoding="utf-8").replace("2026-04-15:", "2026-04-31:"), "utf-8")
    with pytest.raises(InputError, match="2026-04-31"):
        _ = get_parts(Office.open(tmp_path)).calendar
