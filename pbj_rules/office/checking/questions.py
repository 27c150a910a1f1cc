"""Gives each finding the key that answers it, and the answer that its case holds there."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import Final

from attrs import evolve

from pbj_rules.documents.papers.printed_values import index_place, read_place
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.reasons import name_question
from pbj_rules.engine.result import Pemeriksaan
from pbj_rules.inputs.paper_keys import parse_place
from pbj_rules.inputs.places import values_at_places

_SLIP: Final = "salah-ketik"


def attach_answers(findings: Sequence[Pemeriksaan], entered: Case) -> list[Pemeriksaan]:
    """Return the findings with their questions and answers. ``entered``: the case without what nobody typed.

    Findings that say the same are one question, and so are the warnings about one slip.
    """
    problems: dict[tuple[str, str], list[Pemeriksaan]] = defaultdict(list)
    for finding in findings:
        problems[_identify_problem(finding)].append(finding)
    questions = {problem: _name_problem(*problem, alike, entered) for problem, alike in problems.items()}
    answered = [_attach(finding, questions[_identify_problem(finding)], entered) for finding in findings]
    explained = _collect_explained(answered)
    for position, finding in enumerate(answered):
        if finding.tingkat == "periksa" and finding.alasan is None and finding.slip in explained:
            answered[position] = evolve(finding, alasan=explained[finding.slip])
    return answered


def _identify_problem(finding: Pemeriksaan) -> tuple[str, str]:
    if finding.slip and finding.tingkat == "periksa":
        return _SLIP, finding.slip
    return finding.id, finding.pesan


def _name_problem(kind: str, subject: str, findings: Sequence[Pemeriksaan], entered: Case) -> str:
    day = read_place(entered, subject) if kind == _SLIP else None
    if isinstance(day, date):  # each later paper may say more about it
        return name_question(kind, index_place(subject), day)
    messages = {finding.pesan for finding in findings}
    values = {value for finding in findings for place in finding.tempat for value in _list_typed(entered, place)}
    return name_question(kind, *sorted(messages), *sorted(values))


def _list_typed(entered: Case, place: str) -> Iterator[str]:
    """Yield what was typed at a place, without the dates, which messages quote and issuing writes.

    A whole paper or party yields nothing, or filling in its blanks would ask the question again.
    """
    typed = read_place(entered, place)
    parsed = parse_place(place)
    if isinstance(typed, Mapping | list | tuple) and not (parsed and parsed.entry):
        return
    for inner, value in values_at_places(typed, index_place(place)):
        if isinstance(value, int | Decimal):
            yield f"{inner}={Decimal(value).normalize():f}"
        elif isinstance(value, str):
            yield f"{inner}={value}"


def _attach(finding: Pemeriksaan, question: str, entered: Case) -> Pemeriksaan:
    can_be_answered = not finding.is_certain and (finding.tingkat == "periksa" or finding.takes_reason)
    answer = entered.find_reason(question) if can_be_answered else None
    return evolve(finding, question=question, alasan=finding.alasan or answer)


def _collect_explained(findings: Sequence[Pemeriksaan]) -> dict[str, str]:
    """Return the reasons of errors by their places. Such an error has asked about a slip there already."""
    explained: dict[str, str] = {}
    for finding in findings:
        if finding.tingkat == "salah" and finding.alasan is not None:
            explained |= dict.fromkeys(finding.conflicting, finding.alasan)
    return explained
