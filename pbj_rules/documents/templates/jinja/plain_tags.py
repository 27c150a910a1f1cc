"""Tells a template that only prints its values from one that computes, where a value has no one field to type it in."""

from __future__ import annotations

from typing import Final

from jinja2 import nodes

from pbj_rules.documents.templates.jinja.filters import OF_OPTIONAL
from pbj_rules.documents.templates.jinja.source_names import is_plain
from pbj_rules.values.formatting import FILTERS

__all__ = ["computes"]

_FILTERS: Final = frozenset(
    {
        "abs", "capitalize", "count", "d", "default", "first", "int", "join", "last", "length", "list", "lower",
        "max", "min", "sort", "sum", "title", "trim", "unique", "upper",
    }
)  # fmt: skip
_TESTS: Final = frozenset({"defined", "undefined", "none", "true", "false", "string", "number", "even", "odd"})
_NODES: Final = (
    nodes.Output, nodes.TemplateData, nodes.If, nodes.For, nodes.Assign, nodes.Name, nodes.Getattr, nodes.Getitem,
    nodes.Filter, nodes.Test, nodes.Const, nodes.CondExpr, nodes.And, nodes.Or, nodes.Not, nodes.Compare,
    nodes.Operand, nodes.Add, nodes.Sub, nodes.Concat, nodes.List, nodes.Tuple, nodes.Neg,
)  # fmt: skip
# How many arguments precede `attribute`, which reads a field without its dotted name.
_BEFORE_ATTRIBUTE: Final = {"join": 1, "max": 1, "min": 1, "sum": 0, "unique": 1}


def computes(tree: nodes.Template) -> bool:
    """Return whether a parsed part has a tag that is not plain."""
    return not all(map(_is_plain_tag, tree.find_all(nodes.Node)))


def _is_plain_tag(node: nodes.Node) -> bool:
    match node:
        case nodes.Mul():  # docxtpl itself writes this one, for cells that are merged in a loop
            return _is_span(node.left) and _is_span(node.right)
        case nodes.Name():
            return node.name != "_"
        case nodes.Getitem():
            return isinstance(node.arg, nodes.Const) and isinstance(node.arg.value, int)
        case nodes.For():
            return not node.recursive and not isinstance(node.iter, nodes.Const)
        case nodes.Filter(name="diawali"):
            return all(isinstance(words, nodes.Const) for words in _list_arguments(node))
        case nodes.Filter() if node.name not in FILTERS and node.name not in OF_OPTIONAL:
            is_known = node.name in _FILTERS and all(map(is_plain, _list_arguments(node)))
            return is_known and len(node.args) <= _BEFORE_ATTRIBUTE.get(node.name, 2)
        case nodes.List() | nodes.Tuple():
            return all(map(is_plain, node.items))
        case nodes.Assign():
            return is_plain(node.node)
        case nodes.Const():
            return not isinstance(node.value, float)
        case nodes.Test():
            return node.name in _TESTS
    return isinstance(node, _NODES)


def _list_arguments(node: nodes.Filter) -> list[nodes.Node]:
    """Return what a filter is given besides its value."""
    starred = [part for part in (node.dyn_args, node.dyn_kwargs) if part is not None]
    return [*node.args, *(named.value for named in node.kwargs), *starred]


def _is_span(node: nodes.Node) -> bool:
    if isinstance(node, nodes.Const):
        return isinstance(node.value, int) and node.value < 100
    return isinstance(node, nodes.Getattr) and isinstance(node.node, nodes.Name) and node.node.name == "loop"
