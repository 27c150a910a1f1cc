"""Doubts about values that a paper would print although a person must state them."""

from __future__ import annotations

from collections.abc import Iterator

from pbj_rules.documents.fields.places import find_entry
from pbj_rules.office.issuing.doubts import (
    UNCHOSEN,
    UNSTATED,
    Doubt,
    Level,
    Subject,
)


def find_unstated_results(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each paper that passes a bidder whose result nobody stated."""
    for paper in subject.new:
        if any(place.endswith(".penawaran.memenuhi") for place in paper.proposed):
            text = "Ada peserta yang tertulis lulus, padahal belum ada yang menyatakan hasilnya"
            yield Doubt(UNSTATED, Level.FIX, text, (paper.name,))


def find_unchosen_values(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each value that the definitions want chosen, and that is only proposed."""
    for place in subject.templates.definitions.papers.chosen:
        names = tuple(paper.name for paper in subject.new if place in paper.proposed)
        entry = find_entry(subject.templates.fields, place)
        if names and entry is not None:
            yield Doubt(UNCHOSEN, Level.CHOOSE, f"Pilih dahulu {entry.title}", names)
