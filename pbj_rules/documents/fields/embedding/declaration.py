"""The key ``memuat`` of a field file: which templates a paper embeds, and what it leaves open in them."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Final

from pbj_rules.documents.fields.outcomes import OUTCOMES, Outcomes
from pbj_rules.inputs.declarations import Made, key
from pbj_rules.inputs.shapes import MapOf, Text, TupleOf
from pbj_rules.runtime.records import frozen

# What an embedded template reads in place of its own number, date and recipients, which would be the cover's.
RENAMED: Final = {"nomor": "nomor_dimuat", "tanggal": "tanggal_dimuat", "tembusan": "tembusan_dimuat"}

_POSITION: Final = re.compile(r"\[[0-9]*\]")


@frozen(kw_only=True)
class Release:
    """The later paper that may change the terms, the outcomes that it needs, and its table of changes."""

    paper: str = key(Text(), name="naskah")
    outcomes: Outcomes = key(OUTCOMES, name="bila")
    table: str = key(Text(), name="baris")

    def is_approved(self, decisions: Mapping[str, str]) -> bool:
        """Return whether these decisions have all its outcomes."""
        return all(decisions.get(name) in values for name, values in self.outcomes.items())


@frozen(kw_only=True)
class Embedding:
    """What a paper embeds.

    Attributes:
        chosen_by: Its value that chooses among ``papers``.
        terms: The places that both papers must print alike.
        left_open: The places that it prints as dots, also where they lie among the terms.
        replaced: For a dotted name in the embedded template, its own value that is printed instead.
    """

    chosen_by: str = key(Text(), name="menurut")
    papers: Mapping[str, str] = key(MapOf(Text()), name="naskah")
    terms: tuple[str, ...] = key(TupleOf(Text()), name="syarat")
    left_open: tuple[str, ...] = key(TupleOf(Text()), name="terbuka")
    replaced: Mapping[str, str] = key(MapOf(Text()), default={}, name="ganti")
    release: Release | None = key(Made(Release), default=None, name="dilepas_oleh")

    def is_term(self, place: str) -> bool:
        """Return whether both papers must print a place alike."""
        return _lies_in(place, self.terms) and not _lies_in(place, self.left_open)

    def is_open(self, place: str) -> bool:
        """Return whether a place is printed as dots. So are the entries of every other paper, which come later."""
        if _lies_in(place, self.left_open):
            return True
        return place.startswith("isian.") and not _lies_in(place, self.terms)


def _lies_in(place: str, roots: Iterable[str]) -> bool:
    plain = _POSITION.sub("", place)
    return any(f"{plain}.".startswith(f"{root}.") for root in roots)
