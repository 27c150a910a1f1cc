"""What people type is read as an office writes it, and refused where nobody can know what it means."""

from __future__ import annotations

from datetime import date
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from pbj_rules.errors import InputError
from pbj_rules.values.formatting import angka, hari, rupiah, tanggal_angka, tanggal_panjang
from pbj_rules.values.parse import format_value, parse_value

TODAY = date(2020, 4, 1)
DAYS = st.dates(date(1950, 1, 1), date(2099, 12, 31))


@given(st.integers(0, 10**15))
def test_an_amount_is_read_however_it_is_printed(amount: int) -> None:
    written = (
        rupiah(amount),
        angka(amount),
        str(amount),
        f"Rp. {angka(amount)},-",
        f"{amount:,}",
        format_value("rupiah", amount),
    )
    assert {parse_value("rupiah", text, (), TODAY) for text in written} == {amount}


@given(DAYS)
def test_a_day_is_read_however_it_is_printed(day: date) -> None:
    long = tanggal_panjang(day)
    written = (
        long,
        long.upper(),
        f"{hari(day)}, {long}",
        tanggal_angka(day),
        day.isoformat(),
        format_value("tanggal", day.isoformat()),
    )
    assert {parse_value("tanggal", text, (), TODAY) for text in written} == {day}


@pytest.mark.parametrize(
    ("kind", "text", "meant"),
    [
        ("rupiah", "2,4 miliar", 2_400_000_000),
        ("rupiah", "1.25 M", 1_250_000_000),
        ("rupiah", "2 miliar 400 juta", 2_400_000_000),
        ("rupiah", "750 jt rupiah", 750_000_000),
        ("rupiah", "2,352,000,000.00", 2_352_000_000),
        ("tanggal", "7 ags 2020", date(2020, 8, 7)),
        ("tanggal", "07-Aug-20", date(2020, 8, 7)),
        ("tanggal", "hari ini", TODAY),
        ("tanggal", "kemarin", date(2020, 3, 31)),
        ("jumlah", "1.250", 1250),
        ("bilangan", "62.5", "62,5"),
        ("ya-tidak", "Tidak sesuai", False),
        ("ya-tidak", "✓", True),
        ("nip", "19800101 200501 1 001", "19800101 200501 1 001"),
        ("teks", "  Aula   Lantai 2 ", "Aula Lantai 2"),
        ("pilihan", "harga TERENDAH", "Harga terendah"),
        ("rupiah", " ", None),
    ],
)
def test_what_people_write_is_understood(kind: str, text: str, meant: Any) -> None:
    assert parse_value(kind, text, ("Harga terendah", "Kualitas"), TODAY) == meant


@pytest.mark.parametrize(
    ("kind", "text", "told"),
    [
        ("rupiah", "2.400 juta", "2,4 miliar"),  # 2,4 juta, or 2,4 miliar
        ("rupiah", "850.00", "2.352.000.000"),
        ("rupiah", "sekitar 5 juta", "tidak terbaca"),
        ("jumlah", "3,5", "bilangan bulat"),
        ("jumlah", "9" * 5000, "tidak terbaca"),
        ("tanggal", "31 April 2020", "kalender"),
        ("tanggal", "Senin, 18 Maret 2020", "18 Maret 2020 hari Rabu"),
        ("tanggal", "18 Maret", "dengan tahunnya"),
        ("ya-tidak", "mungkin", "ya atau tidak"),
        ("nip", "123", "NIP harus 18 angka"),
        ("pilihan", "Termurah", "Harga terendah, Kualitas"),
    ],
)
def test_what_has_two_meanings_or_none_is_refused_in_words(kind: str, text: str, told: str) -> None:
    with pytest.raises(InputError, match=told):
        parse_value(kind, text, ("Harga terendah", "Kualitas"), TODAY)
