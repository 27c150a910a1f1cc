"""Gives new ids to the bookmarks, content controls and shapes that a loop has printed more than once."""

from __future__ import annotations

import re
from collections import Counter
from typing import Final

_BOOKMARK: Final = re.compile(r"<w:bookmark(Start|End) [^>]*>")
_CONTROL: Final = re.compile(r'<w:id w:val="(-?\d+)"')
_SHAPE: Final = re.compile(r'(<v:(?:shape|rect|roundrect|oval|line|group) (?:[^>]*? )?id=")([^"]+)"')
_ID: Final = re.compile(r'(?<= w:id=")-?\d+')
_NAME: Final = re.compile(r'(?<= w:name=")[^"]*')
_LONGEST_NAME: Final = 40  # Word's limit


def renumber_repeats(xml: str) -> str:
    """Return a page in which each of those ids occurs once. Its first use keeps it, so references lead there."""
    if "<w:bookmarkStart " in xml:
        xml = _renumber_bookmarks(xml)
    if "<w:sdtPr" in xml:
        xml = _renumber_controls(xml)
    return _rename_shapes(xml) if "<v:" in xml else xml


def _renumber_bookmarks(xml: str) -> str:
    free = max((int(number) for tag in _BOOKMARK.finditer(xml) for number in _ID.findall(tag[0])), default=0)
    current: dict[str, str] = {}

    def renumber(tag: re.Match[str]) -> str:
        nonlocal free
        old = "".join(_ID.findall(tag[0]))
        if tag[1] == "End" or old not in current:
            return _ID.sub(current.setdefault(old, old) if tag[1] == "Start" else current.get(old, old), tag[0])
        free += 1
        current[old], ending = str(free), f"_{free}"
        renamed = _NAME.sub(lambda name: name[0].partition("&")[0][: _LONGEST_NAME - len(ending)] + ending, tag[0])
        return _ID.sub(current[old], renamed)

    return _BOOKMARK.sub(renumber, xml)


def _renumber_controls(xml: str) -> str:
    taken = set(_CONTROL.findall(xml))
    free = (str(number) for number in range(1, len(xml)) if str(number) not in taken)
    seen: set[str] = set()

    def renumber(found: re.Match[str]) -> str:
        number = next(free) if found[1] in seen else found[1]
        seen.add(found[1])
        return f'<w:id w:val="{number}"'

    return _CONTROL.sub(renumber, xml)


def _rename_shapes(xml: str) -> str:
    uses: Counter[str] = Counter()

    def rename(found: re.Match[str]) -> str:
        uses[found[2]] += 1
        return found[0] if uses[found[2]] == 1 else f'{found[1]}{found[2]}_{uses[found[2]]}"'

    return _SHAPE.sub(rename, xml)
