"""Finds a free place for the name of each flow: beside its line, near where it begins, clear of everything else."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Final

from pbj_rules.audit.bpmn.measures import text_box
from pbj_rules.charts.drawing import Box, Point

__all__ = ["labelled"]

_STEP: Final = 4
_CLEAR: Final = 3  # between a name and its line
_ACROSS: Final = 25  # what it costs to lie on the border of a lane
_COVERED: Final = 10_000


def labelled(
    texts: Mapping[str, tuple[str, Sequence[Point]]],
    most: int,
    solid: Sequence[Box],
    lines: Sequence[Sequence[Point]],
    lanes: Sequence[Box],
) -> dict[str, Box]:
    """The label of each flow in ``texts`` (its name and its line), at most so wide.

    ``solid``: the signs and the texts that stand already; ``lines``: every line of the diagram.
    """
    taken = [*solid, *(Box.around(run) for line in lines for run in pairwise(line))]
    top, bottom = lanes[0].top, lanes[-1].bottom
    borders = [Box(lane.left, lane.top, lane.width, 0) for lane in lanes[1:]]
    found: dict[str, Box] = {}
    for flow, (text, line) in texts.items():
        best, least = Box(0, 0, 0, 0), float("inf")
        for far, box in sorted(_places(line, *text_box(text, most)), key=lambda place: place[0]):
            if far >= least:
                break
            covered = sum(_overlap(box, other) for other in taken) + (box.top < top or box.bottom > bottom)
            cost = far + _COVERED * covered + _ACROSS * any(_overlap(box, border) for border in borders)
            if cost < least:
                best, least = box, cost
        found[flow] = best
        taken.append(best)
    return found


def _places(line: Sequence[Point], width: int, height: int) -> Iterator[tuple[float, Box]]:
    """Every place beside a line, each with how far from the line's start it is."""
    gone = 0.0
    for (x1, y1), (x2, y2) in pairwise(line):
        length = int(abs(x1 - x2) + abs(y1 - y2))
        if y1 == y2:
            for step in range(_CLEAR, max(length - width, 0) + _CLEAR + 1, _STEP):
                left = x1 + step if x2 > x1 else x1 - step - width
                yield gone + step, Box(left, y1 - _CLEAR - height, width, height)
                yield gone + step + 1, Box(left, y1 + _CLEAR, width, height)
        else:
            for step in range(_CLEAR, max(length - height, 0) + _CLEAR + 1, _STEP):
                top = y1 + step if y2 > y1 else y1 - step - height
                yield gone + step, Box(x1 + _CLEAR, top, width, height)
                yield gone + step + 1, Box(x1 - _CLEAR - width, top, width, height)
        gone += length


def _overlap(one: Box, other: Box) -> bool:
    return (
        one.left < other.right + 1
        and one.right > other.left - 1
        and one.top < other.bottom + 1
        and one.bottom > other.top - 1
    )
