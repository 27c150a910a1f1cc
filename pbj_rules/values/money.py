"""Exact money: a whole amount is an int, one with sen is a Decimal with two places."""

from __future__ import annotations

import re
from decimal import ROUND_HALF_UP, Context, Decimal
from numbers import Rational
from typing import Final

from pbj_rules.values.arithmetic import use_own_arithmetic
from pbj_rules.values.convention import FORM, Convention, ParseError
from pbj_rules.values.number_words import SCALES, parse_words, split_words
from pbj_rules.values.numbers import OTHER_SIGN, is_ambiguous, parse_figures, to_decimal
from pbj_rules.values.text import MAX_LENGTH, normalize_text

__all__ = ["SEN", "Money", "parse_exact_amount", "parse_money", "round_money", "strip_currency"]

Money = int | Decimal
SEN: Final = Decimal("0.01")

_ROUNDING: Final = Context(prec=100, rounding=ROUND_HALF_UP)
_SCALED: Final = rf"([0-9][0-9.,]*) ?({'|'.join(SCALES)})\b"
_CURRENCY: Final = r"^(-?) ?(?:rp|idr) ?\.? ?|(?:[.,]? ?-+)?(?: ?(?:rupiah|idr|rp))?$"
_SHORTENED: Final = r"[1-9][.,][0-9]{5}E\+1[1-9]"  # how Excel saves a number of twelve digits or more to CSV


def round_money(amount: Money | Rational) -> Money:
    """Round half up to the sen; the result is an int where it is whole."""
    if isinstance(amount, int):
        return amount
    if not isinstance(amount, Decimal):
        amount = _ROUNDING.divide(int(amount.numerator), int(amount.denominator))
    rounded = amount.quantize(SEN, context=_ROUNDING)
    return int(rounded) if rounded == int(rounded) else rounded


def strip_currency(text: str) -> str:
    """Remove `rp`, `idr`, `rupiah` and a closing `,-` from a normalised text."""
    return re.sub(_CURRENCY, r"\1", text)


@use_own_arithmetic
def parse_money(raw: object, convention: Convention) -> Money:
    """Read an amount. Only a table's amounts are rounded to the sen, which its convention notes."""
    exact = parse_exact_amount(raw, convention)
    amount = round_money(exact)
    if amount != exact and not convention.table:
        raise ParseError("memuat pecahan yang lebih kecil dari satu sen", "tulis paling banyak dua angka desimal")
    return amount


@use_own_arithmetic
def parse_exact_amount(raw: object, convention: Convention) -> Decimal:
    """Read an amount without rounding it."""
    if not isinstance(raw, str):
        return _apply_scale(to_decimal(raw), convention)
    if len(raw) > MAX_LENGTH:
        raise ParseError
    if raw.isascii() and raw.isdecimal():  # most cells
        return _apply_scale(to_decimal(int(raw)), convention)
    if convention.table and re.fullmatch(_SHORTENED, raw.strip()):
        raise ParseError("sudah dipendekkan oleh Excel", "beri kolomnya format Number, lalu simpan ulang")
    text, words = split_words(normalize_text(raw))
    amount = _parse_text(text, convention)
    if words and _parse_amount_words(words) != amount:
        raise ParseError("berbeda antara angka dan terbilangnya")
    return amount


def _parse_text(text: str, convention: Convention) -> Decimal:
    figures = strip_currency(text)
    if figures[:1].isalpha():
        return _parse_amount_words(figures)
    if figures[-1:].isalpha():
        return _parse_scaled(figures, convention)
    if convention == FORM and re.fullmatch(r"[1-9][0-9]{0,2}\.00", figures):
        raise ParseError("mungkin kurang satu nol", f"tulis `{figures}0` atau `{figures[:-3]}`")
    decimal = convention.decimal
    if convention.scale == 1 and is_ambiguous(figures):
        # Sen have two digits, so three are thousands wherever a person wrote the figures as money.
        marked = figures != text
        if (marked and (not decimal or figures[-1] == "0")) or (decimal and not convention.table):
            decimal = OTHER_SIGN[figures[-4]]
    return _apply_scale(parse_figures(figures, decimal, convention.conflict), convention)


def _parse_scaled(text: str, convention: Convention) -> Decimal:
    """Read `2,4 miliar` or `2 miliar 400 juta`; a heading's unit does not apply on top."""
    parts = re.findall(_SCALED, text) if re.fullmatch(rf"{_SCALED}(?: {_SCALED})*", text) else []
    scales = [SCALES[name] for _, name in parts]
    if not parts or scales != sorted(set(scales), reverse=True):
        raise ParseError
    total = Decimal(0)
    for figures, name in parts:
        total += parse_figures(figures, "," if "," in figures and convention.decimal != "." else "") * SCALES[name]
    return total


def _parse_amount_words(text: str) -> Decimal:
    if found := re.fullmatch("(.+) rupiah (.+) sen", text):
        return parse_words(found[1]) + parse_words(found[2]) * SEN
    return Decimal(parse_words(text.removesuffix(" rupiah")))


def _apply_scale(number: Decimal, convention: Convention) -> Decimal:
    if convention.scale == 1:
        return number
    if number >= 10**6 and number * convention.scale >= 10**12:
        raise ParseError(
            "tampaknya rupiah penuh, padahal judul kolomnya menyebut kelipatan",
            "samakan angkanya dengan satuan pada judul kolom, atau hapus satuan itu",
        )
    return number * convention.scale
