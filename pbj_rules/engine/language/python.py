"""Compiles conditions to plain Python functions, by way of Python's own syntax tree.

A compiled function takes two mappings: ``values`` (scalars and tuples of words by name, dates as
``datetime.date``; an optional fact that was not given is absent) and ``collections`` (tuples of
mappings by name).
"""

from __future__ import annotations

import ast
from collections.abc import Callable, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import Any, Final, TypeAlias

from pbj_rules.engine.language.tree import (
    And,
    Compare,
    Condition,
    Contains,
    Exists,
    IsEmpty,
    Kind,
    Literal,
    Not,
    OneOf,
    Operator,
    Or,
    Present,
    Source,
    Symbol,
    Term,
)
from pbj_rules.runtime.rule_caches import cache_with_rules

__all__ = [
    "Collections",
    "Predicate",
    "TermFunction",
    "Values",
    "Writer",
    "all_of",
    "any_of",
    "compile_condition",
    "item_of",
    "name_of",
]

Values: TypeAlias = "Mapping[str, Any]"
Collections: TypeAlias = "Mapping[str, Sequence[Mapping[str, Any]]]"
Predicate: TypeAlias = "Callable[[Values, Collections], bool]"
TermFunction: TypeAlias = "Callable[[Values, Collections], Any]"

# Rules that differ in one place, as tools that test rules make them by the thousand, share all other functions.
_KEPT: Final = 2048

_SIGNS: Final[Mapping[Operator, type[ast.cmpop]]] = {
    Operator.EQ: ast.Eq,
    Operator.NE: ast.NotEq,
    Operator.LT: ast.Lt,
    Operator.LE: ast.LtE,
    Operator.GT: ast.Gt,
    Operator.GE: ast.GtE,
}


@cache_with_rules(_KEPT)
def compile_condition(tree: Condition) -> Predicate:
    """The function that tells whether the condition holds."""
    return _function(_WRITER.condition(tree))


def _function(body: ast.expr) -> Callable[[Values, Collections], Any]:
    arguments = ast.arguments(
        posonlyargs=[], args=[ast.arg("values"), ast.arg("collections")], kwonlyargs=[], kw_defaults=[], defaults=[]
    )
    tree = ast.fix_missing_locations(ast.Expression(ast.Lambda(arguments, body)))
    function: Callable[[Values, Collections], Any] = eval(  # the tree is ours: no text of anyone's is run
        compile(tree, "<kondisi>", "eval"), {"__builtins__": {}, "any": any, "date": date, "Decimal": Decimal}
    )
    return function


class Writer:
    """Writes conditions and terms as Python's own syntax tree; others who write Python say what is different there."""

    def condition(self, tree: Condition) -> ast.expr:
        match tree:
            case Compare(left, operator, right):
                return ast.Compare(self.term(left), [_SIGNS[operator]()], [self.term(right)])
            case OneOf(name, values):
                return ast.Compare(
                    self.term(name), [ast.In()], [ast.Tuple([self.term(value) for value in values], ast.Load())]
                )
            case IsEmpty(name):
                return ast.UnaryOp(ast.Not(), self.term(name))
            case Contains(name, values):
                return any_of([ast.Compare(self.term(value), [ast.In()], [self.term(name)]) for value in values])
            case Present(name):
                return ast.Compare(ast.Constant(name.name), [ast.In()], [name_of("values")])
            case Exists(element, collection, condition):
                loop = ast.comprehension(
                    ast.Name(element, ast.Store()), item_of(name_of("collections"), collection), [], 0
                )
                return ast.Call(name_of("any"), [ast.GeneratorExp(self.condition(condition), [loop])], [])
            case Not(part):
                return ast.UnaryOp(ast.Not(), self.condition(part))
            case And(parts):
                return all_of([self.condition(part) for part in parts])
            case Or(parts):
                return any_of([self.condition(part) for part in parts])

    def term(self, term: Term) -> ast.expr:
        match term:
            case Symbol(name, Source.ELEMENT):
                element, _, column = name.partition(".")
                return item_of(name_of(element), column)
            case Symbol(name, wajib=False) if term.type.kind is Kind.CHOICE:  # unanswered, it equals no word
                return ast.Call(ast.Attribute(name_of("values"), "get", ast.Load()), [ast.Constant(name)], [])
            case Symbol(name):
                return item_of(name_of("values"), name)
            case Literal(date() as day):
                return ast.Call(name_of("date"), [ast.Constant(part) for part in (day.year, day.month, day.day)], [])
            case Literal(Decimal() as number):
                return ast.Call(name_of("Decimal"), [ast.Constant(f"{number:f}")], [])
            case Literal(value):
                constant: Any = value  # a day and a decimal were taken above
                return ast.Constant(constant)


def all_of(parts: list[ast.expr]) -> ast.expr:
    return parts[0] if len(parts) == 1 else ast.BoolOp(ast.And(), parts) if parts else ast.Constant(True)


def any_of(parts: list[ast.expr]) -> ast.expr:
    return parts[0] if len(parts) == 1 else ast.BoolOp(ast.Or(), parts)


def name_of(name: str) -> ast.Name:
    return ast.Name(name, ast.Load())


def item_of(of: ast.expr, key: str) -> ast.expr:
    return ast.Subscript(of, ast.Constant(key), ast.Load())


_WRITER: Final = Writer()
