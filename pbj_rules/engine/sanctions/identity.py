"""Whether a firm and a blacklist entry are the same: yes, no, or maybe with a reason."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property, lru_cache
from typing import Any, Final, NamedTuple

from pbj_rules.engine.sanctions.names import are_similar, fold_spelling, name_ends, normalize_name
from pbj_rules.engine.sanctions.slips import is_slip, list_slip_keys, may_be_slip
from pbj_rules.values.npwp import HIDDEN, canonical_npwp, parse_mask

__all__ = ["Identity", "Index", "compare_identities", "identify", "split_npwps"]

_TAXPAYER: Final = 10  # leading digits of 16; the others name the tax office and the branch
_TELLING: Final = 9  # visible digits, which hardly fit another firm by chance
_KEPT: Final = 15  # digits of a number that Excel keeps; it turns the rest into 0
_LABEL: Final = r"(?:\b(?:npwp|nitku|nik)\b[\s:./]*)*"
# Without spaces first, so that a number at the end of a name does not join the NPWP.
_IN_TEXT: Final = tuple(
    re.compile(rf"{_LABEL}(?<![0-9*])([0-9*](?:{gap}?[0-9*x]){{11,21}})(?![0-9*])", re.IGNORECASE)
    for gap in ("[.-]", "[ .-]")
)


class Identity(NamedTuple):
    """A firm or an entry as it is compared.

    ``digits``: the 16 positions of its NPWP, empty where there are none. ``number``: its NPWP unless that is masked or
    a placeholder; it may be misspelt or foreign. ``restored``: whether leading zeros were assumed.
    ``stray``: NPWPs that stand among other text, in its name or its NPWP's cell. ``written``: its name as typed.
    """

    names: tuple[str, ...]
    digits: str
    number: str
    restored: bool
    stray: tuple[str, ...] = ()
    written: str = ""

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
    return Identity(normalize_name(name), digits, number, restored, stray, name)


def compare_identities(firm: Identity, entry: Identity) -> str | None:
    """None for different firms; otherwise why the match is in doubt, which is empty for a certain one."""
    same_name = any(name and name in entry.names for name in firm.names)
    if firm.number and firm.number == entry.number:
        return "" if firm.whole or same_name else "NPWP-nya sama, tetapi bukan 15 atau 16 angka"
    if firm.taxpayer and firm.taxpayer == entry.taxpayer:
        return "sembilan angka pertama NPWP-nya sama: mungkin kantor pusat atau cabangnya"
    if _is_truncated(firm, entry):
        return "15 angka pertama NIK-nya sama: angka terakhirnya mungkin diubah Excel menjadi 0"
    if any(compare_identities(one, other) is not None for one, other in _pair_strays(firm, entry)):
        return "NPWP-nya cocok dengan nomor yang tertulis di antara teks lain"
    if same_name:
        return _compare_namesakes(firm, entry)
    if firm.whole and HIDDEN in entry.digits and _fit(firm.digits, entry.digits):
        if _is_telling(entry.digits) or not entry.names[0]:
            return "angka NPWP yang terlihat cocok"
        if entry.has_digits and are_similar(firm.names[0], entry.names[0]):
            return "namanya mirip dan angka NPWP yang terlihat cocok"
    if not entry.has_digits and not set(_list_spellings(firm)).isdisjoint(_list_spellings(entry)):
        return "namanya hanya berbeda ejaan, dan NPWP entri tidak ada atau tidak terbaca"
    if not (entry.has_digits and firm.has_digits) and is_slip(firm.written, entry.written):
        lacking = "penyedia" if entry.has_digits else "entri"
        return f"namanya hampir sama, mungkin salah ketik, dan NPWP {lacking} tidak ada atau tidak terbaca"
    return None


def _list_spellings(identity: Identity) -> list[str]:
    return [f"~{fold_spelling(name)}" for name in identity.names if name]


def _is_truncated(one: Identity, other: Identity) -> bool:
    is_alike = one.whole and other.whole and one.digits[:_KEPT] == other.digits[:_KEPT]
    return is_alike and "0" in (one.digits[-1], other.digits[-1])


def _list_strays(identity: Identity) -> list[Identity]:
    return [_identify("", digits)._replace(names=identity.names) for digits in identity.stray]


def _pair_strays(firm: Identity, entry: Identity) -> Iterator[tuple[Identity, Identity]]:
    yield from ((one, entry) for one in _list_strays(firm))
    yield from ((firm, one) for one in _list_strays(entry) if firm.digits)


def _compare_namesakes(firm: Identity, entry: Identity) -> str | None:
    if not firm.digits or not entry.digits:
        return f"namanya sama, dan NPWP {'entri' if firm.digits else 'penyedia'} tidak ada atau tidak terbaca"
    if _fit(firm.digits, entry.digits):
        return "namanya sama dan angka NPWP yang terlihat cocok"
    if not (firm.whole and entry.whole) and _fit(firm.digits[:_TAXPAYER], entry.digits[:_TAXPAYER]):
        return "namanya sama dan awal NPWP-nya cocok: mungkin kantor pusat atau cabangnya"
    if (firm.digits[0] == "0") != (entry.digits[0] == "0"):
        return "namanya sama, dan NIK tidak dapat dibandingkan dengan NPWP lama"
    if firm.restored or entry.restored:
        return "namanya sama, dan salah satu NPWP kurang angkanya"
    return None


def _fit(one: str, other: str) -> bool:
    return all(a == b or HIDDEN in (a, b) for a, b in zip(one, other, strict=True))


def _is_telling(mask: str) -> bool:
    # Neighbours share the digits of tax office and branch, so these alone say little.
    return len(mask[1:].replace(HIDDEN, "")) >= _TELLING and mask[1:_TAXPAYER].count(HIDDEN) <= 3


class Index:
    """Finds the entries that are or may be a firm, for a firm with an NPWP in a time that does not grow."""

    def __init__(self, entries: Sequence[Mapping[str, Any]]) -> None:
        self._identities = [identify(entry) for entry in entries]
        self._positions: dict[str, list[int]] = {}
        self._masks: set[str] = set()  # which digits are hidden: a list has very few such patterns
        self._slips: dict[str, list[int]] = {}  # only of entries without an NPWP, as each has many keys
        for position, entry in enumerate(self._identities):
            masks = [digits for digits in (entry.digits, *entry.stray) if HIDDEN in digits]
            self._masks.update(re.sub("[0-9]", "0", mask) for mask in masks)
            by_digits = [mask for mask in masks if _is_telling(mask) or not entry.names[0]]
            spellings = () if entry.has_digits else _list_spellings(entry)
            for key in (*_keys(entry, masks), *by_digits, *spellings):
                self._positions.setdefault(key, []).append(position)
            for key in () if entry.has_digits else list_slip_keys(entry.written):
                self._slips.setdefault(key, []).append(position)

    def find(self, record: Mapping[str, Any]) -> dict[int, str]:
        """By the position of each such entry, from 0, what `compare_identities` says."""
        firm = identify(record)
        masks = [
            "".join([HIDDEN if sign == HIDDEN else digit for digit, sign in zip(firm.digits, mask, strict=True)])
            for mask in (self._masks if firm.whole else ())
        ]
        keys = (*_keys(firm, masks), *masks, *_list_spellings(firm))
        candidates = {position for key in keys for position in self._positions.get(key, ())}
        for key in self._slips.keys() & list_slip_keys(firm.written):
            candidates.update(self._slips[key])
        if not firm.has_digits:
            candidates.update(self._find_alike(firm.names[0]))
        doubts = ((position, compare_identities(firm, self._identities[position])) for position in sorted(candidates))
        return {position: doubt for position, doubt in doubts if doubt is not None}

    def _find_alike(self, name: str) -> Iterator[int]:
        """Yield the entries whose name may be one slip away: any may be a firm that has no NPWP."""
        for end in name_ends(name):
            for position in self._by_ends.get(end, ()):
                if may_be_slip(name, self._identities[position].names[0]):
                    yield position

    @cached_property
    def _by_ends(self) -> dict[str, list[int]]:
        found: dict[str, list[int]] = {}
        for position, entry in enumerate(self._identities):
            for end in name_ends(entry.names[0]):
                found.setdefault(end, []).append(position)
        return found


def _keys(identity: Identity, masks: Sequence[str]) -> Iterator[str]:
    yield from identity.names
    yield from (one.taxpayer or one.number[:_KEPT] for one in (identity, *_list_strays(identity)) if one.number)
    for mask in masks:
        yield from (mask + end for end in name_ends(identity.names[0]))
