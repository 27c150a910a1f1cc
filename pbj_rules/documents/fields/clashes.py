"""Traces a fault in a shipped check or template back to the office's name that hides one of ours."""

from __future__ import annotations

from collections.abc import Container, Iterator
from typing import Any

from pbj_rules.documents.fields.declared import Fields, key_of
from pbj_rules.engine.regulation.library import shipped_regulations
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.errors import Problem
from pbj_rules.inputs.declarations import Position

__all__ = ["list_clashes", "list_template_clashes"]

_SHARED_PARTS = ("paket", "pemohon", "pemenang")  # an office adds to these, and hides nothing


def list_clashes(regulation: Regulation, failing: Container[str]) -> list[Problem]:
    """Return a problem for each name of an office that is among the names at which our checks fail."""
    names = dict(_list_values(regulation)) | dict(_list_parts(regulation))
    return [_describe_clash(name, position) for name, position in names.items() if name in failing]


def list_template_clashes(fields: Fields, variables: Container[str]) -> list[Problem]:
    """Return a problem for each part of a case, and each role, that hides a variable of a failing template."""
    if fields.rules is None:
        return []
    names = dict(_list_parts(fields.rules))
    for role in fields.rules.peran.values():
        if key_of(role.id) in (*fields.citable, *fields.shared):
            names[key_of(role.id)] = role.written_at
    return [_describe_clash(name, position) for name, position in names.items() if name in variables]


def _list_parts(regulation: Regulation) -> Iterator[tuple[str, Position]]:
    """Yield the own parts of a case. Of several entries in one part the first comes last, so that it counts."""
    laws = shipped_regulations().values()
    entries: list[Any] = [*regulation.isian_kasus.values(), *regulation.koleksi.values()]
    for entry in reversed(entries):
        part, dot, _ = entry.id.partition(".")
        is_shipped = any(entry.id in law.isian_kasus or entry.id in law.koleksi for law in laws)
        if dot and part not in _SHARED_PARTS and not is_shipped:
            yield part, entry.written_at


def _list_values(regulation: Regulation) -> Iterator[tuple[str, Position]]:
    laws = shipped_regulations().values()
    for fact in regulation.fakta.values():
        if not any(fact.id in law.fakta for law in laws):
            yield fact.id, fact.written_at
    for parameter in regulation.parameter.values():
        if not any(parameter.id in law.parameter for law in laws):
            yield parameter.id, parameter.written_at
    for role in regulation.peran.values():
        if not any(role.id in law.peran for law in laws):
            yield key_of(role.id), role.written_at


def _describe_clash(name: str, position: Position) -> Problem:
    message = f"nama `{name}` sudah dipakai pemeriksaan atau naskah bawaan"
    return Problem(message, *position, remedy=f"pakai nama lain, mis. `{name}_kantor`", kode="nama-bertabrakan")
