"""Expands ``{sertakan: name}`` among derived values to the entries and derived values of ``isian/bagian/name.yaml``."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Final

from pbj_rules.documents.fields.derived import EXPRESSION, PICKS
from pbj_rules.documents.fields.formulas.older import OLDER_FORMULAS
from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs import Node
from pbj_rules.inputs.files import read_text
from pbj_rules.inputs.shapes import nearest
from pbj_rules.runtime.resources import FIELDS, templates_directory

__all__ = ["drop_replaced", "expand_includes", "keep_decisions"]

_ROUNDING_KEYS: Final = ("pembulatan", "desimal", "bulat_seperti")


def expand_includes(node: Node, parts: Mapping[str, Node], file: str | None) -> Node:
    """Return a field file with its parts written out; its own names win. Raises InputError for an unknown part."""
    if not isinstance(node.value, dict):
        return node
    sections = dict(node.value)
    if shared := _list_children(node, "bersama"):
        expanded = {name: expand_includes(one, parts, file) for name, one in shared.items()}
        sections["bersama"] = _with_value(sections["bersama"], expanded)
    own, entries, derived = _list_children(node, "turunan"), dict[str, Node](), dict[str, Node]()
    for name, one in own.items():
        if not isinstance(one.value, dict) or one.value.keys() != {"sertakan"}:
            derived[name] = one
            continue
        wanted = str(one.value["sertakan"].plain())
        if wanted not in parts:
            message = f"bagian `{wanted}` tidak ada dalam isian/bagian/, atau menyertakan dirinya sendiri"
            raise InputError([Problem(message, file, one.line, f"turunan.{name}", remedy=nearest(wanted, parts))])
        others = {key: part for key, part in parts.items() if key != wanted}
        part = expand_includes(parts[wanted], others, parts[wanted].file)
        entries |= _list_children(part, "isian")
        derived |= {key: own.get(key, value) for key, value in _list_children(part, "turunan").items()}
    if own:
        sections["turunan"] = _with_value(sections["turunan"], derived)
    if entries and isinstance((typed := sections.get("isian", Node({}))).value, dict):
        sections["isian"] = _with_value(typed, typed.value | entries | typed.value)
    return _with_value(node, sections)


def drop_replaced(lower: Node, upper: Node, path: tuple[str, ...] = ()) -> Node:
    """Drop the operations that an overlay replaces by another, so that it outlives a change of the shipped formula.

    ``path``: the keys that lead to these nodes.
    """
    if not isinstance(lower.value, dict) or not isinstance(upper.value, dict):
        return lower
    sections = dict(lower.value)
    for key in sections.keys() & upper.value.keys() & {"penilaian", "diubah", "setiap"}:
        sections[key] = drop_replaced(sections[key].in_file(lower.file), upper.value[key], (*path, key))
    for key, update in (("bersama", drop_replaced), ("turunan", _drop_operation)):
        if (own := _list_children(lower, key)) and (over := _list_children(upper, key)):
            own |= {name: update(own[name], over[name], (*path, key, name)) for name in own.keys() & over.keys()}
            sections[key] = _with_value(sections[key], own)
    return _with_value(lower, sections)


def keep_decisions(lower: Node, upper: Node) -> Node:
    """Return an overlay that adds to the optional decisions and facts beneath it, which the shipped template reads."""
    if not isinstance(lower.value, dict) or not isinstance(upper.value, dict):
        return upper
    sections = dict(upper.value)
    for key in ("mungkin", "fakta"):
        shipped, own = lower.value.get(key, Node(None)), upper.value.get(key, Node(None))
        if isinstance(shipped.value, list) and isinstance(own.value, list):
            added = [one for one in shipped.value if one.plain() not in own.plain()]
            sections[key] = Node([*own.value, *added], own.line)
    return _with_value(upper, sections)


def _drop_operation(lower: Node, upper: Node, path: tuple[str, ...]) -> Node:
    if not isinstance(lower.value, dict) or not isinstance(upper.value, dict):
        return lower
    named = {*upper.value, *upper.value.get("hapus", Node(None)).texts()}
    if "nilai" in lower.value and not named.isdisjoint(OLDER_FORMULAS):
        lower = _restore_older(lower, path)
    lower = drop_replaced(lower, upper, path)
    if "hapus" in upper.value or upper.value.keys() <= {"judul"}:
        return lower
    if "nilai" in lower.value and upper.value.keys() <= {"judul", *_ROUNDING_KEYS}:
        return _with_value(lower, {key: child for key, child in lower.value.items() if key not in _ROUNDING_KEYS})
    kept = {key: one for key, one in lower.value.items() if key in ("judul", *upper.value)}
    if "saring" in kept and (tests := PICKS.keys() & _list_children(upper, "saring")):  # a filter has one test
        rest = {key: one for key, one in _list_children(lower, "saring").items() if key not in PICKS.keys() - tests}
        kept["saring"] = _with_value(kept["saring"], rest)
    return _with_value(lower, kept)


def _restore_older(value: Node, path: tuple[str, ...]) -> Node:
    """Return a shipped expression as 0.11.0 wrote it: an overlay of that time may give only some of those keys."""
    file = Path(value.value["nilai"].file or value.file or "")
    if not file.is_relative_to(templates_directory()):
        return value
    older = _read_older_file(file.relative_to(templates_directory()).as_posix())
    for key in path if file.name == FIELDS else path[path.index("turunan") :]:  # a part stands anywhere
        older = older.value.get(key, Node({})) if isinstance(older.value, dict) else Node({})
    kept = {key: child for key, child in value.value.items() if key not in EXPRESSION.record.fields}
    return _with_value(value, kept | {key: child for key, child in older.value.items() if key in OLDER_FORMULAS})


@cache
def _read_older_file(name: str) -> Node:
    from pbj_rules.inputs.migrations.baseline import BEFORE_EXPRESSIONS, Baseline  # few offices need it

    content = Baseline.load(BEFORE_EXPRESSIONS, "templat", templates_directory()).files.get(name, b"{}")
    return read_text(content.decode(), name)


def _list_children(node: Node, key: str) -> dict[str, Node]:
    section = node.value.get(key) if isinstance(node.value, dict) else None
    if section is None or not isinstance(section.value, dict):
        return {}
    return {name: child.in_file(section.file or node.file) for name, child in section.value.items()}


def _with_value(node: Node, value: dict[str, Node]) -> Node:
    lines = {name: node.key_lines.get(name, child.line) for name, child in value.items()}
    return Node(value, node.line, lines, node.file)
