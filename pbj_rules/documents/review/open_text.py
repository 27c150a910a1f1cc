"""The one comparison of printed text: whether a paper reads as it did, apart from its open numbers and days."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from difflib import SequenceMatcher
from typing import Final

from pbj_rules.documents.fields.blanks import DOTS
from pbj_rules.values.formatting import DAYS, MONTHS, ONES
from pbj_rules.values.provisional import END, START

_BLANK: Final = re.compile(rf"\[[^\[\]\n]* {re.escape(DOTS)}\]")
_NUMBER_WORDS: Final = (*ONES, "belas", "puluh", "seratus", "ratus", "seribu", "ribu")
# What may take the place of each part of a day. A pattern may shorten a name to three letters.
_PARTS_OF_DAYS: Final = (
    r"\d+",
    "|".join((*MONTHS, *(name[:3] for name in MONTHS))),
    "|".join((*DAYS, *(name[:3] for name in DAYS))),
    f"(?:{'|'.join(_NUMBER_WORDS)})+",
)
_PART_OF_DAY: Final = re.compile("|".join(f"({part})" for part in _PARTS_OF_DAYS), re.IGNORECASE)


def squeeze(text: str) -> str:
    """Leave out what nobody approves: where lines and cells break, and what a blank is called."""
    return "".join(_BLANK.sub("[]", text).split())


def drop_marks(text: str) -> str:
    """Return a text without the marks around its provisional days."""
    return text.replace(START, "").replace(END, "")


def fill_open(then: str, now: str, marked: Mapping[str, str], numbers: Collection[str], blanks: Collection[str]) -> str:
    """Return an earlier text, with today's paragraph wherever the two differ only in what was open.

    Args:
        then: The earlier text, a paragraph a line.
        now: Today's.
        marked: Today's paragraphs with marks around their provisional days, by their plain text.
        numbers: The letter numbers that it prints today.
        blanks: How the numbers read that were not given yet.
    """
    old, new = then.split("\n"), now.split("\n")
    for old_position, new_position in _pair_paragraphs(old, new):
        paragraph = new[new_position]
        if old[old_position] != paragraph:
            pattern = _build_pattern(marked.get(paragraph, paragraph), numbers, blanks)
            if re.fullmatch(pattern, squeeze(old[old_position])):
                old[old_position] = paragraph
    return "\n".join(old)


def _pair_paragraphs(old: list[str], new: list[str]) -> Iterator[tuple[int, int]]:
    """A moved day may equal that of another row, which would mislead a search. So texts of one length pair in order."""
    if len(old) == len(new):
        yield from zip(range(len(old)), range(len(new)), strict=True)
        return
    shapes = ([_PART_OF_DAY.sub("", paragraph) for paragraph in text] for text in (old, new))
    for _, start, end, new_start, new_end in SequenceMatcher(None, *shapes).get_opcodes():
        yield from zip(range(start, end), range(new_start, new_end), strict=False)


def _build_pattern(paragraph: str, numbers: Collection[str], blanks: Collection[str]) -> str:
    """Return the pattern of every squeezed text that differs from a marked paragraph only in what is open."""
    open_parts = "|".join((f"{START}[^{END}]*{END}", *_escape_all(numbers)))
    pattern = ""
    for position, piece in enumerate(re.split(f"({open_parts})", squeeze(paragraph), flags=re.IGNORECASE)):
        if position % 2 == 0:
            pattern += re.escape(piece)
        elif piece.startswith(START):
            pattern += rf"(?i:{_PART_OF_DAY.sub(_widen_part, re.escape(drop_marks(piece)))}|\[\])"
        else:
            pattern += f"(?i:{'|'.join(_escape_all((piece, *blanks)))})"  # a decree prints it in capitals
    return pattern


def _widen_part(part: re.Match[str]) -> str:
    assert part.lastindex is not None
    return f"(?:{_PARTS_OF_DAYS[part.lastindex - 1]})"


def _escape_all(texts: Iterable[str]) -> list[str]:
    """The longest comes first, as one number may begin with another."""
    return [re.escape(text) for text in sorted(map(squeeze, texts), key=len, reverse=True) if text]
