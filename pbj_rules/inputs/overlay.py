"""Lays a file that holds only what differs over the file beneath it, where the parts of both have names as keys."""

from __future__ import annotations

from typing import Final

from pbj_rules.errors import Problem
from pbj_rules.inputs.nodes import Node

__all__ = ["laid_over"]

_GONE: Final = "hapus"


def laid_over(under: Node, upper: Node, file: str, problems: list[Problem]) -> Node:
    """``under`` with what ``upper``, which stands in ``file``, gives in its place; ``hapus`` names the keys that go."""
    if not isinstance(under.value, dict) or not isinstance(upper.value, dict):
        return upper.in_file(file)
    values, lines = {key: child.in_file(under.file) for key, child in under.value.items()}, dict(under.key_lines)
    gone = upper.value.get(_GONE, Node([]))
    for name in gone.value if isinstance(gone.value, list) else [gone]:
        if values.pop(name.value, None) is None:
            message, remedy = f"`{name.value}` tidak ada, jadi tidak dapat dihapus", "tulis nama yang ada, dalam [ ]"
            problems.append(Problem(message, file, name.line or gone.line, _GONE, remedy=remedy))
    for key, child in upper.value.items():
        if key != _GONE:
            values[key] = laid_over(values.get(key, Node(None)), child, file, problems)
            lines[key] = upper.key_lines.get(key)
    return Node(values, upper.line, lines, file)
