"""Completes the description of a bill's item from the rows around it: its other lines, and the item it is part of."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import pairwise
from typing import Final, NamedTuple

from pbj_rules.office.importing.products import includes_tax
from pbj_rules.office.importing.subtotals import number_style

__all__ = ["Label", "join_descriptions"]

_PARENT_NUMBER: Final = re.compile(r"(?:[0-9]+|[a-z])(?:\.[0-9a-z]+){0,2}")  # no section letter, no account code
_MAX_LINES: Final = 10


class Label(NamedTuple):
    """The number and description of a row. A total has neither."""

    line: int
    number: str
    text: str
    is_item: bool


def join_descriptions(labels: Sequence[Label]) -> tuple[dict[int, str], set[int]]:
    """The whole description of each item by line, and the lines of the other rows that went into them."""
    texts: dict[int, str] = {}
    used: set[int] = set()
    parents: list[tuple[Label, list[int]]] = []
    item: Label | None = None  # the item that the next row may continue
    for label, following in pairwise([*labels, None]):
        assert label is not None
        styles = [number_style(parent.number) for parent, _ in parents]
        if label.number and (style := number_style(label.number)) in styles:
            del parents[styles.index(style) :]
        if label.is_item:
            texts[label.line] = label.text
            for parent, lines in reversed(parents):
                texts[label.line] = _join(parent.text, texts[label.line], bool(label.number))
                used.update(lines)
            parents = [one for one in parents if one[0].number]
            item = label
        elif item and label.line - item.line <= _MAX_LINES and _continues(item, label, following):
            texts[item.line] += f" {label.text}"
            used.add(label.line)
        else:
            item = None
            if not label.text or label.text.isupper() or (label.number and not _PARENT_NUMBER.fullmatch(label.number)):
                parents = []
            elif label.number:
                parents.append((label, [label.line]))
            elif parents and parents[-1][1][-1] == label.line - 1 and len(parents[-1][1]) < _MAX_LINES:
                parent, lines = parents.pop()
                parents.append((parent._replace(text=f"{parent.text} {label.text}"), [*lines, label.line]))
            elif following and following.is_item and not following.number and following.text[:1].islower():
                parents.append((label, [label.line]))
            else:
                parents = []
    return texts, used


def _continues(item: Label, label: Label, following: Label | None) -> bool:
    """A row of words goes on from an item if it begins in mid-sentence, or the numbering carries on after it."""
    if label.number or not label.text or label.text.isupper() or includes_tax(label.text):
        return False
    if label.text[0].islower() or label.text[0] == "(":
        return True
    is_last = following is not None and not (following.text or following.is_item)
    is_next = following is not None and item.number.isdecimal() and following.number == str(int(item.number) + 1)
    return bool(item.number) and (is_last or is_next)


def _join(parent: str, text: str, is_numbered: bool) -> str:
    if text[:1].islower() and not is_numbered:
        return f"{parent} {text}"
    return f"{parent.rstrip(': ')}: {text.lstrip('- ')}" if text else parent
