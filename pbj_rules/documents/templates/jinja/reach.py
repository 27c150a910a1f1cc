"""Which fields a template may read when macros, keys and filters hide their dotted names."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping

from jinja2 import nodes

from pbj_rules.documents.fields.meanings import Meaning, columns_of

__all__ = ["find_reachable", "list_keys", "list_variables"]

_ANY = "*"
_WHOLE = frozenset({"dictsort", "items", "tojson", "values"})


def list_variables(tree: nodes.Template) -> frozenset[str]:
    """Return the names that it reads, its own too."""
    return frozenset(node.name for node in tree.find_all(nodes.Name) if node.ctx == "load")


def list_keys(tree: nodes.Template) -> frozenset[str]:
    """Return every word that could name a part of a record."""
    keys = {node.attr for node in tree.find_all(nodes.Getattr)}
    takes_all = _WHOLE & {*keys, *(node.name for node in tree.find_all(nodes.Filter))}
    keys |= {word for node in tree.find_all(nodes.Const) for word in re.findall(r"\w+", str(node.value))}
    is_computed = any(isinstance(node.arg, nodes.Name | nodes.Concat) for node in tree.find_all(nodes.Getitem))
    return frozenset({_ANY} if takes_all or is_computed else keys)


def find_reachable(names: Mapping[str, Meaning], first: Collection[str], keys: Collection[str]) -> Iterator[str]:
    """Yield the dotted names that start with one of ``first`` and go on by ``keys``.

    Rather too many than too few, so that a failed check holds back every paper that might print its value.
    """
    for name, meaning in names.items():
        if name in first or _ANY in first:
            yield name
            yield from (f"{name}.{rest}" for rest in find_reachable(columns_of(meaning), keys, keys))
