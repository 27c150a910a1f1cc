"""Finds a foreign currency in a table's headings, columns, notes or formats. Amounts are only ever read as rupiah."""

from __future__ import annotations

import re
from typing import Final

from pbj_rules.errors import Problem
from pbj_rules.importing.tables.cells import Cell, Row, cell_text, join_note
from pbj_rules.importing.tables.vocabulary import find_phrase, is_blank, matches, mentions

__all__ = [
    "find_currency", "find_currency_note", "find_format_currency", "is_currency_column", "read_currency",
    "refuse_currency", "states_currency",
]  # fmt: skip

FOREIGN_CURRENCY: Final = "mata-uang-asing"

_SIGN: Final = re.compile(r"[$€£¥₩₹฿]")
_STATED: Final = re.compile(
    r"\b(?:dalam|mata uang|currency)\b(\W*(?:ribuan |jutaan |ribu |juta )?\w*\$?)", re.IGNORECASE
)
_IN_FORMAT: Final = re.compile(r'\[\$([^\]-]*)[^\]]*\]|"([^"]*)"|([$€£¥₩₹฿])')  # `[$USD]`, `[$€-407]`, `"US$"`, `$`


def find_currency(text: str) -> str:
    """Return the foreign currency that a heading or title names; empty if it names none, or also rupiah.

    >>> [find_currency(text) for text in ("Harga Satuan (USD)", "Harga ($)", "Jumlah (Rp, kurs USD)", "Harga")]
    ['USD', '$', '', '']
    """
    if mentions("rupiah", text):
        return ""
    sign = _SIGN.search(text)
    return find_phrase("mata_uang_asing", text).upper() or (sign[0] if sign else "")


def states_currency(title: str) -> bool:
    """Return whether a title says that a table is in a foreign currency, as `(dalam USD)` does, but not `Kurs USD`."""
    stated = _STATED.search(title)
    return stated is not None and bool(find_currency(stated[1]))


def find_currency_note(row: Row) -> str:
    """Return the text of a row that only states a foreign currency, such as `Harga dalam USD`; else an empty text."""
    text = join_note(row)
    return text if states_currency(text) else ""


def find_format_currency(code: str) -> str:
    """Return the foreign currency that a number format shows.

    >>> [find_format_currency(code) for code in ("[$USD] #,##0.00", "[$Rp-421]#,##0", "[$-421]d mmmm", '"US$"0')]
    ['USD', '', '', '$']
    """
    return find_currency(" ".join("".join(groups) for groups in _IN_FORMAT.findall(code)))


def is_currency_column(heading: str) -> bool:
    """Return whether a column says in which currency each row's amounts are."""
    return matches("kolom_mata_uang", heading)


def read_currency(cell: Cell) -> str:
    """Return what a cell of a currency column says, unless that is rupiah or nothing."""
    text = "" if is_blank(cell) else cell_text(cell).strip()
    return "" if mentions("rupiah", text) else text[:40]


def refuse_currency(heading: str, currency: str, source: str, place: str) -> Problem:
    """Return the problem of an amount in a foreign currency. ``source``: where the table names it."""
    message = f"kolom “{heading:.80}” berisi jumlah dalam {currency}, padahal hanya rupiah yang dicakup; lihat {source}"
    remedy = "hitung dahulu nilainya dalam rupiah, lalu ganti sebutan mata uangnya dengan Rp"
    return Problem(message, path=place, remedy=remedy, kode=FOREIGN_CURRENCY)
