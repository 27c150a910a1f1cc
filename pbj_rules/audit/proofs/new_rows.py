"""Which cases come to a row that an office inserted, and whether those are the cases that its author meant."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from attrs import frozen

from pbj_rules.engine.regulation.decisions import Branch
from pbj_rules.engine.regulation.differences import NEIGHBOURS
from pbj_rules.engine.regulation.flow import find_reachable, successors
from pbj_rules.engine.regulation.known import END
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs import Node, read_file


@frozen
class NewRow:
    """A row of ``regulation`` that the table ``shipped`` lacks."""

    regulation: Regulation
    row: Row
    shipped: frozenset[str]

    def describe(self) -> str:
        """Return which outcomes of the nearest decision above reach it, and which miss it."""
        said = f"baris baru {self.row.id}"
        for decider in (row for row in reversed(self._above) if row.keputusan):
            reaching, missing = self._split_branches(decider)
            if reaching and missing:
                decision = decider.keputusan[-1].id
                return f"{said}: dilalui bila `{decision}` {_name(reaching)}; terlewat bila {_name(missing)}"
        return f"{said}: dilalui setiap kasus yang sampai di sana"

    def find_doubt(self) -> Problem | None:
        """Return a warning if ordinary cases miss it, unless its author chose the paths that lead there."""
        word, label = self._read_neighbour()
        named = [row for row in self._above if row.label == label]
        above = next(iter(named or [row for row in reversed(self._above) if row.id in self.shipped]), None)
        if word == "sebelum" or above is None or self._is_led_to_by_author():
            return None
        if above.keputusan:
            if missing := [branch for branch in self._split_branches(above)[1] if self._is_ordinary(branch)]:
                return self._doubt_missed(above, missing)
        elif named:
            is_next = self.row.id in self._list_ahead(above.id)
            message = f"baris {above.label} tidak berlanjut ke baris ini, jadi ini tidak dijalankan sesudahnya"
            return (
                None if is_next else self._warn(message, f'tulis `lanjut: "{self.row.label}"` pada baris {above.label}')
            )
        if self._can_succeed(self.row.id):
            return None
        message = "baris ini hanya dilalui kasus yang gagal, batal, atau dikembalikan"
        return self._warn(message, "tulis `sebelum:` dengan label baris yang dilalui kasus biasa")

    @property
    def _rows(self) -> list[Row]:
        return list(self.regulation.sop[self.row.sop].baris.values())

    @property
    def _above(self) -> list[Row]:
        return self._rows[: self._rows.index(self.row)]

    def _list_ahead(self, start: str) -> set[str]:
        """Return the rows that follow without going back up the table."""
        order = {row.id: position for position, row in enumerate(self._rows)}

        def list_below(row_id: str) -> list[str]:
            return [target for target in successors(self.regulation.row(row_id)) if order[target] > order[row_id]]

        return find_reachable([start], list_below)

    def _split_branches(self, decider: Row) -> tuple[list[Branch], list[Branch]]:
        """Return the branches that reach the row, and those that miss it. One that only loops back is neither."""
        earlier = {row.id for row in self._rows[: self._rows.index(decider) + 1]}
        reaching, missing = [], []
        for branch in (branch for branch in decider.keputusan[-1].cabang if branch.lanjut not in earlier):
            ahead = set() if branch.lanjut == END else self._list_ahead(branch.lanjut)
            rows = [self.regulation.row(row_id) for row_id in ahead]
            if self.row.id in ahead:
                reaching.append(branch)
            elif not rows or any(row.ends or not successors(row) for row in rows):
                missing.append(branch)
        return reaching, missing

    def _is_ordinary(self, branch: Branch) -> bool:
        return branch.status is None and (branch.lanjut == END or self._can_succeed(branch.lanjut))

    def _can_succeed(self, start: str) -> bool:
        """Return whether a case can go from a row to the end of its table without a status."""

        def list_following(row_id: str) -> list[str]:
            if row_id == END or (row := self.regulation.row(row_id)).status is not None:
                return []
            if row.keputusan:
                return [branch.lanjut for branch in row.keputusan[-1].cabang if branch.status is None]
            return [*successors(row)] if successors(row) and not row.ends else [END]

        return END in find_reachable([start], list_following)

    def _is_led_to_by_author(self) -> bool:
        """Return whether the office's file sends a row or a branch here by `lanjut`."""
        targets = (
            node.value["lanjut"].plain() for node in list_written(self.row.file, self.row.sop) if "lanjut" in node.value
        )
        return any(
            str(target.get("baris") if isinstance(target, dict) else target) == self.row.label for target in targets
        )

    def _read_neighbour(self) -> tuple[str, str]:
        """Return `sebelum` or `sesudah` with its label, as written; empty texts for a row placed by its label."""
        for node in list_written(self.row.file, self.row.sop):
            if node.line == self.row.line and str(node.value.get("label", node).value) == self.row.label:
                return next(
                    ((word, str(node.value[word].value)) for word in NEIGHBOURS if word in node.value), ("", "")
                )
        return "", ""

    def _doubt_missed(self, decider: Row, missing: list[Branch]) -> Problem:
        message = f"baris ini terlewat bila `{decider.keputusan[-1].id}` {_name(missing)}"
        remedy = f'bila memang demikian, tulis `lanjut: "{self.row.label}"` pada cabang yang menuju ke sini'
        if missing[0].lanjut != END:
            target = self.regulation.row(missing[0].lanjut).label
            remedy = f'supaya dilalui kasus itu, tulis `sebelum: "{target}"` tanpa `sesudah`; {remedy}'
        return self._warn(message, remedy)

    def _warn(self, message: str, remedy: str) -> Problem:
        return Problem(message, self.row.file, self.row.line, f"baris {self.row.id}", remedy=remedy)


def list_written(file: str | None, sop: str) -> list[Node]:
    """Return every mapping that a rule file writes for one table."""
    with suppress(InputError):  # the rules of a stored snapshot have no files
        tables = _walk(read_file(Path(file or ""), cached=True))
        own = (table for table in tables if table.value.get("sop", table).value == sop)
        return [node for table in own for node in _walk(table)]
    return []


def _walk(node: Node) -> Iterator[Node]:
    """Yield the mappings in a tree."""
    if isinstance(node.value, dict):
        yield node
    children = (
        node.value.values() if isinstance(node.value, dict) else node.value if isinstance(node.value, list) else ()
    )
    for child in children:
        yield from _walk(child)


def _name(branches: list[Branch]) -> str:
    return " atau ".join(dict.fromkeys(branch.nilai for branch in branches))
