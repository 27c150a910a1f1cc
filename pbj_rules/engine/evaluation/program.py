"""The production rules of a walk, derived from the regulation; both evaluators run these.

A walk moves one token. The token stands at a *stage* and carries the row's visit number, the status so
far and the row that called the SOP. A rule names the stage that it fires at, what it needs, its
condition, and the stage that the token moves to:

========  ====================================================================================
stage     meaning
========  ====================================================================================
di        the token has arrived at a row
tahap     the row's next decision or call is due (``number`` counts from 1)
usai      the row is done; its papers follow, then the next row
akhir     the SOP is over; a called one hands the token back to its caller
========  ====================================================================================
"""

from __future__ import annotations

import enum
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from itertools import dropwhile
from typing import TYPE_CHECKING

from attrs import evolve, field

from pbj_rules.engine.evaluation.conventions import SHIPPED_CONVENTIONS, Conventions
from pbj_rules.engine.evaluation.printed_facts import PrintedFacts, list_printed, list_printed_off_row
from pbj_rules.engine.language.tree import And, Condition, Not, Source, Symbol, symbols_of
from pbj_rules.engine.regulation.citations import Citation
from pbj_rules.engine.regulation.decisions import CASE_FACTS, Branch, Decision
from pbj_rules.engine.regulation.derivations import list_derived
from pbj_rules.engine.regulation.in_use import record_use
from pbj_rules.engine.regulation.known import END
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Call, Row, RowDocument, Sop
from pbj_rules.engine.regulation.vocabulary import Fact
from pbj_rules.runtime.records import cached_property, frozen

if TYPE_CHECKING:
    from pbj_rules.engine.language.statements import Calculation

__all__ = [
    "FINISHED",
    "PASSED",
    "Program",
    "Rule",
    "RuleKind",
    "arrival",
    "program_for",
    "stage_after",
]

FINISHED = "selesai"
PASSED = "diperiksa"  # the one value of a gate


class RuleKind(enum.Enum):
    """What a rule concludes; the order is the order of firing at one stage. The value is the trace's ``jenis``."""

    DERIVE = "turunan"
    DECIDE = "keputusan"
    CALL = "panggil"
    SKIP = "lewati"
    RETURN = "kembali"
    ABORT = "putus"
    DOCUMENT = "dokumen"
    MOVE = "lanjut"
    END = "akhir"


@frozen
class Stage:
    """Where the token stands: ``kind`` is di, tahap, usai or akhir; ``name`` a row id or, for akhir, a SOP id."""

    kind: str
    name: str
    number: int = 0

    def __str__(self) -> str:
        return f"{self.kind}:{self.name}" + (f"#{self.number}" if self.number else "")


def stage_after(row: Row, branch: Branch) -> str:
    """Where a branch sends the token once its row is done: to another row, or to the end of the SOP."""
    return str(Stage("akhir", row.sop) if branch.lanjut == END else Stage("di", branch.lanjut))


def arrival(stage: str) -> dict[str, str]:
    """What a token concludes that goes where a branch sent it."""
    kind, _, name = stage.partition(":")
    return {"baris" if kind == "di" else "selesai": name}


