"""Finds the entries of a blacklist that may concern a firm, without comparing it with all of them."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from typing import Any

from pbj_rules.engine.sanctions.identity import (
    KEPT,
    Identity,
    compare_identities,
    describe_mismatch,
    identify,
    list_spellings,
    list_strays,
)
from pbj_rules.engine.sanctions.names import name_ends
from pbj_rules.engine.sanctions.slips import fit_digits, list_slip_keys, may_be_slip
from pbj_rules.values.npwp import HIDDEN

__all__ = ["Index"]

_Positions = dict[str, list[int]]


class Index:
    """The entries of a list by their keys. Positions count from 0."""

    def __init__(self, entries: Sequence[Mapping[str, Any]]) -> None:
        self._identities = [identify(entry) for entry in entries]
        self._exact: _Positions = {}
        self._alike: _Positions = {}  # only of entries without an NPWP, as each has many keys
        self._patterns: set[str] = set()  # which digits are hidden: a list has very few such patterns
        for position, entry in enumerate(self._identities):
            masks = [digits for digits in (entry.digits, *entry.stray) if HIDDEN in digits]
            self._patterns.update(re.sub("[0-9]", "0", mask) for mask in masks)
            _add_position(self._exact, (*_list_keys(entry), *masks), position)
            if not entry.has_digits:
                _add_position(self._alike, _list_alike_keys(entry), position)

    def find(self, record: Mapping[str, Any]) -> dict[int, str]:
        """Return what `compare_identities` says of each entry that is or may be a firm, by its position."""
        firm = identify(record)
        doubts = {}
        for position in self._list_candidates(firm):
            doubt = compare_identities(firm, self._identities[position])
            if doubt is not None:
                doubts[position] = doubt
        return doubts

    def find_related(self, record: Mapping[str, Any]) -> list[int]:
        """Return the positions of `find`, and those of the firm's namesakes."""
        firm = identify(record)
        related = []
        for position in self._list_candidates(firm):
            entry = self._identities[position]
            if compare_identities(firm, entry) is not None or describe_mismatch(firm, entry):
                related.append(position)
        return related

    def _list_candidates(self, firm: Identity) -> list[int]:
        keys = [*_list_keys(firm)]
        for number in (firm, *list_strays(firm)):
            if number.whole:
                keys += [_hide_digits(number.digits, pattern) for pattern in self._patterns]
        candidates = {position for key in keys for position in self._exact.get(key, ())}
        if self._alike:
            for key in self._alike.keys() & _list_alike_keys(firm):
                candidates.update(self._alike[key])
        if not firm.has_digits:
            candidates.update(self._find_by_name(firm))
        elif not firm.whole:
            candidates.update(self._find_by_mask(firm.digits))
        return sorted(candidates)

    def _find_by_name(self, firm: Identity) -> Iterator[int]:
        """Yield the entries whose name is like that of a firm: without an NPWP, it may be any of them."""
        for key in list_spellings(firm):
            yield from self._by_name.get(key, ())
        for end in name_ends(firm.names[0]):
            for position in self._by_name.get(end, ()):
                if may_be_slip(firm.names[0], self._identities[position].names[0]):
                    yield position

    def _find_by_mask(self, mask: str) -> Iterator[int]:
        for position, entry in enumerate(self._identities):
            if entry.digits and fit_digits(mask, entry.digits):
                yield position

    @cached_property
    def _by_name(self) -> _Positions:
        positions: _Positions = {}
        for position, entry in enumerate(self._identities):
            _add_position(positions, (*name_ends(entry.names[0]), *list_spellings(entry)), position)
        return positions


def _add_position(positions: _Positions, keys: Iterable[str], position: int) -> None:
    for key in keys:
        positions.setdefault(key, []).append(position)


def _list_keys(identity: Identity) -> Iterator[str]:
    yield from identity.names
    for number in (identity, *list_strays(identity)):
        if number.number:
            yield number.taxpayer or number.number[:KEPT]


def _list_alike_keys(identity: Identity) -> set[str]:
    return list_slip_keys(identity.written).union(list_spellings(identity))


def _hide_digits(digits: str, pattern: str) -> str:
    return "".join([HIDDEN if sign == HIDDEN else digit for digit, sign in zip(digits, pattern, strict=True)])
