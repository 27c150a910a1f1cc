"""Parses a value of a declared kind from text or a typed cell, and formats it for an input field."""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import date
from decimal import Decimal
from typing import Any, Final

from pbj_rules.errors import InputError
from pbj_rules.values.arithmetic import use_own_arithmetic
from pbj_rules.values.budget_years import is_year_place, read_named_year
from pbj_rules.values.convention import FILE, FORM, Convention, ParseError
from pbj_rules.values.dates import parse_date
from pbj_rules.values.formatting import angka, nip, npwp, tanggal_panjang, ya_tidak
from pbj_rules.values.money import parse_exact_amount, parse_money, round_money
from pbj_rules.values.npwp import has_assumed_zeros, restore_npwp
from pbj_rules.values.numbers import format_number, is_ambiguous, parse_count, parse_decimal, parse_number, to_decimal
from pbj_rules.values.quantities import normalize_quantity
from pbj_rules.values.spellings import list_spellings, match_spelling
from pbj_rules.values.text import normalize_text

__all__ = ["SIGNED", "format_value", "parse_choice", "parse_flag", "parse_text", "parse_value"]

SIGNED: Final = "desimal"  # the kind of a `bilangan` or `persen` of the rules; that of a field file has no sign
_YES: Final = "ya|iya|y|yes|v|✓|✔|√|true|sesuai|lulus|ada|setuju|benar|sudah"
_NO: Final = rf"t|n|no|x|✗|✘|false|salah|bukan|(?:tidak|tdk|belum)(?: (?:{_YES}))?"
_EXACT_FLOATS: Final = 10**15  # a spreadsheet keeps 15 digits
_EXPECTED: Final = {
    "rupiah": "jumlah uang, mis. 2.352.000.000 atau 2,4 miliar",
    "jumlah": "bilangan bulat, mis. 3",
    "bilangan": "bilangan, mis. 62,5",
    SIGNED: "bilangan, mis. 12,5 atau -3",
    "tanggal": "tanggal dengan tahunnya, mis. 18/3/2020 atau 18 Maret 2020",
    "ya-tidak": "ya atau tidak",
    "nip": "18 angka",
    "npwp": "15 atau 16 angka",
}
_CODES: Final = {
    "tanggal": "bukan-tanggal", "ya-tidak": "bukan-ya-tidak", "pilihan": "pilihan-tidak-dikenal", "teks": "bukan-teks",
}  # fmt: skip


@use_own_arithmetic
def parse_value(
    kind: str,
    raw: object,
    choices: Sequence[str] = (),
    today: date | None = None,
    place: str = "",
    *,
    convention: Convention | None = None,
    is_signed: bool = False,
) -> Any:
    """Return the value as a case holds it, or None for an empty one. Raises InputError at ``place``.

    ``today`` allows `hari ini`. ``convention`` is that of the value's column; without one it was typed in a form.
    ``is_signed``: an amount or a count may be below zero.

    >>> parse_value("rupiah", "Rp1.399.812.345,61"), parse_value("ukuran", 962.125)
    (Decimal('1399812345.61'), '962,125')
    """
    if raw is None or (isinstance(raw, str) and not raw.strip()):
        return None
    try:
        if kind == "pilihan":
            return parse_choice(raw, choices)
        if kind == "tanggal":
            return parse_date(raw, convention or FORM, today)
        if kind == "jumlah" and is_year_place(place):
            return _parse_numeric(kind, read_named_year(raw), convention or FORM)
        if kind in ("rupiah", "jumlah", "bilangan"):
            return _parse_numeric(kind, raw, convention or FORM, is_signed=is_signed)
        if kind == SIGNED:
            return parse_decimal(raw, convention or FORM)
        return parse_flag(raw) if kind == "ya-tidak" else _parse_textual(kind, raw, convention or FORM)
    except ParseError as error:
        message = f"“{' '.join(str(raw).split()):.60}” {error.reason or 'tidak terbaca'}"
        expected = _EXPECTED.get(kind) or ", ".join(dict.fromkeys(choices))
        if kind == "jumlah" and is_year_place(place):
            expected = "tahun dengan empat angka, mis. 2027 atau APBD 2027"
        kode = _CODES.get(kind, "bukan-bilangan")
        raise InputError.of(message, path=place, expected=expected, remedy=error.remedy, kode=kode) from None


