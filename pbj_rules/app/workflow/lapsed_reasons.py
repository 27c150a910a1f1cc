"""Ties a stored package's plain reasons to the values that they were given for."""

from __future__ import annotations

from attrs import evolve

from pbj_rules.app.packages.package import Package
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.reasons import is_tied
from pbj_rules.engine.sanctions.vocabulary import get_denial_key
from pbj_rules.errors import Refusal


def drop_lapsed_reasons(before: Package, case: Case) -> tuple[Case, list[str]]:
    """Return a changed case without the reasons whose checks now find something else, and a sentence for each.

    Such a reason stays the answer to the findings that did not change.
    """
    standing = [key for key, text in before.typed.alasan.items() if case.alasan.get(key) == text]
    checks = [key for key in standing if not is_tied(key) and key != get_denial_key()]
    if not checks:
        return case, []
    reasons, sentences = dict(case.alasan), []
    with Refusal():  # saving refuses a case that cannot be checked
        after = Package(evolve(before.stored, file=case.to_dict()), before.home, case)
        for check in checks:
            old, new = _list_questions(before, check), _list_questions(after, check)
            if new - old:
                reason = reasons.pop(check)
                reasons |= dict.fromkeys(sorted(new & old), reason)
                sentences.append(f"Alasan untuk `{check}` tidak berlaku bagi nilai yang baru; tulis lagi bila perlu.")
    return (evolve(case, alasan=reasons) if sentences else case), sentences


def _list_questions(package: Package, check: str) -> set[str]:
    views = (package.bound, package.corrected) if package.binding.pending else (package.bound,)
    return {finding.question for view in views for finding in view.findings if finding.id == check}
