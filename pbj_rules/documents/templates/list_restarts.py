"""Restarts a numbered list in each round of a loop that gives it a heading. Word would count on."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from copy import deepcopy
from typing import Final

from lxml import etree

from pbj_rules.documents.ooxml.markup import Element, parse, w
from pbj_rules.documents.ooxml.package import NUMBERING, STYLES, write
from pbj_rules.documents.ooxml.packing import BODY
from pbj_rules.documents.templates.jinja.printing import RESTART, TemplateFaultError
from pbj_rules.documents.templates.signposts import own_text

__all__ = ["mark_lists", "restart_lists"]

_MOST: Final = 2_000  # Word keeps 2,047 lists
_STATEMENT: Final = re.compile(r"\{%(p|tr)\s+(\w+)")
_MARK: Final = re.compile(rf'<w:bookmarkEnd w:id="{RESTART}(\d+)"/>|<w:numId w:val="{RESTART}(\d+)-(\d+)"/>')
_BEFORE_NUMBERING: Final = frozenset(
    map(w, ("pStyle", "keepNext", "keepLines", "pageBreakBefore", "framePr", "widowControl"))
)


def mark_lists(parts: Mapping[str, bytes]) -> bytes:
    """Return the body with marks where a round begins and on the items that restart there."""
    if NUMBERING not in parts or b"endfor" not in parts[BODY]:
        return parts[BODY]
    root, changed = parse(parts[BODY]), False
    styles = {one.get(w("styleId")): one for one in parse(parts.get(STYLES, b"<styles/>")).iter(w("style"))}
    known = {one.get(w("numId")) for one in parse(parts[NUMBERING]).iter(w("num"))}
    for loop, (opening, inside) in enumerate(list(_find_loops(root))):
        lists: dict[str, list[tuple[Element, str, bool]]] = {}
        for paragraph, is_nested in inside:
            number, level = (_read_numbering(paragraph, styles, name) for name in ("numId", "ilvl"))
            lists.setdefault(number, []).append((paragraph, level, is_nested))
        # A list that opens the round, or has one item in it, counts the rounds themselves.
        for number, items in list(lists.items())[1:]:
            top = [is_nested for _, level, is_nested in items if level == "0"]
            if number in known and number.isdecimal() and (len(top) > 1 or any(top)):
                opening.addnext(etree.Element(w("bookmarkEnd"), {w("id"): f"{RESTART}{loop}"}))
                for paragraph, level, _ in items:
                    _set_numbering(paragraph, f"{RESTART}{loop}-{number}", level)
                changed = True
    return write(root) if changed else parts[BODY]


def _find_loops(root: Element) -> Iterator[tuple[Element, list[tuple[Element, bool]]]]:
    """Yield each loop, inner ones first: its opening tag, and its paragraphs with whether an inner loop has them."""
    loops: list[tuple[Element, list[tuple[Element, bool]]]] = []
    for paragraph in root.iter(w("p")):
        text = own_text(paragraph)
        if (tag := _STATEMENT.search(text)) is None:
            if text.strip() or paragraph.find(f"{w('pPr')}/{w('numPr')}") is not None:
                for loop in loops[-12:]:
                    loop[1].append((paragraph, loop is not loops[-1]))
        elif tag[2] == "for":
            loops.append((next(paragraph.iterancestors(w("tr")), paragraph) if tag[1] == "tr" else paragraph, []))
        elif tag[2] == "endfor" and loops:
            yield loops.pop()


def _read_numbering(paragraph: Element, styles: Mapping[str, Element], name: str) -> str:
    holder, parent = paragraph, paragraph.find(f"{w('pPr')}/{w('pStyle')}")
    for _ in range(10):  # styles may be based on each other in a circle
        if (found := holder.find(f"{w('pPr')}/{w('numPr')}/{w(name)}")) is not None:
            return str(found.get(w("val")))
        if parent is None or parent.get(w("val")) not in styles:
            break
        holder = styles[parent.get(w("val"))]
        parent = holder.find(w("basedOn"))
    return "0"


def _set_numbering(paragraph: Element, number: str, level: str) -> None:
    properties = paragraph.find(w("pPr"))
    etree.strip_elements(properties, w("numPr"))
    numbering = etree.Element(w("numPr"))
    properties.insert(sum(one.tag in _BEFORE_NUMBERING for one in properties), numbering)
    etree.SubElement(numbering, w("ilvl"), {w("val"): level})
    etree.SubElement(numbering, w("numId"), {w("val"): number})


def restart_lists(body: str, parts: Mapping[str, bytes]) -> tuple[str, dict[str, bytes]]:
    """Return a rendered body with a list of its own for each marked round, and the numbering part that has them."""
    if NUMBERING not in parts or not _MARK.search(body):
        return body, {}
    root = parse(parts[NUMBERING])
    lists = {one.get(w("numId"), ""): one for one in root.iter(w("num"))}
    starts = {one.get(w("abstractNumId")): one.find(f"{w('lvl')}/{w('start')}") for one in root.iter(w("abstractNum"))}
    first = max(map(int, filter(str.isdecimal, lists)), default=0) + 1
    rounds: dict[str, int] = {}
    made: dict[tuple[int, str], int] = {}

    def replace(found: re.Match[str]) -> str:
        if found[1]:
            rounds[found[1]] = found.start()
            return ""
        number = made.setdefault((rounds.get(found[2], 0), found[3]), first + len(made)) if found[3] in lists else 0
        return f'<w:numId w:val="{number}"/>'

    body = _MARK.sub(replace, body)
    sizes = {old: len(etree.tostring(one)) for old, one in lists.items()}
    if len(made) > _MOST or sum(sizes[old] for _, old in made) > _MOST * 5_000:
        raise TemplateFaultError(f"daftar bernomor terlalu banyak; paling banyak {_MOST}", "")
    for (_, old), new in reversed(made.items()):
        copy = deepcopy(lists[old])
        copy.attrib.clear()
        copy.set(w("numId"), str(new))
        override = copy.find(f"{w('lvlOverride')}[@{w('ilvl')}='0']")
        if override is None:
            copy.insert(1, override := etree.Element(w("lvlOverride"), {w("ilvl"): "0"}))
        if override.find(w("startOverride")) is None:
            start = starts.get(copy[0].get(w("val")))
            value = "1" if start is None else start.get(w("val"), "1")
            override.insert(0, etree.Element(w("startOverride"), {w("val"): value}))
        next(reversed(lists.values())).addnext(copy)
    return body, {NUMBERING: write(root)}
