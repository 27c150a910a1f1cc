"""The reviewers' points, and the requests for a review, as a package's history stores them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any, Final

if TYPE_CHECKING:
    from pbj_rules.store import Change, SignOff

ACT: Final = "catatan-tinjauan"
REQUESTED: Final = "tinjauan-diminta"


def read_stored_points(history: Sequence[Change]) -> list[tuple[Mapping[str, Any], bool]]:
    """Return the latest record of each point, the oldest first, and whether its acceptance was undone."""
    acts = (change for change in reversed(history) if change.act == ACT)
    latest = {point["id"]: point for change in acts for point in change.details.get("butir", ())}
    undone = {change.undoes for change in history if change.undoes}
    return [(point, point.get("revisi") in undone) for point in latest.values()]


def list_open_points(history: Sequence[Change]) -> dict[str, list[str]]:
    """Return the ids of the open points, by paper and position, as in ``sppbj.1``."""
    points: dict[str, list[str]] = {}
    for point, is_undone in read_stored_points(history):
        if is_undone or point["keadaan"] == "terbuka":
            paper = point.get("formulir") or point["naskah"]
            points.setdefault(paper if "." in paper else f"{paper}.1", []).append(point["id"])
    return points


def count_open_points(history: Sequence[Change]) -> Counter[str]:
    """Return how many of `list_open_points` each paper has."""
    return Counter({paper: len(points) for paper, points in list_open_points(history).items()})


def list_open_requests(history: Sequence[Change], verdicts: Sequence[SignOff]) -> list[tuple[Change, set[str]]]:
    """Return each request for a review, the latest first, with its papers that have had no verdict since."""
    requests = []
    for act in history:
        if act.act == REQUESTED:
            since = verdicts[: len(verdicts) - act.details.get("sesudah_putusan", 0)]
            waiting = set(act.details.get("naskah", ())).difference(*(verdict.papers for verdict in since))
            requests.append((act, waiting))
    return requests
