"""Finds the issued papers that a new paper with an earlier date would have changed."""

from __future__ import annotations

from collections import Counter
from datetime import date, timedelta

from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.binding.issued import describe_issued
from pbj_rules.office.binding.model import Binding
from pbj_rules.office.binding.trials import Trials


def list_overtaken(binding: Binding, paper: PaperKey, day: date) -> list[str]:
    """Name the issued papers that print a value which this paper, dated before them, changes.

    Each is rendered twice: with the new paper at its date, and with it dated after them all.
    """
    kinds = binding.prepared.office.templates.definitions.papers.not_before.get(paper[0], ())
    later = [one for key, one in binding.in_force.items() if key[0] in kinds and one.letter.day > day]
    if not later:
        return []
    place = f"{paper.place}.tanggal"
    afterwards = max(one.letter.day for one in later) + timedelta(days=1)
    trials = Trials(binding.prepared)
    overtaken = []
    for issued in later:
        without = trials.render(issued.letter, {**binding.differences.dates, place: afterwards})
        with_it = trials.render(issued.letter, {**binding.differences.dates, place: day})
        if _loses_value(without.values, with_it.values):
            overtaken.append(describe_issued(issued))
    return overtaken


def _loses_value(old: Counter[str], new: Counter[str]) -> bool:
    """A list of cited papers that only grows has lost nothing."""
    gained = new - old
    return any(not any(one.startswith(f"{lost}; ") for one in gained) for lost in old - new)
