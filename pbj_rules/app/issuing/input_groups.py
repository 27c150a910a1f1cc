"""Arranges the inputs of a form under the person, letter or document that they belong to."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Final

from attrs import evolve, frozen

from pbj_rules.app.editor.inputs import Input
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import called, entry_of
from pbj_rules.inputs.places import value_at

_OWNER: Final = re.compile(r"(?P<name>(?:isian\.|pejabat\.)?[\w-]+)(?:\[(?P<number>[0-9]+)\])?")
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
    """Return several records as a table, if they all answer one question of yes or no and have few other inputs."""
    rows = {title: {one.title: one for one in inputs} for title, inputs in parts.items()}
    columns = {title: one for row in rows.values() for title, one in row.items()}
    flags = [title for title, one in columns.items() if one.kind == "ya-tidak"]
    if len(rows) < 2 or len(columns) > 4 or not any(all(flag in row for row in rows.values()) for flag in flags):
        return None
    open_cells = [one for row in rows.values() for one in row.values() if one.choices and not one.text]
    marks = {one.place: next(iter(one.choices)) for one in open_cells}
    words = {one.title: f"{one.title}: {next(iter(one.choices.values()))}" for one in open_cells}
    return Checklist(tuple(columns), rows, marks, "; ".join(words.values()))


def _name_owner(package: Package, owner: re.Match[str]) -> str:
    part, _, name = owner["name"].partition(".")
    number = int(owner["number"] or 1)
    if part == "penyedia":
        firm = value_at(package.stored.file, f"{owner[0]}.nama")
        is_alone = number == 1 and len(package.typed.penyedia) == 1
        return ": ".join(filter(None, ("penyedia" if is_alone else f"penyedia ke-{number}", firm)))
    if part == "tanggal":
        return "tanggal mulai"
    if part == "fakta":
        return "yang menentukan keputusan"
    roles = package.office.templates.fields.roles
    title = roles.get(name, name) if part == "pejabat" else called(package, owner["name"])
    return f"{title} ke-{number}" if number > 1 else title
