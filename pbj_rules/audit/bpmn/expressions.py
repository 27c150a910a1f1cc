"""Reads conditions as Python expressions, the language that BPMN engines for Python evaluate.

The names are those of the process's data: facts, parameters and ``tanggal`` by their own, ``paket`` and ``pemohon``
as mappings, collections as lists of mappings. Days are ISO texts, which sort as days do; what was not given is None.
"""

from __future__ import annotations

import ast
from collections.abc import Container
from datetime import date
from decimal import Decimal
from typing import Any, Final

from attrs import frozen

from pbj_rules.audit.bpmn.questions import guard_branch
from pbj_rules.engine.language.python import Writer, all_of, any_of, item_of, name_of
from pbj_rules.engine.language.tree import (
    Compare,
    Condition,
    Exists,
    Literal,
    OneOf,
    Operator,
    Present,
    Source,
    Symbol,
    Term,
)
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.vocabulary import Fact
from pbj_rules.errors import RuleError

__all__ = ["LANGUAGE", "Expressions"]

LANGUAGE: Final = "python"


@frozen
class Expressions(Writer):
    """Writes the conditions of a regulation."""

    regulation: Regulation

    def of(self, tree: Condition) -> str:
        """The condition as an expression. Raises RuleError where a process cannot know what it asks for."""
        return ast.unparse(self.condition(tree))

    def derivable(self, fact: Fact) -> str:
        """When a fact follows from the data of the process, so that nobody need be asked; "" if it never does."""
        return ast.unparse(self._derivable(fact)) if fact.lookups else ""

    def condition(self, tree: Condition) -> ast.expr:
        match tree:
            case Compare(Symbol(source=Source.DECISION) as asked, operator, Literal(value)):
                return self._decided(asked, (value,), operator is Operator.EQ)
            case Compare(left, operator, Literal(bool(value))):
                return self.term(left) if value is (operator is Operator.EQ) else _not(self.term(left))
            case OneOf(name, values) if name.source is Source.DECISION:
                return self._decided(name, [literal.value for literal in values], True)
            case Present(name):
                return self._known(name)
            case Exists(element, collection, condition):
                loop = ast.comprehension(ast.Name(element, ast.Store()), name_of(collection), [], 0)
                return ast.Call(name_of("any"), [ast.GeneratorExp(self.condition(condition), [loop])], [])
        return super().condition(tree)

    def _decided(self, asked: Symbol, values: Container[Any], wanted: bool) -> ast.expr:
        """That a decision had, or had not, one of these values: its branches hold still, or never did."""
        decisions = {f"keputusan.{one.id}": one for row in self.regulation.rows() for one in row.keputusan}
        decision = decisions[asked.name]
        for symbol in self.regulation.with_inputs(decision.fakta):
            if symbol.source is Source.ANSWER and len(self.regulation.fakta[symbol.name].baris) > 1:
                message = f"`{asked.name}` tidak dapat dibaca kembali dalam BPMN: `{symbol.name}` ditanyakan berulang"
                remedy = "beri setiap baris faktanya sendiri"
                raise RuleError.of(message, path=asked.name, remedy=remedy)
        branches = []
        for branch in decision.cabang:
            if branch.nilai in values:
                branches.append(self.condition(guard_branch(self.regulation, decision, branch)))
        held = any_of(branches)
        return held if wanted else _not(held)

    def term(self, term: Term) -> ast.expr:
        match term:
            case Symbol(name, Source.ANSWER) if self.regulation.fakta[name].condition is not None:
                return self._derived(self.regulation.fakta[name])
            case Symbol(name):
                head, _, part = name.partition(".")
                return item_of(name_of(head), part) if part else name_of(head)
            case Literal(date() as day):
                return ast.Constant(day.isoformat())
            case Literal(Decimal() as number):  # a process has plain numbers
                return ast.Constant(float(number))
        return super().term(term)

    def _known(self, symbol: Symbol) -> ast.expr:
        """That a name was given, or that a list of the process answers for it."""
        fact = self.regulation.fakta.get(symbol.name)
        if fact is None or not fact.lookups:
            return _given(symbol.name)
        return any_of([self._derivable(fact), _given(symbol.name)])

    def _derived(self, fact: Fact) -> ast.expr:
        """The fact as its condition gives it; as it was answered where the process lacks a list that it reads."""
        assert fact.condition is not None
        derived = self.condition(fact.condition)
        return ast.IfExp(self._derivable(fact), derived, name_of(fact.id)) if fact.lookups else derived

    def _derivable(self, fact: Fact) -> ast.expr:
        fields = (one.name for one in fact.needed_to_derive if one.source not in (Source.ANSWER, Source.DECISION))
        return all_of([_given(name) for name in (*(one.collection for one in fact.lookups), *fields)])


def _given(name: str) -> ast.expr:
    head, _, part = name.partition(".")
    value: ast.expr = name_of(head)
    if part:
        value = ast.Call(ast.Attribute(value, "get", ast.Load()), [ast.Constant(part)], [])
    return ast.Compare(value, [ast.IsNot()], [ast.Constant(None)])


def _not(part: ast.expr) -> ast.expr:
    return ast.UnaryOp(ast.Not(), part)
