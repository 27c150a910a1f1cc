"""Whether a firm and a blacklist entry are the same: yes, no, or maybe with a reason."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from typing import Any, Final, NamedTuple

from pbj_rules.engine.sanctions.names import are_similar, name_ends, normalize_name
from pbj_rules.values.npwp import HIDDEN, canonical_npwp, parse_mask

__all__ = ["Identity", "Index", "compare_identities", "identify"]

_TAXPAYER: Final = 10  # leading digits of 16; the others name the tax office and the branch
_TELLING: Final = 9  # visible digits, which hardly fit another firm by chance


class Identity(NamedTuple):
    """A firm or an entry as it is compared.

    ``digits``: the 16 positions of its NPWP, empty where there are none. ``number``: its NPWP unless that is masked or
    a placeholder; it may be misspelt or foreign. ``restored``: whether leading zeros were assumed.
    """

    names: tuple[str, ...]
    digits: str
    number: str
    restored: bool

    @property
    def whole(self) -> bool:
        return bool(self.digits) and HIDDEN not in self.digits

    @property
    def taxpayer(self) -> str:
        """The digits that all branches share. A NIK has none: it begins with a district and a birthday."""
        return self.digits[:_TAXPAYER].lstrip("0") if self.whole and self.digits[0] == "0" else ""


def identify(record: Mapping[str, Any]) -> Identity:
    """The identity of a bidder or of an entry."""
    return _identify(record.get("nama") or "", record.get("npwp") or "")


@lru_cache(2**14)
def _identify(name: str, npwp: str) -> Identity:
    digits = parse_mask(npwp) or ""
    number = canonical_npwp(npwp)
    if HIDDEN in digits or (not digits and re.search(r"[*•#?+]|xx|XX", npwp)):
        number = ""
    elif not re.search("[1-9]", number) or (digits and len(set(digits[1:])) == 1 and digits[1] == "9"):
        digits = number = ""  # a placeholder: two firms without an NPWP are not the same firm
    return Identity(normalize_name(name), digits, number, bool(number) and sum(map(str.isdecimal, npwp)) < 15)


def compare_identities(firm: Identity, entry: Identity) -> str | None:
    """None for different firms; otherwise why the match is in doubt, which is empty for a certain one."""
    same_name = any(name and name in entry.names for name in firm.names)
    if firm.number and firm.number == entry.number:
        return "" if firm.whole or same_name else "NPWP-nya sama, tetapi bukan 15 atau 16 angka"
    if firm.taxpayer and firm.taxpayer == entry.taxpayer:
        return "sembilan angka pertama NPWP-nya sama: mungkin kantor pusat atau cabangnya"
    if same_name:
        return _compare_namesakes(firm, entry)
    if firm.whole and HIDDEN in entry.digits and _fit(firm.digits, entry.digits):
        if _is_telling(entry.digits) or not entry.names[0]:
            return "angka NPWP yang terlihat cocok"
        if entry.digits[1:].strip(HIDDEN) and are_similar(firm.names[0], entry.names[0]):
            return "namanya mirip dan angka NPWP yang terlihat cocok"
    return None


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
    """Finds the entries that are or may be a firm, in a time that does not grow with the list."""

    def __init__(self, entries: Sequence[Mapping[str, Any]]) -> None:
        self._identities = [identify(entry) for entry in entries]
        self._positions: dict[str, list[int]] = {}
        self._masks: set[str] = set()  # which digits are hidden: a list has very few such patterns
        for position, entry in enumerate(self._identities):
            masks = [entry.digits] if HIDDEN in entry.digits else []
            self._masks.update(re.sub("[0-9]", "0", mask) for mask in masks)
            by_digits = [mask for mask in masks if _is_telling(mask) or not entry.names[0]]
            for key in (*_keys(entry, masks), *by_digits):
                self._positions.setdefault(key, []).append(position)

    def find(self, record: Mapping[str, Any]) -> dict[int, str]:
        """By the position of each such entry, from 0, what `compare_identities` says."""
        firm = identify(record)
        masks = [
            "".join([HIDDEN if sign == HIDDEN else digit for digit, sign in zip(firm.digits, mask, strict=True)])
            for mask in (self._masks if firm.whole else ())
        ]
        keys = (*_keys(firm, masks), *masks)
        candidates = sorted({position for key in keys for position in self._positions.get(key, ())})
        doubts = ((position, compare_identities(firm, self._identities[position])) for position in candidates)
        return {position: doubt for position, doubt in doubts if doubt is not None}


def _keys(identity: Identity, masks: Sequence[str]) -> Iterator[str]:
    yield from identity.names
    if identity.number:
        yield identity.taxpayer or identity.number
    for mask in masks:
        yield from (mask + end for end in name_ends(identity.names[0]))
