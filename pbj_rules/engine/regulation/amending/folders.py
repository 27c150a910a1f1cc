"""Reads a folder of rule files, and sorts what each file holds: vocabulary, tables and amendments."""

from __future__ import annotations

from collections.abc import Container, Iterator
from pathlib import Path
from typing import Final

from attrs import evolve

from pbj_rules.engine.regulation.amending.entries import cite_own_file
from pbj_rules.engine.regulation.amending.implied import add_implied_names
from pbj_rules.engine.regulation.citations import AmendingAct
from pbj_rules.engine.regulation.differences import GONE, RULES, Differences
from pbj_rules.engine.regulation.files import FILES, SOP_FILE, Files, unread_files
from pbj_rules.errors import Problem, collect_problems
from pbj_rules.inputs import Node
from pbj_rules.inputs.declarations import Made
from pbj_rules.inputs.formats import read_versioned
from pbj_rules.inputs.shapes import Record, read_shape
from pbj_rules.runtime.resources import HEAD_NAME, list_files

__all__ = ["AMENDMENT_FILE", "read_folder", "read_rule_file"]

_HEADING: Final = Made(AmendingAct)
AMENDMENT_FILE: Final = Differences({**_HEADING.record.fields, **RULES})
_QUOTE: Final = Record({"kutipan": _HEADING.record.fields["kutipan"]})
_UNDATED_FILE: Final = Differences({**_QUOTE.fields, **RULES})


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
    declared: list[Files] = []
    amendments: list[tuple[AmendingAct, Files]] = []
    for path in paths:
        node = None if path.name == HEAD_NAME else read_rule_file(path, problems)
        if node is None:
            continue
        if isinstance(node.value, dict) and node.value.keys() & {"sejak", "sampai", "dasar_hukum"}:
            amendments.extend(_read_amendment(node, problems))
        elif _is_like_amendment(node, path.stem):
            declared.append(_read_undated(node, path.name, problems))
        elif path.stem in FILES:
            parts[path.stem] = node
        else:
            declared.append(_read_table(node))
    for files in declared:
        tables += files.tables
        for name, part in files.parts.items():
            parts[name] = _join_part(parts.get(name, Node({}, file=part.file)), part, problems)
    return Files({name: parts[name] for name in FILES if name in parts}, tuple(tables), tuple(amendments))


def _is_like_amendment(file: Node, stem: str) -> bool:
    """Return whether an undated file is more than one table, or than the part of the vocabulary that it is named."""
    if not isinstance(file.value, dict):
        return False
    if "sop" in file.value and stem not in FILES:
        return isinstance(file.value["sop"].value, list)
    own_keys = FILES[stem].fields if stem in FILES else SOP_FILE.record.fields
    return any(key in RULES and key not in own_keys for key in file.value)


def _read_undated(file: Node, name: str, problems: list[Problem]) -> Files:
    """Return the rules of a file that is written like an amendment, but applies on every date."""
    found = read_shape(_UNDATED_FILE, file, file.file)[1]
    quote, faults = read_shape(_QUOTE, _select(file, _QUOTE.fields), file.file)
    found += faults
    listed = file.value.get("sop", Node([])).value
    is_list = isinstance(listed, list) and (listed or "sop" not in file.value)
    if not is_list or not all(isinstance(table.value, dict) and "sop" in table.value for table in listed):
        found.append(
            Problem("`sop` tidak memuat tabel", file.file, file.line, remedy="awali setiap SOP dengan `- sop:`")
        )
    if found:
        problems += found
        return Files({}, ())
    tables = tuple(table.in_file(file.file) for table in listed)
    files = add_implied_names(Files(_list_parts(file), tables))
    cited = cite_own_file(files, name, quote["kutipan"])
    parts = dict(cited.parts)
    split = [_read_table(table) for table in cited.tables]
    for table_files in split:
        for part_name, part in table_files.parts.items():
            parts[part_name] = _join_part(parts.get(part_name, Node({}, file=file.file)), part, problems)
    return Files(parts, tuple(table_files.tables[0] for table_files in split))


def _read_table(table: Node) -> Files:
    """Return a table, apart from the facts, papers and other names that it declares."""
    if not isinstance(table.value, dict):
        return Files({}, (table,))  # its shape reports that
    parts = _list_parts(table)
    declared = {key for part in parts.values() for key in part.value}
    return Files(parts, (_select(table, table.value.keys() - declared),))


def _join_part(shared: Node, own: Node, problems: list[Problem]) -> Node:
    """Return a part of the vocabulary with the entries that another file declares."""
    if not isinstance(shared.value, dict):
        return shared  # its shape reports that
    joined = dict(shared.value)
    for key, entries in own.value.items():
        joined[key] = _join_entries(joined.get(key), entries, own.file, problems)
    return evolve(shared, value=joined)


def _join_entries(earlier: Node | None, entries: Node, file: str | None, problems: list[Problem]) -> Node:
    """Join two lists or two mappings. Anything else is returned as it is, for its shape to report."""
    if isinstance(entries.value, list):
        earlier = earlier or Node([])
        if not isinstance(earlier.value, list):
            return earlier
        return evolve(earlier, value=[*earlier.value, *(entry.in_file(file) for entry in entries.value)])
    if earlier is None or not isinstance(entries.value, dict) or not isinstance(earlier.value, dict):
        return entries.in_file(file)
    joined = dict(earlier.value)
    for name, entry in entries.value.items():
        if name in joined:
            problems.append(Problem(f"`{name}` tertulis dua kali", file, entry.line, remedy="hapus salah satunya"))
        joined[name] = entry.in_file(file)
    return evolve(earlier, value=joined, key_lines={**earlier.key_lines, **entries.key_lines})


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
        yield evolve(amendment, texts=tuple(node.texts())), add_implied_names(files)


def _list_parts(node: Node) -> dict[str, Node]:
    parts = {name: _select(node, file.fields) for name, file in FILES.items()}
    return {name: part for name, part in parts.items() if part.value}


def _select(node: Node, keys: Container[str]) -> Node:
    return evolve(node, value={key: child for key, child in node.value.items() if key in keys})
