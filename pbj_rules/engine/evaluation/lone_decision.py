"""One decision, taken for a case that stands at its row. The rows before it need no answers."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from datetime import date
from typing import Final, NamedTuple

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.notices import DOUBTFUL_MATCH, Peringatan
from pbj_rules.engine.evaluation.assembling import describe_decision, list_decision_warnings
from pbj_rules.engine.evaluation.bypassing import GivenWay, count_visits
from pbj_rules.engine.evaluation.decision_days import list_screening_notices, view_screening
from pbj_rules.engine.evaluation.memory import Memory, memory_of
from pbj_rules.engine.evaluation.program import Program
from pbj_rules.engine.evaluation.routing import find_diversion
from pbj_rules.engine.evaluation.steps import Outcome
from pbj_rules.engine.evaluation.trace import PARTS_KEPT, Firing
from pbj_rules.engine.evaluation.walking import Walker
from pbj_rules.engine.language.tree import Source, Symbol, symbols_of
from pbj_rules.engine.regulation.decisions import CASE_FACTS, Decision
from pbj_rules.engine.regulation.in_force import IN_FORCE
from pbj_rules.engine.regulation.library import Library, in_force
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.engine.result import Keputusan
from pbj_rules.engine.sanctions.notices import describe_sanctions, list_further_matches, list_unscreened
from pbj_rules.errors import EvaluationError, InputError, Problem
from pbj_rules.inputs.shapes import nearest, shown
from pbj_rules.runtime.rule_caches import cache_with_rules

__all__ = [
    "LoneDecision", "check_way", "find_sop", "list_read_facts", "refuse_missing", "refuse_unknown", "take_decision",
]  # fmt: skip

_Compiler = Callable[[Regulation, str], Program]
_BYPASSED: Final = "keputusan-terlewati"


class LoneDecision(NamedTuple):
    """What comes of a decision. ``taken`` is None while it waits for the facts in ``missing``.

    ``decided``: the decisions whose outcomes it read, and last itself, each with the number of its visit.
    ``problems``: the given values that forbid this answer. ``reasons``: why a missing fact cannot be calculated.
    """

    taken: Keputusan | None
    missing: list[Symbol]
    notices: list[Peringatan]
    decided: list[tuple[Keputusan, int]]
    problems: list[Problem]
    memory: Memory
    reasons: Mapping[str, str]


class _Need(NamedTuple):
    """A decision that must be taken. ``lookups``: those of its ``answers`` that the blacklist can give."""

    row: Row
    decision: Decision
    answers: tuple[str, ...]
    lookups: tuple[str, ...]


def find_sop(name: str, chosen: Regulation, regulations: Mapping[str, Regulation], day: date) -> str:
    """Return the SOP that takes a decision: in the chosen regulation, else in the national law that lies over it.

    Raises:
        InputError: No law has the decision.
    """
    rows = chosen.decision_rows
    laws = in_force(regulations, day)
    if name not in rows and chosen.id == laws.base:
        rows = regulations[laws.top].decision_rows
    if name in rows:
        return rows[name].partition("/")[0]
    if chosen.id in laws and any(name in regulations[law].decision_rows for law in laws):
        return next(iter(chosen.sop))  # a transitional article may keep the case under that law
    raise refuse_unknown(name, chosen, regulations, day)


def take_decision(
    name: str, case: Case, regulation: Regulation, walker: Walker, compile_sop: _Compiler
) -> LoneDecision:
    """Take a decision of a regulation, and before it those whose outcomes it reads.

    Raises:
        EvaluationError: The rules give no answer to facts that are there, or two.
    """
    memory = memory_of(case, regulation)
    outcomes: dict[str, str] = {}
    decided: list[tuple[Keputusan, int]] = []
    notices: list[Peringatan] = []
    missing: list[Symbol] = []
    problems: list[Problem] = []
    reasons: dict[str, str] = {}
    taken = None
    for row, decision, answers, lookups in _list_needs(name, regulation):
        program = compile_sop(regulation, row.sop)
        visit = count_visits(decision, answers, case, memory)  # the latest is meant, as in `Result.get_decision`
        outcome = walker.take_step(program, memory, program.stage_of[decision], visit, outcomes)
        if lookups:
            notices += list_screening_notices(case, regulation, (row.id,) * visit)
        unknown = _list_unknown(outcome, memory, visit)
        if unknown or outcome.branch is None:
            missing += unknown + _list_further(unknown, decision, regulation, memory, visit)
            reasons |= outcome.reasons
            taken = None
            if missing:
                continue
            raise EvaluationError(f"tidak ada cabang yang berlaku di baris {row.id}: lengkapi kondisi cabang-cabangnya")
        taken = describe_decision(case, regulation, memory, outcome.leg[-1])
        outcomes[decision.id] = taken.nilai
        decided.append((taken, visit))
        warnings = list_decision_warnings(case, regulation, memory, outcome.leg, taken)
        if lookups:
            screened = view_screening(case, regulation, (row.id,) * visit)
            if any(taken.fakta.get(lookup) for lookup in lookups):
                warnings += describe_sanctions(screened)
            else:
                problems += list_further_matches(screened)
            warnings += list_unscreened(screened)
        for text in warnings:
            notices.append(Peringatan("", text))
    return LoneDecision(taken, missing, notices, decided, problems, memory, reasons)


@cache_with_rules(PARTS_KEPT)
def _list_needs(name: str, regulation: Regulation) -> tuple[_Need, ...]:
    """Return the decisions whose outcomes a decision reads, each after those that it reads, and last itself."""
    needs = []
    for row, decision in _list_needed(name, regulation, set()):
        answers = tuple(answer.name for answer in regulation.list_answers(decision))
        lookups = tuple(answer for answer in answers if regulation.fakta[answer].lookups)
        needs.append(_Need(row, decision, answers, lookups))
    return tuple(needs)


def _list_needed(name: str, regulation: Regulation, seen: set[str]) -> Iterator[tuple[Row, Decision]]:
    seen.add(name)
    row = regulation.row(regulation.decision_rows[name])
    decision = next(decision for decision in row.keputusan if decision.id == name)
    trees = (tree for branch in decision.cabang for tree in (branch.jika, *branch.hasil.values()))
    for symbol in regulation.with_inputs(symbol for tree in trees for symbol in symbols_of(tree)):
        earlier = symbol.name.removeprefix("keputusan.")
        if symbol.source is Source.DECISION and earlier not in seen:
            yield from _list_needed(earlier, regulation, seen)
    yield row, decision


def list_read_facts(name: str, regulation: Regulation) -> list[str]:
    """Return the facts that a decision reads, also through derived facts and earlier decisions."""
    symbols = [symbol for need in _list_needs(name, regulation) for symbol in need.decision.fakta]
    return [symbol.name for symbol in regulation.with_inputs(symbols) if symbol.source in CASE_FACTS]


def _list_unknown(outcome: Outcome, memory: Memory, visit: int) -> list[Symbol]:
    """Return the facts that a decision waits for.

    A whole case may pass an unrecorded branch because nobody answered. Here that silence would become an answer.
    """
    if outcome.branch is None or outcome.branch.dicatat:
        return list(outcome.missing)
    optional = [
        symbol for symbol in symbols_of(outcome.branch.jika) if symbol.source in CASE_FACTS and not symbol.wajib
    ]
    return [symbol for symbol in optional if memory.value(symbol, visit) is None]


def _list_further(
    unknown: list[Symbol], decision: Decision, regulation: Regulation, memory: Memory, visit: int
) -> list[Symbol]:
    """Return the other facts that only some branches need. A whole case asks for them one after another."""
    occasional = [regulation.fakta[name].symbol for name in decision.tanya_bila_perlu]
    asked = [regulation.get_asked(symbol.name).symbol for symbol in occasional if memory.value(symbol, visit) is None]
    return asked if unknown and set(unknown) <= set(asked) else []


def check_way(
    name: str, answer: LoneDecision, case: Case, program: Program, walker: Walker, compile_sop: _Compiler
) -> list[str]:
    """Return a warning if the SOP that a case names never takes a decision, and one for answers that are left over.

    ``program``: that of the whole case.

    Raises:
        InputError: A given value leads the case past the decision, or past the visit that is asked.
    """
    regulation = program.regulation
    row, decision, answers, _ = _list_needs(name, regulation)[-1]
    warnings = []
    if decision not in program.stage_of:
        elsewhere = f"kasus ini menjalani SOP `{program.start.id}`, yang tidak memutus `{name}`"
        if referral := find_diversion(case, row.sop, regulation):
            remedy = f"periksa `{referral.fakta}`; keputusan SOP itu ditunjukkan `pbj sop {program.start.id}`"
            raise InputError.of(elsewhere, path=referral.fakta, remedy=remedy, kode=_BYPASSED)
        warnings.append(f"{elsewhere}: periksa `sop` dan `paket`")
        program = compile_sop(regulation, row.sop)
    way = GivenWay(program, case, answer.memory, walker)
    if bypass := way.find_bypass(decision):
        raise _refuse_bypass(bypass, f"kasus ini tidak sampai pada keputusan `{name}`", regulation)
    if answer.taken is not None and answer.decided[-1][1] > 1:
        firings = way.follow(program.stage_of[decision])
        for last in firings[-1:]:
            stands = describe_decision(case, regulation, answer.memory, last)
            if (stands.nilai, stands.hasil) != (answer.taken.nilai, answer.taken.hasil):
                raise _refuse_bypass(last, f"kasus ini tidak kembali lagi pada keputusan `{name}`", regulation)
        if not firings:  # the case might come back to the decision, so only its own walk tells whether it does
            firings = [
                firing for firing in walker.run(program, answer.memory).firings if firing.rule.decision is decision
            ]
        warnings += _warn_passed_over(answers, case, len(firings))
    return warnings


def _warn_passed_over(answers: tuple[str, ...], case: Case, visits: int) -> Iterator[str]:
    """Yield a warning for each fact with more answers than the case has visits, such as two ids for one count."""
    for name in answers:
        given = len(case.fakta.get(name, ()))
        if given > visits:
            yield (
                f"`fakta.{name}` memuat {given} jawaban, padahal hanya ditanyakan {max(visits, 1)} kali; keputusan ini "
                "hanya memakai yang terakhir. Daftar di situ berarti satu jawaban untuk setiap kunjungan"
            )


def _refuse_bypass(firing: Firing, effect: str, regulation: Regulation) -> InputError:
    """Return the error that names the value which leads elsewhere."""
    rule = firing.rule
    read = [symbol.name.removeprefix("keputusan.") for symbol in rule.names if symbol.source is Source.DECISION]
    facts = [name for name in firing.premises if name in regulation.fakta]
    for earlier in read:
        facts += list_read_facts(earlier, regulation)
    places = list(dict.fromkeys(regulation.get_asked(name).place for name in facts))
    places.sort(key=lambda place: not place.startswith("fakta."))  # an answer is the likelier cause
    cause = f"baris {rule.row.id} mengambil jalan lain"
    if rule.decision is not None and rule.branch is not None:
        cause = f"`{rule.decision.id}` diputus `{rule.branch.nilai}` di baris {rule.row.id}"
    named = ", ".join(f"`{place}`" for place in places)
    remedy = f"bila {named} benar, ikuti hasil itu dan jangan tanyakan keputusan ini; bila tidak, perbaikilah"
    return InputError.of(f"{cause}, jadi {effect}", path=next(iter(places), ""), remedy=remedy, kode=_BYPASSED)


def refuse_unknown(name: str, applied: Regulation, regulations: Mapping[str, Regulation], day: date) -> InputError:
    """Return the error for a decision that a case's law lacks. It names the nearest id, or the law that has it."""
    laws = in_force(regulations, day)
    known = dict(applied.decision_rows)
    if applied.id == laws.base:
        known |= regulations[laws.top].decision_rows
    remedy = nearest(name, known) or "yang dikenal: " + ", ".join(applied.decision_rows)
    if name in known:
        remedy = f"hukum nasional yang memutusnya: tulis `regulasi: {IN_FORCE}`"
    if isinstance(regulations, Library) and name in regulations.on(date.max).get(applied.id, applied).decision_rows:
        remedy = "keputusan itu ditambahkan oleh perubahan yang baru berlaku sesudah `tanggal` ini"
    message = f"keputusan {shown(name)} tidak dikenal dalam `{applied.id}`"
    return InputError.of(message, remedy=remedy, kode="keputusan-tidak-dikenal")


def refuse_missing(name: str, waiting: LoneDecision, regulation: Regulation) -> InputError:
    """Return the error that names each missing fact, and for a doubtful match in the blacklist the entry."""
    doubts = [notice.pesan for notice in dict.fromkeys(waiting.notices) if notice.kode == DOUBTFUL_MATCH]
    problems = []
    for symbol in dict.fromkeys(waiting.missing):
        fact = regulation.fakta[symbol.name]
        remedy = waiting.reasons.get(fact.id, f"isi `{fact.place}`")
        if fact.lookups and doubts:
            remedy = f"{'. '.join(doubts)}; jawabannya diisi dalam `{fact.place}`"
        elif fact.lookups:
            remedy += ", atau beri `daftar_hitam` serta `nama` dan `npwp` pemohon dalam `penyedia`"
        message = f"keputusan `{name}` menanyakan “{fact.pertanyaan}”"
        expected = fact.shape.expected()
        problems.append(Problem(message, path=fact.place, expected=expected, remedy=remedy, kode="fakta-belum-dijawab"))
    return InputError(problems)
