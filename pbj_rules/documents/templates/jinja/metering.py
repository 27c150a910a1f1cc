"""Validates a template for the sandbox, and adds hooks where Jinja's sandbox intercepts nothing."""

from __future__ import annotations

import math
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from typing import Any, Final

from jinja2 import TemplateSyntaxError, nodes
from jinja2.visitor import NodeTransformer

from pbj_rules.inputs.shapes import nearest

__all__ = ["HOOK", "MAX_NESTED", "TOO_DEEP", "add_meters", "refuse_unreadable", "validate_tree"]

HOOK: Final = "_hook"
# Deeper than anything that a person can follow, and shallow enough for every compiler.
MAX_NESTED: Final = 12
MAX_DEPTH: Final = 60
TOO_DEEP: Final = "tanda templat bersarang terlalu dalam"
_REFUSED: Final[dict[type, str]] = {
    nodes.Include: "include",
    nodes.Import: "import",
    nodes.FromImport: "import",
    nodes.Extends: "extends",
    nodes.Block: "block",
    nodes.ScopedEvalContextModifier: "autoescape",
}


@contextmanager
def refuse_unreadable() -> Iterator[None]:
    """Raise TemplateSyntaxError for tags that overwhelm the parser or Python's compiler."""
    try:
        yield
    except RecursionError as error:
        raise TemplateSyntaxError(TOO_DEEP, 1) from error
    except (ArithmeticError, MemoryError, SyntaxError, ValueError) as error:  # a number of a million digits is one
        raise TemplateSyntaxError("tanda templat memuat nilai yang tidak dapat dibaca", 1) from error


def validate_tree(
    node: nodes.Node, filters: Collection[str], tests: Collection[str], nested: int = 0, depth: int = 0
) -> None:
    """Raise TemplateSyntaxError for what a template may not hold."""
    if isinstance(node, nodes.Stmt) and "body" in node.fields:
        nested, depth = nested + 1, 0
    if nested > MAX_NESTED or depth > MAX_DEPTH:
        raise TemplateSyntaxError(TOO_DEEP, node.lineno or 1)
    if what := _name_refused(node, filters, tests):
        hint = _suggest_filters(node.name, filters) if isinstance(node, nodes.Filter) else ""
        message = "; ".join(filter(None, [f"{what} tidak diizinkan dalam templat", hint]))
        raise TemplateSyntaxError(message, node.lineno or 1)
    for child in node.iter_child_nodes():
        validate_tree(child, filters, tests, nested, depth + 1)


def _suggest_filters(name: str, filters: Collection[str]) -> str:
    """Filters that share their first word print different things, so the spelling cannot choose among them."""
    word = name.partition("_")[0]
    family = sorted(known for known in filters if known.partition("_")[0] == word)
    if len(family) > 1:
        return "pilih salah satu dari " + ", ".join(f"`{known}`" for known in family)
    return nearest(name, filters)


def _name_refused(node: nodes.Node, filters: Collection[str], tests: Collection[str]) -> str:
    match node:
        case nodes.Name(name=name) if name == "self" or (name.startswith("_") and name != "_"):
            return f"`{name}`"
        case nodes.Getattr(attr=name) | nodes.Getitem(arg=nodes.Const(value=str(name))) if name.startswith("_"):
            return f"`.{name}`"
        case nodes.Filter(name=name) if name not in filters:
            return f"penyaring `{name}`"
        case nodes.Test(name=name) if name not in tests:
            return f"`is {name}`"
        case nodes.Const(value=float(number)) if not math.isfinite(number):
            return "bilangan sebesar itu"
        case nodes.Call(node=nodes.Const()):  # how `Noter` writes its own calls
            return "pemanggilan teks atau bilangan"
    return f"`{_REFUSED[type(node)]}`" if type(node) in _REFUSED else ""


def add_meters(tree: nodes.Template) -> nodes.Node:
    """Return a noted tree whose output, loops and literals pass through the methods of `sandbox.Run`."""
    return _Meter().generic_visit(tree)


def _hook(name: str, value: Any, *arguments: Any) -> nodes.Filter:
    line = max((one.lineno or 1 for one in (value, *arguments) if one is not None), default=1)
    return nodes.Filter(value, HOOK, [nodes.Const(name), *arguments], [], None, None, lineno=line)


def _capture(chain: Any) -> nodes.Filter:
    """The innermost filter of a block receives its XML, so the hook goes there."""
    if chain is None:
        return _hook("capture", None)
    assert isinstance(chain, nodes.Filter)
    chain.node = _capture(chain.node)
    return chain


class _Meter(NodeTransformer):
    def generic_visit(self, node: nodes.Node, *_: Any, **__: Any) -> nodes.Node:
        match super().generic_visit(node):
            case nodes.For() as loop:
                loop.iter = _hook("iterate", loop.iter)
                loop.test = loop.test and _hook("tick", loop.test)
            case nodes.AssignBlock() as assigned:
                assigned.filter = _capture(assigned.filter)
            case nodes.FilterBlock() as filtered:
                filtered.filter = _hook("show", _capture(filtered.filter))
            case nodes.CallBlock() as called:
                called.call.node = _hook("show_result", called.call.node)
            case nodes.Expr():
                return _meter_expression(node)
        return node


def _meter_expression(node: nodes.Node) -> nodes.Node:
    match node:
        case nodes.TemplateData():
            return _hook("write", nodes.Const(node.data, lineno=node.lineno))
        case nodes.Call(node=nodes.Const()):
            return _hook("note", node.node, *node.args)
        case nodes.Const(value=float()):
            return _hook("decimal", node)
        case nodes.Getitem(arg=nodes.Slice() as cut):
            return _hook("slice", node.node, *(one or nodes.Const(None) for one in (cut.start, cut.stop, cut.step)))
        case nodes.Concat():
            node.nodes = [_hook("charge", one) for one in node.nodes]
            return _hook("charge", node)
        case nodes.List() | nodes.Dict() | nodes.Tuple(ctx="load"):
            return _hook("charge", node)
        case nodes.Compare() | nodes.Test():
            return _hook("tick", node)
    return node
