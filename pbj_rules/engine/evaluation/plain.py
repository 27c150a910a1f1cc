"""Matches the rules of a step in plain Python, without an engine beneath it.

It shares no matching with the durable evaluator, so that a difference between the two is a defect of one of them.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from pbj_rules.engine.evaluation.steps import Agenda, Matcher
from pbj_rules.engine.evaluation.walking import Walker
from pbj_rules.engine.language.python import Collections, Values, compile_condition

__all__ = ["PlainEvaluator"]


class PlainEvaluator(Walker):
    """Walks a case by compiled Python functions."""

    @staticmethod
    def compile_agenda(agenda: Agenda) -> Matcher:
        derivations = [(name, how if callable(how) else compile_condition(how)) for name, how in agenda.derivations]
        conditions = [*enumerate(map(compile_condition, agenda.conditions))]

        def match(given: Values, collections: Collections) -> tuple[Mapping[str, Any], Collection[int]]:
            values, derived, holding = given, {}, []
            for name, derive in derivations:
                derived[name] = derive(values, collections)
                if derived[name] is None:
                    return derived, ()
                values = {**given, **derived}
            for position, holds in conditions:
                if holds(values, collections):
                    holding.append(position)
            return derived, holding

        return match
