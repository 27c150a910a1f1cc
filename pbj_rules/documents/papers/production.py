"""Which entries of a result become files, which are copies, and what the rules had concluded when each was made."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from functools import lru_cache
from math import inf
from operator import call, itemgetter
from typing import Any, Final

from attrs import define, field, frozen

from pbj_rules.documents.fields.declared import Fields
from pbj_rules.documents.fields.single_sheet import is_single_sheet
from pbj_rules.engine.regulation.citations import Setting
from pbj_rules.engine.result import Keputusan, Result
from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs.shapes import nearest
from pbj_rules.runtime.tracking import Recall

__all__ = ["Conclusions", "Production", "chosen", "productions"]

_KEPT: Final = 50  # cases


@define
class Conclusions:
    """What stood when a paper was made: decisions by id, the latest one counts, and what they rest on.

    ``standing``: the decisions themselves; ``decisions``: their values.
    """

    standing: dict[str, Keputusan] = field(factory=dict)
    decisions: dict[str, str] = field(factory=dict)
    facts: dict[str, Any] = field(factory=dict)
    parameters: dict[str, Any] = field(factory=dict)
    outcomes: dict[str, Any] = field(factory=dict)

    def add(self, decision: Keputusan) -> None:
        self.standing[decision.id] = decision
        self.decisions[decision.id] = decision.nilai
        self.facts |= {name: _day_or_itself(value) for name, value in decision.fakta.items()}
        self.parameters |= decision.parameter
        self.outcomes |= {name: _day_or_itself(value) for name, value in decision.hasil.items()}

    def cite_setting(self, parameter: str) -> str:
        """Return the basis and start date of the office's setting under which a parameter was read, if it has any."""
        bare = Setting("parameter", parameter).sumber
        readers = (one for name, one in self.standing.items() if not self.cite_condition(name))
        sources = (one.sumber for one in readers if parameter in one.parameter and one.sumber)
        return next((one.pasal for one in sources if one.regulasi == "kantor" and one.pasal != bare), "")

    def cite_condition(self, decision: str) -> str:
        """Return the basis of the office's own condition by which a decision fell, if it did.

        A template knows neither the comparison nor the threshold of such a condition.
        """
        one = self.standing.get(decision)
        if one is None or one.sumber is None:
            return ""
        return one.sumber.pasal if (one.sumber.regulasi, one.sumber.pengecualian) == ("kantor", one.aturan) else ""


@frozen
class Production:
    """A paper to be rendered. ``number``: the how-manieth of its kind in this case, from 1.

    ``index``: its entry in the result, None for a paper that no row produces. ``earlier``: how many papers
    of each kind were made before it. ``copies``: the indexes of the entries that are the same sheet.
    ``before``: the productions made earlier, for lists of enclosures.
    """

    index: int | None
    id: str
    title: str
    number: int
    earlier: Mapping[str, int]
    copies: tuple[int, ...]
    before: tuple[Production, ...] = field(repr=False)  # each would repeat all before it
    conclusions: Conclusions


def productions(
    result: Result,
    fields: Fields,
    templates: frozenset[str],
    isian: Mapping[str, Any] | None = None,
    recall: Recall = call,
) -> tuple[Production, ...]:
    """The papers to render, in the order of the case; then those that only its ``isian`` asks for."""
    # A case that was read has every key of the shape; those that it did not write are None.
    typed = {paper: value for paper, value in (isian or {}).items() if value is not None and paper in templates}
    counts = {paper: len(value) if isinstance(value, list) else 1 for paper, value in typed.items()}
    single = frozenset(paper for paper, value in typed.items() if is_single_sheet(value))
    return recall(_produced, result, fields, templates, frozenset(counts.items()), single)


@lru_cache(_KEPT)
def _produced(
    result: Result, fields: Fields, templates: frozenset[str], typed: frozenset[tuple[str, int]], single: frozenset[str]
) -> tuple[Production, ...]:
    """Remembered, as what a paper says makes no other. ``typed``: how many papers of each kind the case types."""
    asked = dict(typed)
    made: list[Production] = []
    counts: dict[str, int] = {}
    copies = _copies(result)
    walk = _Walk(result)
    for index, entry in enumerate(result.dokumen):
        if entry.id not in templates or entry.id not in fields.papers:
            continue
        most = min(_most(entry.id, fields, asked), 1 if entry.id in single else inf)
        if counts.get(entry.id, 0) >= most:
            continue
        if entry.salinan_dari is not None and _source_is_in(result, entry.salinan_dari):
            continue
        conclusions = walk.conclusions(walk.position(entry.baris, entry.kunjungan))
        for name, other in fields.papers[entry.id].equivalents.items():
            if other in conclusions.standing:
                conclusions.standing[name] = conclusions.standing[other]
                conclusions.decisions[name] = conclusions.decisions[other]
        # A paper that states a decision cannot be written where this case has not taken it.
        if not fields.papers[entry.id].is_decided(conclusions.decisions):
            continue
        earlier = dict(counts)
        counts[entry.id] = counts.get(entry.id, 0) + 1
        number = counts[entry.id]
        same = tuple(copy for copy, source in copies.items() if source == index)
        if number == most:  # the rows after this one pass on the same sheet
            later = enumerate(result.dokumen[index + 1 :], index + 1)
            same += tuple(at for at, other in later if other.id == entry.id and other.salinan_dari is None)
        made.append(Production(index, entry.id, entry.judul, number, earlier, same, tuple(made), conclusions))
    if result.jalur:
        made += _extras(fields, asked, made, walk.conclusions(len(result.jalur)))
    return tuple(made)


