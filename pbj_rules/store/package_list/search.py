"""Word search in the package list, with the same results on SQLite and PostgreSQL."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping
from typing import Any, Final
from unicodedata import category, normalize

from sqlalchemy import ColumnElement, Connection, Select, and_, false, func, or_, select, union_all

from pbj_rules.store.package_list.listing_tables import LISTING, PARTIES, PARTY_WORDS, WORDS
from pbj_rules.store.payments.table import PAYMENTS
from pbj_rules.store.tables import ISSUED, PRINTED
from pbj_rules.values.names import fold_number

__all__ = ["fold_words", "is_rare", "join_item_words", "join_words", "match_number", "match_prefix", "match_text"]

_WORD: Final = re.compile(r"\d{1,40}|[^\W\d_]{1,40}")
_SEPARATOR_IN_NUMBER: Final = re.compile(r"(?<=\d)[.-](?=\d)")
_COMMON: Final = 500  # packages with a word
_NPWP_START: Final = 6  # digits; fewer match too many
_ITEM: Final = "#"  # before each word of an item, which some readers may not search
_MOST_ITEM_WORDS: Final = 500
_SUPPLIER: Final = "penyedia"
_LAST_CHARACTER: Final = "\U0010ffff"


def join_words(texts: Iterable[str | None]) -> str:
    """Return the searchable form of some texts. A number such as an NPWP is also found without its dots."""
    forms = (form for text in texts if text for form in (text, _SEPARATOR_IN_NUMBER.sub("", text)))
    return "".join(dict.fromkeys(map(fold_words, forms)))


def join_item_words(texts: Iterable[str]) -> str:
    """Return the searchable form of the descriptions of a package's items: their first 500 different words."""
    forms = list(dict.fromkeys(join_words([text]) for text in texts))
    words: set[str] = set()
    kept = []
    for form in forms:
        words.update(form.split())
        if len(words) > _MOST_ITEM_WORDS:
            break
        kept.append(form)
    return _mark_items("".join(kept))


def _mark_items(words: str) -> str:
    return words.replace(" ", f" {_ITEM}")


def match_text(
    connection: Connection,
    text: str,
    sealed_until: Collection[str] | None,
    unit_words: Mapping[str, str],
    *,
    with_items: bool,
) -> tuple[list[ColumnElement[bool]], ColumnElement[bool] | None]:
    """Return the conditions under which a text finds a package, by its words or a paper's number, and the candidates.

    ``sealed_until``: for a reader who may not see bids, the papers that disclose them.
    ``unit_words``: by the key of a unit's name, the searchable form of all its names.
    """
    conditions, candidates = _match_words(connection, text, sealed_until, unit_words, with_items=with_items)
    if not any(sign.isdecimal() for sign in text):
        return conditions, candidates
    cases = connection.scalars(select(ISSUED.c.kasus).where(match_number(text)).distinct()).all()
    if not cases:
        return conditions, candidates
    has_number = LISTING.c.kasus.in_(cases)
    return [or_(has_number, and_(*conditions))], None if candidates is None else or_(has_number, candidates)


def match_number(text: str) -> ColumnElement[bool]:
    """Return the condition for the issued papers whose whole number a text is, or has among other words."""
    # A word without a slash may be any figure, such as that of a street.
    spellings = [text, *(word for word in text.split() if "/" in word)]
    keys = sorted(set(map(fold_number, spellings)) - {""})
    return ISSUED.c.id.in_(select(PRINTED.c.terbit).where(PRINTED.c.kunci.in_(keys)))


def _match_words(
    connection: Connection,
    text: str,
    sealed_until: Collection[str] | None,
    unit_words: Mapping[str, str],
    *,
    with_items: bool,
) -> tuple[list[ColumnElement[bool]], ColumnElement[bool] | None]:
    """Return the conditions under which each term of ``text`` begins a word of a package, and the candidates.

    The rarest word selects the candidates by index. If all are common, reading from the newest row soon fills a page.
    """
    terms = {term: _list_supplier_forms(typed) for typed in text.split() if (term := fold_words(typed))}
    if not terms:
        return [], false() if text.strip() else None
    conditions: list[ColumnElement[bool]] = []
    for term, forms in terms.items():
        is_item = LISTING.c.teks.contains(_mark_items(term)) if with_items else false()
        is_unit = _match_unit(term, unit_words)
        conditions.append(LISTING.c.teks.contains(term) | is_item | is_unit | _match_supplier(forms, sealed_until))
    fewest, rarest = _COMMON, None
    for term, forms in terms.items():
        suppliers = [_select_cases(max(form.split(), key=len), whole=form.endswith(" ")) for form in forms]
        of_unit = select(LISTING.c.kasus).where(_match_unit(term, unit_words))
        for word in dict.fromkeys(term.split()):
            own = (select(WORDS.c.kasus).where(match_prefix(WORDS.c.kata, start)) for start in (word, _ITEM + word))
            cases = union_all(*own, *suppliers, of_unit)
            count = connection.scalars(select(func.count()).select_from(cases.limit(fewest).subquery())).one()
            if count < fewest:
                fewest, rarest = count, cases
    return conditions, None if rarest is None else LISTING.c.kasus.in_(rarest)


def _match_unit(term: str, unit_words: Mapping[str, str]) -> ColumnElement[bool]:
    """A row keeps its unit's name as typed, which may be an alias."""
    keys = [key for key, words in unit_words.items() if term in words]
    return LISTING.c.unit.in_(keys) if keys else false()


def _list_supplier_forms(typed: str) -> list[str]:
    """Return how a term may stand in a supplier's key. An NPWP has 15 digits, or 16 with a zero before them."""
    term = fold_words(_SEPARATOR_IN_NUMBER.sub("", typed))
    if not (digits := term[1:]).isdigit():
        return [term]
    if len(digits) < _NPWP_START:
        return [f"{term} "]  # a number in a name
    return list(dict.fromkeys((term, f" 0{digits}", f" {digits.removeprefix('0')}")))


def _select_cases(word: str, *, whole: bool) -> Select[Any]:
    indexed = f"{_SUPPLIER} {word}"
    has_word = PARTY_WORDS.c.kata == indexed if whole else match_prefix(PARTY_WORDS.c.kata, indexed)
    return select(PARTIES.c.kasus).join(PARTY_WORDS, PARTY_WORDS.c.kunci == PARTIES.c.kunci).where(has_word)


def _match_supplier(forms: Iterable[str], sealed_until: Collection[str] | None) -> ColumnElement[bool]:
    """A bidder is found once the bids are disclosed, or once it is paid."""
    is_named = or_(*((PARTIES.c.kunci + " ").contains(form) for form in forms))
    suppliers = select(PARTIES.c.kasus).where(PARTIES.c.kasus == LISTING.c.kasus, PARTIES.c.tempat == _SUPPLIER)
    if sealed_until is not None:
        issued = select(ISSUED.c.id).where(ISSUED.c.kasus == PARTIES.c.kasus, ISSUED.c.putaran == 0).correlate(PARTIES)
        is_disclosed = issued.where(ISSUED.c.naskah.in_(sealed_until)).exists()
        is_paid = issued.join(PAYMENTS).where(PAYMENTS.c.penyedia == PARTIES.c.isi["nama"].as_string()).exists()
        suppliers = suppliers.where(~PARTIES.c.menawar | is_disclosed | is_paid)
    return suppliers.where(is_named).correlate(LISTING).exists()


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
