"""What amendments do to the paths of one law."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from attrs import frozen

from pbj_rules.engine.regulation.amending.bypasses import find_bypasses
from pbj_rules.engine.regulation.amending.entries import list_entries
from pbj_rules.engine.regulation.amending.wiring import Wiring, list_targets
from pbj_rules.engine.regulation.model import Bypass
from pbj_rules.engine.regulation.overlaying import Overlay
from pbj_rules.inputs import Node

__all__ = ["AmendedPaths"]


@frozen
class AmendedPaths:
    """The tables as enacted (``base``), under this law's layers (``national``), and as amendments write them."""

    overlay: Overlay
    base: Sequence[Node]
    national: Sequence[Node]
    written: Sequence[Node]

    @property
    def named_elsewhere(self) -> set[str]:
        """The inserted rows that an amendment reaches from a row or a branch which this law lacks."""
        deferred = {(entry.line, target) for entry in self.overlay.deferred for target in list_targets(entry)}
        named = set()
        for trail, entry in list_entries(Node({"sop": Node(list(self.written))})):
            named |= {f"{trail[0][2]}/{target}" for target in list_targets(entry) if (entry.line, target) in deferred}
        return named - _list_rows(self.national)

    def wire_tables(self, *, inserting: bool, bridging: bool) -> tuple[Node, ...]:
        """Return the amended tables with their paths.

        ``inserting``: a new row takes the paths of its successor. ``bridging``: the row below takes a removed one's.
        """
        heirs = self.overlay.heirs if bridging else {}
        lawful = _list_rows(self.national)
        inserted = {row: is_fixed for row, is_fixed in self.overlay.inserted.items() if inserting and row not in lawful}
        wiring = Wiring(inserted, heirs, lawful - _list_rows(self.base), self.named_elsewhere)
        return wiring.wire_tables(self.overlay.tables.value)

    def find_bypasses(self, wired: Iterable[Node]) -> tuple[Bypass, ...]:
        """Return the paths on which the amendments and national law miss each other."""
        base, national, amended = map(_index_tables, (self.base, self.national, wired))
        changed = [sop for sop in _index_tables(self.written) if sop in national and sop in amended]
        return tuple(bypass for sop in changed for bypass in find_bypasses(base.get(sop), national[sop], amended[sop]))


def _index_tables(tables: Iterable[Node]) -> dict[str, Node]:
    return {
        str(table.value["sop"].value): table
        for table in tables
        if isinstance(table.value, dict) and "sop" in table.value
    }


def _list_rows(tables: Iterable[Node]) -> set[str]:
    trails = (trail for trail, _ in list_entries(Node({"sop": Node(list(tables))})))
    return {f"{trail[0][2]}/{trail[1][2]}" for trail in trails if trail[-1][1] == "label"}
