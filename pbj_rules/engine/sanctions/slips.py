"""Names that are one slip apart: a wrong, missing, extra or swapped letter, a lost word, or a lost space."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Final, NamedTuple

from pbj_rules.engine.sanctions.names import count_shared, normalize_name, trim_shared
from pbj_rules.engine.sanctions.vocabulary import load_vocabulary

__all__ = ["is_slip", "list_slip_keys", "may_be_slip"]

_WORD: Final = re.compile(r"[^\W_]+")
_SHORTEST: Final = 7  # letters; shorter names are mostly initials, where each letter counts
_LONGEST: Final = 120  # a longer text is a damaged row, and its keys would grow with the square of its length
_LEEWAY: Final = 3  # letters that a slip can change once old spellings are replaced


class _Spellings(NamedTuple):
    """``whole``: the ways to read a name. ``shortened``: the name without each of its words."""

    length: int
    whole: frozenset[str]
    shortened: frozenset[str]


@lru_cache(2**12)
def _spell(written: str) -> _Spellings:
    names = [name for name in normalize_name(written) if 0 < len(name) <= _LONGEST]
    if not names:
        return _Spellings(0, frozenset(), frozenset())
    words = _WORD.findall(written.casefold()) if len(written) <= _LONGEST else []
    forms = load_vocabulary()["bentuk_usaha"]
    # As typed too: a slip can turn a word into a legal form, or two letters into an old spelling.
    whole = {*names, "".join(words)} - {""}
    whole |= {names[0].removeprefix(form) for form in forms if names[0].startswith(form)}
    own = [word for word in words if word not in forms]
    shortened = {"".join(own[:at] + own[at + 1 :]) for at, word in enumerate(own) if not word.isdecimal()}
    return _Spellings(len(names[0]), frozenset(whole), frozenset(one for one in shortened if len(one) >= _SHORTEST))


def list_slip_keys(written: str) -> set[str]:
    """Return keys of which two names that are one slip apart share at least one."""
    spellings = _spell(written)
    keys = {*spellings.whole, *spellings.shortened}
    for name in spellings.whole:
        keys.update([name[:at] + name[at + 1 :] for at in range(len(name))])
    return keys


def is_slip(one: str, other: str) -> bool:
    """Return whether two names, as they were written, are at most one slip apart.

    >>> is_slip("PT Karya Kontruksi", "Karya Konstruksi, PT"), is_slip("PTANDAI JAYA", "PT Andai Jaya")
    (True, True)
    >>> is_slip("CV Karya Abadi 1", "CV Karya Abadi 2"), is_slip("CV Abadi", "CV Abdi")
    (False, False)
    """
    first, second = _spell(one), _spell(other)
    if max(first.length, second.length) < _SHORTEST:
        return False
    if first.whole & second.shortened or second.whole & first.shortened:
        return True
    return any(_differ_by_a_letter(left, right) for left in first.whole for right in second.whole)


def may_be_slip(one: str, other: str) -> bool:
    """A quick test on two keys, which every slip passes: they share nearly all of the shorter one."""
    shared = count_shared(one, other) + count_shared(one[::-1], other[::-1])
    return shared + _LEEWAY >= min(len(one), len(other))


def _differ_by_a_letter(one: str, other: str) -> bool:
    if max(len(one), len(other)) < _SHORTEST:
        return False
    one, other = trim_shared(one, other)
    if (one + other).isdecimal():  # "Karya 1" and "Karya 2" are two firms
        return False
    return max(len(one), len(other)) <= 1 or (len(one) == 2 and one == other[::-1])
