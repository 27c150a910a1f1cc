"""Where a regulation departs from the law above it: each point with both texts, and what that does to the rules."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping
from typing import Any

from attrs import frozen

from pbj_rules.engine.regulation.citations import Ended, Override
from pbj_rules.engine.regulation.model import Regulation

__all__ = ["Conflict", "conflicts"]


@frozen
class Conflict:
    """A point, as it stands under every layer that has it, and as a later one ends it.

    Both by the id of the layer, the earliest first. ``baris``: the rows that it concerns; ``ditiadakan``: those of them
    that the latest of its layers takes out.
    """

    lapisan: Mapping[str, Override]
    dicabut: Mapping[str, Ended]
    baris: tuple[str, ...]
    ditiadakan: frozenset[str]

    @property
    def pokok(self) -> Override:
        """The point as the latest of its layers has it."""
        return tuple(self.lapisan.values())[-1]

    def to_dict(self) -> dict[str, Any]:
        """The point as plain values. ``perbup``: null where the SOPs are silent."""
        point = self.pokok
        return {
            "id": point.id,
            "pokok": point.pokok,
            "sifat": point.sifat,
            "anomali": list(point.anomali),
            "perbup": {"tempat": point.teks.tempat, "kutipan": point.teks.kutipan} if point.teks is not None else None,
            "nasional": {"pasal": point.menurut[0].pasal, "kutipan": point.menurut[0].kutipan, "isi": point.isi},
            "mengubah": list(point.mengubah),
            "keterangan": point.keterangan,
            "lapisan": [
                {
                    "regulasi": layer,
                    **_said(one),
                    "mengubah": list(one.mengubah),
                    "keterangan": one.keterangan,
                    "terverifikasi": bool(one.menurut[0].kutipan),
                    "sumber": one.menurut[0].pasal,
                }
                for layer, one in self.lapisan.items()
            ],
            "dicabut": [{"regulasi": layer, **_said(one)} for layer, one in self.dicabut.items()],
        }


def _said(one: Override | Ended) -> dict[str, Any]:
    return {"isi": one.isi, "menurut": [{"pasal": each.pasal, "kutipan": each.kutipan} for each in one.menurut]}


def conflicts(regulation: Regulation, laws: Iterable[Regulation]) -> tuple[Conflict, ...]:
    """Every point on which these laws depart from what they lie on, each once, in the order of a regulation's rows."""
    order = {row.id: number for number, row in enumerate(regulation.rows())}
    versions: dict[str, dict[str, Override]] = {}
    ended: dict[str, dict[str, Ended]] = {}
    rows: dict[str, set[str]] = {}
    gone: dict[str, frozenset[str]] = {}
    for law in sorted(laws, key=lambda each: (each.berlaku_sejak, each.id)):
        for name, point in law.pengecualian.items():
            versions.setdefault(name, {})[law.id] = point
            gone[name] = frozenset(row for row, by in law.ditiadakan.items() if by.id == name and row in order)
            named = {point.teks.tempat} & order.keys() if point.teks is not None else set()
            rows.setdefault(name, set()).update(named, gone[name])
        for name, row in _resting(law, order):
            rows[name].add(row)
        for name in law.dicabut.keys() & versions.keys() - ended.keys():
            ended[name] = {law.id: law.dicabut[name]}
    found = [
        Conflict(points, ended.get(name, {}), tuple(sorted(rows[name], key=order.__getitem__)), gone[name])
        for name, points in versions.items()
    ]
    return tuple(sorted(found, key=lambda each: order[each.baris[0]] if each.baris else len(order)))


def _resting(law: Regulation, known: Container[str]) -> Iterator[tuple[str, str]]:
    """The points that the rules of each row rest on; a row that the law adds is told at the known one before it."""
    home = ""
    for row in law.rows():
        home = row.id if row.id in known else home
        if home.partition("/")[0] == row.sop:
            yield from ((each.sumber.id, home) for each in law.grounds(row) if each.sumber is not None)
