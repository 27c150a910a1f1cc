"""Gives each finding the key that answers it, and the answer that its case holds there."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import Final

from attrs import evolve

from pbj_rules.documents.papers.printed_values import index_place, read_place
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.reasons import name_question
from pbj_rules.engine.result import EVERY_PAPER, UNCERTAIN_TEMPLATE, Pemeriksaan
from pbj_rules.inputs.paper_keys import find_paper, parse_place
from pbj_rules.inputs.places import values_at_places

_SLIP: Final = "salah-ketik"


def attach_answers(findings: Sequence[Pemeriksaan], entered: Case) -> list[Pemeriksaan]:
    """Return the findings with their questions and answers. ``entered``: the case without what nobody typed.

    Findings that say the same are one question, and so are the warnings about one slip.
    """
    slipped_days = list_slipped_days(findings, entered)
    problems = [_identify_problem(finding, slipped_days, entered) for finding in findings]
    alike: dict[tuple[str, str], list[Pemeriksaan]] = defaultdict(list)
    for problem, finding in zip(problems, findings, strict=True):
        alike[problem].append(finding)
    questions = {problem: _name_problem(*problem, group, entered) for problem, group in alike.items()}
    answered = [
        _attach(finding, questions[problem], entered) for problem, finding in zip(problems, findings, strict=True)
    ]
    explained = _collect_explained(answered)
    for position, (kind, place) in enumerate(problems):
        if kind == _SLIP and answered[position].alasan is None and place in explained:
            answered[position] = evolve(answered[position], alasan=explained[place])
    return answered


def list_slipped_days(findings: Iterable[Pemeriksaan], entered: Case) -> dict[str, date]:
    """Return the typed dates that a guard doubts, by place."""
    places = (finding.tempat[0] if finding.slip == EVERY_PAPER else finding.slip for finding in findings)
    typed = {place: read_place(entered, place) for place in places if place}
    return {place: day for place, day in typed.items() if isinstance(day, date)}


def name_slipped_day(place: str, day: date) -> str:
    """Return the key of the one question about a mistyped date. Each later paper may say more about it."""
    return name_question(_SLIP, index_place(place), day)


def _identify_problem(finding: Pemeriksaan, slipped_days: Mapping[str, date], entered: Case) -> tuple[str, str]:
    if finding.tingkat != "periksa":
        return finding.id, finding.pesan
    if finding.id == UNCERTAIN_TEMPLATE:  # one look at the paper answers all doubts about its template
        return finding.id, finding.tempat[0]
    if finding.slip:
        return _SLIP, finding.slip
    # The dates that nobody typed follow a mistyped one, and so does what is odd about them.
    is_about_days = all(find_paper(place, "tanggal") for place in finding.tempat)
    if slipped_days and is_about_days and any(read_place(entered, place) is None for place in finding.tempat):
        return _SLIP, next(iter(slipped_days))
    return finding.id, finding.pesan


def _name_problem(kind: str, subject: str, findings: Sequence[Pemeriksaan], entered: Case) -> str:
    day = read_place(entered, subject) if kind == _SLIP else None
    if isinstance(day, date):
        return name_slipped_day(subject, day)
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
