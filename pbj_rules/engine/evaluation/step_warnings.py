"""What a result is told about the expressions that one step used. Rules that only compare clearly never come here."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator

from pbj_rules.engine.evaluation.conventions import compile_calculation
from pbj_rules.engine.evaluation.lacking import Lacking, explain_calculation
from pbj_rules.engine.evaluation.negatives import UNSIGNED_KINDS, is_negative, list_expected_negatives
from pbj_rules.engine.evaluation.program import Program, Rule
from pbj_rules.engine.evaluation.trace import Firing
from pbj_rules.engine.language.python import Collections, Values
from pbj_rules.engine.language.saying import say_value
from pbj_rules.engine.language.statements import Calculation
from pbj_rules.engine.regulation.decisions import Branch, Decision
from pbj_rules.engine.regulation.derivations import list_derived
from pbj_rules.engine.regulation.unclear import name_condition, name_fact, name_list, name_result
from pbj_rules.engine.regulation.vocabulary import Fact
from pbj_rules.runtime.records import frozen

__all__ = ["StepWarnings"]


@frozen(eq=False)
class StepWarnings:
    """``values``: all that the step knew. ``derived``: the names among them that it worked out itself."""

    program: Program
    values: Values
    lists: Collections
    derived: Collection[str]

    def list_for_facts(self, facts: Iterable[Fact]) -> Iterator[str]:
        """Yield the warnings about the derived facts that the step needed."""
        for fact in facts:
            if fact.id in self.derived:
                yield from self._list_unclear(name_fact(fact.id))
            if fact.calculation is None or fact.id not in self.values:
                continue
            if fact.id in self.derived:
                yield from self._list_loose(fact.id, fact.calculation)
            else:
                yield from self._doubt_answer(fact)

    def list_for_conditions(self, rules: Iterable[Rule]) -> Iterator[str]:
        """Yield the warnings about the conditions that the step tested."""
        for rule in rules:
            if rule.branch is not None:
                yield from self._list_unclear(name_condition(rule.branch.aturan))
            elif rule.document is not None:
                yield from self._list_unclear(name_condition(f"{rule.row.id}:{rule.document.id}"))
            elif rule.call is not None and rule.condition is not None:
                yield from self._list_unclear(name_condition(f"{rule.row.id}:{rule.call.sop}"))

    def list_for_papers(self, firings: Iterable[Firing]) -> Iterator[str]:
        """Yield the warnings about the lists that the step made for papers."""
        for firing in firings:
            for name in (name for rows, _ in firing.rule.lists for name in rows.rule_lists):
                if name in firing.premises:
                    yield from self._list_unclear(name_list(name))

    def list_for_decision(self, firing: Firing, needed: Collection[Fact]) -> Iterator[str]:
        """Yield the warnings about the results of a branch, and about a decision on a number below zero."""
        decision, branch = firing.rule.decision, firing.rule.branch
        if decision is None or branch is None:
            return
        negatives = {}
        for fact in needed:
            if fact.tipe in UNSIGNED_KINDS and is_negative(self.values.get(fact.id)):
                negatives[fact.id] = say_value(self.values[fact.id], fact.tipe)
        for name, calculation, stand_in in branch.list_results():
            yield from self._list_unclear(name_result(branch.aturan, name))
            if stand_in is not None and stand_in.name in firing.premises:
                yield from self._doubt_answered_result(name, stand_in.name, stand_in.title, calculation)
            else:
                yield from self._list_loose(name, calculation)
            if not negatives and calculation.kind in UNSIGNED_KINDS and is_negative(firing.results[name]):
                negatives[name] = say_value(firing.results[name], calculation.kind)
        if negatives and not self._expects_negative(decision, branch):
            name, value = next(iter(negatives.items()))
            yield (
                f"keputusan `{decision.id}` diambil dengan `{name}` kurang dari nol, yaitu {value}; "
                "periksa masukannya. Bila itu wajar, beri keputusan itu cabang yang menguji `< 0`"
            )

    def _expects_negative(self, decision: Decision, taken: Branch) -> bool:
        """Return whether a decision tests one of the numbers that are below zero now."""
        trees: list[object] = [branch.jika for branch in decision.cabang]
        trees += taken.hasil.values()
        for fact in list_derived(decision.fakta, self.program.regulation.fakta):
            trees.append(fact.calculation.tree if fact.calculation else fact.condition)
        return any(is_negative(self.values.get(name)) for name in list_expected_negatives(trees))

    def _list_unclear(self, name: str) -> list[str]:
        problem = self.program.regulation.unclear.get(name)
        return [problem.message] if problem else []

    def _list_loose(self, name: str, calculation: Calculation) -> Iterator[str]:
        calculator = compile_calculation(calculation, self.program.conventions)
        for warning in calculator.list_warnings(self.values, self.lists):
            yield f"`{name}`: {warning}"

    def _doubt_answer(self, fact: Fact) -> Iterator[str]:
        """Yield a warning for an answer that stands in for a calculation, unless the case lacks its inputs."""
        regulation = self.program.regulation
        for name in fact.lists:
            if "." in name and self.lists.get(name):
                yield (
                    f"jawaban `{fact.id}` dipakai, bukan daftar `{name}`, karena nilainya belum dapat dihitung; "
                    "hapus jawaban itu untuk melihat yang kurang"
                )
                return
        unanswered = {name: value for name, value in self.values.items() if name != fact.id}
        lacking = Lacking(self.program, list_derived([fact.symbol], regulation.fakta), unanswered, self.lists)
        causes = [regulation.fakta[symbol.name] for symbol in lacking.list_unknown([fact.symbol])]
        for cause in (fact, *causes):
            if cause.calculation is None or not all(name in self.lists for name in cause.lists):
                return
        reasons = lacking.explain([cause.symbol for cause in causes])
        yield f"jawaban `{fact.id}` dipakai sebagai ganti hitungannya. {'. '.join(reasons.values())}"

    def _doubt_answered_result(self, name: str, answer: str, title: str, calculation: Calculation) -> Iterator[str]:
        if all(listed in self.lists for listed in calculation.lists):
            calculator = compile_calculation(calculation, self.program.conventions)
            reason = explain_calculation(title, name, calculator, self.values, self.lists)
            yield f"jawaban `{answer}` dipakai sebagai ganti hitungannya. {reason}"
