"""Rewrites the older formulas in a folder's field files as the expressions that they are read as."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

from ruamel.yaml.comments import CommentedMap, CommentedSeq
from ruamel.yaml.tokens import CommentToken

from pbj_rules.documents.fields.declared import Fields
from pbj_rules.documents.fields.formulas.expressions import ExpressionFormula
from pbj_rules.documents.fields.formulas.older import OLDER_FORMULAS
from pbj_rules.inputs.migrations.plan import Plan

__all__ = ["plan_expressions"]


def plan_expressions(fields: Fields) -> Plan:
    """Return the changes to the files, and a note on each formula that has no clear expression."""
    translations: dict[str, dict[tuple[str, int | None], list[ExpressionFormula]]] = {}
    for value in fields.list_derived():
        how = value.how
        if isinstance(how, ExpressionFormula) and how.older is not None:
            file, line = how.written_at
            translations.setdefault(str(file), {}).setdefault((value.name, line), []).append(how)
    plan = Plan()
    for name, formulas in translations.items():
        _rewrite_file(plan, Path(name), formulas)
    return plan


def _rewrite_file(plan: Plan, file: Path, formulas: dict[tuple[str, int | None], list[ExpressionFormula]]) -> None:
    """``formulas``: by name and line, the translation in each paper that includes one."""
    document = plan.load(file, "templat")
    is_changed = False
    for name, entry, way in list(_list_older(document)):
        translated = formulas.get((name, entry.lc.value(way)[0] + 1))
        if not translated:
            continue
        first = translated[0]
        if first.fault is not None:
            plan.note(file, first.fault.message)
        elif not first.text or any(other.list_keys() != first.list_keys() for other in translated):
            plan.note(file, f"rumus `{name}` mencampur jenis nilai, jadi tidak ditulis ulang; hasilnya tetap")
        else:
            _replace_formula(entry, way, first.list_keys())
            is_changed = True
    if is_changed:
        plan.save(file, document)


def _list_older(node: Any) -> Iterator[tuple[str, Any, str]]:
    """Yield the name and the keys of each derived value with an older formula, and the key of that formula."""
    for key, child in node.items() if isinstance(node, dict) else ():
        for name, entry in child.items() if key == "turunan" and isinstance(child, dict) else ():
            yield from ((name, entry, way) for way in OLDER_FORMULAS if isinstance(entry, dict) and way in entry)
        yield from _list_older(child)


def _replace_formula(entry: Any, way: str, keys: dict[str, Any]) -> None:
    """Put the new keys in place of the older one. The last of them gets every comment that stood with it."""
    comments = [*_list_comments(entry.ca.items.pop(way, ())), *_list_comments(entry[way])]
    for key, value in keys.items():
        if isinstance(value, list):
            value = CommentedSeq(value)
            value.fa.set_flow_style()
        entry.insert(list(entry).index(way), key, value)
    del entry[way]
    if comments and not entry.fa.flow_style():
        first, *others = {id(comment): comment for comment in comments}.values()
        for comment in others:
            is_on_own_line = comment.value.startswith("\n")  # it then has its indent
            first.value += comment.value[1:] if is_on_own_line else " " * entry.lc.col + comment.value
        entry.ca.items[list(keys)[-1]] = [None, None, first, None]


def _list_comments(node: Any) -> Iterator[CommentToken]:
    """Yield the comments in and after a part of a file, in their order."""
    if isinstance(node, CommentToken):
        yield node
    elif isinstance(node, CommentedMap | CommentedSeq):
        yield from _list_comments(node.ca.comment)
        for key in node if isinstance(node, CommentedMap) else range(len(node)):
            yield from _list_comments([node[key], node.ca.items.get(key)])
    elif isinstance(node, list):
        for child in node:
            yield from _list_comments(child)
