"""The reviewers' points as a package's history stores them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any, Final

if TYPE_CHECKING:
    from pbj_rules.store import Change

ACT: Final = "catatan-tinjauan"


def read_stored_points(history: Sequence[Change]) -> list[tuple[Mapping[str, Any], bool]]:
    """Return the latest record of each point, the oldest first, and whether its acceptance was undone."""
    acts = (change for change in reversed(history) if change.act == ACT)
    latest = {point["id"]: point for change in acts for point in change.details.get("butir", ())}
    undone = {change.undoes for change in history if change.undoes}
    return [(point, point.get("revisi") in undone) for point in latest.values()]


def count_open_points(history: Sequence[Change]) -> Counter[str]:
    """Return how many points are open, by paper and position, as in ``sppbj.1``."""
    counts: Counter[str] = Counter()
    for point, is_undone in read_stored_points(history):
        if is_undone or point["keadaan"] == "terbuka":
            paper = point.get("formulir") or point["naskah"]
            counts[paper if "." in paper else f"{paper}.1"] += 1
    return counts
