"""One decision, taken for a case that stands at its row. The rows before it need no answers."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from datetime import date
from typing import Final, NamedTuple

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.notices import DOUBTFUL_MATCH, Notice
from pbj_rules.engine.evaluation.assembling import describe_decision, list_decision_warnings
from pbj_rules.engine.evaluation.decision_days import list_paper_dates, list_screening_notices
from pbj_rules.engine.evaluation.memory import Memory, memory_of
from pbj_rules.engine.evaluation.program import Program
from pbj_rules.engine.evaluation.steps import Outcome
from pbj_rules.engine.evaluation.walking import Walker
from pbj_rules.engine.language.tree import Source, Symbol, symbols_of
from pbj_rules.engine.regulation.decisions import CASE_FACTS, Decision
from pbj_rules.engine.regulation.in_force import IN_FORCE
from pbj_rules.engine.regulation.library import Library, in_force
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.engine.result import Keputusan
from pbj_rules.errors import EvaluationError, InputError, Problem
from pbj_rules.inputs.shapes import nearest, shown

__all__ = ["LoneDecision", "find_sop", "list_path_warnings", "refuse_missing", "refuse_unknown", "take_decision"]

_Compiler = Callable[[Regulation, str], Program]
_ONLY_FIRST: Final = "hanya `penyedia[1]` yang diperiksa; tanyakan setiap pelaku usaha lain dengan panggilannya sendiri"


class LoneDecision(NamedTuple):
    """What comes of a decision. ``taken`` is None while it waits for the facts in ``missing``."""

    taken: Keputusan | None
    missing: tuple[Symbol, ...]
    notices: tuple[Notice, ...]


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
    decided: dict[str, str] = {}
    notices: list[Notice] = []
    missing: list[Symbol] = []
    taken = None
    for row, decision in _list_needed(name, regulation, set()):
        visit = _count_visits(decision, case, regulation, memory)
        outcome = walker.take_decision(compile_sop(regulation, row.sop), memory, decision, visit, decided)
        if _reads_blacklist(decision, regulation):
            notices += list_screening_notices(case, regulation, (row.id,) * visit)
            if len(case.penyedia) > 1:
                notices.append(Notice("", _ONLY_FIRST))
        unknown = _list_unknown(outcome, memory, visit)
        missing += unknown + _list_further(unknown, decision, regulation, memory, visit)
        taken = None
        if outcome.branch is not None and not unknown:
            taken = describe_decision(case, regulation, memory, outcome.leg[-1])
            decided[decision.id] = taken.nilai
            warnings = list_decision_warnings(case, regulation, memory, outcome.leg, taken)
            notices += [Notice("", text) for text in warnings]
        elif not missing:
            raise EvaluationError(f"tidak ada cabang yang berlaku di baris {row.id}: lengkapi kondisi cabang-cabangnya")
    return LoneDecision(taken, tuple(dict.fromkeys(missing)), tuple(dict.fromkeys(notices)))


def _list_needed(name: str, regulation: Regulation, seen: set[str]) -> Iterator[tuple[Row, Decision]]:
    """Yield the decisions whose outcomes a decision reads, each after those that it reads, and last itself."""
    seen.add(name)
    row = regulation.row(regulation.decision_rows[name])
    decision = next(decision for decision in row.keputusan if decision.id == name)
    for symbol in _list_read(decision, regulation):
        earlier = symbol.name.removeprefix("keputusan.")
        if symbol.source is Source.DECISION and earlier not in seen:
            yield from _list_needed(earlier, regulation, seen)
    yield row, decision


def _list_read(decision: Decision, regulation: Regulation) -> tuple[Symbol, ...]:
    """Return the names in a decision's conditions, with all that they are derived from."""
    return regulation.with_inputs(symbol for branch in decision.cabang for symbol in symbols_of(branch.jika))


def _reads_blacklist(decision: Decision, regulation: Regulation) -> bool:
    return any(regulation.fakta[answer.name].lookups for answer in regulation.list_answers(decision))


def _count_visits(decision: Decision, case: Case, regulation: Regulation, memory: Memory) -> int:
    """Return how often the case has come to a decision: the latest visit is meant, as in `Result.get_decision`."""
    counts = [len(memory.answers.get(answer.name, ())) for answer in regulation.list_answers(decision)]
    if decision.hari is not None:
        counts.append(len(list_paper_dates(case, decision.hari.naskah)))
    return max([1, *counts])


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


def list_path_warnings(decision: Keputusan, program: Program) -> list[str]:
    """Return a warning if the SOP that the case names, or that its method leads to, never takes the decision."""
    own_sop = decision.baris.partition("/")[0]
    if any(sop.id == own_sop for sop in program.sops):
        return []
    return [
        f"kasus ini menjalani SOP `{program.start.id}`, yang tidak memutus `{decision.id}`: periksa `sop` dan `paket`"
    ]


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
    doubts = [notice.pesan for notice in waiting.notices if notice.kode == DOUBTFUL_MATCH]
    problems = []
    for symbol in waiting.missing:
        fact = regulation.fakta[symbol.name]
        remedy = f"isi `{fact.place}`"
        if fact.lookups and doubts:
            remedy = f"{'. '.join(doubts)}; jawabannya diisi dalam `{fact.place}`"
        elif fact.lookups:
            remedy += ", atau beri `daftar_hitam` serta `nama` dan `npwp` pemohon dalam `penyedia`"
        message = f"keputusan `{name}` menanyakan “{fact.pertanyaan}”"
        expected = fact.shape.expected()
        problems.append(Problem(message, path=fact.place, expected=expected, remedy=remedy, kode="fakta-belum-dijawab"))
    return InputError(problems)
