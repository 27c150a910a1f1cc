"""Arranges the inputs of a form under the person, letter or document that they belong to."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Final

from attrs import evolve, frozen

from pbj_rules.app.editor.inputs import Input
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import called, entry_of
from pbj_rules.app.workflow.tables import list_rows
from pbj_rules.inputs.places import value_at

_OWNER: Final = re.compile(r"(?P<name>(?:isian\.|pejabat\.)?[\w-]+)(?:\[(?P<number>[0-9]+)\])?")
_MOST_COLUMNS: Final = 4
_AS_SHOWN: Final = "seperti tertera pada tiap baris"
_Parts = Mapping[str, Sequence[Input]]


@frozen
class Checklist:
    """``rows``: by document, its inputs by column. ``marks``: by place, what marking all rows enters."""

    columns: tuple[str, ...]
    rows: Mapping[str, Mapping[str, Input]]
    marks: Mapping[str, str]
    marked: str  # the same in words


@frozen
class InputGroup:
    """``parts``: the inputs of the records within it, such as a bank account, by their title."""

    place: str
    title: str
    inputs: list[Input]
    parts: dict[str, list[Input]]


def group_inputs(package: Package, inputs: Iterable[Input]) -> list[InputGroup]:
    """Return the inputs with short labels: those about the package and its people first, then those of papers."""
    groups: dict[str, InputGroup] = {}
    for one in sorted(inputs, key=lambda one: one.place.startswith("isian.")):
        owner, entry = _OWNER.match(one.place), entry_of(package, one.place)
        if owner is None or entry is None:
            continue
        if owner[0] not in groups:
            groups[owner[0]] = InputGroup(owner[0], _name_owner(package, owner), [], {})
        group, parent = groups[owner[0]], one.place.rpartition(".")[0]
        record = entry_of(package, parent) if parent != owner[0] else None
        members = group.inputs
        if record is not None:
            row = re.search(r"\[([0-9]+)\]$", parent)
            members = group.parts.setdefault(f"{record.title} ke-{row[1]}" if row else record.title, [])
        members.append(evolve(one, title=entry.title))
    return list(groups.values())


def find_checklist(parts: _Parts) -> Checklist | None:
    """Return records as a table, if they all answer one question of yes or no and have few other inputs.

    A single record is one only if marking it fills more than its choices.
    """
    rows = {title: {cell.title: cell for cell in cells} for title, cells in parts.items()}
    columns = {title: cell for row in rows.values() for title, cell in row.items()}
    flags = [title for title, cell in columns.items() if cell.kind == "ya-tidak"]
    has_shared_flag = any(all(flag in row for row in rows.values()) for flag in flags)
    is_worthwhile = len(rows) > 1 or any(cell.mark for cell in columns.values())
    if not has_shared_flag or not is_worthwhile or len(columns) > _MOST_COLUMNS:
        return None
    marks: dict[str, str] = {}
    words: dict[str, set[str]] = {}
    for row in rows.values():
        for cell in row.values():
            value, said = next(iter(cell.choices.items()), (cell.mark, cell.mark))
            if value and not cell.text:
                marks[cell.place] = value
                words.setdefault(cell.title, set()).add(said)
    described = [f"{title}: {min(said) if len(said) == 1 else _AS_SHOWN}" for title, said in words.items()]
    return Checklist(tuple(columns), rows, marks, "; ".join(described))


def _name_owner(package: Package, owner: re.Match[str]) -> str:
    part, _, name = owner["name"].partition(".")
    number = int(owner["number"] or 1)
    if part == "penyedia":
        firm = value_at(package.stored.file, f"{owner[0]}.nama")
        count = len(package.typed.penyedia)
        is_alone = number == 1 and (count == 1 or (count == 0 and is_for_one_firm(package)))
        return ": ".join(filter(None, ("penyedia" if is_alone else f"penyedia ke-{number}", firm)))
    if part == "tanggal":
        return "tanggal mulai"
    if part == "fakta":
        return "yang menentukan keputusan"
    roles = package.office.templates.fields.roles
    title = roles.get(name, name) if part == "pejabat" else called(package, owner["name"])
    if part == "pejabat" and owner["number"]:  # a member of a team
        members = list_rows(package, owner["name"])
        if number <= len(members) and (member := members[number - 1].get("nama")):
            return f"{title}: {member}"
    return f"{title} ke-{number}" if number > 1 else title


def is_for_one_firm(package: Package) -> bool:
    """Return whether a package deals with one firm at a time: its only one, or those that it invites in turn."""
    templates, case = package.office.templates, package.typed
    if case.paket.get("metode") not in templates.definitions.form.one_firm:
        return False
    return len(case.penyedia) < 2 or bool(templates.fields.list_invitation_ends(case))
