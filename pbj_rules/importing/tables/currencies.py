"""Finds a foreign currency in the words or formats of a table. Amounts are only ever read as rupiah."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable
from functools import cache, lru_cache
from typing import Final, NamedTuple

from pbj_rules.errors import Problem
from pbj_rules.importing.tables.cells import Cell, Row, cell_text, join_note
from pbj_rules.importing.tables.vocabulary import get_words, is_blank, matches, mentions
from pbj_rules.runtime.cache import get_or_build, make_key

__all__ = [
    "FOREIGN_CURRENCY", "Mention", "find_currency", "find_currency_note", "find_format_currency", "find_lone_currency",
    "find_mention", "is_currency_column", "read_currency", "refuse_currency",
]  # fmt: skip

FOREIGN_CURRENCY: Final = "mata-uang-asing"

_MAX_LENGTH: Final = 400
_MAX_LONE_LENGTH: Final = 16
_WORD: Final = re.compile(r"[^\W\d_]+")
_SCALE: Final = r"\W*(?:(?:ribu|juta)(?:an)?\W+|000\W*)?$"
_AFTER_STATEMENT: Final = re.compile(rf"\b(?:dalam|dlm|in|mata uang|valuta|currency|kurs){_SCALE}", re.IGNORECASE)
_AFTER_BRACKET: Final = re.compile(rf"[(\[]{_SCALE}", re.IGNORECASE)
_AFTER_CELL: Final = re.compile(r"(?:^|\|)\W*$")
_BEFORE_WORD: Final = re.compile(r"[ .-]*[^\W\d_]")
_IN_FORMAT: Final = re.compile(r'\[\$([^\]-]*)[^\]]*\]|"([^"]*)"|([^\w\s"\[])')  # `[$USD]`, `[$€-407]`, `"US$"`, `$`


class Mention(NamedTuple):
    """A foreign ``currency``, and the ``source`` that names it, in words."""

    currency: str
    source: str


class _Currencies(NamedTuple):
    """``codes`` and ``names`` are in lower case. ``symbols``: those of letters, as they are written, such as `Rs`."""

    codes: frozenset[str]
    names: frozenset[str]
    symbols: frozenset[str]


def find_currency(text: str, *, heads_money: bool = False, may_describe: bool = False) -> str:
    """Return the foreign currency that a text names, as it is written; else an empty text.

    A word with a second meaning counts only where a currency would stand. ``heads_money``: the text heads a column of
    amounts. ``may_describe``: it may go on with an item's description, where a name such as `Euro` means little.

    >>> [find_currency(text) for text in ("Dalam USD (kurs Rp16.000)", "Harga ($)", "RAB (RM)", "Kursus PHP", "(ttd)")]
    ['USD', '$', 'RM', '', '']
    """
    text = text[:_MAX_LENGTH]
    currencies = _load_currencies()
    for found in _WORD.finditer(text):
        word = found[0].casefold()
        if word not in currencies.codes and word not in currencies.names and found[0] not in currencies.symbols:
            continue
        before, is_last = text[: found.start()], not _BEFORE_WORD.match(text, found.end())
        is_stated, is_bracketed = _AFTER_STATEMENT.search(before), _AFTER_BRACKET.search(before)
        is_apart = is_stated or is_bracketed or heads_money or _AFTER_CELL.search(before)
        if word in get_words("kata_sehari_hari"):
            counts = is_last and (is_stated or (is_bracketed and heads_money))
        elif word in get_words("bermakna_lain") or found[0] in currencies.symbols:
            counts = is_last and is_apart
        else:
            counts = word in currencies.codes or not may_describe or is_stated or is_bracketed
        if counts:
            return found[0]
    return next((sign for sign in text if not sign.isalnum() and unicodedata.category(sign) == "Sc"), "")


def find_mention(cells: Iterable[Cell], *, may_describe: bool = False) -> Mention | None:
    """Return the foreign currency that a row which is no item names, such as a title or a total."""
    texts = [cell for cell in cells if isinstance(cell, str)]
    currency = find_currency(" | ".join(texts), may_describe=may_describe) if texts else ""
    return Mention(currency, f"“{' '.join(texts):.80}”") if currency else None


def find_lone_currency(cell: Cell, *, has_heading: bool) -> str:
    """Return the currency that is all of a cell. Under a heading, a word with two meanings has that heading's."""
    if not isinstance(cell, str) or len(cell) > _MAX_LONE_LENGTH or " " in cell or cell[-1].isdigit():
        return ""
    currency = _find_in_short_text(cell)
    is_doubtful = currency.casefold() in get_words("bermakna_lain") or currency in _load_currencies().symbols
    return "" if has_heading and is_doubtful else currency


