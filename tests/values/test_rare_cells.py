"""Less common cells, headings and template values."""

from datetime import date, time
from decimal import Decimal

import pytest

from pbj_rules.values.columns import ColumnScanner, find_scale
from pbj_rules.values.dates import find_date
from pbj_rules.values.formatting import rangkai, terbilang
from pbj_rules.values.parse import parse_text


def scan(kind, *cells):
    scanner = ColumnScanner(kind)
    for cell in cells:
        scanner.add(cell)
    return scanner.convention()


@pytest.mark.parametrize(("number", "words"), [("2.050", "dua koma nol lima"), ("100.00", "seratus")])
def test_decimals_in_words(number, words):
    assert terbilang(Decimal(number)) == words


def test_text_is_not_listed_letter_by_letter():
    with pytest.raises(TypeError, match="bukan teks"):
        rangkai("abc")


def test_dates_and_times_in_a_text_column():
    assert (parse_text(date(2020, 4, 1)), parse_text(time(9, 30))) == ("1 April 2020", "09:30:00")


def test_letter_number_is_not_a_date():
    assert find_date("surat 12/03/4501 tanggal 1 April 2020").day == date(2020, 4, 1)


def test_m_is_miliar_only_beside_money():
    assert [find_scale(text) for text in ("Pagu (M)", "Nilai (Rp M)", "Harga (m)")] == [10**9, 10**9, 1]


def test_utc_time_that_is_tomorrow_in_indonesia_is_noted():
    assert "tanpa mengubah UTC" in scan("tanggal", "2020-04-01T17:00:00Z").notes[0]
    assert scan("tanggal", "2020-04-01T03:00:00Z").notes == ()


def test_mixed_thousands_separators_conflict():
    assert "mencampur pemisah ribuan" in scan("rupiah", "1.234", "5,678").conflict
