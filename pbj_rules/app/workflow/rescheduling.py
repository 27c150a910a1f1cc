"""Changes the dates of a stage in a package's schedule."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from typing import Any

from attrs import frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.changes import fill_package
from pbj_rules.documents.schedule.planning import find_dating_row, papers_of
from pbj_rules.documents.schedule.stages import Schedule, Tahap, Tenggat
from pbj_rules.documents.timeline.statements import EDGES, EDITS, Origin, Statements
from pbj_rules.errors import InputError
from pbj_rules.inputs.places import value_at, with_values
from pbj_rules.inputs.shapes import nearest
from pbj_rules.office.model import Office
from pbj_rules.values.formatting import tanggal_panjang

__all__ = ["Stages", "list_editable"]


@frozen
class Stages:
    """`Desk.stages`."""

    session: Session

    def move(
        self,
        number: int | str,
        who: str,
        baris: str,
        mulai: date | None = None,
        selesai: date | None = None,
        *,
        kunjungan: int = 1,
        seen: int | None = None,
    ) -> Package:
        """Set the start or end of a row or waiting period; with neither, propose it again. Drafts follow.

        Raises InputError for dates out of order, or where an issued paper records another date.
        """
        days = {edge: day for edge, day in (("mulai", mulai), ("selesai", selesai)) if day is not None}
        return fill_package(
            self.session, number, who, lambda package: _plan_move(package, baris, kunjungan, days), seen
        )


def list_editable(package: Package, schedule: Schedule) -> dict[tuple[str, int], Tahap | Tenggat]:
    """Return the rows that take time and the waiting periods that papers announce, by name and visit, in order."""
    regulation = package.regulation
    announced = {one.selama for one in regulation.tahapan.values()}
    found: dict[tuple[str, int], Tahap | Tenggat] = {}
    for stage in schedule.tahap:
        found |= {(one.id, stage.kunjungan): one for one in stage.tenggat if one.id in announced}
        row = regulation.row(stage.baris)
        if not row.panggil and row.jenis != "mulai" and (stage.waktu or stage.tenggat):
            found[stage.baris, stage.kunjungan] = stage
    return found


def _plan_move(package: Package, name: str, visit: int, days: dict[str, date]) -> dict[str, Any]:
    office = package.office
    stages = list_editable(package, Office(office).schedule(package.typed))
    if (name, visit) not in stages:
        message = f"tahap `{name}` (kunjungan {visit}) tidak ada dalam jadwal ini"
        remedy = nearest(name, [one for one, _ in stages])
        raise InputError.of(message, path="baris", remedy=remedy, kode="nilai-tidak-dikenal")
    if days.get("selesai", date.max) < days.get("mulai", date.min):
        raise _refuse("tanggal selesai mendahului tanggal mulai", "periksa kedua tanggalnya")
    edits = {(one.get("baris"), one.get("kunjungan") or 1): one for one in value_at(package.file, EDITS) or ()}
    earlier = edits.pop((name, visit), {})
    if days:
        given = {"baris": name, "kunjungan": visit} | {edge: day.isoformat() for edge, day in days.items()}
        both = {**earlier, **given}
        edits[name, visit] = both if str(both.get("mulai", "")) <= str(both.get("selesai", date.max)) else given
    issued = tuple(f"{place}." for place in package.standing)
    typed = (place for place in _list_places(package, name, visit, days) if value_at(package.file, place) is not None)
    values: dict[str, Any] = {place: None for place in typed if not place.startswith(issued)}
    values[EDITS] = list(edits.values()) or None
    if days:
        moved = Office(office).schedule(with_values(package.file, values))
        _validate_move(list_editable(package, moved), (name, visit), days)
    return values


def _list_places(package: Package, name: str, visit: int, days: dict[str, date]) -> Iterator[str]:
    """Yield the places where papers may state these dates themselves."""
    edges, regulation = tuple(days or EDGES.values()), package.regulation
    statements = Statements(package.typed, regulation, package.office.templates.definitions)
    for one in statements.days:
        is_same = name in statements.rows.get(one.stage, (one.stage,)) and one.round == visit and one.edge in edges
        if is_same and one.origin not in (Origin.FORMER, Origin.ADDENDUM, Origin.EDIT):
            yield one.place
    for paper, number in papers_of(package.evaluated):
        if (
            find_dating_row(paper, package.typed, regulation, (name, *package.evaluated.jalur)) == (name, visit)
            and paper.salinan_dari is None
        ):
            yield f"{package.place_of(paper.id, number)}.tanggal"
    for target, moment in regulation.hari_naskah.items():
        if name in moment.names and EDGES.get(moment.edge) in edges:
            kind, _, key = target.partition(".")
            yield f"{package.place_of(kind, visit)}.{key}"


def _validate_move(stages: dict[tuple[str, int], Tahap | Tenggat], key: tuple[str, int], days: dict[str, date]) -> None:
    for other, stage in stages.items():
        if other == key:
            if any(getattr(stage, edge) != day for edge, day in days.items()):
                raise _refuse("naskah yang sudah terbit mencatat tanggal lain", "buat koreksi naskah itu dahulu")
            return
        if isinstance(stage, Tahap) and stage.tercatat and stage.mulai and max(days.values()) < stage.mulai:
            message = f"tanggal ini mendahului tahap “{stage.judul}”, {tanggal_panjang(stage.mulai)}"
            raise _refuse(message, "ubah tahap itu dahulu")


def _refuse(message: str, remedy: str) -> InputError:
    return InputError.of(message, path=EDITS, remedy=remedy, kode="jadwal-bertentangan")
