"""The dates that rules count from the day of a decision. They are as provisional as the date of its paper."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from datetime import date
from typing import NamedTuple

from attrs import evolve

from pbj_rules.documents.papers.production import Production
from pbj_rules.engine.case.model import Case, PlannedDay
from pbj_rules.engine.evaluation.calculated import list_following_days
from pbj_rules.engine.evaluation.decision_days import collect_dated_decisions, list_paper_dates
from pbj_rules.engine.language.check_saying import say_calculation
from pbj_rules.engine.language.statements import Calculation
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Keputusan
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.values.provisional import ProvisionalDay


class _Counted(NamedTuple):
    """What a decision counts from the date of a ``paper``. ``days``: by names such as ``hasil.batas``."""

    decision: Keputusan
    paper: PaperKey
    days: dict[str, Calculation]


def record_counting(paper: Production, case: Case, regulation: Regulation) -> dict[str, str]:
    """Return, as `ReviewedText` records them, each day from which a paper's decisions count, and how they count."""
    recorded = {}
    for counted in _list_counted(paper, regulation):
        dates = list_paper_dates(case, counted.paper.id)
        day = dates[counted.paper.number - 1] if counted.paper.number <= len(dates) else None
        is_open = day is None or isinstance(day, PlannedDay)
        recorded[f"{counted.paper.place}.tanggal"] = f"[{day or ''}]" if is_open else str(day)
        terms = {**counted.decision.parameter, **counted.decision.fakta}
        for name in ("fakta.tanggal", *counted.days):
            terms.pop(name.removeprefix("fakta."), None)
        for name, calculation in counted.days.items():
            if not calculation.lists:
                recorded[name] = say_calculation(calculation.tree, terms)
    return recorded


def mark_counted(
    paper: Production, open_places: Collection[str], recorded: Collection[str], regulation: Regulation
) -> Production:
    """Return a paper in whose conclusions the dates are provisional that follow from an open day.

    A date whose counting was not ``recorded``, as when it reads a list, counts as words.
    """
    groups = {"fakta": dict(paper.conclusions.facts), "hasil": dict(paper.conclusions.outcomes)}
    for counted in _list_counted(paper, regulation):
        if f"{counted.paper.place}.tanggal" not in open_places:
            continue
        names = [name for name in counted.days if name in recorded]
        for name in ("fakta.tanggal", *names):
            group, _, value = name.partition(".")
            if isinstance(day := groups[group].get(value), date):
                groups[group][value] = ProvisionalDay.fromordinal(day.toordinal())
    return evolve(paper, conclusions=evolve(paper.conclusions, facts=groups["fakta"], outcomes=groups["hasil"]))


def _list_counted(paper: Production, regulation: Regulation) -> Iterator[_Counted]:
    for name, rule in collect_dated_decisions(regulation).items():
        decision = paper.conclusions.standing.get(name)
        if decision is None:
            continue
        number = paper.number if paper.id == rule.naskah else paper.earlier.get(rule.naskah, 1)
        if days := list_following_days(decision, regulation):
            yield _Counted(decision, PaperKey(rule.naskah, number), days)