def _most(paper: str, fields: Fields, asked: Mapping[str, int]) -> float:
    """How many papers of a kind rows make at most: none where another takes its place, or none is asked for."""
    if fields.standing_for(paper, asked) != paper:
        return 0
    return inf if fields.papers[paper].extra is None else asked.get(paper, 0)


def chosen(made: Sequence[Production], only: Iterable[str] | None, case: str) -> frozenset[tuple[str, int]]:
    """Id and number of the papers that ``only`` names: ``ID`` is all of that id, ``ID.2`` the second; None is all.

    Raises InputError for each name that is no paper of this case.
    """
    every = frozenset((one.id, one.number) for one in made)
    if only is None:
        return every
    only = [only] if isinstance(only, str) else only
    names = [one.id if (one.id, 2) not in every else f"{one.id}.{one.number}" for one in made]
    wanted = {name: {one for one in every if name in (one[0], f"{one[0]}.{one[1]}")} for name in only}
    expected = f"salah satu dari {', '.join(names)}" if names else "tidak satu pun: kasus ini belum menghasilkan naskah"
    if problems := [
        Problem(
            f"kasus `{case}` tidak menghasilkan naskah `{name}`",
            expected=expected,
            remedy=nearest(name, names),
            kode="naskah-tidak-dihasilkan",
        )
        for name, found in wanted.items()
        if not found
    ]:
        raise InputError(problems)
    return frozenset().union(*wanted.values())


class _Walk:
    """Where in a case's path each row and decision stands."""

    def __init__(self, result: Result) -> None:
        self.visits: dict[str, list[int]] = {}
        for at, row in enumerate(result.jalur):
            self.visits.setdefault(row, []).append(at)
        rounds: dict[tuple[str, str], int] = {}
        self.decided: list[tuple[int, Keputusan]] = []
        for decision in result.keputusan:
            key = (decision.baris, decision.id)
            rounds[key] = rounds.get(key, 0) + 1
            self.decided.append((self.position(decision.baris, rounds[key]), decision))
        # A row that waited for the conditions of its papers lists their facts as it goes on.
        onward = (step for step in result.jejak if step.premis and step.jenis in ("lanjut", "akhir"))
        self.gates = [(self.position(step.baris, step.kunjungan), step.premis) for step in onward]

    def position(self, row: str, visit: int) -> int:
        """Where the ``visit``-th visit of a row stands in the path; the latest, where there are not so many."""
        visits = self.visits.get(row, [-1])
        return visits[min(visit, len(visits)) - 1]

    def conclusions(self, here: int) -> Conclusions:
        """What had been concluded there: a paper of the first round of a loop must not cite a later round."""
        made = Conclusions()
        for at, one in sorted((*self.decided, *self.gates), key=itemgetter(0)):
            if at <= here and isinstance(one, Keputusan):
                made.add(one)
            elif at <= here and isinstance(one, Mapping):
                made.facts |= {name: _day_or_itself(value) for name, value in one.items()}
        return made


def _day_or_itself(value: Any) -> Any:
    """A result says days as ISO text; papers write them out, so here they are days again."""
    if isinstance(value, str) and re.fullmatch(r"[0-9]{4}-[0-9]{2}-[0-9]{2}", value):
        return date.fromisoformat(value)
    return value


def _extras(
    fields: Fields, asked: Mapping[str, int], made: Sequence[Production], conclusions: Conclusions
) -> Iterator[Production]:
    """The papers that no row names, in the order of the fields; several entries are several papers."""
    before = tuple(made)
    earlier = {one.id: one.number for one in before}
    for paper in fields.papers.values():
        if paper.extra is None or paper.id not in asked or paper.id in fields.shared:
            continue  # what several papers share asks for none
        if not paper.is_decided(conclusions.decisions):
            continue
        for number in range(earlier.get(paper.id, 0) + 1, asked[paper.id] + 1):
            production = Production(None, paper.id, paper.extra.title, number, dict(earlier), (), before, conclusions)
            yield production
            before = (*before, production)
            earlier[paper.id] = number


def _source_is_in(result: Result, row: str) -> bool:
    """Whether the SOP that makes the sheet was walked: then its own row makes it, or it is not made."""
    sop = row.partition("/")[0]
    return any(visited.partition("/")[0] == sop for visited in result.jalur)


def _copies(result: Result) -> dict[int, int]:
    """For each copy, the entry whose sheet it is: the latest one of its source's row, else the next."""
    found = {}
    for index, entry in enumerate(result.dokumen):
        if entry.salinan_dari is None:
            continue
        sources = [
            number
            for number, other in enumerate(result.dokumen)
            if other.id == entry.id and other.baris == entry.salinan_dari
        ]
        before = [number for number in sources if number < index]
        if sources:
            found[index] = before[-1] if before else sources[-1]
    return found
