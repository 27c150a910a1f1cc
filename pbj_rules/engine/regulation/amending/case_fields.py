"""Declares as facts the fields of a case that conditions read, so that an author need not."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any, Final

from attrs import evolve

from pbj_rules.engine.case.parts import AMOUNT, BIDDER, PACKAGE, kinds_of
from pbj_rules.engine.language.tree import Kind
from pbj_rules.engine.regulation.files import Files
from pbj_rules.inputs import Node, node_from_python

__all__ = ["declare_case_fields"]

_DATE: Final = {
    "id": "tanggal",
    "judul": "Tanggal kasus",
    "tipe": "tanggal",
    "asal": "kasus",
    "pertanyaan": "Tanggal kasus?",
}


def declare_case_fields(files: Files, base: Path) -> Files:
    """Return the files with a fact for the case's date, and for each undeclared field in a condition."""
    part = files.parts.get("fakta") or Node({"fakta": Node([])}, file=str(base / "fakta.yaml"))
    listed = part.value.get("fakta", Node([])) if isinstance(part.value, dict) else None
    if listed is None or not isinstance(listed.value, list):
        return files  # its shape reports that
    if not all(isinstance(fact.value, dict) for fact in listed.value):
        return files
    facts = _declare_date(listed.value)
    read = set(_list_read_fields(Node([part, *files.tables])))
    read -= {str(fact.value["id"].value) for fact in facts if "id" in fact.value}
    fields = {str(field.get("id")): field for field in _list_fields(files)}
    for name in sorted(read & fields.keys()):
        facts.append(node_from_python({**fields[name], "pertanyaan": f"{fields[name].get('judul')}?"}))
    part = evolve(part, value=part.value | {"fakta": evolve(listed, value=facts)})
    return evolve(files, parts={**files.parts, "fakta": part})


def _declare_date(facts: list[Node]) -> list[Node]:
    """Every written fact keeps its position, which errors name."""
    own = next((fact for fact in facts if fact.value.get("id", Node(None)).value == _DATE["id"]), None)
    usual = {key: Node(value) for key, value in _DATE.items()}
    if own is None:
        return [*facts, Node(usual)]
    if own.value.keys() & {"asal", "turunan", "dari"} or own.value.get("tipe", own).value != "tanggal":
        return list(facts)
    return [evolve(own, value=usual | own.value) if fact is own else fact for fact in facts]


def _list_read_fields(node: Node) -> Iterator[str]:
    if isinstance(node.value, list):
        for child in node.value:
            yield from _list_read_fields(child)
    for key, child in node.value.items() if isinstance(node.value, dict) else ():
        if key in ("jika", "hasil", "isi") or (key == "nilai" and isinstance(child.value, str)):
            yield from re.findall(r"\w+\.\w+", " ".join(child.texts()))
        else:
            yield from _list_read_fields(child)


def _list_fields(files: Files) -> Iterator[Mapping[str, Any]]:
    for source, part in (("paket", PACKAGE), ("pemohon", BIDDER)):
        for name, field in part.fields.items():
            kinds = kinds_of(field.shape)
            if Kind.COUNT in kinds:
                kinds = frozenset({Kind.RUPIAH if field.shape is AMOUNT else Kind.COUNT})
            for kind in kinds:
                yield {"id": f"{source}.{name}", "judul": field.title or name, "tipe": kind.value, "asal": source}
    own = files.merge().value.get("isian_kasus", Node([])).plain()
    for field in own if isinstance(own, list) else ():
        if isinstance(field, dict):
            yield {"tipe": Kind.TEXT.value, **field}
