"""Finds the paths on which an amendment skips a step of national law, or national law skips the amendment."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from attrs import frozen

from pbj_rules.engine.regulation.flow import find_reachable
from pbj_rules.engine.regulation.known import END
from pbj_rules.engine.regulation.model import Bypass
from pbj_rules.inputs import Node

__all__ = ["find_bypasses", "read_flow"]


class _Exit(NamedTuple):
    """A way out of a row on which the case goes on. ``written``: where its target stands."""

    rule: str
    value: str
    target: str
    written: Node


_Flow = Mapping[str, list[_Exit]]  # by label, in the order of the table


def find_bypasses(base: Node | None, national: Node, amended: Node) -> Iterator[Bypass]:
    """Compare one table as enacted, under national law, and with the amendments too."""
    flows = _Flows(national.value["sop"].value, read_flow(base) if base else {}, *map(read_flow, (national, amended)))
    for label in filter(flows.national.__contains__, flows.amended):
        for way in flows.amended[label]:
            yield from flows.find_skipped_law(label, way)
            yield from flows.find_skipped_amendment(label, way)


@frozen
class _Flows:
    sop: str
    base: _Flow
    national: _Flow
    amended: _Flow

    def find_skipped_law(self, label: str, way: _Exit) -> Iterator[Bypass]:
        order = [*self.national, END]
        lawful = [other.target for other in _find_like(way, self.national[label]) or self.national[label]]
        for rows, last in self._list_detours((label,), way):
            if rows[-1] in lawful:
                continue
            between = order[order.index(label) + 1 : order.index(rows[-1])]
            passed = find_reachable(lawful, self._list_lawful_targets, set(order) - set(between))
            for step in [row for row in between if row in passed and row not in self.base][:1]:
                message = f"perubahan aturan melompati baris `{self.sop}/{step}`, langkah menurut hukum nasional"
                yield self._build(way, rows, message, last if len(rows) > 2 else way)

    def find_skipped_amendment(self, label: str, way: _Exit) -> Iterator[Bypass]:
        """A branch that only national law has still goes where the amendment no longer lets its like go."""
        enacted = self.base.get(label, [])
        if any(other.rule == way.rule for other in enacted) or self._is_redirected(label, way):
            return
        rows = list(self.amended)
        if twins := _find_like(way, enacted):
            models = [(label, twin) for twin in twins]
        else:
            origin = next((row for row in reversed(rows[: rows.index(label) + 1]) if row in self.base), "")
            models = [(origin, other) for other in self.base.get(origin, ())]
        for origin, model in models:
            changed = next((other for other in self.amended[origin] if other.rule == model.rule), None)
            if changed is None or model.target != way.target or not self._is_redirected(origin, changed):
                continue
            if origin == label or label in find_reachable([origin], self._list_targets, [changed.target]):
                message = f"hukum nasional melompati baris `{self.sop}/{changed.target}` dari perubahan aturan"
                yield self._build(way, (label, way.target), message, changed)
                return

    def _is_redirected(self, label: str, way: _Exit) -> bool:
        return all((other.rule, other.target) != (way.rule, way.target) for other in self.national[label])

    def _list_lawful_targets(self, label: str) -> list[str]:
        return [way.target for way in self.national[label]]

    def _list_targets(self, label: str) -> list[str]:
        return [way.target for way in self.amended.get(label, ())]

    def _list_detours(self, rows: tuple[str, ...], way: _Exit) -> Iterator[tuple[tuple[str, ...], _Exit]]:
        """Yield each path through inserted rows to a row that national law has, with its last step."""
        if way.target in (*self.national, END):
            yield (*rows, way.target), way
        elif way.target not in rows:
            for onward in {onward.target: onward for onward in self.amended[way.target]}.values():
                yield from self._list_detours((*rows, way.target), onward)

    def _build(self, way: _Exit, labels: tuple[str, ...], message: str, cause: _Exit) -> Bypass:
        rows = tuple(f"{self.sop}/{label}" for label in labels if label != END)
        branch = f" oleh cabang {way.rule}" if way.rule else ""
        message += f" ({' → '.join(labels)}{branch})"
        return Bypass(way.rule, rows, message, cause.written.file, cause.written.line)


def _find_like(way: _Exit, others: list[_Exit]) -> list[_Exit]:
    """Return the same branch, else those with its value."""
    same = [other for other in others if other.rule == way.rule]
    return same or [other for other in others if other.value == way.value]


def read_flow(table: Node) -> _Flow:
    rows = table.value["baris"].value
    labels = [str(row.value["label"].value) for row in rows]
    return {
        label: list(_list_exits(row, below)) for label, row, below in zip(labels, rows, [*labels[1:], END], strict=True)
    }


def _list_exits(row: Node, below: str) -> Iterator[_Exit]:
    onward = row.value.get("lanjut", Node(below, row.line)).in_file(row.file)
    if isinstance(onward.value, dict):
        onward = onward.value["baris"].in_file(onward.file)
    decisions = [decision.value["cabang"].value for decision in row.value.get("keputusan", Node([])).value]
    if not decisions and "status" not in row.value:
        yield _Exit("", "", onward.value, onward)
    is_directed = any(all("lanjut" in branch.value for branch in branches) for branches in decisions)
    for branch in (branch for branches in decisions for branch in branches):
        if "status" not in branch.value and ("lanjut" in branch.value or not is_directed):
            target = branch.value.get("lanjut", onward).in_file(branch.file or row.file)
            yield _Exit(branch.value["aturan"].value, branch.value["nilai"].value, target.value, target)