@frozen(eq=False)
class Rule:
    """One production rule.

    ``needs``: the names that must have a value before its condition is tested. ``uses``: the facts that it waits for
    once that holds. ``reads``: those that it lists if they are known. ``target``: the stage that the
    token moves to (None: it stays, or goes where the branch that fired said). ``caller``: for RETURN and
    ABORT, the call that ended; for CALL, the call that begins. ``asks``: for the rule that takes the token past a
    decision or a gate, the facts that this read, with their inputs. ``lists``: as in `Printed`.
    """

    id: str
    kind: RuleKind
    stage: Stage
    row: Row
    condition: Condition | None = None
    needs: tuple[Symbol, ...] = ()
    target: Stage | None = None
    caller: str = ""
    status: str | None = None
    decision: Decision | None = None
    branch: Branch | None = None
    document: RowDocument | None = None
    fact: Fact | None = None
    call: Call | None = None
    asks: tuple[Symbol, ...] = ()
    uses: tuple[Symbol, ...] = ()
    reads: tuple[Symbol, ...] = ()
    lists: tuple[tuple[Calculation, bool], ...] = ()

    @property
    def names(self) -> tuple[Symbol, ...]:
        """Every name that the rule reads, but for the columns of an element."""
        terms = self.branch.hasil.values() if self.branch is not None else ()
        trees = (*((self.condition,) if self.condition is not None else ()), *terms)
        read = (symbol for tree in trees for symbol in symbols_of(tree) if symbol.source is not Source.ELEMENT)
        return tuple(dict.fromkeys((*self.reads, *self.needs, *read, *self.uses)))


@frozen(eq=False)
class Program:
    """The rules of every walk that starts at ``start``, and the facts that can be asked for on it.

    ``decision_at``: by stage, each decision and each gate. A gate stands for the papers or the call of a stage whose
    conditions or templates read a fact that may be unknown: the walk waits there as at a decision, but no result
    lists it. ``stage_of``: the reverse. ``shared``: the answers that more than one of them reads.
    """

    regulation: Regulation
    start: Sop
    sops: tuple[Sop, ...]
    rules: tuple[Rule, ...]
    decision_at: Mapping[str, Decision] = field(repr=False)
    conventions: Conventions = field(default=SHIPPED_CONVENTIONS, repr=False)
    rules_at: dict[str, tuple[Rule, ...]] = field(init=False, repr=False)
    stage_of: Mapping[Decision, str] = field(init=False, repr=False)
    shared: frozenset[str] = field(init=False, repr=False)

    def __attrs_post_init__(self) -> None:
        at: dict[str, list[Rule]] = {}
        for rule in self.rules:
            at.setdefault(str(rule.stage), []).append(rule)
        object.__setattr__(self, "rules_at", {stage: tuple(rules) for stage, rules in at.items()})
        object.__setattr__(self, "stage_of", {decision: stage for stage, decision in self.decision_at.items()})
        read = map(self.regulation.list_answers, self.decision_at.values())
        readers = Counter(one.name for answers in read for one in answers)
        object.__setattr__(self, "shared", frozenset(name for name, count in readers.items() if count > 1))

    @property
    def symbols(self) -> tuple[Symbol, ...]:
        """Every name that its rules read."""
        return tuple(dict.fromkeys(symbol for rule in self.rules for symbol in rule.names))

    @cached_property
    def printing_rows(self) -> Mapping[str, tuple[str, ...]]:
        """For each fact, the rows that read it for their papers."""
        rows: dict[str, tuple[str, ...]] = {}
        for rule in self.rules:
            if rule.branch is None:
                for symbol in self.regulation.with_inputs(rule.uses + rule.reads):
                    rows[symbol.name] = (*rows.get(symbol.name, ()), rule.row.id)
        return rows

    def get_row(self, stage: str) -> Row:
        """Return the row of a stage."""
        return self.rules_at[stage][0].row


def program_for(
    regulation: Regulation, sop_id: str, goes_on: bool = False, conventions: Conventions = SHIPPED_CONVENTIONS
) -> Program:
    """The program of walks from the first row of ``sop_id``, with the SOPs that it calls.

    ``goes_on``: the walk continues in the main process, if that calls the SOP.
    """
    record_use(regulation)
    start = _enter_main_process(regulation, sop_id) if goes_on else regulation.sop[sop_id]
    called = [call.sop for row in start.baris.values() for call in row.panggil]
    sops = (start, *(regulation.sop[name] for name in dict.fromkeys(called)))
    stages: dict[Stage, list[Rule]] = {}
    printed = conventions.get_printed_facts()
    for sop in sops:
        for row in sop.baris.values():
            for rule in _row_rules(regulation, sop, row, printed):
                stages.setdefault(rule.stage, []).append(rule)
    rules: list[Rule] = []
    decision_at: dict[str, Decision] = {}
    for stage, own in stages.items():
        rules += _derivation_rules(regulation, own)
        if (decision := own[0].decision or _find_gate(regulation, own)) is None:
            rules += own
            continue
        decision_at[str(stage)] = decision
        asks = tuple(one for one in regulation.with_inputs(decision.fakta) if one.source in CASE_FACTS)
        required = tuple(decision.list_required())
        rules += (
            evolve(rule, needs=rule.needs if rule.decision else required, asks=_select_asked(rule, asks))
            for rule in own
        )
    return Program(regulation, start, sops, tuple(rules), decision_at, conventions)


