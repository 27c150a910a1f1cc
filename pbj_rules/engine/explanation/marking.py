"""Which words of a text its other version does not have."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from pbj_rules.values.text import match_words

__all__ = ["marked"]

_ALIKE: Final = 0.4  # what has less in common is another text: marks would stand everywhere


def marked(text: str, other: str) -> Iterator[tuple[str, str]]:
    """The text in stretches: words that the other has too, then those that it has not.

    >>> list(marked("paling sedikit 3 penawaran", "paling sedikit 1 penawaran"))
    [('paling sedikit ', '3 '), ('penawaran', '')]
    """
    lines, others = text.splitlines(keepends=True), other.splitlines()
    if len(lines) != len(others):
        lines, others = [text], [other]
    for line, its_other in zip(lines, others, strict=True):
        yield from _marked(line, its_other)


def _marked(text: str, other: str) -> Iterator[tuple[str, str]]:
    words, others = (re.findall(r"\s+|\S+\s*", one) for one in (text, other))
    matcher = match_words(map(str.strip, words), map(str.strip, others))
    if matcher.ratio() < _ALIKE:
        yield text, ""
        return
    same, steps = "", matcher.get_opcodes()
    for at, (kind, start, end, _, _) in enumerate(steps):
        part = "".join(words[start:end])
        is_chance = 0 < at < len(steps) - 1 and part.strip().isdigit()  # a lone number amid changes
        if kind == "equal" and not is_chance:
            same += part  # words that only the other has part it, and show nothing here
        elif part:
            yield same, part
            same = ""
    if same:
        yield same, ""
