"""Doubts about values that a paper would print although a person must state them."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from pbj_rules.documents.fields.levels import Level
from pbj_rules.documents.fields.places import find_entry
from pbj_rules.documents.papers.open_places import select_copied
from pbj_rules.inputs.paper_keys import find_paper
from pbj_rules.office.binding.model import Binding
from pbj_rules.office.issuing.doubts import (
    COPIED,
    UNCHOSEN,
    UNSTATED,
    Doubt,
    Subject,
)

_CHOICES: Final = ("pilihan", "ya-tidak")
_MOST_NAMED: Final = 12  # in the sentence; a warning's `tempat` has them all


def find_unstated_results(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each paper that passes a bidder whose result nobody stated."""
    for paper in subject.new:
        if places := tuple(place for place in paper.proposed if place.endswith(".penawaran.memenuhi")):
            text = "Ada peserta yang tertulis lulus, padahal belum ada yang menyatakan hasilnya"
            named = ", ".join(f"`{place}`" for place in places[:_MOST_NAMED])
            remedy = "pastikan penyedia dan hasil pada naskah ini sama dengan berita acara evaluasi"
            warning = f"{text}; {remedy}, lalu isi {named}"
            yield Doubt(UNSTATED, text, (paper.name,), places=places, warning=warning)


def find_unchosen_values(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each value that a person must answer, and that is only guessed."""
    case = subject.binding.prepared.typed
    if not case.isian and subject.is_draft:  # it only asks for decisions, and its drafts are empty forms
        return
    papers_by_place: dict[str, list[str]] = {}
    for paper in subject.new:
        for place in paper.unchosen:
            papers_by_place.setdefault(place, []).append(paper.name)
    for place, names in papers_by_place.items():
        entry = find_entry(subject.templates.fields, place)
        if entry is None or (place.startswith("penyedia") and not case.penyedia):
            continue
        warning = f"Naskah ini hanya memakai usulan untuk {entry.title}; isi `{place}`"
        if is_closed(subject.binding, place):
            text = f"Naskah ini memakai usulan untuk {entry.title}, yang tidak disebut dalam naskah yang sudah terbit"
            yield Doubt(UNCHOSEN, text, tuple(names), places=(place,), warning=warning, level=Level.ASK)
        else:
            text = f"{'Pilih' if entry.kind in _CHOICES else 'Isi'} dahulu {entry.title}"
            yield Doubt(UNCHOSEN, text, tuple(names), places=(place,), warning=warning)


def is_closed(binding: Binding, place: str) -> bool:
    """Return whether a place belongs to an issued paper, so that nobody should be made to type there."""
    owner = find_paper(place)
    return owner is not None and owner in binding.in_force and not binding.is_begun(owner)


def find_copied_values(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each paper with values of another package that nobody has saved."""
    for paper in subject.new:
        places = tuple(select_copied(subject.binding.prepared.typed, paper.proposed))
        if not places:
            continue
        named = ", ".join(f"`{place}`" for place in places[:_MOST_NAMED])
        if len(places) > _MOST_NAMED:
            named += f", dan {len(places) - _MOST_NAMED} lainnya"
        warning = f"Nilai ini disalin dari paket lain dan belum diperiksa: {named}; isi lagi untuk memastikannya"
        text = "Periksa dan simpan dahulu nilai yang disalin dari paket lain"
        yield Doubt(COPIED, text, (paper.name,), places=places, warning=warning)
