"""Ties a stored package's plain reasons and its screening to the values that they were given for."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from attrs import evolve

from pbj_rules.app.packages.package import Package
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.reasons import is_tied
from pbj_rules.engine.evaluation.blacklist_excerpt import derived_facts
from pbj_rules.engine.sanctions.identity import compare_identities, identify
from pbj_rules.engine.sanctions.screening import screen_applicant
from pbj_rules.engine.sanctions.vocabulary import get_denial_key
from pbj_rules.errors import Refusal


def list_standing_reasons(earlier: Mapping[str, str], case: Case) -> list[str]:
    """Return the checks whose reasons a changed case keeps, and which are tied to no values."""
    standing = [key for key, text in earlier.items() if case.alasan.get(key) == text]
    return [key for key in standing if not is_tied(key) and key != get_denial_key()]


def drop_lapsed_reasons(before: Package, case: Case) -> tuple[Case, list[str]]:
    """Return a changed case without the reasons whose checks now find something else, and a sentence for each.

    Such a reason stays the answer to the findings that did not change.
    """
    reasons, sentences = dict(case.alasan), []
    with Refusal():  # saving refuses a case that cannot be checked
        after = Package(evolve(before.stored, file=case.to_dict()), before.home, case)
        for check in list_standing_reasons(before.typed.alasan, case):
            old, new = _list_questions(before, check), _list_questions(after, check)
            if new - old:
                reason = reasons.pop(check)
                reasons |= dict.fromkeys(sorted(new & old), reason)
                sentences.append(f"Alasan untuk `{check}` tidak berlaku bagi nilai yang baru; tulis lagi bila perlu.")
    return (evolve(case, alasan=reasons) if sentences else case), sentences


def drop_lapsed_screening(before: Package, case: Case, written: Collection[str]) -> tuple[Case, list[str]]:
    """Return a changed case without the blacklist's answer about its former applicant, and a sentence if it had one.

    ``written``: the places that the change sent.
    """
    old = before.typed
    facts = [fact for fact in derived_facts(before.regulation, case.sop) if fact in old.fakta]
    standing = [fact for fact in facts if case.fakta.get(fact) == old.fakta[fact] and f"fakta.{fact}" not in written]
    if not standing or not _is_other_applicant(old, case):
        return case, []
    answers = {fact: answer for fact, answer in case.fakta.items() if fact not in standing}
    reasons = {key: text for key, text in case.alasan.items() if key != get_denial_key()}
    sentence = "Jawaban tentang daftar hitam mengenai pemohon yang sebelumnya, jadi dihapus; periksa lagi."
    return before.office.engine.read(evolve(case, fakta=answers, alasan=reasons).to_dict()), [sentence]


def _is_other_applicant(old: Case, new: Case) -> bool:
    """A mended spelling is the same firm, unless it meets another entry of the list."""
    if not old.penyedia or not new.penyedia:
        return False
    before, after = identify(old.penyedia[0]), identify(new.penyedia[0])
    if before == after:
        return False
    known = {match.code for match in screen_applicant(old)}
    has_new_match = any(match.code not in known for match in screen_applicant(new))
    return has_new_match or compare_identities(before, after) is None


def _list_questions(package: Package, check: str) -> set[str]:
    views = (package.bound, package.corrected) if package.binding.pending else (package.bound,)
    return {finding.question for view in views for finding in view.findings if finding.id == check}
