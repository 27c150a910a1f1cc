"""Words that say that a sanction was lifted. They only ever raise a question, or let an officer's answer stand."""

from __future__ import annotations

import re
from collections.abc import Iterable
from datetime import date
from functools import lru_cache
from typing import Final

from pbj_rules.engine.case.blacklist_entries import Entry
from pbj_rules.engine.sanctions.vocabulary import load_vocabulary, parse_status
from pbj_rules.values.dates import find_date
from pbj_rules.values.spellings import find_mention

__all__ = ["cites_decree", "find_revocation_day", "is_same_sanction", "mentions_revocation", "states_revocation"]

_LIFTING: Final = ("dibatalkan", "ditunda")
_NUMERIC_DATE: Final = re.compile(r"(?<![\w/])\d\d?/\d\d?/\d{4}")
_DECREE_NUMBER: Final = re.compile(r"(?i)\b(no|nomor)\b\W*\S*\d|\w/\S*\d{4}|\d tahun \d{4}")
_YEAR: Final = re.compile(r"(?<![\w/-])(?:19|20)\d\d(?![\w/])")  # not that of a decree's number, `12/2026`


@lru_cache(maxsize=256)  # one decision reads each cell of an entry three times
def mentions_revocation(text: str) -> bool:
    """Return whether a text has a word for a cancelled or suspended sanction."""
    folded = text.casefold()
    for status in _LIFTING:
        for word in load_vocabulary()["status"][status]:
            if word in folded and re.search(rf"(?<![a-z]){re.escape(word)}(?![a-z])", folded):
                return True
    return False


def states_revocation(entry: Entry) -> bool:
    """Return whether an entry says, in its status or anywhere else, that its sanction was lifted."""
    if parse_status(entry.get("status")) in _LIFTING:
        return True
    return any(isinstance(value, str) and mentions_revocation(value) for value in entry.values())


def find_revocation_day(entry: Entry, listed_on: date | None) -> date:
    """Return the first day on which a revoked sanction is certain to be lifted: the latest that its entry allows.

    Without any date, and in a list without one, it never counted.
    """
    if "tanggal_status" in entry:
        day: date = entry["tanggal_status"]
        may_be_swapped = entry.get("tanggal_campur") and day.day <= 12
        return max(day, day.replace(month=day.day, day=day.month)) if may_be_swapped else day
    remark = entry.get("keterangan", "")
    found = find_date(remark)
    if found.problem:
        return date.max
    years = [] if found.days or listed_on else _YEAR.findall(remark)
    return max([listed_on or date.min, *found.days, *(date(int(year) + 1, 1, 1) for year in years)])


def is_same_sanction(entry: Entry, other: Entry) -> bool:
    """Return whether two entries of one firm have the same decree or the same first day."""
    decree, other_decree = (re.findall(r"[^\W_]+", row.get("nomor_sk", "").casefold()) for row in (entry, other))
    if decree and decree == other_decree:
        return True
    return "mulai" in entry and entry["mulai"] == other.get("mulai")


def cites_decree(reason: str, own_words: Iterable[str] = ()) -> bool:
    """Return whether a reason has a document number and a word for a decree. ``own_words``: an office's own."""
    if _DECREE_NUMBER.search(_NUMERIC_DATE.sub("", reason)) is None:
        return False
    words = (*load_vocabulary()["sebutan_keputusan"], *own_words)
    return find_mention(reason, [(word, word) for word in words]) is not None
