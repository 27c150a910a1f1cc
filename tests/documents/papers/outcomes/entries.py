"""What staff type into the papers of the book's cases, as `entries.yaml` has it."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import date
from pathlib import Path
from typing import Any
from zlib import crc32

from pbj_rules.documents.fields.declared import BIDDERS, OFFICIALS, Entry, entry_at
from pbj_rules.documents.papers.production import Production
from tests.documents.papers.outcomes.choosing import FIELDS
from tests.support.yaml_files import load_yaml

ENTRIES = load_yaml(Path(__file__).with_name("entries.yaml").read_text(encoding="utf-8"))
_PARTS = {"penyedia": BIDDERS, "paket": FIELDS.package}


def type_paper(paper: Production) -> dict[str, Any]:
    """Return a paper's number, its usual entries, and those that agree with what was decided."""
    typed = {"nomor": f"027/{paper.order}/CONTOH"} | ENTRIES["usual"].get(paper.id, {})
    for decision, value in paper.conclusions.decisions.items():
        typed |= ENTRIES["after"].get(decision, {}).get(value, {}).get(paper.id, {})
    return typed


def substitute(value: Any, amounts: Mapping[str, Any]) -> Any:
    """Return a copy with each ``$name`` replaced."""
    if isinstance(value, dict):
        return {key: substitute(one, amounts) for key, one in value.items()}
    if isinstance(value, list):
        return [substitute(one, amounts) for one in value]
    if isinstance(value, str) and value.startswith("$"):
        return amounts[value[1:]]
    return value


def invent_value(place: str, day: date) -> Any:
    """Return a value for the blank at a place, in a paper of that day. None: nobody can type there."""
    part, _, name = re.sub(r"\[\d+\]", "", place).partition(".")
    entries = _PARTS.get(part, ())
    if part in ("isian", "pejabat"):
        owner, _, name = name.partition(".")
        entries = FIELDS.entries_of(owner) if part == "isian" else OFFICIALS
    entry = entry_at(entries, name)
    if entry is None:
        return None
    if entry.name == "nomor":  # no two papers may share one
        return f"800/{crc32(place.encode())}/CONTOH"
    return _invent(entry, day)


def _invent(entry: Entry, day: date) -> Any:
    if entry.kind in ("daftar", "kelompok"):
        row = {column.name: _invent(column, day) for column in entry.columns if column.required}
        return [row] if entry.kind == "daftar" else row
    if entry.kind == "tanggal":
        return day
    if entry.kind == "pilihan":
        return entry.choices[0]
    if entry.kind in ("teks", "paragraf"):
        return f"‹{entry.title}›"
    return ENTRIES["by_type"][entry.kind]
