"""Templates that were written on Linux print the same dates everywhere."""

import platform
from datetime import UTC, date, datetime

import pytest

from pbj_rules.documents.templates.jinja.date_formats import format_date

DAYS = (date(2020, 4, 2), date(2021, 1, 3), date(2024, 12, 30), datetime(2023, 1, 1, 15, 4, 5, tzinfo=UTC))


@pytest.mark.skipif(platform.libc_ver()[0] != "glibc", reason="compares with the GNU C library")
@pytest.mark.parametrize("flags", ["", "-", "_", "0", "^", "#", "5", "-5", "_12", "012", "-^"])
def test_every_directive_gives_the_text_of_linux(flags):
    pattern = "|".join(f"%{flags}{letter}" for letter in "aAbBcCdDeFgGhHIjklmMnpPrRStTuUVwWxXyYQ")
    assert [format_date(day, pattern) for day in DAYS] == [day.strftime(pattern) for day in DAYS]


def test_other_text_stays():
    assert format_date(DAYS[0], "Désa 文 100%% %Q %Ey %z%Z%f %s %") == "Désa 文 100% %Q 20 000000 1585785600 %"