@lru_cache(maxsize=4096)  # a column repeats its few words
def _find_in_short_text(text: str) -> str:
    return find_currency(text) if len(_WORD.findall(text)) <= 1 and not any(map(str.isdigit, text)) else ""


def find_currency_note(row: Row) -> str:
    """Return the text of a row that only states a foreign currency, such as `Harga dalam USD`; else an empty text."""
    text = join_note(row)
    currency = find_currency(text)
    before = text.partition(currency)[0] if currency else ""
    is_stated = _AFTER_STATEMENT.search(before) or not _WORD.search(before + text.partition(currency or " ")[2])
    return text if currency and is_stated else ""


def find_format_currency(code: str) -> str:
    """Return the foreign currency that a number format shows.

    >>> [find_format_currency(code) for code in ("[$USD] #,##0.00", "[$Rp-421]#,##0", "[$-421]d mmmm", '"US$"0')]
    ['USD', '', '', '$']
    """
    return find_currency(" | ".join("".join(groups) for groups in _IN_FORMAT.findall(code)), heads_money=True)


def is_currency_column(heading: str) -> bool:
    """Return whether a column says in which currency each row's amounts are."""
    return matches("kolom_mata_uang", heading)


def read_currency(cell: Cell) -> str:
    """Return what a cell of a currency column says, unless that is only rupiah or nothing."""
    text = "" if is_blank(cell) else cell_text(cell).strip()
    return find_currency(text, heads_money=True) or ("" if mentions("rupiah", text) else text[:40])


def refuse_currency(mention: Mention, place: str) -> Problem:
    """Return the problem of an amount that may be in a foreign currency."""
    message = f"jumlahnya mungkin dalam {mention.currency}, padahal hanya rupiah yang dicakup; lihat {mention.source}"
    remedy = "hitung dahulu nilainya dalam rupiah; bila sudah, sebut hanya Rp pada judul kolomnya"
    return Problem(message, path=place, remedy=remedy, kode=FOREIGN_CURRENCY)


@cache
def _load_currencies() -> _Currencies:
    listed = get_or_build(make_key([b"mata-uang"]), _list_currencies)  # a table need not wait for Babel
    return listed._replace(names=listed.names | get_words("nama_lain"))


def _list_currencies() -> _Currencies:
    from babel import Locale
    from babel.core import get_global

    territories = get_global("territory_currencies").values()
    codes = {code for listed in territories for code, _, ended, is_tender in listed if is_tender and not ended}
    codes.discard("IDR")
    indonesian, english, malay = map(Locale, ("id", "en", "ms"))
    # `Dolar Amerika Serikat`, `US Dollar`
    names = {indonesian.currencies.get(code, code).split()[0] for code in codes}
    names |= {english.currencies.get(code, code).split()[-1] for code in codes}
    symbols = {locale.currency_symbols.get(code, code) for code in codes for locale in (indonesian, malay)}
    return _Currencies(
        codes=frozenset(code.casefold() for code in codes),
        names=frozenset(name.casefold() for name in names),
        symbols=frozenset(symbol for symbol in symbols - codes if symbol.isalpha()),
    )
