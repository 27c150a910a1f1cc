"""Finds the outcomes of a decision that its papers do not tell apart."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import combinations

from tests.documents.papers.outcomes.showing import Shown


def find_alike_outcomes(shown: Sequence[Shown]) -> Iterator[str]:
    """Yield each two outcomes whose papers all read the same, unless neither needs a paper."""
    for one, other in _pair_values(shown):
        if one.outcome.reason and other.outcome.reason:
            continue
        if one.readings == other.readings:
            yield f"{one} reads like {other.outcome}"


def find_alike_papers(shown: Sequence[Shown]) -> Iterator[str]:
    """Yield each paper that has two outcomes in its own ``premis`` and reads the same under both."""
    for one, other in _pair_values(shown):
        for paper, reading in one.readings.items():
            is_premise = one.outcome.is_premise_of(paper) and other.outcome.is_premise_of(paper)
            if is_premise and reading == other.readings.get(paper):
                yield f"{paper}: {one} reads like {other.outcome}"


def _pair_values(shown: Sequence[Shown]) -> Iterator[tuple[Shown, Shown]]:
    for one, other in combinations(shown, 2):
        if one.outcome.value != other.outcome.value:
            yield one, other
