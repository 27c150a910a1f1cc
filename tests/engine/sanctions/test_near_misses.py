"""Typing errors and unread rows do not pass for a clean record."""

from datetime import date

import pytest

from pbj_rules.engine.sanctions.names import are_similar
from pbj_rules.engine.sanctions.notices import list_warnings


@pytest.mark.parametrize(
    ("one", "other", "similar"),
    [("karyamandiri", "karyamandrii", True), ("karyamandiri1", "karyamandiri2", False), ("abc", "abd", False)],
)
def test_numbered_and_short_names_are_not_typing_errors(one, other, similar):
    assert are_similar(one, other) is similar


def test_unread_rows_are_a_warning():
    warnings = list(list_warnings({"jumlah": 5, "tak_terbaca": 1200}, date(2020, 4, 1)))
    assert warnings == ["1.200 baris daftar hitam tidak terbaca dan tidak ikut dibandingkan"]
