"""Typing errors and unread rows do not pass for a clean record."""

from datetime import date

import pytest

from pbj_rules.engine.sanctions.index import Index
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


@pytest.mark.parametrize(
    ("listed", "name", "is_doubt"),
    [
        ("CV. Tiga Putera", "CV Tiga Putra", True),
        ("Bhakti Dharma", "Bakti Darma", True),
        ("Rizky Barokah", "Riski Barokah", True),
        ("Mulya Sentosa", "Mulia Santosa", True),
        ("Sumber Rejeki", "Sumber Rezeki", True),
        ("Tiga Putri", "Tiga Putra", True),
        ("Tiga Putra Jaya", "Tiga Putra", True),
        ("Tiga Putri Jaya", "Tiga Putra", False),
        ("Karya 11", "Karya 1", False),
        ("CV AFJ", "CV APY", False),
    ],
)
def test_another_spelling_is_a_doubt_only_without_digits(listed, name, is_doubt):
    index = Index([{"nama": listed}, {"nama": listed, "npwp": "03.333.444.5-735.000"}])
    found = index.find({"nama": name, "npwp": "02.222.333.4-735.000"})
    assert {at: "NPWP entri tidak ada" in doubt for at, doubt in found.items()} == ({0: True} if is_doubt else {})
