"""Reads a folder of rule files, and sorts what each file holds: vocabulary, tables and amendments."""

from __future__ import annotations

from collections.abc import Container, Iterator
from pathlib import Path
from typing import Final

from attrs import evolve

from pbj_rules.engine.regulation.amending.entries import cite_own_file
from pbj_rules.engine.regulation.citations import AmendingAct
from pbj_rules.engine.regulation.differences import GONE, RULES, Differences
from pbj_rules.engine.regulation.files import FILES, SOP_FILE, Files, unread_files
from pbj_rules.errors import Problem, collect_problems
from pbj_rules.inputs import Node
from pbj_rules.inputs.declarations import Made
from pbj_rules.inputs.formats import read_versioned
from pbj_rules.inputs.shapes import read_shape
from pbj_rules.runtime.resources import HEAD_NAME, list_files

__all__ = ["AMENDMENT_FILE", "read_folder", "read_rule_file"]

_HEADING: Final = Made(AmendingAct)
AMENDMENT_FILE: Final = Differences({**_HEADING.record.fields, **RULES})


def read_rule_file(path: Path, problems: list[Problem]) -> Node | None:
    """Return the content of a file; None if it cannot be read."""
    with collect_problems(problems):
        return evolve(read_versioned(path, "aturan"), file=str(path))
    return None


def read_folder(directory: Path, problems: list[Problem]) -> Files:
    """Return the rule files of a folder; none is passed over in silence."""
    paths = list_files(directory, "*.yaml")
    problems.extend(unread_files(directory, [path.name for path in paths]))
    parts: dict[str, Node] = {}
    tables: list[Node] = []
    amendments: list[tuple[AmendingAct, Files]] = []
    for path in paths:
        node = None if path.name == HEAD_NAME else read_rule_file(path, problems)
        if node is None:
            continue
        if isinstance(node.value, dict) and node.value.keys() & {"sejak", "sampai", "dasar_hukum"}:
            amendments.extend(_read_amendment(node, problems))
        elif path.stem in FILES:
            parts[path.stem] = node
        elif isinstance(node.value, dict) and isinstance(node.value.get("sop", node).value, list):
            tables += _split_tables(node, path.name, problems)
        else:
            tables.append(node)
    tables = [_move_declarations(table, parts, problems) for table in tables]
    return Files({name: parts[name] for name in FILES if name in parts}, tuple(tables), tuple(amendments))


def _split_tables(file: Node, name: str, problems: list[Problem]) -> list[Node]:
    """Return the tables of a file that is written like an amendment without a date.

    The first table carries the names that the file declares, as a file with one table does.
    """
    found = read_shape(Differences(RULES), file, file.file)[1]
    tables = tuple(table.in_file(file.file) for table in file.value["sop"].value)
    if not tables or not all(isinstance(table.value, dict) and "sop" in table.value for table in tables):
        found.append(
            Problem("`sop` tidak memuat tabel", file.file, file.line, remedy="awali setiap SOP dengan `- sop:`")
        )
    if found:
        problems += found
        return []
    cited = cite_own_file(Files(_list_parts(file), tables), name)
    declared = {key: entries for part in cited.parts.values() for key, entries in part.value.items()}
    first, *others = cited.tables
    return [evolve(first, value=declared | first.value), *others]


def _read_amendment(node: Node, problems: list[Problem]) -> Iterator[tuple[AmendingAct, Files]]:
    if isinstance(node.value.get("sop", node).value, str):  # written as the one table that it changes
        table = _select(node, (*SOP_FILE.record.fields, GONE))
        rest = {key: child for key, child in node.value.items() if key not in table.value}
        node = evolve(node, value=rest | {"sop": Node([table], node.line)})
    amendment, found = read_shape(_HEADING, _select(node, _HEADING.record.fields), node.file)
    found += read_shape(AMENDMENT_FILE, node, node.file)[1]
    tables = node.value.get("sop", Node([]))
    if not isinstance(tables.value, list):
        found.append(Problem("`sop` bukan daftar", node.file, tables.line, remedy="awali setiap SOP dengan `- sop:`"))
    if not found and node.value.keys().isdisjoint(RULES):
        found.append(Problem("perubahan ini tidak mengubah apa pun", node.file, node.line, expected=", ".join(RULES)))
    problems.extend(found)
    if not found:
        files = Files(_list_parts(node), tuple(table.in_file(node.file) for table in tables.value))
        yield evolve(amendment, texts=tuple(node.texts())), files


def _move_declarations(table: Node, parts: dict[str, Node], problems: list[Problem]) -> Node:
    """Return a table without the facts, papers and other names that it declares; add those to ``parts``."""
    if not isinstance(table.value, dict):
        return table
    kept = dict(table.value)
    for name, own in _list_parts(table).items():
        if not isinstance(table.value.get("sop", table).value, str):
            remedy = f"namai {name}.yaml, atau awali dengan `sejak:` dan `dasar_hukum:` bila ini suatu perubahan"
            problems.append(Problem(f"isi berkas ini milik `{name}.yaml`", table.file, table.line, remedy=remedy))
            continue
        for key, entries in own.value.items():
            shared = parts.get(name, Node({}, file=table.file))
            listed = shared.value.get(key, Node([])) if isinstance(shared.value, dict) else Node(None)
            if isinstance(entries.value, list) and isinstance(listed.value, list):  # else a shape reports it
                joined = [*listed.value, *(entry.in_file(table.file) for entry in entries.value)]
                parts[name] = evolve(shared, value=shared.value | {key: evolve(listed, value=joined)})
                del kept[key]
    return evolve(table, value=kept)


def _list_parts(node: Node) -> dict[str, Node]:
    parts = {name: _select(node, file.fields) for name, file in FILES.items()}
    return {name: part for name, part in parts.items() if part.value}


def _select(node: Node, keys: Container[str]) -> Node:
    return evolve(node, value={key: child for key, child in node.value.items() if key in keys})
