"""Questions that are asked together, and answered one by one. ``serentak`` in definisi.yaml says which."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from pbj_rules.app.packages.issuers import find_answerers
from pbj_rules.app.packages.package import Package
from pbj_rules.app.permissions.access import Access
from pbj_rules.app.permissions.loading import load_visible
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.changes import save_change
from pbj_rules.app.workflow.methods import is_small_purchase
from pbj_rules.app.workflow.questioning import Asked, describe_question, parse_answer
from pbj_rules.documents.fields.definitions import Sitting
from pbj_rules.engine.evaluation.question import Question

__all__ = ["describe_dropped", "get_sittings", "list_sitting_questions", "save_answers"]


def get_sittings(package: Package) -> tuple[Sitting, ...]:
    """Return the sittings of a package's method; none if its questions come one at a time."""
    definitions, case = package.office.templates.definitions, package.typed
    method = case.paket.get("metode") or definitions.find_running_method(case)
    sittings = definitions.sittings.get(method or "", ())
    return () if sittings and is_small_purchase(package) else sittings


def list_sitting_questions(access: Access, package: Package) -> dict[str, list[Asked]]:
    """Return the waiting question and those that usually follow it, by the title of their sitting.

    The list ends before another official's question. It is empty if the waiting question would stand alone.
    """
    sittings: dict[str, list[Asked]] = {}
    engine, case = package.office.engine, package.case
    question = next(iter(package.questions), None)
    listed = set()
    while question is not None and question.fakta not in listed:
        sitting = _find_sitting(package, question.fakta)
        if sitting is None or not _is_own_question(access, package, question):
            break
        asked = describe_question(package, case, question)
        usual = [option.value for option in asked.options if option.text == sitting.usual[question.fakta]]
        if question.tipe == "daftar-pilihan" or not usual:  # an office's rules may ask it in another way
            break
        sittings.setdefault(sitting.title, []).append(asked)
        listed.add(question.fakta)
        case = engine.answer(case, question.fakta, usual[0])
        question = next(iter(engine.questions(case)), None)
    return sittings if len(listed) > 1 else {}


def save_answers(
    session: Session, package: Package, who: str, fact: str, value: Any, following: Mapping[str, str]
) -> tuple[Package, list[str]]:
    """Store an answer, then each of the ``following`` ones whose question comes next. An error stores none.

    Return the package, and the facts of the answers that were not stored. Raises InputError and StaleError.
    """
    unused = dict(following)
    with session.edit(package.id, who, package.revision) as (access, current):
        first_sitting = _find_sitting(current, fact)
        while True:
            case = current.office.engine.answer(current.file, fact, value)
            shown = save_change(access, current, session.now(), case)
            if not unused:
                break
            current = Package(load_visible(access, package.id), access.office)
            question = next(iter(current.questions), None)
            if question is None or question.fakta not in unused:
                break
            fact = question.fakta
            value = parse_answer(question, [unused[fact]], session.now().date())
            sitting = _find_sitting(current, fact)
            # Such an answer starts a detour, whose papers must not share a form with those that it follows.
            if sitting is not None and sitting is not first_sitting and unused[fact] != sitting.usual[fact]:
                break
            del unused[fact]
    return shown, list(unused)


def describe_dropped(package: Package, facts: str) -> list[str]:
    """Return a sentence for each answer that was not stored. ``facts``: their names, joined by commas."""
    sentences = []
    for name in dict.fromkeys(facts.split(",")):
        fact = package.regulation.fakta.get(name)
        if fact is not None:
            sentences.append(
                f"Jawaban atas “{fact.pertanyaan}” tidak disimpan, karena langkahnya belum tercapai. "
                "Bila tercapai, itu ditanyakan lagi."
            )
    return sentences


def _find_sitting(package: Package, fact: str) -> Sitting | None:
    return next((sitting for sitting in get_sittings(package) if fact in sitting.usual), None)


def _is_own_question(access: Access, package: Package, question: Question) -> bool:
    row = package.regulation.row(question.baris)
    return access.holds_any(package, find_answerers(access.policy, row, question.fakta))
