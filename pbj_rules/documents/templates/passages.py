"""A stretch of words in a rendered paragraph: how it differs from new words, and how it is replaced by them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from pbj_rules.documents.templates.body_words import Paragraph, Piece, spell, split_words
from pbj_rules.documents.templates.body_writing import is_simple
from pbj_rules.documents.templates.jinja.printing import properties_at
from pbj_rules.documents.templates.looks import copy_properties
from pbj_rules.values.text import match_words


class WordSpan(NamedTuple):
    """The words from ``start`` to ``end`` in one version of a paragraph."""

    paragraph: Paragraph
    words: list[Piece]
    start: int
    end: int


def compare_words(old: list[str], new: list[str]) -> Iterator[tuple[int, int, str]]:
    """Yield the stretches of the old words that differ, each with its new text."""
    head = _count_same(old, new)
    tail = _count_same(old[head:][::-1], new[head:][::-1])
    old, new = old[head : len(old) - tail], new[head : len(new) - tail]
    for kind, start, end, new_start, new_end in match_words(old, new).get_opcodes():
        if kind != "equal":
            yield head + start, head + end, "".join(new[new_start:new_end])


def _count_same(old: list[str], new: list[str]) -> int:
    differing = (at for at, pair in enumerate(zip(old, new, strict=False)) if pair[0] != pair[1])
    return next(differing, min(len(old), len(new)))


def find_sentence(words: Sequence[Piece], start: int, end: int) -> tuple[int, int]:
    """Return where the sentences around some words begin and end."""
    stops = [at for at in range(2, len(words)) if spell(words[at - 2 : at]) == ". " and words[at].text[0].isupper()]
    opening = max((at for at in stops if at <= start), default=0)
    return opening, min((at for at in stops if at >= end and at > opening), default=len(words))


def find_neighbour(passage: WordSpan) -> tuple[Piece, int] | None:
    """Return the word whose format new text takes, and 1 if the text follows it."""
    _, words, start, end = passage
    choices = [(word, 0) for word in words[start:end]] + [(word, 1) for word in words[:start][-1:]]
    choices += [(word, 0) for word in words[end : end + 1]]
    return next((choice for choice in choices if choice[0].in_run), None)


def replace_passage(passage: WordSpan, text: str) -> list[Piece]:
    """Put a text in the place of a passage, and return its words."""
    pieces, neighbour = passage.paragraph.pieces, find_neighbour(passage)
    assert neighbour is not None  # checked while planning
    at = pieces.index(neighbour[0]) + neighbour[1]
    added = split_words(text)
    for piece in added:
        if "\n" in piece.xml:
            piece.xml = _write_break(passage.paragraph, at)
    pieces[at:at] = added
    for word in passage.words[passage.start : passage.end]:
        word.is_deleted = True
    return added


def _write_break(paragraph: Paragraph, at: int) -> str:
    """Return what ends a paragraph within a run and begins another like it; else only a line."""
    if not is_simple(paragraph):
        return '</w:t><w:br/><w:t xml:space="preserve">'
    before = "".join(piece.xml for piece in paragraph.pieces[:at])
    look = copy_properties(paragraph)
    return f'</w:t></w:r></w:p><w:p>{look}<w:r>{properties_at(before, len(before))}<w:t xml:space="preserve">'
