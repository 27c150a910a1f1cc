"""Three-way merge of YAML: what a release shipped, the user's copy of it, and what is shipped today."""

from __future__ import annotations

from typing import Any, Final

from attrs import Factory, frozen

__all__ = ["Merge"]

_ABSENT: Final = object()
# Their entries are formulas: half of one version and half of another would compute nonsense.
_WHOLE_ENTRIES: Final = ("turunan", "pemeriksaan")


@frozen
class Merge:
    """Applies the shipped changes to a copy. Where both sides changed a value, the user's stays.

    ``add``: false for an overlay, which inherits what it lacks. ``conflicts``: the paths that both sides changed.
    """

    add: bool = True
    conflicts: list[str] = Factory(list)

    def apply(self, base: Any, own: Any, new: Any, path: tuple[str, ...] = ()) -> Any:
        """Return the merged value; the collections in ``own`` are changed in place to keep their comments."""
        if new in (base, own) or (own is _ABSENT and not self.add):
            return own
        sides = (base, own, new)
        is_whole = len(path) > 1 and path[-2] in _WHOLE_ENTRIES
        if not is_whole and isinstance(own, dict) and isinstance(new, dict):
            return self._merge_mappings(base if isinstance(base, dict) else {}, own, new, path)
        if own == base:
            return new
        if not is_whole and None not in (keyed := [_index_items(side) for side in sides]):
            merged = list(self._merge_mappings(keyed[0], keyed[1], keyed[2], path).values())
            if merged != own:
                own.clear()
                own.extend(merged)
        else:
            self.conflicts.append(".".join(path))
        return own

    def _merge_mappings(self, base: Any, own: Any, new: Any, path: tuple[str, ...]) -> Any:
        for key in _merge_order(list(own), list(new)):
            value = self.apply(base.get(key, _ABSENT), own.get(key, _ABSENT), new.get(key, _ABSENT), (*path, key))
            own.pop(key, None)
            if value is not _ABSENT:
                own[key] = value
        return own


def _merge_order(own: list[str], new: list[str]) -> list[str]:
    """A derived value may read those above it, so each of the user's keys stays below all that preceded it."""
    order, position = list(new), 0
    for key in own:
        if key not in order:
            order.insert(position, key)
        position = max(position, order.index(key) + 1)
    return order


def _index_items(items: Any) -> dict[str, Any] | None:
    """Index a list of names, or of records with ids; None for anything else."""
    if not isinstance(items, list):
        return None
    keys: list[Any] = [item.get("id") if isinstance(item, dict) else item for item in items]
    is_named = all(isinstance(key, str) for key in keys) and len(set(keys)) == len(keys)
    return dict(zip(keys, items, strict=True)) if is_named else None
