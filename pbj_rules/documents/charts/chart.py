"""Puts the signs of a page into the actors' columns, with page connectors where the flow leaves the page."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from string import ascii_uppercase
from typing import Final

from attrs import frozen

from pbj_rules.documents.charts.drawing import Box, Drawing, Polyline, Shape
from pbj_rules.documents.charts.printed import PlacedRow
from pbj_rules.documents.charts.routing import Board, routed
from pbj_rules.documents.charts.sop_flow import Edge, Node, Sign

__all__ = ["STRIP", "Chart"]

STRIP: Final = 9.0  # the height that page connectors add to a page's first and last row
_WIDEST: Final = 16.0
_GUTTERS: Final = 7.6  # of a column, beside its sign
_HEIGHTS: Final = {Sign.CAPSULE: 6.5, Sign.BOX: 7.0, Sign.DIAMOND: 10.0}
_GUEST: Final = 0.8  # the size of a participant's box, of that of the actor
_SIDES: Final = 3  # of a sign, for what leaves it
_PENTAGON: Final = (5.4, 5.2)


@frozen
class Chart:
    """The chart over the rows of a page. ``where``: the page of every row of the table."""

    rows: Sequence[PlacedRow]
    lanes: Sequence[tuple[float, float]]
    nodes: Mapping[str, Node]
    edges: Sequence[Edge]
    where: Mapping[str, int]
    page: int

    def drawn(self) -> Drawing:
        """The signs and lines."""
        own = {placed.printed.row.id: placed for placed in self.rows if placed.printed.row is not None}
        signs = {name: self.sign(self.nodes[name], placed) for name, placed in own.items()}
        guests, links = self.guests(signs)
        connectors, here = self.connectors()
        order = {**connectors["in"], **signs, **connectors["out"]}
        lines, marks = routed(Board(order, self.lanes, guests, links), here)
        return Drawing((*order.values(), *guests), (*(line for _, line in links), *lines), marks)

    def width(self, lane: int) -> float:
        left, right = self.lanes[lane]
        return min(_WIDEST, right - left - _GUTTERS)

    def sign(self, node: Node, placed: PlacedRow) -> Shape:
        middle = placed.top + placed.strip_above + (placed.height - placed.strip_above - placed.strip_below) / 2
        box = _around(sum(self.lanes[node.lane]) / 2, middle, self.width(node.lane), _HEIGHTS[node.sign])
        return Shape(node.sign, box, node.row, node.text)

    def guests(self, signs: Mapping[str, Shape]) -> tuple[list[Shape], list[tuple[str, Polyline]]]:
        """The boxes of those who take part in a row, and the lines to them from its sign, if it has a side to spare."""
        guests: list[Shape] = []
        links: list[tuple[str, Polyline]] = []
        for name, sign in signs.items():
            node, y = self.nodes[name], sign.box.centre[1]
            crowded = sum(edge.source == name for edge in self.edges) > _SIDES - 1
            for side in ("left", "right"):
                beside = [lane for lane in node.also if (lane < node.lane) is (side == "left")]
                last = sign.box
                for lane in sorted(beside, reverse=side == "left"):
                    width, height = self.width(lane) * _GUEST, _HEIGHTS[Sign.BOX] * _GUEST
                    box = _around(sum(self.lanes[lane]) / 2, y, width, height)
                    guests.append(Shape(Sign.BOX, box, f"{name} turut", dashed=True))
                    ends = ((last.left, y), (box.right, y)) if side == "left" else ((last.right, y), (box.left, y))
                    if not crowded:
                        links.append((side, Polyline(ends, name, arrow=False, dashed=True)))
                    last = box
        return guests, links

    def connectors(self) -> tuple[dict[str, dict[str, Shape]], list[Edge]]:
        """The pentagons above and below the rows, and the page's arrows, those that leave it led to a pentagon."""
        where, nodes = self.where, self.nodes
        order = {name: number for number, name in enumerate(nodes)}
        crossing = {edge.target for edge in self.edges if where[edge.source] != where[edge.target]}
        letters = {target: _letter(number) for number, target in enumerate(sorted(crossing, key=order.__getitem__))}
        wanted: dict[str, dict[str, int]] = {"in": {}, "out": {}}
        here: list[Edge] = []
        # What only follows the row before it has the first choice of a place.
        for edge in sorted(self.edges, key=lambda edge: order[edge.target] != order[edge.source] + 1):
            leaves, arrives = where[edge.source] == self.page, where[edge.target] == self.page
            if leaves and arrives:
                here.append(edge)
            elif leaves:
                wanted["out"].setdefault(edge.target, nodes[edge.source].lane)
                here.append(Edge(edge.source, f"out:{edge.target}", edge.mark, edge.read))
            elif arrives and edge.target not in wanted["in"]:
                wanted["in"][edge.target] = nodes[edge.target].lane
                here.append(Edge(f"in:{edge.target}", edge.target))
        heights = {"in": self.rows[0].top + STRIP / 2, "out": self.rows[-1].bottom - STRIP / 2}
        placed: dict[str, dict[str, Shape]] = {"in": {}, "out": {}}
        for way, y in heights.items():
            for target, x in _slots(wanted[way], self.lanes):
                name = f"{way}:{target}"
                placed[way][name] = Shape(Sign.PENTAGON, _around(x, y, *_PENTAGON), name, letters[target])
        return placed, here


def _around(x: float, y: float, width: float, height: float) -> Box:
    return Box(round(x - width / 2, 3), round(y - height / 2, 3), round(width, 3), height)


def _letter(number: int) -> str:
    """A, B, … Z, A1, B1, …: the letter of a connector."""
    again, place = divmod(number, len(ascii_uppercase))
    return ascii_uppercase[place] + (str(again) if again else "")


def _slots(wanted: Mapping[str, int], lanes: Sequence[tuple[float, float]]) -> Iterator[tuple[str, float]]:
    """A place for each pentagon: in its own column, else in the nearest free one, else between two columns."""
    centres = [sum(lane) / 2 for lane in lanes]
    free = centres + [right for _, right in lanes[:-1]]
    for target, lane in wanted.items():
        x = min(free, key=lambda place: (place not in centres, abs(place - centres[lane])))
        free.remove(x)
        yield target, x
