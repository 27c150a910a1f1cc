"""Lays national law, amendments and an office's folders over the files of a regulation."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from typing import TYPE_CHECKING, NamedTuple

from attrs import Factory, evolve, frozen

from pbj_rules.engine.regulation.amending.folders import read_folder
from pbj_rules.engine.regulation.amending.paths import AmendedPaths
from pbj_rules.engine.regulation.citations import Override
from pbj_rules.engine.regulation.files import Files
from pbj_rules.engine.regulation.loading.heads import read_district
from pbj_rules.engine.regulation.loading.sources import ProblemLog, Sources
from pbj_rules.engine.regulation.model import Head
from pbj_rules.engine.regulation.overlaying import Overlay
from pbj_rules.engine.regulation.settings import Settings
from pbj_rules.inputs import Node

if TYPE_CHECKING:
    from pbj_rules.engine.regulation.layers import Layers

__all__ = ["RuleFiles", "read_rule_files", "wire_rows"]


@frozen
class RuleFiles:
    """The ``files`` of a regulation with all that lies over them, and what the overlays did.

    Attributes:
        settings: The dated changes.
        gone: Where each name that is no longer there was taken out.
        taken_out: What national law takes out, each with the point that says so.
        deferred: The changes to what only another law has.
        written: The files of amendments and offices, as written.
        district: The head of an overlay that is a district's own regulation.
        paths: The ways between rows, if an amendment or an office changes tables.
        enacted_parameters: Their file before an office's changes, if it has any.
        undated_parameters: That file before the office's dated changes.
    """

    sources: Sources
    files: Files
    settings: Settings
    gone: Mapping[str, str] = Factory(dict)
    taken_out: dict[str, Override] = Factory(dict)
    deferred: Sequence[Node] = ()
    written: tuple[Node, ...] = ()
    district: Head | None = None
    paths: AmendedPaths | None = None
    enacted_parameters: Node | None = None
    undated_parameters: Node | None = None


class _OfficeRules(NamedTuple):
    """An office's ``folders`` and amendments, and the ``district`` whose regulation they are, if they say so."""

    folders: list[Files]
    district: Head | None


def read_rule_files(sources: Sources, log: ProblemLog) -> RuleFiles:
    """Read the base regulation, and lay over it whatever differs. Raises RuleError if that cannot be done."""
    settings = Settings(sources.day, sources.list_other_rules, log.problems)
    files = settings.split(read_folder(sources.base, log.problems))
    base = RuleFiles(sources, files, settings)
    is_overlaid = sources.layers is not None or sources.over or settings.is_pending or files.amendments
    if not is_overlaid:
        return base
    log.raise_if_any()
    overlaid = _lay_over(base, log)
    log.raise_if_any()
    return overlaid


def _lay_over(base: RuleFiles, log: ProblemLog) -> RuleFiles:
    """Return the base files with all changes applied; problems go to ``log``.

    The order is: national law, the regulation's amendments, the office's folders, and dated entries.
    """
    overlay = Overlay(base.files.parts, base.files.tables, log.problems)
    taken_out = _lay_national_law(overlay, base)
    national_tables = tuple(overlay.tables.value)  # before anything else changes them
    amendments = _lay_amendments(overlay, base)
    enacted = overlay.parts.get("parameter") if base.sources.over else None
    office = _lay_office_folders(overlay, base)
    undated = overlay.parts.get("parameter") if base.settings.starts else None

    folders = [*amendments, *office.folders]
    amending_tables = tuple(table for folder in folders for table in folder.tables)
    paths = AmendedPaths(overlay, base.files.tables, national_tables, amending_tables) if amending_tables else None

    base.settings.apply(overlay, is_national=base.sources.layers is not None)
    if log.problems:  # loading stops here, before the check of shapes would report incomplete entries
        log.problems.extend(overlay.incomplete)
    return evolve(
        base,
        files=Files(overlay.parts, tuple(overlay.tables.value)),
        gone=overlay.gone,
        taken_out=taken_out,
        deferred=overlay.deferred,
        written=_list_nodes(folders),
        district=office.district,
        paths=paths,
        enacted_parameters=enacted,
        undated_parameters=undated,
    )


def _lay_national_law(overlay: Overlay, base: RuleFiles) -> dict[str, Override]:
    """Apply the layers of national law to ``overlay``; return each name they remove, with the point that removes it.

    Also sets ``overlay`` to defer, not refuse, later changes to removed rows or to entries that only another law has.
    """
    layers = base.sources.layers
    taken_out = {} if layers is None else dict(layers.lay(overlay))
    overlay.list_foreign = cache(base.settings.list_foreign)
    overlay.repealed = taken_out
    return taken_out


def _lay_amendments(overlay: Overlay, base: RuleFiles) -> list[Files]:
    """Lay the regulation's own amendments, which give way to national law, and return their files."""
    if base.files.amendments:
        base.settings.enact(overlay, base.files, _list_national_changes(base.sources.layers))
    return _list_amendments(base.files)


def _list_national_changes(layers: Layers | None) -> list[Node]:
    if layers is None:
        return []
    return [change.written for layer in layers.changes for change in layer.values()]


def _lay_office_folders(overlay: Overlay, base: RuleFiles) -> _OfficeRules:
    """Apply the undated part of each office folder to ``overlay``; the dated part waits for `Settings.apply`.

    Return all their files, amendments included, and the head of the last folder that is a district's own regulation.
    """
    folders: list[Files] = []
    district = None
    for folder in base.sources.over:
        files = read_folder(folder, overlay.problems)
        folders += [files, *_list_amendments(files)]
        head = read_district(folder, base.sources.base, overlay.problems)
        base.settings.lay(overlay, files, basis=head.judul if head else "")
        district = head or district
    return _OfficeRules(folders, district)


def _list_amendments(files: Files) -> list[Files]:
    return [changes for _act, changes in files.amendments]


def _list_nodes(folders: Iterable[Files]) -> tuple[Node, ...]:
    """Return every file of these folders: those of the vocabulary, then the tables."""
    nodes: list[Node] = []
    for folder in folders:
        nodes += folder.parts.values()
        nodes += folder.tables
    return tuple(nodes)


def wire_rows(rules: RuleFiles, head: Head) -> RuleFiles:
    """Return the rules with their paths led through rows that amendments and offices inserted, and past removed ones.

    Inserting needs an amendment or the head's `sisipan_di_setiap_jalan`; bridging needs an amendment or national law.
    """
    if rules.paths is None:
        return rules
    is_amended = bool(rules.settings.acts)
    tables = rules.paths.wire_tables(
        inserting=head.sisipan_di_setiap_jalan or is_amended,  # older pinned rules lack the flag
        bridging=rules.sources.layers is not None or is_amended,
    )
    return evolve(rules, files=evolve(rules.files, tables=tables))