def _select_asked(rule: Rule, facts: tuple[Symbol, ...]) -> tuple[Symbol, ...]:
    """A branch that decides nothing has no use for an optional answer that it does not name."""
    if rule.branch is not None and not rule.branch.dicatat:
        return tuple(fact for fact in facts if fact in rule.names)
    return () if rule.document else facts


def _enter_main_process(regulation: Regulation, sop_id: str) -> Sop:
    """Return the regulation's first SOP without what precedes its call of another; else that other SOP."""
    main = next(iter(regulation.sop.values()))
    first, *rows = main.baris.values()
    for position, row in enumerate(rows):
        calls = list(dropwhile(lambda call: call.sop != sop_id, row.panggil))
        if calls and first.lanjut is not None:
            opening = evolve(first, lanjut=evolve(first.lanjut, baris=row.id))
            entered = evolve(row, panggil=(evolve(calls[0], jika=None), *calls[1:]))
            return evolve(main, baris={one.label: one for one in (opening, entered, *rows[position + 1 :])})
    return regulation.sop[sop_id]


def _derivation_rules(regulation: Regulation, rules: Sequence[Rule]) -> Iterator[Rule]:
    """A stage derives the facts that it reads itself, so that they follow the latest answers and decisions."""
    stage, row = rules[0].stage, rules[0].row
    for fact in list_derived((one for rule in rules for one in rule.names), regulation.fakta):
        if fact.condition is None:
            name = f"{row.id}:turunan:{fact.id}"
            yield Rule(name, RuleKind.DERIVE, stage, row, None, fact.needed_to_derive, fact=fact)
            continue
        for suffix, condition in (("ya", fact.condition), ("tidak", Not(fact.condition))):
            name = f"{row.id}:turunan:{fact.id}:{suffix}"
            yield Rule(name, RuleKind.DERIVE, stage, row, condition, fact.needed_to_derive, fact=fact)


def _find_gate(regulation: Regulation, rules: Sequence[Rule]) -> Decision | None:
    row = rules[0].row
    if not any(rule.uses or rule.reads or regulation.may_lack(row, rule.condition) for rule in rules):
        return None
    subjects = []
    branches = []
    for rule in rules:
        printed = {symbol.name: symbol for symbol in (*rule.uses, *rule.reads)}
        if rule.call is not None:
            subjects.append(regulation.sop[rule.call.sop].judul)
        if rule.condition is None and not printed:
            continue
        if rule.document is not None:
            subjects.append(regulation.dokumen[rule.document.id].judul)
        condition = rule.condition or And(())
        citation = Citation(kutipan="")
        branches.append(Branch(aturan=rule.id, nilai=PASSED, jika=condition, hasil=printed, citation=citation, teks=""))
    title = f"Syarat {', '.join(dict.fromkeys(subjects)) or 'naskah pelengkap'}"
    return Decision(id=str(rules[0].stage), judul=title, cabang=tuple(branches))


