"""The stage to which each row of a package's path belongs."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from pbj_rules.app.packages.package import Package
from pbj_rules.app.workflow.sittings import get_sittings
from pbj_rules.documents.fields.definitions import Sitting
from pbj_rules.engine.regulation.tables import Row


def map_stages(package: Package) -> dict[str, str]:
    """Return the title of the stage in which each visited row was first reached; see `progress.stages`.

    Where the method has sittings, they are the stages. Each begins at its first question.
    """
    rows = [package.regulation.row(row_id) for row_id in package.result.jalur]
    if sittings := get_sittings(package):
        return _map_sittings(package, rows, sittings)
    first_sop = rows[0].sop
    has_stages = any(row.panggil for row in package.regulation.sop[first_sop].baris.values())
    stage = package.names.sop(first_sop)
    stages: dict[str, str] = {}
    for row in rows:
        if has_stages and row.sop == first_sop and row.jenis == "kegiatan":
            stage = package.names.row(row)
        stages.setdefault(row.id, stage)
    return stages


def _map_sittings(package: Package, rows: Iterable[Row], sittings: Sequence[Sitting]) -> dict[str, str]:
    titles = {fact: sitting.title for sitting in sittings for fact in sitting.usual}
    stage = sittings[0].title
    stages: dict[str, str] = {}
    for row in rows:
        facts = [fact.name for decision in row.keputusan for fact in decision.fakta]
        answered = [fact for fact in facts if fact in titles and fact in package.case.fakta]
        if answered:
            stage = titles[answered[0]]
        stages.setdefault(row.id, stage)
    return stages
