"""Whether a firm and a blacklist entry are the same: yes, no, or maybe with a reason."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from enum import IntEnum
from functools import lru_cache
from typing import Any, Final, NamedTuple

from pbj_rules.engine.sanctions.names import are_similar, fold_spelling, parse_name
from pbj_rules.engine.sanctions.slips import differ_by_a_sign, fit_digits, is_number_slip, is_slip, may_be_slip
from pbj_rules.values.npwp import HIDDEN, canonical_npwp, parse_mask

__all__ = [
    "CONFLICTS", "Identity", "Likeness", "compare_identities", "compare_names", "describe_mismatch", "identify",
    "list_spellings", "list_strays", "split_npwps",
]  # fmt: skip

_TAXPAYER: Final = 10  # leading digits of 16; the others name the tax office and the branch
_TELLING: Final = 9  # visible digits, which hardly fit another firm by chance
KEPT: Final = 15  # digits of a number that Excel keeps; it turns the rest into 0
_LABEL: Final = r"(?:\b(?:npwp|nitku|nik)\b[\s:./]*)*"
# Without spaces first, so that a number at the end of a name does not join the NPWP.
_IN_TEXT: Final = tuple(
    re.compile(rf"{_LABEL}(?<![0-9*])([0-9*](?:{gap}?[0-9*x]){{11,21}})(?![0-9*])", re.IGNORECASE)
    for gap in ("[.-]", "[ .-]")
)


_PARTLY_ALIKE: Final = "sebagian namanya sama atau mirip, dan angka NPWP yang terlihat cocok"
_NUMBER_SLIP: Final = "namanya sama, dan NPWP-nya hanya berselisih satu salah ketik"
_REORDERED: Final = "namanya hanya berbeda ejaan atau urutan kata, dan salah satu NPWP tidak ada atau tidak terbaca"
# The doubts that rules ask about only if they have `tanya_bila_bertentangan`.
CONFLICTS: Final = frozenset({_PARTLY_ALIKE, _NUMBER_SLIP, _REORDERED})


class Likeness(IntEnum):
    """How alike two names are, from the least to the most."""

    NONE = 0
    PARTLY = 1  # they share a word, or are short and a letter apart
    REORDERED = 2  # two neighbouring words are swapped
    SLIP = 3
    SPELLING = 4
    SAME = 5


class Identity(NamedTuple):
    """A firm or an entry as it is compared.

    ``digits``: the 16 positions of its NPWP, empty where there are none. ``number``: its NPWP unless that is masked or
    a placeholder; it may be misspelt or foreign. ``restored``: whether leading zeros were assumed.
    ``stray``: NPWPs that stand among other text, in its name or its NPWP's cell. ``written``: its name as typed.
    ``names`` and ``words`` are the keys and words of its `Name`.
    """

    names: tuple[str, ...]
    digits: str
    number: str
    restored: bool
    stray: tuple[str, ...] = ()
    written: str = ""
    words: tuple[str, ...] = ()

    @property
    def whole(self) -> bool:
        return bool(self.digits) and HIDDEN not in self.digits

    @property
    def has_digits(self) -> bool:
        return bool(self.digits[1:].strip(HIDDEN))

    @property
    def taxpayer(self) -> str:
        """The digits that all branches share. A NIK has none: it begins with a district and a birthday."""
        return self.digits[:_TAXPAYER].lstrip("0") if self.whole and self.digits[0] == "0" else ""


def identify(record: Mapping[str, Any]) -> Identity:
    """The identity of a bidder or of an entry."""
    return _identify(record.get("nama") or "", record.get("npwp") or "")


def split_npwps(text: str) -> tuple[str, tuple[str, ...]]:
    """A text without the NPWPs in it, and the 16 positions of each.

    >>> split_npwps("CV Karya 1 NPWP: 02.222.333.4-735.000")
    ('CV Karya 1 ;', ('0022223334735000',))
    """
    found: list[str] = []

    def take(match: re.Match[str]) -> str:
        if (mask := parse_mask(match[1])) is None:
            return match[0]
        found.append(mask)
        return ";"

    for pattern in _IN_TEXT:
        text = pattern.sub(take, text)
    return text, tuple(found)


@lru_cache(2**14)
def _identify(name: str, npwp: str) -> Identity:
    digits = parse_mask(npwp) or ""
    name, stray = split_npwps(name)
    stray += () if digits else split_npwps(npwp)[1]
    number = canonical_npwp(npwp)
    if HIDDEN in digits or (not digits and re.search(r"[*•#?+]|xx|XX", npwp)):
        number = ""
    elif not re.search("[1-9]", number) or (digits and len(set(digits[1:])) == 1 and digits[1] == "9"):
        digits = number = ""  # a placeholder: two firms without an NPWP are not the same firm
    restored = bool(number) and sum(map(str.isdecimal, npwp)) < 15
    keys, words = parse_name(name)
    return Identity(keys, digits, number, restored, stray, name, words)


def compare_names(firm: Identity, entry: Identity) -> Likeness:
    """Return how alike two names are, whatever their numbers."""
    if _has_same_name(firm, entry):
        return Likeness.SAME
    if not firm.names[0] or not entry.names[0]:
        return Likeness.NONE
    if not set(map(fold_spelling, firm.names)).isdisjoint(map(fold_spelling, entry.names)):
        return Likeness.SPELLING
    if _may_be_slip(firm, entry) and is_slip(firm.written, entry.written):
        return Likeness.SLIP
    if _are_words_swapped(firm.words, entry.words):
        return Likeness.REORDERED
    if not set(map(fold_spelling, firm.words)).isdisjoint(map(fold_spelling, entry.words)):
        return Likeness.PARTLY
    if are_similar(firm.names[0], entry.names[0]) or _is_short_slip(firm, entry):
        return Likeness.PARTLY
    return Likeness.NONE


def compare_identities(firm: Identity, entry: Identity) -> str | None:
    """Return None for different firms; otherwise why the match is in doubt, which is empty for a certain one."""
    if firm.number and firm.number == entry.number:
        return "" if firm.whole or _has_same_name(firm, entry) else "NPWP-nya sama, tetapi bukan 15 atau 16 angka"
    if firm.taxpayer and firm.taxpayer == entry.taxpayer:
        return "sembilan angka pertama NPWP-nya sama: mungkin kantor pusat atau cabangnya"
    if _is_truncated(firm, entry):
        return "15 angka pertama NIK-nya sama: angka terakhirnya mungkin diubah Excel menjadi 0"
    has_strays = firm.stray or entry.stray
    if has_strays and any(compare_identities(*pair) is not None for pair in _pair_strays(firm, entry)):
        return "NPWP-nya cocok dengan nomor yang tertulis di antara teks lain"
    if _has_same_name(firm, entry):
        return _compare_namesakes(firm, entry)
    is_comparable = firm.has_digits and entry.has_digits
    if is_comparable and not fit_digits(firm.digits, entry.digits):
        return None
    if firm.whole and HIDDEN in entry.digits and fit_digits(firm.digits, entry.digits):
        if _is_telling(entry.digits) or not entry.names[0]:
            return "angka NPWP yang terlihat cocok"
        if entry.has_digits and are_similar(firm.names[0], entry.names[0]):
            return "namanya mirip dan angka NPWP yang terlihat cocok"
    likeness = compare_names(firm, entry)
    if is_comparable:  # digits that fit can only strengthen a match
        return _PARTLY_ALIKE if likeness >= Likeness.PARTLY else None
    if likeness is Likeness.SPELLING and not entry.has_digits:
        return "namanya hanya berbeda ejaan, dan NPWP entri tidak ada atau tidak terbaca"
    if likeness >= Likeness.SLIP and is_slip(firm.written, entry.written):
        lacking = "penyedia" if entry.has_digits else "entri"
        return f"namanya hampir sama, mungkin salah ketik, dan NPWP {lacking} tidak ada atau tidak terbaca"
    return _REORDERED if likeness >= Likeness.REORDERED else None


def describe_mismatch(firm: Identity, entry: Identity) -> str:
    """Return how name and number disagree where the number alone has decided; else an empty text."""
    if not _has_same_name(firm, entry) and not (firm.number and firm.number == entry.number):
        return ""
    doubt = compare_identities(firm, entry)
    if doubt is None and _has_same_name(firm, entry):
        return "tidak dianggap masuk daftar hitam karena NPWP-nya berbeda, tetapi ada entri dengan nama yang sama"
    is_named = firm.names[0] and entry.names[0]
    if doubt == "" and is_named and compare_names(firm, entry) <= Likeness.PARTLY:
        return "masuk daftar hitam karena NPWP-nya sama, tetapi entrinya memakai nama lain"
    return ""


def list_spellings(identity: Identity) -> list[str]:
    """Return keys of which names that differ only in spelling, or in the order of their words, share one."""
    keys = [fold_spelling(name) for name in identity.names if name]
    if identity.words:
        keys.append(" ".join(sorted(identity.words)))
    return keys


def list_strays(identity: Identity) -> list[Identity]:
    """Return an identity for each NPWP that stands among other text."""
    return [_identify("", digits)._replace(names=identity.names, words=identity.words) for digits in identity.stray]


def _has_same_name(firm: Identity, entry: Identity) -> bool:
    return any(name and name in entry.names for name in firm.names)


def _may_be_slip(firm: Identity, entry: Identity) -> bool:
    """A quick test, which spares most pairs the search for a slip."""
    return any(may_be_slip(name, other) for name in firm.names for other in entry.names)


def _are_words_swapped(words: tuple[str, ...], others: tuple[str, ...]) -> bool:
    swaps = ((*words[:at], words[at + 1], words[at], *words[at + 2 :]) for at in range(len(words) - 1))
    return others in swaps


def _is_short_slip(firm: Identity, entry: Identity) -> bool:
    """As typed too: a slip can turn a word into a legal form, or join it to one."""
    if abs(len(firm.names[0]) - len(entry.names[0])) <= 1 and differ_by_a_sign(firm.names[0], entry.names[0]):
        return True
    return abs(len(firm.written) - len(entry.written)) <= 1 and differ_by_a_sign(firm.written, entry.written)


def _is_truncated(firm: Identity, entry: Identity) -> bool:
    is_alike = firm.whole and entry.whole and firm.digits[:KEPT] == entry.digits[:KEPT]
    return is_alike and "0" in (firm.digits[-1], entry.digits[-1])


def _pair_strays(firm: Identity, entry: Identity) -> Iterator[tuple[Identity, Identity]]:
    yield from ((stray, entry) for stray in list_strays(firm))
    yield from ((firm, stray) for stray in list_strays(entry) if firm.digits)


def _compare_namesakes(firm: Identity, entry: Identity) -> str | None:
    if not firm.digits or not entry.digits:
        return f"namanya sama, dan NPWP {'entri' if firm.digits else 'penyedia'} tidak ada atau tidak terbaca"
    if fit_digits(firm.digits, entry.digits):
        return "namanya sama dan angka NPWP yang terlihat cocok"
    if not (firm.whole and entry.whole) and fit_digits(firm.digits[:_TAXPAYER], entry.digits[:_TAXPAYER]):
        return "namanya sama dan awal NPWP-nya cocok: mungkin kantor pusat atau cabangnya"
    if (firm.digits[0] == "0") != (entry.digits[0] == "0"):
        return "namanya sama, dan NIK tidak dapat dibandingkan dengan NPWP lama"
    if firm.restored or entry.restored:
        return "namanya sama, dan salah satu NPWP kurang angkanya"
    return _NUMBER_SLIP if is_number_slip(firm.digits, entry.digits) else None


def _is_telling(mask: str) -> bool:
    # Neighbours share the digits of tax office and branch, so these alone say little.
    return len(mask[1:].replace(HIDDEN, "")) >= _TELLING and mask[1:_TAXPAYER].count(HIDDEN) <= 3
