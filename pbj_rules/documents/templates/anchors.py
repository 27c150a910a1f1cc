"""Tells one paragraph of a paper from others with the same words, however many values are filled in above it."""

from __future__ import annotations

import re
from collections.abc import Sequence
from hashlib import sha256
from typing import Final, NamedTuple

from pbj_rules.documents.templates.body_words import Paragraph, Piece

_ANCHOR: Final = re.compile(r"([0-9]{1,5})-([0-9]{1,5})-([0-9a-f]{12})")


class Anchor(NamedTuple):
    """A place in a paper. It holds a digest and no words, as a value may be secret for some readers of the case.

    Attributes:
        depth: How many paragraphs above it belong to the digest.
        position: Which occurrence of the quoted words within the paragraph it means, from 0.
    """

    depth: int
    position: int
    digest: str

    def __str__(self) -> str:
        return f"{self.depth}-{self.position}-{self.digest}"


def parse_anchor(text: str) -> Anchor | None:
    """Return the anchor that a case stores; None if the text is none."""
    found = _ANCHOR.fullmatch(text)
    return None if found is None else Anchor(int(found[1]), int(found[2]), found[3])


class Landmarks:
    """The paragraphs of a paper, each known by its template's words and by what its values stand for."""

    def __init__(self, paragraphs: Sequence[Paragraph]) -> None:
        printed = [paragraph for paragraph in paragraphs if paragraph.versions[0]]
        self._positions = {paragraph: position for position, paragraph in enumerate(printed)}
        self._texts = ["".join(map(_identify, paragraph.versions[0])) for paragraph in printed]

    def make_anchor(self, paragraph: Paragraph, position: int, rivals: Sequence[Paragraph]) -> Anchor:
        """Return the anchor with the fewest paragraphs above that fits none of the ``rivals``."""
        depth = 0
        alike = [rival for rival in rivals if rival is not paragraph]
        while alike := [rival for rival in alike if self._digest(rival, depth) == self._digest(paragraph, depth)]:
            depth += 1
        return Anchor(depth, position, self._digest(paragraph, depth))

    def fits(self, anchor: Anchor, paragraph: Paragraph) -> bool:
        """Return whether an anchor means this paragraph."""
        return self._digest(paragraph, anchor.depth) == anchor.digest

    def _digest(self, paragraph: Paragraph, depth: int) -> str:
        if paragraph.origin:
            return sha256(paragraph.origin.encode()).hexdigest()[:12]
        end = self._positions[paragraph] + 1
        texts = self._texts[max(end - 1 - depth, 0) : end]
        return sha256("\n".join(texts).encode()).hexdigest()[:12]


def _identify(piece: Piece) -> str:
    """A value goes by its names, so that it may change. An item of a list can only go by its words."""
    if not piece.is_value:
        return piece.text
    has_words = any(map(str.isalnum, piece.text))
    is_number_of_paper = piece.names.endswith("nomor")  # a draft leaves it blank, and the final paper has it
    if piece.is_listed and has_words and not is_number_of_paper:
        return piece.text
    return f"{{{piece.names}}}"
