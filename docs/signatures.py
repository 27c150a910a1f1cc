"""Signatures and docstrings of the public API, as text.

They are read from the source, because `inspect.signature` prints annotations differently in each version of Python.
"""

from __future__ import annotations

import ast
import inspect
from collections.abc import Iterator, Sequence
from functools import cache
from importlib import import_module
from textwrap import indent
from typing import Any

WIDTH = 120
INDENT = "    "


def describe(public: Any, members: Sequence[str], *, constructor: bool = True) -> str:
    """Return a function, or a class with these members. Without members, return all that are not private."""
    definition = _find_definition(public)
    if isinstance(definition, ast.FunctionDef):
        return _format_function(definition)
    declared = _list_members(public)
    names = list(members)
    if not names:
        names = [name for name in declared if not name.startswith("_") or name == "__call__"]
    if constructor and "__init__" in declared:
        names.insert(0, "__init__")
    heading = f"class {definition.name}"
    if issubclass(public, Exception):
        heading += f"({', '.join(map(ast.unparse, definition.bases))})"
    fields, methods = [], []
    for name in names:
        member = declared.get(name) or _find_instance_field(definition, name)
        if isinstance(member, ast.FunctionDef):
            methods.append(_format_function(member))
        else:
            fields.append(f"{name}: {ast.unparse(member.annotation)}")
    parts = [_add_docstring(heading, definition), "\n".join(fields), *methods]
    return "\n\n".join(filter(None, parts))


@cache
def _parse_module(name: str) -> ast.Module:
    return ast.parse(inspect.getsource(import_module(name)))


def _find_definition(public: Any) -> ast.ClassDef | ast.FunctionDef:
    for node in reversed(_parse_module(public.__module__).body):  # overloads precede their function
        if isinstance(node, ast.ClassDef | ast.FunctionDef) and node.name == public.__name__:
            return node
    raise LookupError(f"{public.__module__} does not define {public.__name__}")


def _list_members(public: type) -> dict[str, ast.FunctionDef | ast.AnnAssign]:
    """Return the methods and annotated fields of a class. An error repeats nothing of its base."""
    owners = [public] if issubclass(public, Exception) else reversed(public.__mro__)
    members = {}
    for owner in owners:
        if not owner.__module__.startswith("pbj_rules."):
            continue
        for node in _find_definition(owner).body:
            match node:
                case ast.FunctionDef(name) | ast.AnnAssign(ast.Name(name)):
                    members[name] = node
    return members


def _find_instance_field(definition: ast.ClassDef, name: str) -> ast.AnnAssign:
    """Return a field that only a method annotates, as `self.name: type`."""
    for node in ast.walk(definition):
        if isinstance(node, ast.AnnAssign) and ast.unparse(node.target) == f"self.{name}":
            return node
    raise LookupError(f"{definition.name} does not declare {name}")


def _format_function(function: ast.FunctionDef) -> str:
    decorators = " ".join(map(ast.unparse, function.decorator_list))
    result = ast.unparse(function.returns)
    if "property" in decorators:
        return _add_docstring(f"{function.name}: {result}", function)
    name = function.name
    if "classmethod" in decorators:
        name = f"classmethod {name}"
    parameters = [text for text in _format_parameters(function.args) if text not in ("self", "cls")]
    signature = f"{name}({', '.join(parameters)}) -> {result}"
    if len(signature) > WIDTH:
        lines = indent(",\n".join(parameters), INDENT)
        signature = f"{name}(\n{lines},\n) -> {result}"
    return _add_docstring(signature, function)


def _format_parameters(arguments: ast.arguments) -> Iterator[str]:
    positional = [*arguments.posonlyargs, *arguments.args]
    required = [None] * (len(positional) - len(arguments.defaults))
    for argument, default in zip(positional, [*required, *arguments.defaults], strict=True):
        yield _format_parameter(argument, default)
        if argument in arguments.posonlyargs[-1:]:
            yield "/"
    if arguments.vararg:
        yield f"*{ast.unparse(arguments.vararg)}"
    elif arguments.kwonlyargs:
        yield "*"
    yield from map(_format_parameter, arguments.kwonlyargs, arguments.kw_defaults)
    if arguments.kwarg:
        yield f"**{ast.unparse(arguments.kwarg)}"


def _format_parameter(argument: ast.arg, default: ast.expr | None) -> str:
    if default is None:
        return ast.unparse(argument)
    return f"{ast.unparse(argument)} = {ast.unparse(default)}"


def _add_docstring(heading: str, definition: ast.ClassDef | ast.FunctionDef) -> str:
    docstring = ast.get_docstring(definition)
    if not docstring:
        return heading
    return heading + "\n" + indent(docstring.replace("``", "`"), INDENT)
