"""The numbers that Word prints before the paragraphs of lists."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import lru_cache
from typing import Final, NamedTuple

from pbj_rules.documents.ooxml.markup import Element, parse, w
from pbj_rules.documents.ooxml.package import NUMBERING, STYLES
from pbj_rules.documents.ooxml.sections import read_number

__all__ = ["format_count", "number_paragraphs"]

_ROMAN: Final = (
    (1000, "M"), (900, "CM"), (500, "D"), (400, "CD"), (100, "C"), (90, "XC"), (50, "L"), (40, "XL"), (10, "X"),
    (9, "IX"), (5, "V"), (4, "IV"), (1, "I"),
)  # fmt: skip
_LEVELS: Final = 9


class _Level(NamedTuple):
    kind: str
    pattern: str
    start: int
    style: str


class _List(NamedTuple):
    """Lists of one ``form`` count on from each other, except at the levels that a list ``restarts``."""

    form: str
    levels: Mapping[int, _Level]
    restarts: tuple[int, ...]


def format_count(count: int, kind: str) -> str:
    """Return a count in one of Word's number formats; an unknown format is decimal."""
    text = f"{count:02}" if kind == "decimalZero" else "" if kind == "none" else str(count)
    if kind.endswith("Letter") and 0 < count < 4000:
        text = chr(ord("A") + (count - 1) % 26) * ((count + 25) // 26)
    elif kind.endswith("Roman") and 0 < count < 4000:
        text = ""
        for value, letters in _ROMAN:
            times, count = divmod(count, value)
            text += letters * times
    return text.lower() if kind.startswith("lower") else text


def number_paragraphs(root: Element, parts: Mapping[str, bytes]) -> dict[Element, tuple[str, ...]]:
    """Return each list paragraph's label, after the labels of the higher levels that it does not repeat."""
    if NUMBERING not in parts:
        return {}
    lists, styles = _read_lists(parts[NUMBERING]), _read_styles(parts[STYLES])
    nodes = root.iter(w("numPr"), w("pStyle")) if styles else root.iter(w("numPr"))
    listed = (node.getparent() for node in nodes if node.tag == w("numPr") or node.get(w("val")) in styles)
    counters: dict[str, dict[int, int]] = {}
    begun: set[str] = set()
    labels = {}
    for properties in dict.fromkeys(listed):
        style = _read(properties, "pStyle")
        inherited = styles.get(style, ("", ""))
        name = _read(properties, "numPr", "numId") or inherited[0]
        if name not in lists or next(properties.iterancestors("{*}Fallback"), None) is not None:
            continue
        form, levels, restarts = lists[name]
        depth = _read(properties, "numPr", "ilvl") or inherited[1]
        linked = (at for at, one in levels.items() if style and one.style == style)
        if (level := int(depth) if depth.isdecimal() else next(linked, 0)) not in levels:
            continue
        dropped = () if name in begun else restarts
        counts = {at: count for at, count in counters.get(form, {}).items() if at <= level and at not in dropped}
        counts[level] = counts.get(level, levels[level].start - 1) + 1
        counters[form] = counts = {at: counts.get(at, one.start) for at, one in levels.items() if at <= level}
        begun.add(name)
        shown = [at for at in sorted(counts) if not any(f"%{at + 1}" in levels[n].pattern for n in counts if n > at)]
        labels[properties.getparent()] = tuple(_format_label(levels, counts, at) for at in shown)
    return labels


def _format_label(levels: Mapping[int, _Level], counts: Mapping[int, int], level: int) -> str:
    label = re.sub("[\uf000-\uf0ff]", "•", levels[level].pattern)  # bullets of symbol fonts
    for at, count in counts.items():
        label = label.replace(f"%{at + 1}", format_count(count, levels[at].kind))
    return label


def _read(node: Element, *path: str) -> str:
    for name in path:  # several times faster than `find`, which parses its path
        node = next(node.iterchildren(w(name)), None)
        if node is None:
            return ""
    return str(node.get(w("val"), ""))


@lru_cache(maxsize=64)
def _read_lists(part: bytes) -> Mapping[str, _List]:
    root = parse(part)
    forms = {form.get(w("abstractNumId")): form for form in root.iter(w("abstractNum"))}
    by_style = {_read(form, "styleLink"): key for key, form in forms.items() if _read(form, "styleLink")}
    lists = {}
    for one in root.iter(w("num")):
        key = _read(one, "abstractNumId")
        key = by_style.get(_read(forms[key], "numStyleLink"), key)
        starts = {read_number(at.getparent(), "ilvl"): at for at in one.iter(w("startOverride"))}
        levels = {}
        for level in (*forms[key].iter(w("lvl")), *one.iter(w("lvl"))):
            if (at := read_number(level, "ilvl")) in range(_LEVELS):
                start = read_number(starts.get(at, level.find(w("start"))), "val")
                levels[at] = _Level(_read(level, "numFmt"), _read(level, "lvlText"), start, _read(level, "pStyle"))
        lists[one.get(w("numId"), "")] = _List(key, levels, tuple(starts))
    return lists


@lru_cache(maxsize=64)
def _read_styles(part: bytes) -> Mapping[str, tuple[str, str]]:
    """Return the list and level of each style that numbers its paragraphs."""
    styles = {one.get(w("styleId")): one for one in parse(part).iter(w("style"))}
    numbered = {}
    for name, style in styles.items():
        number = level = ""
        for _ in range(10):  # styles may be based on each other in a circle
            number = number or _read(style, "pPr", "numPr", "numId")
            level = level or _read(style, "pPr", "numPr", "ilvl")
            style = styles.get(_read(style, "basedOn"), style)
        if number:
            numbered[name] = number, level
    return numbered
