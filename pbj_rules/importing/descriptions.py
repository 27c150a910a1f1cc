"""Completes the description of a bill's item from the rows around it: its other lines, and the item it is part of."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import zip_longest
from typing import Final, NamedTuple

from pbj_rules.importing.products import includes_tax
from pbj_rules.importing.subtotals import number_style

__all__ = ["Label", "join_descriptions"]

_PARENT_NUMBER: Final = re.compile(r"(?:[0-9]+|[a-z])(?:\.[0-9a-z]+){0,2}")  # no section letter, no account code
_MAX_LINES: Final = 10


class Label(NamedTuple):
    """The number and description of a row. A total has neither."""

    line: int
    number: str
    text: str
    is_item: bool


class _Parent(NamedTuple):
    """A row of words that heads sub-items, with the ``lines`` that its ``text`` was joined from."""

    number: str
    text: str
    lines: tuple[int, ...]


def join_descriptions(labels: Sequence[Label]) -> tuple[dict[int, str], set[int]]:
    """The whole description of each item by line, and the lines of the other rows that went into them."""
    texts: dict[int, str] = {}
    used: set[int] = set()
    parents: list[_Parent] = []
    item: Label | None = None  # the item that the next row may continue
    for label, following in zip_longest(labels, labels[1:]):
        parents = _close_parents(parents, label.number)
        if label.is_item:
            texts[label.line] = _prefix_parents(label, parents)
            used.update(*(parent.lines for parent in parents))
            parents = [parent for parent in parents if parent.number]  # an unnumbered one heads a single item
            item = label
        elif item is not None and _continues(item, label, following):
            texts[item.line] += f" {label.text}"
            used.add(label.line)
        else:
            parents = _open_parent(parents, label, following)
            item = None
    return texts, used


def _close_parents(parents: list[_Parent], number: str) -> list[_Parent]:
    """Return the parents that still stand over a row with this ``number``.

    A number ends the parent numbered in the same style, and those within it: `2` ends `1` and its `a`.
    """
    styles = [number_style(parent.number) for parent in parents]
    if number and number_style(number) in styles:
        return parents[: styles.index(number_style(number))]
    return parents


def _prefix_parents(item: Label, parents: Sequence[_Parent]) -> str:
    """Return an item's description after those of its parents: as one sentence if it begins in the middle of one."""
    text = item.text
    for parent in reversed(parents):
        if not text:
            text = parent.text
        elif text[0].islower() and not item.number:
            text = f"{parent.text} {text}"
        else:
            text = f"{parent.text.rstrip(': ')}: {text.lstrip('- ')}"
    return text


def _open_parent(parents: list[_Parent], label: Label, following: Label | None) -> list[_Parent]:
    """Return the parents after a row that is no item: it is a new parent, goes on with the last one, or ends all."""
    if _is_section_or_total(label):
        return []
    if not label.number and parents and _is_next_line(parents[-1], label):
        *outer, last = parents
        return [*outer, _Parent(last.number, f"{last.text} {label.text}", (*last.lines, label.line))]
    if label.number or _begins_mid_sentence(following):
        return [*parents, _Parent(label.number, label.text, (label.line,))]
    return []


def _is_section_or_total(label: Label) -> bool:
    has_section_number = bool(label.number) and not _PARENT_NUMBER.fullmatch(label.number)
    return not label.text or label.text.isupper() or has_section_number


def _is_next_line(parent: _Parent, label: Label) -> bool:
    return parent.lines[-1] == label.line - 1 and len(parent.lines) < _MAX_LINES


def _begins_mid_sentence(label: Label | None) -> bool:
    """Return whether a row is an unnumbered item that begins with a small letter."""
    return label is not None and label.is_item and not label.number and label.text[:1].islower()


def _continues(item: Label, label: Label, following: Label | None) -> bool:
    """Return whether a row of words (``label``) is a further line of the description of the ``item`` above it.

    It is if it begins with a small letter or `(`, or if the item is numbered and the next number or a total follows.
    """
    if label.line - item.line > _MAX_LINES or not _is_plain_text(label):
        return False
    if label.text[0].islower() or label.text[0] == "(":
        return True
    return following is not None and _ends_item(item, following)


def _is_plain_text(label: Label) -> bool:
    """Return whether a row holds words that are no heading, and no remark about tax."""
    return bool(label.text) and not (label.number or label.text.isupper() or includes_tax(label.text))


def _ends_item(item: Label, label: Label) -> bool:
    """Return whether a row is the total below a numbered item, or has the next number."""
    if not item.number:
        return False
    is_total = not label.text and not label.is_item
    has_next_number = item.number.isdecimal() and label.number == str(int(item.number) + 1)
    return is_total or has_next_number
