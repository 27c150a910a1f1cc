"""Gives new ids to the drawings, bookmarks, content controls and shapes that a Word file would have more than once."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping
from itertools import count
from typing import Final

_BOOKMARK: Final = re.compile(r"<w:bookmark(Start|End) [^>]*>")
_CONTROL: Final = re.compile(r'<w:id w:val="(-?\d+)"')
_SHAPE: Final = re.compile(r'(<v:(?:shape|rect|roundrect|oval|line|group) (?:[^>]*? )?id=")([^"]+)"')
_DRAWING: Final = re.compile(r'(<wp:docPr [^>]*?\bid=)"[^"]*"')
_PARAGRAPH: Final = re.compile(r' w14:paraId="[^"]*"')
_ID: Final = re.compile(r'(?<= w:id=")-?\d+')
_NAME: Final = re.compile(r'(?<= w:name=")[^"]*')
_LONGEST_NAME: Final = 40  # Word's limit
_FIRST_DRAWING: Final = 1001
_SEPARATOR: Final = "</>"  # no XML holds it


def renumber_pages(pages: Mapping[str, str]) -> dict[str, str]:
    """Return the parts of a file with ids that are unique across all of them, as Word wants."""
    joined = _SEPARATOR.join(pages.values())
    if "<wp:docPr " in joined:
        joined = _number_drawings(joined)
    return dict(zip(pages, renumber_repeats(joined).split(_SEPARATOR), strict=True))


def renumber_repeats(xml: str) -> str:
    """Return a page in which each of those ids occurs once. Its first use keeps it, so references lead there."""
    if "<w:bookmarkStart " in xml:
        xml = _renumber_bookmarks(xml)
    if "<w:sdtPr" in xml:
        xml = _renumber_controls(xml)
    if " w14:paraId=" in xml:
        xml = _drop_paragraph_ids(xml)
    return _rename_shapes(xml) if "<v:" in xml else xml


def _number_drawings(xml: str) -> str:
    numbers = count(_FIRST_DRAWING)
    return _DRAWING.sub(lambda found: f'{found[1]}"{next(numbers)}"', xml)


def _drop_paragraph_ids(xml: str) -> str:
    """Drop those that repeat. A paragraph needs none."""
    seen: set[str] = set()

    def keep_first(found: re.Match[str]) -> str:
        is_repeated = found[0] in seen
        seen.add(found[0])
        return "" if is_repeated else found[0]

    return _PARAGRAPH.sub(keep_first, xml)


def _renumber_bookmarks(xml: str) -> str:
    free = max((int(number) for tag in _BOOKMARK.finditer(xml) for number in _ID.findall(tag[0])), default=0)
    current: dict[str, str] = {}
    names: set[str] = set()

    def renumber(tag: re.Match[str]) -> str:
        nonlocal free
        old = "".join(_ID.findall(tag[0]))
        name = "".join(_NAME.findall(tag[0]))
        is_name_taken = name in names
        names.add(name)
        if tag[1] == "End" or old not in current:
            return _ID.sub(current.setdefault(old, old) if tag[1] == "Start" else current.get(old, old), tag[0])
        free += 1
        current[old], ending = str(free), f"_{free}"
        renamed = _NAME.sub(lambda _: name.partition("&")[0][: _LONGEST_NAME - len(ending)] + ending, tag[0])
        return _ID.sub(current[old], renamed if is_name_taken else tag[0])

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
