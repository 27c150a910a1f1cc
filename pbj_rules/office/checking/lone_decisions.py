"""Takes one decision of a case on trial, for a warning that depends on how it would fall."""

from __future__ import annotations

from typing import TYPE_CHECKING

from pbj_rules.errors import PbjError

if TYPE_CHECKING:
    from pbj_rules.engine.case.model import Case
    from pbj_rules.engine.model import Engine
    from pbj_rules.engine.result import Keputusan


def try_decision(engine: Engine, name: str, case: Case) -> Keputusan | None:
    """Return what `Engine.decide` gives for a case. None if it refuses, as for a missing value or a bypassed step."""
    try:
        answer, _ = engine.decide_at(name, case, is_inside=False)
    except PbjError:
        return None
    return answer.taken
