"""Word search in the package list, with the same results on SQLite and PostgreSQL."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Any, Final
from unicodedata import category, normalize

from sqlalchemy import ColumnElement, Connection, Select, false, func, select

from pbj_rules.office.store.package_list.listing_tables import LISTING, WORDS

__all__ = ["fold_words", "is_rare", "join_words", "match_prefix", "match_text"]

_WORD: Final = re.compile(r"\d{1,40}|[^\W\d_]{1,40}")
_SEPARATOR_IN_NUMBER: Final = re.compile(r"(?<=\d)[.-](?=\d)")
_COMMON: Final = 500  # packages with a word
_LAST_CHARACTER: Final = "\U0010ffff"


def join_words(texts: Iterable[str | None]) -> str:
    """Return the searchable form of some texts. A number such as an NPWP is also found without its dots."""
    forms = (form for text in texts if text for form in (text, _SEPARATOR_IN_NUMBER.sub("", text)))
    return "".join(dict.fromkeys(map(fold_words, forms)))


def match_text(connection: Connection, text: str) -> tuple[list[ColumnElement[bool]], ColumnElement[bool] | None]:
    """Return the conditions under which each term of ``text`` begins a word of a package, and the candidates.

    The rarest word selects the candidates by index. If all are common, reading from the newest row soon fills a page.
    """
    terms = [term for term in dict.fromkeys(map(fold_words, text.split())) if term]
    if not terms:
        return [], false() if text.strip() else None
    conditions: list[ColumnElement[bool]] = [LISTING.c.teks.contains(term) for term in terms]
    fewest, rarest = _COMMON, None
    for word in dict.fromkeys("".join(terms).split()):
        cases = select(WORDS.c.kasus).where(match_prefix(WORDS.c.kata, word))
        count = connection.scalars(select(func.count()).select_from(cases.limit(fewest).subquery())).one()
        if count < fewest:
            fewest, rarest = count, cases
    return conditions, None if rarest is None else LISTING.c.kasus.in_(rarest)


def match_prefix(column: ColumnElement[str], prefix: str) -> ColumnElement[bool]:
    """Return a prefix match as a range, which an index can serve."""
    return (column >= prefix) & (column < prefix + _LAST_CHARACTER)


def is_rare(connection: Connection, rows: Select[*tuple[Any, ...]]) -> bool:
    """Return whether a query has few enough rows to read and sort them all."""
    return connection.execute(rows.offset(_COMMON).limit(1)).first() is None


def fold_words(text: str) -> str:
    """Drop case, accents and punctuation, which includes the wildcards of LIKE."""
    if not text.isascii():
        text = "".join(sign for sign in normalize("NFKD", text) if category(sign) not in ("Mn", "Cf"))
    return "".join(f" {word}" for word in _WORD.findall(text.casefold()))
