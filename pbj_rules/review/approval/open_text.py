"""The one comparison of printed text: whether a paper reads as it did, apart from its open numbers and days."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from typing import Final

from attrs import frozen

from pbj_rules.documents.templates.body_words import squeeze
from pbj_rules.documents.templates.jinja.date_formats import ENGLISH_DAYS, ENGLISH_MONTHS
from pbj_rules.values.formatting import DAYS, MONTHS, ONES
from pbj_rules.values.provisional import END, START

_NUMBER_WORDS: Final = (*ONES, "belas", "puluh", "seratus", "ratus", "seribu", "ribu")
_MONTH_NAMES: Final = (*MONTHS, *ENGLISH_MONTHS)  # `strftime` prints the English ones
_DAY_NAMES: Final = (*DAYS, *ENGLISH_DAYS)
# What may take the place of each part of a day. A pattern may shorten a name to three letters.
_PARTS_OF_DAYS: Final = (
    r"\d+",
    # Before the months, as "sepuluh" begins like one; "Saturday" only begins like a number.
    f"(?!{'|'.join(_DAY_NAMES)})(?:{'|'.join(_NUMBER_WORDS)})+",
    "|".join((*_MONTH_NAMES, *(name[:3] for name in _MONTH_NAMES))),
    "|".join((*_DAY_NAMES, *(name[:3] for name in _DAY_NAMES))),
    "(?-i:[IVX]+)",
)
_PART_OF_DAY: Final = re.compile("|".join(f"({part})" for part in _PARTS_OF_DAYS), re.IGNORECASE)


def drop_marks(text: str) -> str:
    """Return a text without the marks around its provisional days."""
    return text.replace(START, "").replace(END, "")


@frozen
class OpenText:
    """A paper's text today, a paragraph a line, with what may have read otherwise before.

    Attributes:
        marked: Its paragraphs with marks around their provisional days, by their plain text.
        numbers: The letter numbers that it prints.
        blanks: How the numbers read that were not given yet.
        rows: The marked paragraphs of each table row that has a provisional day. Such rows may be sorted by it.
    """

    text: str
    marked: Mapping[str, str]
    numbers: Collection[str]
    blanks: Collection[str]
    rows: Sequence[Sequence[str]] = ()

    def fill(self, earlier: str) -> str:
        """Return an earlier text, with today's paragraph wherever the two differ only in what was open."""
        old, new = earlier.split("\n"), self.text.split("\n")
        filled = self._fill_paragraphs(old, new)
        if filled != new and self.rows:
            old_rest, new_rest = self._drop_rows(old), self._drop_rows(new)
            if old_rest and new_rest and self._fill_paragraphs(old_rest, new_rest) == new_rest:
                return self.text
        return "\n".join(filled)

    def _fill_paragraphs(self, old: list[str], new: list[str]) -> list[str]:
        filled = list(old)
        for old_position, new_position in _pair_paragraphs(old, new):
            then, now = old[old_position], new[new_position]
            if then != now and self._build_pattern(self.marked.get(now, now)).fullmatch(squeeze(then)):
                filled[old_position] = now
        return filled

    def _drop_rows(self, paragraphs: list[str]) -> list[str] | None:
        """Return a text without the `rows`, wherever they stand; None if it lacks one."""
        rest = list(paragraphs)
        for row in self.rows:
            patterns = [self._build_pattern(paragraph) for paragraph in row]
            for start in range(len(rest) - len(row) + 1):
                if all(pattern.fullmatch(squeeze(rest[start + offset])) for offset, pattern in enumerate(patterns)):
                    del rest[start : start + len(row)]
                    break
            else:
                return None
        return rest

    def _build_pattern(self, paragraph: str) -> re.Pattern[str]:
        """Return the pattern of every squeezed text that differs from a marked paragraph only in what is open."""
        open_parts = "|".join((f"{START}[^{END}]*{END}", *_escape_all(self.numbers)))
        pattern = ""
        for position, piece in enumerate(re.split(f"({open_parts})", squeeze(paragraph), flags=re.IGNORECASE)):
            if position % 2 == 0:
                pattern += re.escape(piece)
            elif piece.startswith(START):
                pattern += rf"(?i:{_PART_OF_DAY.sub(_widen_part, re.escape(drop_marks(piece)))}|\[\])"
            else:
                pattern += f"(?i:{'|'.join(_escape_all((piece, *self.blanks)))})"  # a decree prints it in capitals
        return re.compile(pattern)


def _pair_paragraphs(old: list[str], new: list[str]) -> Iterator[tuple[int, int]]:
    """A moved day may equal that of another row, which would mislead a search. So texts of one length pair in order."""
    if len(old) == len(new):
        yield from zip(range(len(old)), range(len(new)), strict=True)
        return
    old_words = [_PART_OF_DAY.sub("", paragraph) for paragraph in old]
    new_words = [_PART_OF_DAY.sub("", paragraph) for paragraph in new]
    for _, start, end, new_start, new_end in SequenceMatcher(None, old_words, new_words).get_opcodes():
        yield from zip(range(start, end), range(new_start, new_end), strict=False)


def _widen_part(part: re.Match[str]) -> str:
    assert part.lastindex is not None
    return f"(?:{_PARTS_OF_DAYS[part.lastindex - 1]})"


def _escape_all(texts: Iterable[str]) -> list[str]:
    """The longest comes first, as one number may begin with another."""
    return [re.escape(text) for text in sorted(map(squeeze, texts), key=len, reverse=True) if text]
