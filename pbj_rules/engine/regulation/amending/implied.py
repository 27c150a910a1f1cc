"""Gives the entries of an office's file the titles and rule ids that it leaves out. They come from the ids."""

from __future__ import annotations

from typing import Final

from attrs import evolve

from pbj_rules.engine.regulation.amending.entries import Trail, edit_files
from pbj_rules.engine.regulation.files import Files
from pbj_rules.engine.regulation.overlaying import ImpliedTitle
from pbj_rules.inputs import Node

__all__ = ["add_implied_names"]

_TITLED: Final = ("fakta", "koleksi", "parameter", "keputusan")


def add_implied_names(files: Files) -> Files:
    """Return the files with a `judul` for each fact, list, parameter and decision, and an `aturan` for each branch."""
    return edit_files(files, _complete_entry)


def _complete_entry(trail: Trail, entry: Node) -> Node:
    sort, _, name = trail[-1]
    if sort not in _TITLED:
        return entry
    given = dict(entry.value)
    if "judul" not in given:
        words = name.rpartition(".")[2].replace("_", " ").replace("-", " ")
        given["judul"] = Node(ImpliedTitle(words.capitalize()), entry.line)
    branches = given.get("cabang")
    if branches is not None and isinstance(branches.value, list):
        given["cabang"] = evolve(branches, value=_name_branches(name, branches.value))
    return evolve(entry, value=given)


def _name_branches(decision: str, branches: list[Node]) -> list[Node]:
    """Name a branch after its decision and outcome: `penyetuju-kabag`, and a second one `penyetuju-kabag-2`."""
    records = [branch.value for branch in branches if isinstance(branch.value, dict)]
    taken = {str(record["aturan"].value) for record in records if "aturan" in record}
    named = []
    for branch in branches:
        if not isinstance(branch.value, dict) or "aturan" in branch.value or "nilai" not in branch.value:
            named.append(branch)  # its shape reports what it lacks
            continue
        rule = _find_free_id(f"{decision}-{branch.value['nilai'].value}", taken)
        taken.add(rule)
        named.append(evolve(branch, value={"aturan": Node(rule, branch.line), **branch.value}))
    return named


def _find_free_id(wanted: str, taken: set[str]) -> str:
    rule = wanted
    number = 1
    while rule in taken:
        number += 1
        rule = f"{wanted}-{number}"
    return rule
