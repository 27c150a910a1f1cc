"""Keeps what was typed about an item with that item, when the items before it change.

A price in the estimate and a quantity that arrived are named by the item's position. The form therefore also sends
which item stood at each position when it was shown.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from hashlib import sha256
from typing import Final

from pbj_rules.app.purchases.form import Items
from pbj_rules.documents.fields.declared import MAX_ROWS

__all__ = ["ORDER", "follow_items", "name_items"]

ORDER: Final = "urutan_butir"
_CELL: Final = re.compile(r"(.+)\[([1-9][0-9]{0,3})\](\.\w+)")


def name_items(items: Items) -> list[str]:
    """Return a lasting name for each item: a typed one is known by its row, a pasted one by what it says."""
    names = []
    seen: Counter[str] = Counter()
    for row in items.pasted:
        name = f"{_digest(row.get(items.columns[0].name))}-{_digest(row)}"
        seen[name] += 1
        names.append(f"{name}-{seen[name]}")
    return names + [str(number) for number in items.used]


def follow_items(texts: Mapping[str, str], names: Sequence[str], tables: Sequence[str]) -> Mapping[str, str]:
    """Return a form's texts with the cells of ``tables`` at their items' present positions.

    The cells of a removed item go with it. A post that does not say what was shown counts by position.
    """
    shown = texts.get(ORDER, "").split()[: 2 * MAX_ROWS]  # pasted and typed
    positions = _find_positions(shown, names)
    followed = {}
    moved = {}
    for place, text in texts.items():
        cell = _CELL.fullmatch(place)
        if cell is None or cell[1] not in tables or int(cell[2]) > len(shown):
            followed[place] = text
            continue
        table, number, column = cell.groups()
        position = positions.get(shown[int(number) - 1])
        if position is not None:
            moved[f"{table}[{position}]{column}"] = text
    return followed | moved


def _find_positions(shown: Sequence[str], names: Sequence[str]) -> dict[str, int]:
    """Return where each item stands now. A pasted one may change its volume or price, unless it has a namesake."""
    positions = {name: position for position, name in enumerate(names, 1)}
    old_descriptions = [name.partition("-")[0] for name in shown]
    new_descriptions = [name.partition("-")[0] for name in names]
    for name, description in zip(shown, old_descriptions, strict=True):
        if name not in positions and old_descriptions.count(description) == new_descriptions.count(description) == 1:
            positions[name] = new_descriptions.index(description) + 1
    return positions


def _digest(value: object) -> str:
    return sha256(ascii(value).encode()).hexdigest()[:8]
