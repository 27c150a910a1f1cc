"""Evaluates a package's case, without walking its rules again when only its papers have changed."""

from __future__ import annotations

from functools import lru_cache
from operator import call
from typing import Final

from attrs import evolve

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.fallbacks import trim_case
from pbj_rules.engine.model import Engine
from pbj_rules.engine.result import Result
from pbj_rules.runtime.tracking import Recall

_KEPT: Final = 200  # results


def evaluate_case(engine: Engine, case: Case, recall: Recall = call) -> Result:
    """Return a case's result without the checks, from the cache if only its papers changed."""
    without_papers = trim_case(case, engine.ruling(case).regulation)
    result = recall(_evaluate_once, engine, without_papers)
    if not case.doubts:
        return result
    return evolve(result, peringatan=(*result.peringatan, *case.doubts))


@lru_cache(_KEPT)
def _evaluate_once(engine: Engine, case: Case) -> Result:
    """Return a case's result, and remember it: people fill in many values between two answers."""
    return engine.evaluate(case, perbedaan=True)