def format_value(kind: str, value: Any) -> str:
    """Write a value of a case file as people type it; `parse_value` reads it back."""
    if value is None or value == "":
        return ""
    if isinstance(value, bool):
        return ya_tidak(value)
    if kind == "tanggal":
        return tanggal_panjang(parse_date(value, FILE))
    if kind == SIGNED:
        return format_number(Decimal(parse_decimal(value, FILE)))
    return angka(round_money(parse_exact_amount(value, FILE))) if kind == "rupiah" else str(value)


def parse_flag(raw: object) -> bool:
    """Read yes or no."""
    text = normalize_text(parse_text(raw))
    if re.fullmatch(f"1|on|{_YES}", text):
        return True
    if re.fullmatch(f"0|off|{_NO}", text):
        return False
    raise ParseError


def parse_choice(raw: object, choices: Sequence[str]) -> str:
    """Return the one choice that is meant, also by its official name, whatever the capitals and punctuation."""
    text = parse_text(raw)
    if text in choices:
        return text
    key = _choice_key(text)
    matches = {choice for choice in choices if _choice_key(choice) == key}
    if not matches and (meant := match_spelling(text, list_spellings(choices))):
        return meant
    if len(matches) != 1:
        raise ParseError("bukan pilihan")
    return matches.pop()


def parse_text(raw: object) -> str:
    """Return the text that a typed cell stands for: the code 23456789.0 is `23456789`."""
    if isinstance(raw, str):
        return raw
    if isinstance(raw, bool):
        return ya_tidak(raw)
    if isinstance(raw, date):
        return tanggal_panjang(raw)
    if not isinstance(raw, int | float | Decimal):
        return str(raw)
    number = to_decimal(raw)
    if isinstance(raw, float) and abs(raw) >= _EXACT_FLOATS:
        raise ParseError("disimpan sebagai bilangan, sehingga angka terakhirnya hilang", "ketik ulang sebagai teks")
    return str(int(number)) if number == int(number) else format_number(number)


def _choice_key(text: str) -> str:
    return re.sub(r"[-_ ]+", " ", normalize_text(text))


def _parse_numeric(kind: str, raw: object, convention: Convention, *, is_signed: bool = False) -> int | Decimal | str:
    number: int | Decimal
    if kind == "bilangan":
        # People type a percentage or a weight with either decimal sign.
        doubtful = not convention.table and isinstance(raw, str) and "." in raw and is_ambiguous(raw.strip("% "))
        number = parse_number(raw, FILE if doubtful else convention)
    else:
        number = parse_money(raw, convention) if kind == "rupiah" else parse_count(raw, convention)
    if number < 0 and not is_signed:
        raise ParseError("kurang dari nol")
    return format_number(Decimal(number)) if kind == "bilangan" else number


def _parse_textual(kind: str, raw: object, convention: Convention) -> str:
    if kind == "paragraf":
        return parse_text(raw).strip()
    text = " ".join(parse_text(raw).split())
    if kind == "ukuran" and isinstance(raw, str):
        return normalize_quantity(text, convention)
    if kind == "npwp" and not convention.table and has_assumed_zeros(text):
        return text  # as it was typed, so that its guard asks whether a zero or another digit is missing
    if kind in ("nip", "npwp"):
        text = restore_npwp(text) if kind == "npwp" else text.removeprefix("'")
        try:
            (npwp if kind == "npwp" else nip)(text)
        except ValueError as error:
            raise ParseError(f"tidak sah: {str(error).partition(':')[0]}") from None
    return text
