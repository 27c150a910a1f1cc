"""Proves that the rules leave nothing open: every decision has exactly one answer, every row is reached, every
path can end. What is not so comes with a case that shows it."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping
from itertools import combinations
from operator import add
from typing import Any

from attrs import astuple, frozen

from pbj_rules.audit.proofs.witnesses import Witnesses
from pbj_rules.engine.analysis.domains import equals, names_of
from pbj_rules.engine.analysis.enumerating import Enumeration
from pbj_rules.engine.evaluation.negatives import UNSIGNED_KINDS
from pbj_rules.engine.language.tree import And, Compare, Condition, Not, Operator, Or, Source, Symbol
from pbj_rules.engine.language.tree import Literal as Number
from pbj_rules.engine.regulation.decisions import Decision, LiteralBranch
from pbj_rules.engine.regulation.derivations import list_derived
from pbj_rules.engine.regulation.flow import successors
from pbj_rules.engine.regulation.known import END
from pbj_rules.engine.regulation.library import shipped_regulations
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row, Sop
from pbj_rules.errors import Problem

__all__ = ["Gap", "Literal", "Overlap", "Proof", "Prover", "Trap", "Unreachable"]


@frozen
class Gap:
    """Values of its facts for which no branch of the decision holds; ``kasus`` is a case with them."""

    row: Row
    decision: Decision
    kasus: Mapping[str, Any]


@frozen
class Overlap:
    """Two branches of a decision (by their rules) that hold at once."""

    row: Row
    decision: Decision
    cabang: tuple[str, ...]
    kasus: Mapping[str, Any]


@frozen
class Unreachable:
    """A row that no case comes to, or a branch (by its rule) that never holds."""

    row: Row
    cabang: str | None


@frozen
class Trap:
    """A row from which, with what ``kasus`` says, no answers lead to the end."""

    row: Row
    kasus: Mapping[str, Any]


@frozen
class Literal:
    """Values that the wording, taken to the letter, gives no value or (``nilai``) two values.

    ``kasus`` runs under the adopted reading, which decides ``bacaan``. ``tunggal``: under the regulation's own
    settings these are the only such values.
    """

    row: Row
    decision: Decision
    nilai: tuple[str, ...]
    bacaan: str
    tunggal: bool
    kasus: Mapping[str, Any]


@frozen
class Proof:
    """Everything found, of how many decisions and rows."""

    keputusan: int
    baris: int
    celah: tuple[Gap, ...]
    tumpang_tindih: tuple[Overlap, ...]
    tak_terjangkau: tuple[Unreachable, ...]
    buntu: tuple[Trap, ...]
    harfiah: tuple[Literal, ...]
    muatan: tuple[Problem, ...]

    @property
    def tuntas(self) -> bool:
        """Whether the reading that the rules take leaves nothing open; what the bare wording leaves open is apart."""
        return not (self.celah or self.tumpang_tindih or self.tak_terjangkau or self.buntu or self.muatan)

    def join(self, other: Proof) -> Proof:
        """Return the counts and findings of both."""
        return Proof(*map(add, astuple(self, recurse=False), astuple(other, recurse=False)))


class Prover:
    """Asks every question of a regulation, of one decision at a time or of all."""

    def __init__(self, regulation: Regulation, enumeration: Enumeration) -> None:
        self.regulation, self.enumeration = regulation, enumeration
        self.witnesses = Witnesses(regulation, enumeration)

    def prove(self, problems: Iterable[Problem], skip: Container[str] = ()) -> Proof:
        """The proof for a regulation that was surveyed with ``problems``, of all its SOPs but those in ``skip``."""
        rows = [row for row in self.regulation.rows() if row.sop not in skip]
        decisions = [
            (row, number, decision)
            for row in rows
            for number, decision in enumerate(row.keputusan)
            if all(branch.jika is not None for branch in decision.cabang)  # else a problem of loading says so
        ]
        return Proof(
            keputusan=len(decisions),
            baris=len(rows),
            celah=tuple(one for place in decisions for one in self.gaps(*place)),
            tumpang_tindih=tuple(one for place in decisions for one in self.overlaps(*place)),
            tak_terjangkau=(
                *self.unreached_rows(skip),
                *(one for place in decisions for one in self.dead_branches(*place)),
            ),
            buntu=tuple(one for sop in self.regulation.sop.values() if sop.id not in skip for one in self.traps(sop)),
            harfiah=tuple(one for place in decisions for one in self.literal(*place)),
            muatan=(*problems, *(one for place in decisions for one in self.same_wording(*place))),
        )

    def gaps(self, row: Row, number: int, decision: Decision) -> Iterator[Gap]:
        """The gap of a decision, if it has one."""
        open_to: tuple[Condition, ...] = tuple(Not(branch.jika) for branch in decision.cabang)
        open_to += self._list_settings(decision) + self._exclude_negatives(open_to)
        if self.enumeration.solve(open_to) is not None:
            yield Gap(row, decision, self.witnesses.case("celah", row, number, open_to))

    def overlaps(self, row: Row, number: int, decision: Decision) -> Iterator[Overlap]:
        """The overlaps of a decision, pair by pair."""
        settings = self._list_settings(decision)
        for position, one in enumerate(decision.cabang, 1):
            later = decision.cabang[position:]
            if self.enumeration.solve((one.jika, Or(tuple(other.jika for other in later)), *settings)) is None:
                continue  # one question instead of hundreds, where a decision sorts many values
            for other in later:
                both = (one.jika, other.jika, *settings)
                if self.enumeration.solve(both) is not None:
                    case = self.witnesses.case("tumpang-tindih", row, number, both)
                    yield Overlap(row, decision, (one.aturan, other.aturan), case)

    def dead_branches(self, row: Row, _number: int, decision: Decision) -> Iterator[Unreachable]:
        """The branches that no values make hold. In an ordered decision an earlier band may hide a later one."""
        settings = self._list_settings(decision) if decision.is_ordered else ()
        for branch in decision.cabang:
            if self.enumeration.solve((branch.jika, *settings)) is None:
                yield Unreachable(row, branch.aturan)

    def _list_settings(self, decision: Decision) -> tuple[Condition, ...]:
        """Return that each parameter of an office's own decision has its value.

        Bands hold only while their limits are in order. A shipped decision is proved for all that a case may set.
        """
        conditions = [branch.jika for branch in decision.cabang]
        names = self.regulation.with_inputs(names_of(conditions))
        parameters = [self.regulation.parameter[name.name] for name in names if name.source is Source.PARAMETER]
        is_amended = any(("aturan", branch.aturan) in self.regulation.setelan for branch in decision.cabang)
        if not parameters or (not is_amended and _is_shipped(decision)):
            return ()
        return tuple(equals(parameter.symbol, parameter.nilai) for parameter in parameters)

    def _exclude_negatives(self, question: Iterable[Condition]) -> tuple[Condition, ...]:
        """An amount or a count that is calculated below zero needs no branch: the case then waits."""
        conditions: list[Condition] = []
        for fact in list_derived(names_of(question), self.regulation.fakta):
            if fact.tipe in UNSIGNED_KINDS:
                conditions.append(Compare(fact.symbol, Operator.GE, Number(0, fact.symbol.type)))
        return tuple(conditions)

    def literal(self, row: Row, number: int, decision: Decision) -> Iterator[Literal]:
        """What the wording of a decision leaves open or says twice, for each way in which it was read."""
        wording = decision.harfiah
        if wording is None:
            return
        open_to = tuple(Not(branch.jika) for branch in wording.cabang)
        questions: list[tuple[tuple[LiteralBranch, ...], tuple[Condition, ...]]] = [((), open_to)]
        questions += [((one, other), (one.jika, other.jika)) for one, other in combinations(wording.cabang, 2)]
        for branches, question in questions:
            for reading in decision.cabang:
                if self.enumeration.solve((*question, reading.jika)) is not None:
                    case = self.witnesses.case("harfiah", row, number, (*question, reading.jika))
                    values = tuple(branch.nilai for branch in branches)
                    yield Literal(row, decision, values, reading.nilai, self.is_only_one(question), case)

    def same_wording(self, row: Row, _number: int, decision: Decision) -> Iterator[Problem]:
        """A wording that gives what the branches give, everywhere: it is there to differ, so one of both is wrong."""
        if decision.harfiah is None:
            return
        wording = decision.harfiah.cabang
        differing = [(one.jika, other.jika) for one in wording for other in decision.cabang if one.nilai != other.nilai]
        nothing_said = tuple(Not(branch.jika) for branch in wording)
        if all(self.enumeration.solve(question) is None for question in (nothing_said, *differing)):
            yield Problem(
                f"`harfiah` keputusan `{decision.id}` sama dengan cabangnya untuk semua nilai",
                row.file,
                row.line,
                f"baris {row.id}",
                "bunyi teks yang berbeda dari bacaannya",
                "periksa syarat keduanya, atau hapus `harfiah`",
            )

    def is_only_one(self, question: tuple[Condition, ...]) -> bool:
        """Whether, with the regulation's own settings, the question has one answer and no other."""
        names = names_of(question)
        own = {name: self.regulation.parameter[name.name].nilai for name in names if name.source is Source.PARAMETER}
        settings = [equals(name, value) for name, value in own.items()]
        first = self.enumeration.solve((*question, *settings))
        if first is None:
            return False
        again = Not(And(tuple(equals(name, first[name]) for name in names)))
        return self.enumeration.solve((*question, *settings, again)) is None

    def unreached_rows(self, skip: Container[str] = ()) -> Iterator[Unreachable]:
        """The rows that no case comes to."""
        for row in (one for one in self.regulation.rows() if one.sop not in skip):
            if self.witnesses.values(row, 0, ()) is None:
                yield Unreachable(row, None)

    def traps(self, sop: Sop) -> Iterator[Trap]:
        """The rows that cannot be left towards the end, found backwards from the end."""
        ends = {row.id for row in sop.baris.values() if not successors(row)}
        targets = {target for row in sop.baris.values() for target in successors(row)}
        nowhere = targets - {row.id for row in self.regulation.rows()}
        leading = ends | nowhere | {END}  # a target that does not exist is told by loading, once
        waiting = [row for row in sop.baris.values() if row.id not in leading]
        while found := [row for row in waiting if self.leads_to(row, leading)]:
            leading.update(row.id for row in found)
            waiting = [row for row in waiting if row not in found]
        for row in waiting:
            assignment = self.witnesses.values(row, 0, ())
            if assignment is not None:
                yield Trap(row, self.witnesses.named(f"buntu-{row.id.replace('/', '-')}", row, assignment))

    def leads_to(self, row: Row, rows: set[str]) -> bool:
        """Whether some answer leads from the row to one of ``rows``, whatever else the case says."""
        if not row.keputusan:
            return any(target in rows for target in successors(row))
        branches = row.keputusan[-1].cabang
        if all(branch.lanjut in rows for branch in branches):
            return True  # whichever of them holds; that one does is a question of its own
        ahead = [branch.jika for branch in branches if branch.lanjut in rows and branch.jika is not None]
        if not ahead:
            return False
        onward = And((Or(tuple(ahead)), *self.enumeration.list_definitions(ahead)))
        given = [name for name in names_of((onward,)) if not self.is_answered(name)]
        return self.enumeration.always_answerable(onward, given)

    def is_answered(self, name: Symbol) -> bool:
        """Whether the name has another value at another visit, if a person gives one or it follows from such."""
        return name.source is Source.ANSWER and self.regulation.fakta[name.name].lookups == ()


def _is_shipped(decision: Decision) -> bool:
    return any(decision.id in law.decision_rows for law in shipped_regulations().values())
