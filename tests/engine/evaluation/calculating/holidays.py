"""Counts working days one at a time, from the shipped list of holidays."""

from datetime import timedelta

from pbj_rules.runtime.resources import rules_directory
from tests.support.yaml_files import load_yaml


def read_holidays():
    holidays = set()
    for year in load_yaml((rules_directory() / "hari-libur.yaml").read_bytes())["tahun"]:
        for day in [*year["libur"], *year.get("cuti_bersama", ())]:
            holidays.add(str(day))
    return holidays


def add_working_days(day, number, holidays):
    """A negative number counts back."""
    step = 1 if number > 0 else -1
    while number:
        day += timedelta(step)
        if day.weekday() < 5 and str(day) not in holidays:
            number -= step
    return day
