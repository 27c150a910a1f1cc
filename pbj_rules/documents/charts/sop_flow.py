"""The flow of an SOP as a chart needs it: what stands in whose column, and what leads where under which mark."""

from __future__ import annotations

import enum
import re
from collections.abc import Iterator, Sequence
from string import ascii_lowercase
from typing import Final

from attrs import frozen

from pbj_rules.engine.language.tree import Compare, Kind, Literal, Operator
from pbj_rules.engine.language.writing import push_negations
from pbj_rules.engine.regulation.citations import Basis
from pbj_rules.engine.regulation.decisions import Branch
from pbj_rules.engine.regulation.flow import successors
from pbj_rules.engine.regulation.tables import Row, Sop

__all__ = ["Edge", "Node", "Sign", "flow_of", "outcome_letters"]

_BEFORE: Final = re.compile(r"(?:^|\s)(\S{1,2})[.)]\s*$")
_MARKERS: Final = re.compile(r"(?:^|\s)(\S{1,2})[.)]\s")


class Sign(enum.Enum):
    """The signs of Permenpan RB 35/2012: capsule, box, diamond, pentagon (an arrow is a line)."""

    CAPSULE = "kapsul"
    BOX = "kotak"
    DIAMOND = "belah ketupat"
    PENTAGON = "segi lima"


@frozen
class Node:
    """What a row is in the chart. ``lane``: its actor's column; ``also``: the columns of those who take part.

    ``text``: in the sign; of a row whose actor is not sure, the mark of that.
    """

    row: str
    sign: Sign
    lane: int
    also: tuple[int, ...]
    text: str = ""


@frozen
class Edge:
    """An arrow. ``mark``: under which outcome it is taken; ``read``: that it rests on an interpretation."""

    source: str
    target: str
    mark: str = ""
    read: bool = False


def flow_of(sop: Sop) -> tuple[tuple[Node, ...], tuple[Edge, ...]]:
    """The nodes of an SOP, in the order of its rows, and the arrows between them."""
    rows = tuple(sop.baris.values())
    edges = tuple(edge for row in rows for edge in _edges(row))
    lanes = {role: number for number, (_, role) in enumerate(sop.kolom)}
    return tuple(_node(row, rows, lanes, edges) for row in rows), edges


def _node(row: Row, rows: Sequence[Row], lanes: dict[str, int], edges: Sequence[Edge]) -> Node:
    # A decision that goes on to one row whatever its outcome leaves nothing to choose on the way.
    inner = Sign.DIAMOND if _chooses(row) else Sign.BOX
    sign = Sign.CAPSULE if row in (rows[0], rows[-1]) or not successors(row) else inner
    also = tuple(sorted({lanes[role] for role in row.pelaksana.juga if role in lanes})) if row.pelaksana else ()
    lane = _lane(row, rows, lanes, edges)
    doubt = row.pelaksana.ragu if row.pelaksana is not None else ""
    text = row.kegiatan if row.jenis in ("mulai", "selesai") else doubt
    return Node(row.id, sign, lane, tuple(column for column in also if column != lane), text)


def _lane(row: Row, rows: Sequence[Row], lanes: dict[str, int], edges: Sequence[Edge]) -> int:
    """The column of a row's actor; a start stands where it leads, an end below what came last."""
    roles = {one.id: one.pelaksana.peran for one in rows if one.pelaksana is not None}
    next_to = [edge.target for edge in edges if edge.source == row.id]
    next_to += [edge.source for edge in reversed(edges) if edge.target == row.id]
    return next((lanes[roles[name]] for name in (row.id, *next_to) if roles.get(name) in lanes), 0)


def _edges(row: Row) -> Iterator[Edge]:
    if row.lanjut is not None:
        yield Edge(row.id, row.lanjut.baris, read=row.lanjut.dasar == Basis.INTERPRETATION.value)
    targets = successors(row) if row.keputusan else ()
    for target in targets:
        leading = [branch for branch in row.keputusan[-1].cabang if branch.lanjut == target]
        marks = dict.fromkeys(_mark(row, branch) for branch in leading)
        read = all(branch.citation.dasar is Basis.INTERPRETATION for branch in leading)
        yield Edge(row.id, target, ", ".join(marks) if _chooses(row) else "", read and _chooses(row))


def _chooses(row: Row) -> bool:
    """Whether a row can go on in several ways, the end of the SOP being one."""
    return len(successors(row)) + row.ends > 1


def outcome_letters(row: Row) -> dict[str, str]:
    """The letter of each value of a row's last decision that the text marks with none, unless it is yes or no."""
    unmarked = [branch for branch in row.keputusan[-1].cabang if not _printed(row, branch)]
    if not _chooses(row) or all(_yes_or_no(branch) for branch in unmarked):
        return {}
    free = (letter for letter in ascii_lowercase if letter not in _MARKERS.findall(row.kegiatan))
    return dict(zip(dict.fromkeys(branch.nilai for branch in unmarked), free, strict=False))


def _mark(row: Row, branch: Branch) -> str:
    """The branch's printed marker; where none is printed, a letter of its own, or Y(a) or T(idak)."""
    return _printed(row, branch) or outcome_letters(row).get(branch.nilai) or _yes_or_no(branch)


def _printed(row: Row, branch: Branch) -> str:
    before, found, _ = row.kegiatan.partition(branch.citation.kutipan)
    marker = _BEFORE.search(before) if found else None
    return marker[1] if marker else ""


def _yes_or_no(branch: Branch) -> str:
    match branch.jika if branch.own_condition is None else push_negations(branch.jika):
        case Compare(left, operator, Literal(bool(value))) if left.type.kind is Kind.FLAG:
            return "Y" if value is (operator is Operator.EQ) else "T"
    return ""
