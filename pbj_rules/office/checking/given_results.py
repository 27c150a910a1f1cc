"""Whether a result that a caller gives may stand for a case.

Only one by other rules than the office's can: we cannot run those, but their trace says which values they read.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, NamedTuple

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.notices import LAW, Notice
from pbj_rules.engine.evaluation.memory import memory_of
from pbj_rules.engine.evaluation.trace import said
from pbj_rules.engine.model import Engine
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Result


class ChosenResult(NamedTuple):
    """The result that stands, and what its papers' signer should know about the choice."""

    result: Result
    notices: tuple[Notice, ...] = ()


class _Premise(NamedTuple):
    """A name that a rule read, at one visit of a row."""

    row: str
    visit: int
    name: str


def choose_result(given: Result, current: Result, case: Case, engine: Engine) -> ChosenResult:
    """Return the office's ``current`` result, unless other rules gave one from the values that the case has now."""
    if given.versi.aturan == current.versi.aturan:
        return ChosenResult(current)
    stands = _is_foreign(given, current, case, engine) and _fits_case(given, current, case, engine)
    if _list_outcomes(given) == _list_outcomes(current):
        return ChosenResult(given if stands else current)
    if stands:
        text = "kasus ini mengikuti `result` yang diberikan, padahal aturan kantor memutus lain"
        return ChosenResult(given, (Notice("hasil-aturan-lain", text, LAW),))
    text = "`result` yang diberikan tidak sesuai lagi dengan kasus ini, jadi kasus diputus ulang menurut aturan kantor"
    return ChosenResult(current, (Notice("hasil-usang", text, LAW),))


def _list_outcomes(result: Result) -> list[tuple[str, str, Mapping[str, Any]]]:
    return [(decision.id, decision.nilai, decision.hasil) for decision in result.keputusan]


def _is_foreign(given: Result, current: Result, case: Case, engine: Engine) -> bool:
    """Return whether a result is of this case and law, by rules that the office has for no date."""
    if (given.kasus, given.sop, given.regulasi) != (current.kasus, current.sop, current.regulasi):
        return False
    regulation = engine.ruling(case).regulation
    for day in (date.min, *regulation.periode):
        if engine.on(day).regulations.get(regulation.id, regulation).versi == given.versi.aturan:
            return False
    return True


def _fits_case(given: Result, current: Result, case: Case, engine: Engine) -> bool:
    """Return whether the case still has every value that a result read, and no answer that came later."""
    regulation = engine.ruling(case).regulation
    if _has_changed_value(given, current, case, regulation) or _has_lost_setting(given, case):
        return False
    return not _has_later_answer(given, current, case)


def _has_changed_value(given: Result, current: Result, case: Case, regulation: Regulation) -> bool:
    current_premises = _collect_premises(current)
    constants = said(memory_of(case, regulation).constants)  # with the package's fallbacks, such as `paket.nilai`
    derived = {name for step in given.jejak if step.jenis == "turunan" for name in step.kesimpulan}
    awaited = {(question.baris, question.fakta) for question in current.menunggu}
    for premise, value in _collect_premises(given).items():
        name = premise.name
        if name in case.parameter or name.startswith("paket."):
            stated = [constants.get(name)]
        elif name in regulation.parameter or name.startswith("keputusan."):
            continue  # these come from the rules
        elif premise in current_premises:
            stated = [current_premises[premise]]
        elif name in case.fakta:
            stated = [said({name: answer})[name] for answer in case.fakta[name]]
        elif name in regulation.fakta and name not in derived and (value or (premise.row, name) in awaited):
            return True  # its answer was removed
        else:
            continue
        if value not in stated:
            return True
    return False


def _has_lost_setting(given: Result, case: Case) -> bool:
    """Return whether a decision fell by a parameter that the case set then, and sets no longer."""
    for decision in given.keputusan:
        is_set_by_case = decision.sumber is not None and decision.sumber.regulasi == "kasus"
        if is_set_by_case and case.parameter.keys().isdisjoint(decision.parameter):
            return True
    return False


def _has_later_answer(given: Result, current: Result, case: Case) -> bool:
    """Return whether the case answers what a result waited for, or what it went past unanswered."""
    given_premises = _collect_premises(given)
    read = {premise.name for premise in given_premises}
    awaited = {(question.baris, question.fakta) for question in given.menunggu}
    for row, visit, name in _collect_premises(current).keys() - given_premises.keys():
        if (row, name) in awaited and visit >= given.jalur.count(row):
            return True
        was_left_over = any(f"`{name}`" in warning for warning in given.peringatan)
        if name in case.fakta and name not in read and row in given.jalur and not was_left_over:
            return True
    return False


def _collect_premises(result: Result) -> dict[_Premise, Any]:
    premises = {}
    for step in result.jejak:
        for name, value in step.premis.items():
            premises[_Premise(step.baris, step.kunjungan, name)] = value
    return premises