def _row_rules(regulation: Regulation, sop: Sop, row: Row, printed: PrintedFacts) -> Iterator[Rule]:
    arrived, done = Stage("di", row.id), Stage("usai", row.id)
    if row.keputusan:
        stages = [arrived, *(Stage("tahap", row.id, n) for n in range(1, len(row.keputusan))), done]
        for number, decision in enumerate(row.keputusan):
            yield from _decision_rules(row, decision, stages[number], stages[number + 1])
    elif row.panggil:
        stages = [arrived, *(Stage("tahap", row.id, n) for n in range(1, len(row.panggil))), done]
        for number, call in enumerate(row.panggil):
            yield from _call_rules(regulation, sop, row, call, stages[number], stages[number + 1], number)
    else:
        done = arrived
    for paper in row.dokumen:
        uses, reads, lists = list_printed(regulation, row, printed.get(paper.id, {}))
        name = f"{row.id}:dokumen:{paper.id}"
        yield Rule(name, RuleKind.DOCUMENT, done, row, paper.jika, document=paper, uses=uses, reads=reads, lists=lists)
    _, reads, lists = list_printed_off_row(regulation, row, printed)
    if row.keputusan or row.lanjut is not None:
        target = None if row.keputusan or row.lanjut is None else Stage("di", row.lanjut.baris)
        yield Rule(
            f"{row.id}:lanjut", RuleKind.MOVE, done, row, target=target, status=row.status, reads=reads, lists=lists
        )
    else:
        end = Stage("akhir", sop.id)
        yield Rule(f"{row.id}:akhir", RuleKind.END, done, row, target=end, status=row.status, reads=reads, lists=lists)


def _decision_rules(row: Row, decision: Decision, at: Stage, following: Stage) -> Iterator[Rule]:
    required = decision.list_required()
    listed = []  # every branch tells what the row was asked, unless branches go by order
    for fact in () if decision.is_ordered else decision.fakta:
        if fact.wajib and fact.name not in decision.tanya_bila_perlu:
            listed.append(fact)
    for branch in decision.cabang:
        whole = [result.tree for _, result, _ in branch.list_results() if not result.may_settle]
        in_results = [symbol for tree in whole for symbol in _list_single_values(tree)]
        uses = [symbol for symbol in in_results if symbol.source in CASE_FACTS]
        settings = [symbol for symbol in in_results if symbol.source not in CASE_FACTS]
        yield Rule(
            branch.aturan,
            RuleKind.DECIDE,
            at,
            row,
            condition=branch.jika,
            needs=tuple(dict.fromkeys((*required, *_list_single_values(branch.jika), *settings))),
            uses=tuple(dict.fromkeys(uses)),
            reads=tuple(listed),
            target=following,
            status=branch.status,
            decision=decision,
            branch=branch,
        )


def _list_single_values(tree: object) -> list[Symbol]:
    """Return the names that a tree cannot do without, but for the cells of its lists."""
    return [symbol for symbol in symbols_of(tree) if symbol.wajib and symbol.source is not Source.ELEMENT]


def _call_rules(
    regulation: Regulation, sop: Sop, row: Row, call: Call, at: Stage, following: Stage, number: int
) -> Iterator[Rule]:
    called = regulation.sop[call.sop]
    entered = f"{call.sop}/{call.mulai}" if call.mulai else call.sop
    name = f"{row.id}#{number}"
    yield Rule(
        f"{row.id}:panggil:{entered}",
        RuleKind.CALL,
        at,
        row,
        call.jika,
        target=Stage("di", regulation.get_entry(call).id),
        caller=name,
        call=call,
    )
    if call.jika is not None:
        yield Rule(f"{row.id}:lewati:{entered}", RuleKind.SKIP, at, row, Not(call.jika), target=following, call=call)
    over = Stage("akhir", called.id)
    yield Rule(f"{row.id}:kembali:{entered}", RuleKind.RETURN, over, row, target=following, caller=name, call=call)
    closing = sop.closing
    beyond = Stage("di", closing.id) if closing is not None else Stage("akhir", sop.id)
    yield Rule(f"{row.id}:putus:{entered}", RuleKind.ABORT, over, row, target=beyond, caller=name, call=call)
