"""Keeps a new package from resting on an unclear expression. A stored one would open with its value."""

from __future__ import annotations

from pbj_rules.engine.case.model import Case
from pbj_rules.office.case_view import CaseView
from pbj_rules.office.parts import OfficeParts

__all__ = ["refuse_unclear"]


def refuse_unclear(office: OfficeParts, case: Case) -> None:
    """Raise InputError if a case that is about to be pinned needs an unclear expression."""
    if office.pins.has_unclear:
        _ = CaseView(office, case, office.engine.evaluate(case), opens_store=False).result
