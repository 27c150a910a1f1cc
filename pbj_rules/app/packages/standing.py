"""Where a package's file keeps each paper, which issued papers stand, and what takes one up again for a correction."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.inputs.places import value_at


def locate_in_file(file: Mapping[str, Any], paper: PaperKey) -> str:
    """Return the place of a paper's entries as a case file spells it: the only one of its kind has no position."""
    is_listed = paper.number > 1 or isinstance(value_at(file, f"isian.{paper.id}"), list)
    return paper.place if is_listed else f"isian.{paper.id}"


def find_standing(file: Mapping[str, Any], issued: Iterable[IssuedPaper]) -> dict[str, IssuedPaper]:
    """Return, by their places, the issued papers whose correction the file does not ask for. Pass the oldest first."""
    standing = {}
    for paper in issued:
        place = locate_in_file(file, paper.letter.key)
        corrected_number = value_at(file, f"{place}.koreksi.nomor") or ""
        # Removing `koreksi` from the file does not withdraw a correction that was issued.
        if place in standing or paper.letter.corrects == corrected_number:
            standing[place] = paper
    return standing


def plan_correction(file: Mapping[str, Any], issued: IssuedPaper, reason: str) -> dict[str, Any]:
    """Return the values, by place, that begin the correction of a paper in force."""
    place = locate_in_file(file, issued.letter.key)
    return {f"{place}.koreksi": {"nomor": issued.number or issued.code, "sebab": reason}, f"{place}.nomor": None}
