"""What reading YAML and reading JSON share: a tree that grows without recursion, and the problems found so far."""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any

from attrs import define, field

from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs.characters import UNPRINTABLE, one_line
from pbj_rules.inputs.nodes import (
    MAX_DEPTH,
    MAX_NODES,
    MAX_PROBLEMS,
    Node,
    format_path,
    too_deep,
    too_many,
    too_many_problems,
    unprintable_text,
)

__all__ = ["Builder", "Open"]


@define(eq=False)
class Open:
    """A collection that is still being read."""

    node: Node
    anchor: str | None
    nodes_before: int
    height: int = 0
    key_lines: dict[str, int | None] = field(factory=dict)
    key: str | None = None

    @property
    def wants_key(self) -> bool:
        """Whether the next node is a key, and no value of one."""
        return self.key is None and isinstance(self.node.value, dict)


class Builder:
    """The tree of one file: the collections that are still open, outermost first, and what is wrong with it."""

    def __init__(self, name: str | None) -> None:
        self.name = name
        self.problems: list[Problem] = []
        self.stack: list[Open] = []
        self.root: Node | None = None
        self.nodes = 0

    def finish(self, read: Callable[[], None]) -> Node:
        """The tree after reading to the end; raises InputError with every problem found."""
        try:
            read()
        except InputError as error:
            raise InputError([*self.problems, *error.problems]) from None
        if self.problems or self.root is None:
            raise InputError(self.problems)
        return self.root

    def open(self, line: int | None, *, mapping: bool, anchor: str | None = None) -> None:
        lines: dict[str, int | None] = {}  # shared with the node of a mapping
        node = Node({}, line, lines) if mapping else Node([], line)
        self.stack.append(Open(node, anchor, self.nodes, key_lines=lines))
        if len(self.stack) > MAX_DEPTH:
            raise too_deep(self.name, line)
        self.count(1, line)

    def count(self, size: int, line: int | None) -> None:
        self.nodes += size
        if self.nodes > MAX_NODES:
            raise too_many(self.name, line)

    def place(self, node: Node) -> None:
        """A node that is read to its end becomes part of the innermost open collection, or the whole tree."""
        parent = self.stack[-1] if self.stack else None
        if parent is None:
            self.root = node
        elif isinstance(parent.node.value, list):
            parent.node.value.append(node)
        elif parent.key is None:
            self._attach_key(parent, node)
        else:
            parent.node.value[parent.key] = node
            parent.key = None

    def check_text(self, text: str, line: int | None) -> None:
        """Notes a text about to be placed that no paper can print, by the path that it will have."""
        if UNPRINTABLE.search(text):
            is_key = bool(self.stack) and self.stack[-1].wants_key
            path = self.path(text if is_key else None)
            self.add(unprintable_text(text, self.name, line, path, is_key=is_key))

    def note(self, message: str, line: int | None, *, remedy: str) -> None:
        self.add(self.malformed(message, line, remedy))

    def malformed(self, message: str, line: int | None, remedy: str) -> Problem:
        return Problem(message, self.name, line, remedy=remedy, kode="tulisan-rusak")

    def add(self, problem: Problem) -> None:
        self.problems.append(problem)
        if len(self.problems) >= MAX_PROBLEMS:
            raise too_many_problems(self.name)

    def path(self, key: str | None = None) -> str:
        """The path of the value that is read now, or of a ``key`` in the open mapping."""
        keys = (len(one.node.value) + 1 if isinstance(one.node.value, list) else one.key for one in self.stack)
        return format_path((*keys, key))

    def _attach_key(self, parent: Open, node: Node) -> None:
        if not isinstance(node.value, str):
            shown = _shown_key(node.value)
            self.note("kunci harus teks", node.line, remedy=f"tulis `{shown}` dalam tanda kutip")
            node = Node(shown, node.line)
        elif node.value in parent.node.value:
            self.note(f"kunci `{one_line(node.value)}` tertulis dua kali", node.line, remedy="hapus salah satunya")
        parent.key, parent.key_lines[node.value] = node.value, node.line


def _shown_key(value: Any) -> str:
    """A key that is no text, as an error quotes it."""
    if isinstance(value, dict | list):
        return "{…}" if isinstance(value, dict) else "[…]"
    return "null" if value is None else json.dumps(value)
