"""A case without the texts and amounts that no date follows from. A save that leaves it equal needs no new fit."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any, Final

from attrs import evolve

from pbj_rules.documents.fields.declared import BIDDERS, Entry
from pbj_rules.documents.fields.schedule_terms import Spacing
from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.documents.timeline.statements import SCHEDULE
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.parts import PACKAGE_CHOICES
from pbj_rules.engine.regulation.model import Regulation

_UNREAD_KINDS: Final = frozenset({"teks", "paragraf", "rupiah", "nip"})
_IDENTITY: Final = ("nama", "nib", "penawaran")  # a waiting case is evaluated further, with its bids and the blacklist


def outline_case(case: Case, regulation: Regulation, templates: TemplateFolder, spacings: Sequence[Spacing]) -> Case:
    """Return what the schedule reads of a case."""
    fields, terms = templates.fields, templates.definitions.stages
    conditions = (place for spacing in spacings for place in (*spacing.untyped, *spacing.values))
    places = (*conditions, *terms.hours, terms.changes.stage.rpartition(".")[0], *regulation.fakta, *PACKAGE_CHOICES)
    read = {place.rpartition(".")[2] for place in places}
    papers = {
        paper: given if paper == SCHEDULE else _strip(given, fields.entries_of(paper), read)
        for paper, given in case.isian.items()
    }
    package = _strip(case.paket, [entry for entry in fields.package if entry.kind != "rupiah"], read)
    firms = _strip(case.penyedia, BIDDERS, {*read, *_IDENTITY})
    return evolve(case, isian=papers, paket=package, penyedia=tuple(firms), pejabat={})


def _strip(given: Any, entries: Sequence[Entry], read: Collection[str]) -> Any:
    """A table with dates stays whole: its texts name stages and hours."""
    if not isinstance(given, Mapping):
        return given and [_strip(row, entries, read) for row in given]
    kept, names = dict(given), {entry.name for entry in entries}
    for entry in entries:
        if entry.name in read or entry.name not in kept or any(column.kind == "tanggal" for column in entry.columns):
            continue
        if entry.columns:
            kept[entry.name] = _strip(kept[entry.name], entry.columns, read)
        elif entry.kind in _UNREAD_KINDS and f"{entry.name}_tanggal" not in names:  # a citation may hold its date
            del kept[entry.name]
    return kept
