"""Compares two texts of a paper word by word."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from typing import NamedTuple

from pbj_rules.documents.templates.body_words import squeeze
from pbj_rules.values.text import match_words

_CONTEXT = 6  # the unchanged words that a quotation keeps on each side of a change


class Stretch(NamedTuple):
    """Words that are ``sama``, ``dihapus`` or ``ditambah``."""

    jenis: str
    teks: str


def compare_words(old: str, new: str) -> list[list[Stretch]]:
    """Return each passage that differs. A short one, such as a cell, comes with the paragraph before it."""
    then, now = old.split("\n"), new.split("\n")
    passages = []
    for _, start, end, new_start, new_end in SequenceMatcher(None, then, now).get_opcodes():
        removed, added = "\n".join(then[start:end]), "\n".join(now[new_start:new_end])
        if squeeze(removed) == squeeze(added):
            continue
        labels = [line for line in now[:new_start] if any(map(str.isalpha, line))][-1:]
        lead = [Stretch("sama", f"{label}\n") for label in labels if min(len(removed), len(added)) < 80]
        passages.append([*lead, *_mark_words(_split(removed), _split(added))])
    return passages


def quote_passage(passage: Sequence[Stretch]) -> tuple[str, str]:
    """Return how a passage read and how it reads now, without the words that are far from a change."""
    old, new = [], []
    for position, stretch in enumerate(passage):
        words = stretch.teks.split()
        if stretch.jenis == "sama" and len(words) > 2 * _CONTEXT:
            after_change = words[:_CONTEXT] if position > 0 else []
            before_change = words[-_CONTEXT:] if position < len(passage) - 1 else []
            words = [*after_change, "…", *before_change]
        if stretch.jenis != "ditambah":
            old += words
        if stretch.jenis != "dihapus":
            new += words
    return " ".join(old), " ".join(new)


def _split(text: str) -> list[str]:
    return re.findall(r"\S+\s*", text and f"{text} ")


def _mark_words(old: Sequence[str], new: Sequence[str]) -> Iterator[Stretch]:
    matcher = match_words(map(str.strip, old), map(str.strip, new))
    for kind, start, end, new_start, new_end in matcher.get_opcodes():
        if kind != "equal" and end > start:
            yield Stretch("dihapus", "".join(old[start:end]))
        if new_end > new_start:
            yield Stretch("sama" if kind == "equal" else "ditambah", "".join(new[new_start:new_end]))
