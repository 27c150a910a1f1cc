"""The step to version 7: series that were keyed by a spelling get the id of their unit. Papers are only read."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection
from html import unescape
from typing import Any, Final

from attrs import evolve
from sqlalchemy import Connection, select

from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.errors import InputError
from pbj_rules.inputs.places import value_at
from pbj_rules.store.series import describe_printed
from pbj_rules.store.tables import FILES, ISSUED, NUMBERS, PRINTED
from pbj_rules.store.units import OFFICE, Roster, UnitName, insert_numbers
from pbj_rules.values.names import fold_name

__all__ = ["migrate_series"]

_PLACE: Final = ("kasus", "naskah", "pembuatan", "koreksi")
_LETTERHEAD: Final = 400  # characters at the top of a paper


def migrate_series(connection: Connection, numbers: list[dict[str, Any]], version: int) -> None:
    """Fill the empty tables of version 7 from the old rows of numbers and the issued papers."""
    columns = (ISSUED.c[name] for name in (*_PLACE, "id", "kantor", "tanggal", "nomor"))
    papers = [dict(row) for row in connection.execute(select(*columns).order_by(ISSUED.c.id)).mappings()]
    roster = _collect_units(connection, numbers, papers)
    roster.save(connection)
    issued = {tuple(paper[name] for name in _PLACE) for paper in papers}
    cited = _find_cited(connection, numbers) if version >= 4 else set()
    complete = issued | cited
    origin = "register" if version < 4 else "tak-pasti"
    for row in numbers:
        row["asal"] = "" if tuple(row[name] for name in _PLACE) in complete else origin
    insert_numbers(connection, NUMBERS, numbers, roster)
    printed = [
        describe_printed(paper["kantor"], paper["naskah"], paper["tanggal"], paper["nomor"]) | {"terbit": paper["id"]}
        for paper in papers
    ]
    insert_numbers(connection, PRINTED, [row for row in printed if row["kunci"]], roster)


def _find_cited(connection: Connection, numbers: list[dict[str, Any]]) -> set[tuple[Any, ...]]:
    """Return the papers whose number a stored package states. Citing them reserved it, so no original is missing."""
    by_case, found = defaultdict(list), set()
    for row in numbers:
        by_case[row["kasus"]].append(row)
    for case, file in connection.execute(select(FILES.c.kasus, FILES.c.isi)):
        for row in by_case[case]:
            place = f"isian.{row['naskah']}"
            if row["pembuatan"] > 1 or isinstance(value_at(file, place), list):
                place += f"[{row['pembuatan']}]"
            if value_at(file, f"{place}.nomor"):
                found.add(tuple(row[name] for name in _PLACE))
    return found


def _collect_units(connection: Connection, numbers: list[dict[str, Any]], papers: list[dict[str, Any]]) -> Roster:
    """Work without the profile, which has only today's names: a paper's author is the office as it was called then."""
    roster, kinds = Roster({}), defaultdict(set)
    for row in (*papers, *numbers):
        roster.add(row["kantor"])
        kinds[fold_name(row["kantor"])].add(row["naskah"])
    latest = {fold_name(paper["kantor"]): paper["id"] for paper in papers}
    for key, name in list(roster.names.items()):
        author, top = _read_paper(connection, latest[key]) if key in latest else ("", "")
        if (author == key) if author else _are_office_papers(kinds[key]):
            roster.set_current(UnitName(key, name.nama, OFFICE))
        else:
            roster.set_current(evolve(name, alamat=top))
    return roster


def _read_paper(connection: Connection, paper: int) -> tuple[str, str]:
    """Return the folded author and letterhead of a paper, as far as it can be read."""
    try:
        opened = open_paper(connection.scalars(select(ISSUED.c.isi).where(ISSUED.c.id == paper)).one())
    except InputError:
        return "", ""
    author = re.search("<dc:creator>([^<]*)<", opened.parts.get("docProps/core.xml", b"").decode(errors="replace"))
    top = opened.pages[0].words[:_LETTERHEAD] if opened.pages else ""
    return fold_name(unescape(author[1])) if author else "", fold_name(top)


def _are_office_papers(kinds: Collection[str]) -> bool:
    newer = {SHIPPED.definitions.roles.conductor}  # no package of an older store took this decision
    known = (one for one in SHIPPED.fields.papers.values() if one.id in kinds and one.letterhead_by.keys() <= newer)
    return {paper.letterhead for paper in known} == {"kantor"}
