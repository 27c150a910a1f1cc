"""Leads the paths of a table through the rows that an amendment inserts, and past those that are gone."""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from itertools import takewhile
from typing import Final

from attrs import evolve, frozen

from pbj_rules.engine.regulation.amending.bypasses import read_flow
from pbj_rules.engine.regulation.flow import find_reachable
from pbj_rules.inputs import Node

__all__ = ["Wiring", "list_targets"]

_TO_TARGETS: Final = ("keputusan", "cabang", "lanjut", "baris")


@frozen
class Wiring:
    """All rows are named by their ids.

    ``inserted``: the amendments' rows, each with whether it says `sebelum`. ``heirs``: the label that takes the paths
    of a row which is gone. ``national``: the rows that layers add. ``named_elsewhere``: those that a branch of another
    law leads to.
    """

    inserted: Mapping[str, bool]
    heirs: Mapping[str, str]
    national: Container[str]
    named_elsewhere: Container[str]

    def wire_tables(self, tables: Sequence[Node]) -> tuple[Node, ...]:
        """Return the tables, which must have their shape, with their paths led anew."""
        entries = dict(self.heirs)
        wired = [self._wire_table(table, entries) for table in tables]
        return tuple(_redirect_calls(table, entries) for table in wired)

    def _wire_table(self, table: Node, entries: dict[str, str]) -> Node:
        """``entries`` gains the label at which a call for each displaced row now enters."""
        sop = table.value["sop"].value
        heirs = {row.partition("/")[2]: heir for row, heir in self.heirs.items() if row.startswith(f"{sop}/")}
        rows = []
        for row in table.value["baris"].value:  # where a row would lead to itself, the author must choose
            rows.append(_redirect(row, {gone: heir for gone, heir in heirs.items() if heir != _get_label(row)}))
        labels = [_get_label(row) for row in rows]
        unnamed = [
            label for label in labels if f"{sop}/{label}" in self.inserted and not self._is_named(sop, label, rows)
        ]
        for label in reversed(unnamed):
            position = self._place_row(sop, label, rows)
            below = [_get_label(row) for row in rows[position + 1 :]]
            successor = next((name for name in below if name in unnamed or f"{sop}/{name}" not in self.inserted), "")
            ahead = _find_rows_ahead(label, rows)
            for number, row in enumerate(rows):
                is_own = f"{sop}/{_get_label(row)}" in self.inserted
                if number < position or not (is_own or _get_label(row) in ahead):  # a jump up need not be a loop
                    rows[number] = _redirect(row, {successor: label})
            entries[f"{sop}/{successor}"] = label
        return evolve(table, value=table.value | {"baris": evolve(table.value["baris"], value=rows)})

    def _is_named(self, sop: str, label: str, rows: Sequence[Node]) -> bool:
        """A way back from the new rows right below it does not lead a case there."""
        position = [_get_label(row) for row in rows].index(label)
        end = position + _count_leading(sop, rows[position:], self.inserted)
        others = (*rows[:position], *rows[end:])
        return f"{sop}/{label}" in self.named_elsewhere or any(label in list_targets(row) for row in others)

    def _place_row(self, sop: str, label: str, rows: list[Node]) -> int:
        """Move a row below the national rows that follow it, if a path would miss it or them. Return its position."""
        position = [_get_label(row) for row in rows].index(label)
        end = position + _count_leading(sop, rows[position:], self.inserted)
        count = _count_leading(sop, rows[end:], self.national)
        beyond = {_get_label(row) for row in rows[end + 1 : end + count + 1]}
        if self.inserted[f"{sop}/{label}"] or all(beyond.isdisjoint(list_targets(row)) for row in rows[:end]):
            return position
        rows[position : end + count] = [*rows[end : end + count], *rows[position:end]]
        return position + count


def list_targets(node: Node) -> Iterator[str]:
    """Yield the labels that a row, a decision or a branch names as its `lanjut`."""
    if isinstance(node.value, list):
        for child in node.value:
            yield from list_targets(child)
    elif isinstance(node.value, dict):
        if "lanjut" in node.value:
            onward = node.value["lanjut"].plain()
            yield str(onward.get("baris") if isinstance(onward, dict) else onward)
        for key in node.value.keys() & {"keputusan", "cabang"}:
            yield from list_targets(node.value[key])


def _find_rows_ahead(label: str, rows: list[Node]) -> set[str]:
    flow = read_flow(Node({"baris": Node(rows)}))
    targets = {_get_label(row): [*list_targets(row), *(way.target for way in flow[_get_label(row)])] for row in rows}
    return find_reachable([label], lambda name: targets.get(name, ()))


def _redirect(node: Node, targets: Mapping[str, str]) -> Node:
    if isinstance(node.value, list):
        return evolve(node, value=[_redirect(child, targets) for child in node.value])
    if isinstance(node.value, dict):
        changed = {key: _redirect(child, targets) for key, child in node.value.items() if key in _TO_TARGETS}
        return evolve(node, value=node.value | changed)
    return evolve(node, value=targets.get(node.value, node.value))


def _redirect_calls(node: Node, entries: Mapping[str, str]) -> Node:
    if "mulai" in node.value:
        label = node.value["mulai"].value
        while (row := f"{node.value['sop'].value}/{label}") in entries:
            label = entries[row]
        return evolve(node, value=node.value | {"mulai": evolve(node.value["mulai"], value=label)})
    for key in node.value.keys() & {"baris", "panggil"}:
        children = [_redirect_calls(child, entries) for child in node.value[key].value or ()]
        node = evolve(node, value=node.value | {key: evolve(node.value[key], value=children)})
    return node


def _count_leading(sop: str, rows: Sequence[Node], among: Container[str]) -> int:
    return len(list(takewhile(lambda row: f"{sop}/{_get_label(row)}" in among, rows)))


def _get_label(row: Node) -> str:
    return str(row.value["label"].value)
