"""Names and numbers that are one slip apart: a wrong, missing, extra or swapped sign, or a lost word or space."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Final, NamedTuple

from pbj_rules.engine.sanctions.names import count_shared, normalize_name, trim_shared
from pbj_rules.engine.sanctions.vocabulary import load_vocabulary
from pbj_rules.values.npwp import HIDDEN

__all__ = ["differ_by_a_sign", "fit_digits", "is_number_slip", "is_slip", "list_slip_keys", "may_be_slip"]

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


def _differ_by_a_letter(left: str, right: str) -> bool:
    if max(len(left), len(right)) < _SHORTEST:
        return False
    if "".join(trim_shared(left, right)).isdecimal():  # "Karya 1" and "Karya 2" are two firms
        return False
    return differ_by_a_sign(left, right)


def differ_by_a_sign(left: str, right: str) -> bool:
    """Return whether two keys differ by at most one wrong, missing or extra sign, or by two swapped neighbours."""
    left, right = trim_shared(left, right)
    return max(len(left), len(right)) <= 1 or (len(left) == 2 and left == right[::-1])


def fit_digits(left: str, right: str) -> bool:
    """Return whether two numbers of one length agree wherever both show a digit."""
    return all(digit == other or HIDDEN in (digit, other) for digit, other in zip(left, right, strict=True))


def is_number_slip(left: str, right: str) -> bool:
    """Return whether two NPWPs, each as 16 positions, differ by a wrong, missing or extra digit, or two swapped ones.

    >>> is_number_slip("0034567891735000", "0034567981735000"), is_number_slip("0345678917350000", "0*****789**35***")
    (True, True)
    >>> is_number_slip("0034567891735000", "0022223334735000")
    False
    """
    for first in _list_lengths(left):
        for second in _list_lengths(right):
            if _is_one_slip(first, second):
                return True
    return False


def _list_lengths(positions: str) -> tuple[str, ...]:
    """A leading 0 may have been typed, or added to a number of 15 digits."""
    return (positions, positions[1:]) if positions.startswith("0") else (positions,)


def _is_one_slip(left: str, right: str) -> bool:
    if len(left) != len(right):
        shorter, longer = sorted((left, right), key=len)
        misfits = (at for at, digit in enumerate(shorter) if digit != longer[at] and HIDDEN not in (digit, longer[at]))
        extra = next(misfits, len(shorter))
        return fit_digits(shorter[extra:], longer[extra + 1 :])
    pairs = _list_misfits(left, right)
    return len(pairs) <= 1 or pairs == [pairs[0], pairs[0][::-1]]


def _list_misfits(left: str, right: str) -> list[tuple[str, str]]:
    return [pair for pair in zip(left, right, strict=True) if pair[0] != pair[1] and HIDDEN not in pair]
