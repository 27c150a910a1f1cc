"""Errors in an office's rule files, in terms of what the office wrote."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterable, Iterator

from attrs import evolve

from pbj_rules.engine.regulation.files import Files
from pbj_rules.errors import Problem
from pbj_rules.inputs import Node

__all__ = ["find_bare_parameters", "renumber_path"]


def find_bare_parameters(files: Files, is_parameter: Callable[[str], bool]) -> Iterator[Problem]:
    """Yield the right lines for each parameter written as ``name: value``, as a case file has it."""
    for file in filter(None, (files.parts.get("parameter"), *files.tables)):
        inner = file.value.get("parameter", Node(None)) if isinstance(file.value, dict) else file
        for record in (file, *(inner.value if isinstance(inner.value, list) else [inner])):
            if not isinstance(record.value, dict) or record.value.keys() & {"id", "sop"}:
                continue
            for name in (name for name in record.value if name != "parameter" and is_parameter(name)):
                value = record.value[name].plain()
                given = (value if isinstance(value, dict) else {"nilai": value}).items()
                rest = ", ".join(f"{key}: {json.dumps(one, ensure_ascii=False, default=str)}" for key, one in given)
                remedy = f"dalam parameter.yaml tulis baris `parameter:`, lalu di bawahnya `- {{id: {name}, {rest}}}`"
                message, line = f"parameter `{name}` ditulis tanpa `id` dan `nilai`", record.key_lines.get(name)
                yield Problem(message, file.file, line, name, remedy=remedy, kode="kunci-tidak-dikenal")


def renumber_path(problem: Problem, files: Iterable[Node]) -> Problem:
    """Count the entries in a problem's path as its own file does, rather than among the merged rules."""
    last = problem.path.rpartition(".")[2].partition("[")[0]
    places = (place for file in files if file.file == problem.file for place in _list_places(file, {}))
    found = [numbers for key, line, numbers in places if (key, line) == (last, problem.line)]
    paths = [_replace_numbers(problem.path, numbers) for numbers in found]
    return evolve(problem, path=paths[0]) if paths and problem.path not in paths else problem


def _replace_numbers(path: str, numbers: dict[str, int]) -> str:
    return re.sub(r"(\w+)\[([0-9]+)\]", lambda step: f"{step[1]}[{numbers.get(step[1], step[2])}]", path)


def _list_places(node: Node, numbers: dict[str, int]) -> Iterator[tuple[str, int | None, dict[str, int]]]:
    """Yield each key and list item with its line, and its position in the lists that hold it."""
    for key, child in node.value.items() if isinstance(node.value, dict) else ():
        yield key, node.key_lines.get(key), numbers
        yield from _list_places(child, numbers)
        for number, item in enumerate(child.value if isinstance(child.value, list) else (), 1):
            yield key, item.line, {**numbers, key: number}
            yield from _list_places(item, {**numbers, key: number})
