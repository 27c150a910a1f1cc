"""The dotted names that an expression of a template reads, and which of them a rule decided."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from jinja2 import nodes

__all__ = ["Scope", "alternatives", "dotted", "is_plain", "is_ruled", "list_name", "names_of"]

# The dotted name of the list of each loop variable; of lists that are joined, all of them, as `(a|b)`.
Scope = Mapping[str, str]

# Under these stand decisions and what they rest on.
_RULE_NAMES: Final = frozenset({"keputusan", "fakta", "parameter", "hasil", "pasal"})


def dotted(node: nodes.Node, scope: Scope) -> str:
    """The dotted name of an expression; empty where it has none."""
    match node:
        case nodes.Name():
            return scope.get(node.name, node.name)
        case nodes.Getattr():
            before = dotted(node.node, scope)
            return f"{before}.{node.attr}" if before else ""
        case nodes.Getitem() | nodes.Filter() if node.node is not None:
            return dotted(node.node, scope)
    return ""


def list_name(node: nodes.Node, scope: Scope) -> str:
    """The dotted name of the list of a loop, or of all the lists that it is made of."""
    names = names_of(node, scope)
    return dotted(node, scope) or (f"({'|'.join(names)})" if names else "")


def alternatives(name: str) -> list[str]:
    """The dotted names that one of joined lists may stand for: ``(a|b).nama`` is ``a.nama`` or ``b.nama``."""
    lists, closed, rest = name.removeprefix("(").partition(")")
    return [f"{one}{rest}" for one in lists.split("|")] if closed else [name]


def names_of(node: nodes.Node, scope: Scope) -> tuple[str, ...]:
    """Every dotted name that an expression reads, in their order; what chooses between others comes after them."""
    if isinstance(node, nodes.Name | nodes.Getattr | nodes.Getitem):
        found = alternatives(name) if (name := dotted(node, scope)) else []
    else:
        children = (node.expr1, node.expr2, node.test) if isinstance(node, nodes.CondExpr) else node.iter_child_nodes()
        found = [one for child in filter(None, children) for one in names_of(child, scope)]
    return tuple(dict.fromkeys(found))


def is_ruled(name: str) -> bool:
    """Whether a dotted name stands for what a rule decided or used."""
    head, _, rest = name.partition(".")
    return head in _RULE_NAMES and bool(rest)


def is_plain(node: nodes.Node) -> bool:
    """Whether an expression gives a value that is there already: no text and no list grows by being named."""
    return isinstance(node, nodes.Const | nodes.Name) or (isinstance(node, nodes.Getattr) and is_plain(node.node))
