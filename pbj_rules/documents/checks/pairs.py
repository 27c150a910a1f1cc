"""The lists of pairs that checks compare: a paper and an earlier one, a date that it recites, or its twin entry."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date
from itertools import pairwise
from typing import Any, Final

from pbj_rules.documents.checks.values import DATED, CaseValues, list_papers
from pbj_rules.documents.fields.number_patterns import NumberPattern, parse_letter_number
from pbj_rules.documents.fields.twins import read_typed
from pbj_rules.documents.timeline.statements import count_cited
from pbj_rules.engine.case.model import PlannedDay, PlannedValue
from pbj_rules.engine.language.rows import Row
from pbj_rules.values.formatting import tanggal_panjang

_EARLIER: Final = {f"{key}_terdahulu": key for key in DATED}


def by_number(patterns: tuple[NumberPattern, ...], known: CaseValues) -> tuple[Row, ...]:
    """Papers of one series, each beside the one whose number comes before its own."""
    series: dict[str, list[tuple[int, int, date, Row]]] = {}
    for one in known["naskah"]:
        if one["mengoreksi"]:  # it keeps its date, and takes a later number
            continue
        if one["tanggal"] and (found := parse_letter_number(one["nomor"] or "", patterns)):
            running, _, inserted = found["urut"].partition(".")
            place = (int(running), int(inserted or 0), one["tanggal"], one)
            series.setdefault(f"{found.get('seri')}/{found['tahun']}", []).append(place)
    ordered = (sorted(papers, key=lambda one: one[:3]) for papers in series.values())
    return tuple(_Pair(later, old) for papers in ordered for (*_, old), (*_, later) in pairwise(papers))


class _Pair(Row):
    """A paper with what an earlier one says. Most checks read only their dates."""

    __slots__ = ("_earlier", "_later")

    def __init__(self, later: Row, earlier: Row) -> None:
        super().__init__({"id": later["id"]}, later.path, {})
        self._later = later
        self._earlier = earlier

    def place(self, key: str) -> str:
        paper = {"tanggal": self._later, "tanggal_terdahulu": self._earlier}.get(key)
        return super().place(key) if paper is None else paper.place("tanggal")

    def __missing__(self, key: str) -> Any:
        if key in _EARLIER:
            return self._earlier[_EARLIER[key]]
        return self._later[key] if key in DATED else None


def in_order(order: Mapping[str, tuple[str, ...]], in_parts: frozenset[str], known: CaseValues) -> tuple[Row, ...]:
    """Papers beside those that they cite or judge: the last of each kind, and of several the first beside the first."""
    rows = []
    for name, cited in order.items():
        later = list_papers(known[name])
        for other in cited if later else ():
            before = list_papers(known[other])
            if len(before) > 1 and known.printed is not None:
                before = before[: known.printed.find_cited(name, len(later), other, len(before))]
            if name in in_parts and other in in_parts:  # a further delivery may still wait for its receipt
                before = before[: len(later)]
            elif len(before) > len(later) and known.printed is not None:
                before = before[: count_cited(known.printed.list_made(), name, other)]
            for at in ((0, -1) if len(later) > 1 else (-1,)) if before else ():
                rows.append(_Pair(later[at], before[at]))
    return tuple(rows)


def list_by_step(known: CaseValues) -> tuple[Row, ...]:
    """Return each paper with a stated date beside the latest of the last step before it that has one."""
    steps = []
    for keys in known.printed.list_steps() if known.printed is not None else ():
        papers = [paper for name, number in keys for paper in _list_copies(known, name)[number - 1 : number]]
        dated = [paper for paper in papers if paper["tanggal"] and not isinstance(paper["tanggal"], PlannedDay)]
        if dated:
            steps.append(dated)
    pairs: list[Row] = []
    for before, after in pairwise(steps):
        latest = max(before, key=lambda paper: paper["tanggal"])
        pairs += (_Pair(paper, latest) for paper in after)
    return tuple(pairs)


def list_recited(titles: Mapping[str, str], known: CaseValues) -> tuple[Row, ...]:
    """Return the past dates that papers give. ``titles``: by `paper.entry` or `paper.table.column`."""
    rows = []
    for name, title in titles.items():
        kind, _, entry = name.partition(".")
        for paper in _list_copies(known, kind):
            for holder, key in _list_cells(paper, entry):
                text = key.removesuffix("_tanggal")
                values = {"judul": paper["judul"], "isian": title, "tanggal": paper["tanggal"]}
                values |= {"tanggal_disebut": holder[key], "teks": None if text == key else holder[text]}
                places = {"tanggal": paper.place("tanggal"), "tanggal_disebut": holder.place(key)}
                rows.append(Row(values, paper.path, {**places, "teks": holder.place(text), "judul": "", "isian": ""}))
    return tuple(rows)


def _list_cells(paper: Row, entry: str) -> Iterator[tuple[Row, str]]:
    table, _, column = entry.rpartition(".")
    if not table:
        yield paper, entry
        return
    for number, row in enumerate(paper["diketik"].get(table) or (), 1):  # composed rows repeat other papers
        yield Row(row, f"{paper.path}.{table}[{number}]"), column


def _list_copies(known: CaseValues, paper: str) -> tuple[Row, ...]:
    """Another name may hide a paper's id."""
    is_paper = paper in known.known and known.known[paper].place == f"isian.{paper}"
    return list_papers(known[paper]) if is_paper else ()


def list_twins(twins: Mapping[str, str], titles: Mapping[str, str], known: CaseValues) -> tuple[Row, ...]:
    """Return each two entries that state one fact, if both have a value. ``titles``: by `paper.entry`."""
    rows = []
    for own, other in twins.items():
        first, second = _say_stated(known, own), _say_stated(known, other)
        if first and second and not (twins.get(other) == own and other < own):
            values = {"judul": titles[own], "nilai": first, "judul_lain": titles[other], "nilai_lain": second}
            places = {"judul": "", "nilai": f"isian.{own}", "judul_lain": "", "nilai_lain": f"isian.{other}"}
            rows.append(Row(values, "", places))
    return tuple(rows)


def _say_stated(known: CaseValues, name: str) -> str:
    value = read_typed(known.case, name) or read_typed(known.typed, name)
    if value is None or isinstance(value, PlannedValue):
        return ""
    return tanggal_panjang(value) if isinstance(value, date) else str(value)
