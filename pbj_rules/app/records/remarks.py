"""Remarks on a package: read from returned drafts or written directly, then accepted, resolved or declined."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from hashlib import sha256
from typing import Final

from attrs import asdict, evolve, frozen

from pbj_rules.app.editor.filling import Filling
from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import entries_in
from pbj_rules.app.permissions.access import Access, Note, require_reason
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.records.edit_previews import preview_edits
from pbj_rules.app.records.file_types import clean_name
from pbj_rules.app.records.legal import require_whole
from pbj_rules.app.records.points import ACT, Point, describe_act, read_points
from pbj_rules.app.records.versions import list_versions
from pbj_rules.app.records.wording_changes import (
    NOT_APPLIED,
    Effects,
    check_arrivals,
    describe_corrections,
    list_stored_rewordings,
    render_paper,
)
from pbj_rules.app.workflow.changes import save_change, save_values
from pbj_rules.app.workflow.drafts import find_name
from pbj_rules.app.workflow.known_values import carry_values
from pbj_rules.app.workflow.tables import apply_values, list_rows
from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.documents.templates.changes import Rewording, merge_changes
from pbj_rules.engine.case.model import written_value
from pbj_rules.errors import InputError, Refusal
from pbj_rules.inputs import node_from_python
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.inputs.shapes import Text, parse_shape
from pbj_rules.review.remarks.model import Remark, Returned, shorten
from pbj_rules.review.remarks.originals import Original
from pbj_rules.review.remarks.reader import read_returned

__all__ = ["MAX_TEXT", "Remarks"]

MAX_TEXT: Final = 4000
MAX_PER_FILE: Final = 500
MAX_FILE_TEXT: Final = 200_000  # every page of the package reads its history

_STILL_APPLIED: Final = "Perubahan ini pernah diterima, dan tetap berlaku sampai diurungkan atau diubah lagi."
_BY_HAND: Final = (
    "ubah di naskahnya bila masih perlu (kalimat baku: lewat ketentuan tambahan atau templat kantor), "
    "lalu tutup catatan ini dengan alasan"
)


@frozen
class Remarks:
    """`Desk.remarks`. Remarks quote any paper, so they are only for those who may read the whole package."""

    session: Session

    def list(self, number: int | str) -> tuple[Point, ...]:
        """Return the open and closed points, the oldest first."""
        require_whole(self.session.package(number))
        return read_points(self.session.history(number))

    def read(self, number: int | str, name: str, content: bytes) -> Returned:
        """Return the remarks in a Word file, and store nothing. Raises InputError."""
        package = require_whole(self.session.package(number))
        return read_returned(open_paper(content, name), list_versions(package, self.session.history(number)))

    def upload(self, number: int | str, who: str, name: str, content: bytes) -> tuple[Returned, tuple[Point, ...]]:
        """Return what a file holds, and the new or reopened points. Raises InputError, also for another package's."""
        self.authorize(number, who)
        found, digest = self.read(number, clean_name(name or "draf.docx"), content), sha256(content).hexdigest()
        _validate_upload(found)
        with self._edit(number, who) as (access, package):
            history = access.kept.cases.history(package.id)
            if any(one.act == ACT and one.details.get("sha256") == digest for one in history):
                return found, ()
            points = read_points(history)
            known, title = {one.remark.sidik for one in points}, _name_paper(package, found.naskah, found.judul)
            new = enumerate((one for one in found.catatan if one.sidik not in known), len(points) + 1)
            added = tuple(
                _close_if_resolved(Point(at, one, title, access.who, found.berkas, found.keadaan == "lama"))
                for at, one in new
            )
            added = (*_reopen(points, found), *added)
            if added:
                details = describe_act(f"{len(added)} catatan dari “{found.berkas}”", added) | {"sha256": digest}
                self.session.record_act(access, package, ACT, details)
                access.kept.listing.mark_stale(package.id)
        return _add_effects(found, package, added), added

    def add(self, number: int | str, who: str, text: str, *, paper: str = "", quote: str = "") -> Point:
        """Write a remark on the package, on a paper, or on the words ``quote`` in it. Raises InputError."""
        with self._edit(number, who) as (access, package):
            text, quote = _parse_text(text, "teks"), quote.strip() and _parse_text(quote, "kutipan")
            remark = Remark("komentar", access.who, teks=text, kutipan=shorten(quote))
            if paper:
                remark = _tie_quote(remark, render_paper(package, paper), quote)
            points = read_points(access.kept.cases.history(package.id))
            if same := [one for one in points if one.is_open and one.remark == remark]:  # a form sent twice
                return same[0]
            point = Point(len(points) + 1, remark, _name_paper(package, paper, "Seluruh paket"), access.who)
            return self._record(access, package, point, "ditulis", {})

    def preview(self, number: int | str) -> dict[int, tuple[str, ...]]:
        """Return, by open point, the warnings that accepting its value would give. Nothing is stored."""
        return {point: effects.warnings for point, effects in self.list_effects(number).items() if effects.warnings}

    def list_effects(self, number: int | str) -> dict[int, Effects]:
        """Return, by open point, what accepting its value would do besides. Nothing is stored."""
        package, found = require_whole(self.session.package(number)), {}
        for point in read_points(self.session.history(number)):
            remark = point.remark
            if not (point.is_open and remark.usulan):
                continue
            with Refusal():  # accepting says why a value cannot be used
                place = _locate_proposal(package, remark)
                values = Filling(self.session, package.id, remark.formulir, "").plan(package, {place: remark.usulan})
                with self.session.open_access() as access:  # a total follows its table, as it will on accepting
                    case = carry_values(package, apply_values(package, values), access.kept.cases)
                stored = evolve(package.stored, file=case.to_dict())
                after = Package(stored, package.home, view=("usulan",), left=package.left)
                found[point.id] = Effects(package, after, point)
        return found

    def accept(
        self, number: int | str, who: str, point: int, *, only_here: bool = False, as_value: bool = False
    ) -> Point:
        """Put an edited value into the case, or changed words into their paper. Raises InputError.

        Words that were typed beside a value stay there, unless ``as_value`` makes them part of it. A new paragraph or
        sentence among the terms of a contract or decree becomes its last clause, unless ``only_here`` keeps it in
        place. While an issued paper holds the old value, the point's ``alasan`` names the correction that is needed.
        """
        with self._edit(number, who) as (access, package):
            found = _find_open(read_points(access.kept.cases.history(package.id)), point)
            if only_here or (found.remark.stays_in_place and not as_value):
                return self._accept_words(access, package, found)
        with self.session.edit(number, who, None) as (access, package):
            require_whole(access.view(package))
            access.require("mengisi", package.stored.file)
            history = access.kept.cases.history(package.id)
            found = _find_open(read_points(history), point)
            remark, place = found.remark, _validate_proposal(package, found.remark)
            values = Filling(self.session, package.id, remark.formulir, who).plan(package, {place: remark.usulan})
            after = save_values(access, package, self.session.now(), values)
            changes = (one.revision for one in access.kept.cases.history(package.id) if place in one.values)
            closed = evolve(found, keadaan="diterima", ditutup_oleh=access.who, revisi=next(changes, None))
            closed = evolve(closed, alasan=describe_corrections(package, after, found))
            return self._record(access, after, closed, "diterima", {})

    def undo_rewording(self, number: int | str, who: str, paper: str, position: int, seen: int | None = None) -> None:
        """Remove a paper's nth change of wording, from 1, and reopen the point that made it. Raises InputError."""
        with self._edit(number, who, seen) as (access, package):
            changes = list_stored_rewordings(package, paper)[1]
            if not 0 < position <= len(changes):
                raise InputError.of(f"perubahan kata ke-{position} tidak ada dalam naskah ini", kode="tidak-ada")
            points = read_points(access.kept.cases.history(package.id))
            own = (
                point
                for point in points
                if point.di_naskah_ini and PaperKey.from_name(point.paper) == PaperKey.from_name(paper)
            )
            source = next((point for point in own if changes[position - 1] in point.remark.ubah_kata), None)
            undone = source.remark.ubah_kata if source else [changes[position - 1]]
            after = self._save_words(access, package, paper, [change for change in changes if change not in undone])
            if source:
                self._record(access, after, source.reopen(), "dibuka lagi", {})

    def _accept_words(self, access: Access, package: Package, point: Point) -> Point:
        if not point.remark.ubah_kata:
            raise _refuse_acceptance(point.remark)
        access.require_rewording(package.stored.file)
        changes = merge_changes(list_stored_rewordings(package, point.paper)[1], point.remark.ubah_kata)
        after = self._save_words(access, package, point.paper, changes)
        revision = after.revision if after.revision != package.revision else None
        closed = evolve(point, keadaan="diterima", ditutup_oleh=access.who, revisi=revision, di_naskah_ini=True)
        if not check_arrivals(after, [closed]).get(closed.id):
            _refuse_bound_terms(package, after)
            _require_listed(after, point.paper)
            remedy = "unduh draf yang sekarang, lalu ubah di sana"
            raise InputError.of("kalimat itu sudah berubah sejak draf dibuat", remedy=remedy, kode="usulan-usang")
        return self._record(access, after, closed, "diterima", {})

    def _save_words(self, access: Access, package: Package, paper: str, changes: Sequence[Rewording]) -> Package:
        if Sheet(package, paper).issued is not None:
            remedy = "buat koreksi naskah itu dahulu"
            raise InputError.of("naskah ini sudah terbit", remedy=remedy, kode="usulan-naskah-terbit")
        rows = written_value([asdict(change) for change in changes])
        file = apply_values(package, {list_stored_rewordings(package, paper)[0]: rows or None})
        return save_change(access, package, self.session.now(), package.office.engine.read(file))

    def resolve(self, number: int | str, who: str, point: int, reason: str) -> Point:
        """Close a point, saying what was done about it. Raises InputError.

        If it is an edit and its paper does not read so, the remark's ``keterangan`` says that.
        """
        return self._close(number, who, point, "selesai", reason)

    def decline(self, number: int | str, who: str, point: int, reason: str) -> Point:
        """Close a point, saying why it is not followed. Raises InputError."""
        return self._close(number, who, point, "ditolak", reason)

    def reopen(self, number: int | str, who: str, point: int) -> Point:
        """Open a closed point again. A change that was accepted stays until it is undone. Raises InputError."""
        with self._edit(number, who) as (access, package):
            found = _find_point(read_points(access.kept.cases.history(package.id)), point)
            if found.is_open:  # a form sent twice
                return found
            remark = evolve(found.remark, selesai=False)
            if found.keadaan == "diterima":
                remark = _keep_accepted_way(remark, is_in_place=found.di_naskah_ini)
            return self._record(access, package, evolve(found, remark=remark).reopen(), "dibuka lagi", {})

    def authorize(self, number: int | str, who: str) -> None:
        """Raise unless the caller may add and close points."""
        with self._edit(number, who):
            pass

    def _close(self, number: int | str, who: str, point: int, state: str, reason: str) -> Point:
        with self._edit(number, who) as (access, package):
            found = _find_open(read_points(access.kept.cases.history(package.id)), point)
            closed = evolve(found, keadaan=state, ditutup_oleh=access.who, alasan=require_reason(reason))
            if closed.is_granted and check_arrivals(package, [closed]).get(closed.id) is False:
                closed = evolve(closed, remark=evolve(closed.remark, keterangan=NOT_APPLIED))
            places = [one.tempat for one in found.remark.sumber if one.jenis == "nilai"]
            note = access.authorize_reply(package, find_name(package, found.remark.naskah), places)
            return self._record(access, package, closed, state, note)

    def _record(self, access: Access, package: Package, point: Point, verb: str, note: Note) -> Point:
        details = describe_act(f"Catatan {point.id} {verb}", [point])
        self.session.record_act(access, package, ACT, details, duty=note, reason=point.alasan)
        access.kept.listing.mark_stale(package.id)  # open points keep a returned paper with staff
        return point

    @contextmanager
    def _edit(self, number: int | str, who: str, seen: int | None = None) -> Iterator[tuple[Access, Package]]:
        with self.session.open_access(who) as access:
            right = "meninjau" if "meninjau" in access.rights else "mengisi"
        with self.session.edit(number, who, seen, right=right) as (access, package):
            access.require(right, package.stored.file)
            yield access, require_whole(access.view(package))


def _add_effects(found: Returned, package: Package, points: Sequence[Point]) -> Returned:
    """Return an upload with a warning for each edit that would also concern other papers, or repeat an insertion."""
    warnings = []
    for number, preview in preview_edits(package, points).items():
        if sentences := [*preview.repeats, *preview.elsewhere]:
            warnings.append(f"Catatan {number}, bila diterima: {' '.join(sentences)}")
    return evolve(found, peringatan=(*warnings, *found.peringatan))


def _validate_upload(found: Returned) -> None:
    if found.keadaan == "paket-lain":
        message, remedy = f"draf ini milik paket lain, `{found.kasus}`", "unggah di paket itu"
        raise InputError.of(message, found.berkas, remedy=remedy, kode="draf-paket-lain")
    if found.keadaan == "tidak-dikenal":
        message, remedy = "tidak dikenali sebagai draf paket ini", "pakai naskah yang diunduh dari paket ini"
        raise InputError.of(message, found.berkas, remedy=remedy, kode="draf-tidak-dikenal")
    if len(found.catatan) > MAX_PER_FILE or sum(len(str(one)) for one in found.catatan) > MAX_FILE_TEXT:
        message = f"catatannya lebih dari {MAX_PER_FILE} butir atau {MAX_FILE_TEXT} huruf"
        remedy = "lampirkan berkasnya dan tulis satu catatan"
        raise InputError.of(message, found.berkas, remedy=remedy, kode="berkas-terlalu-besar")


def _refuse_bound_terms(before: Package, after: Package) -> None:
    """Raise InputError if new words are held back by an issued paper that prints the same terms."""
    for correction in after.pending:
        if correction.perubahan and correction not in before.pending:
            message = f"kalimat itu sudah terbit dalam {correction.sebutan} nomor {correction.nomor}"
            remedy = "buat koreksi naskah itu, ubah katanya pada draf koreksinya, lalu tutup catatan ini"
            raise InputError.of(message, remedy=remedy, kode="usulan-naskah-terbit")


def _require_listed(package: Package, paper: str) -> None:
    if not find_name(package, paper):
        remedy = "tambahkan naskah itu dahulu; yang dibuat atas permintaan memerlukan `diminta: ya` dalam isiannya"
        raise InputError.of("naskah ini tidak termasuk naskah paket ini", remedy=remedy, kode="usulan-usang")


def _refuse_acceptance(remark: Remark) -> InputError:
    message = f"catatan ini tidak mengusulkan nilai atau kata yang dapat diterima. {remark.keterangan}"
    return InputError.of(message.rstrip(". "), remedy=_BY_HAND, kode="catatan-tanpa-nilai")


def _validate_proposal(package: Package, remark: Remark) -> str:
    """Return the place of a proposed value, unless accepting it would overwrite newer work or alter no paper."""
    if not remark.usulan:
        raise _refuse_acceptance(remark)
    place = _locate_proposal(package, remark)
    is_issued = remark.adds_clause and Sheet(package, remark.formulir).issued is not None
    if is_issued or any(place.startswith(f"{issued}.") for issued in package.standing):
        remedy = "buat koreksi naskah itu dahulu"
        raise InputError.of("nilai ini milik naskah yang sudah terbit", remedy=remedy, kode="usulan-naskah-terbit")
    if remark.adds_clause:
        return place
    _require_listed(package, remark.formulir)
    now = [value for value in render_paper(package, remark.formulir).values if value.source.tempat == place]
    if not any(one.state == remark.acuan or one.typed == remark.usulan for one in now):
        message = "nilai itu atau tabelnya sudah berubah sejak draf dibuat" + (f"; kini “{now[0].text}”" if now else "")
        raise InputError.of(message, remedy=_BY_HAND, kode="usulan-usang")
    return place


def _locate_proposal(package: Package, remark: Remark) -> str:
    """Return the place of a proposed value; for a clause, that of a new row."""
    place = remark.sumber[0].tempat
    if not remark.adds_clause:
        return place
    row = f"{place}[{len(list_rows(package, place)) + 1}]"
    return f"{row}.{entries_in(package, place)[0].name}"


def _keep_accepted_way(remark: Remark, *, is_in_place: bool) -> Remark:
    """Return an accepted remark without the ways of accepting it that would print its words twice."""
    remark = evolve(remark, di_samping_nilai=False, keterangan=_STILL_APPLIED)
    if is_in_place:
        return evolve(remark, usulan="")
    return evolve(remark, ubah_kata=(), usulan="" if remark.adds_clause else remark.usulan)


def _close_if_resolved(point: Point) -> Point:
    if not point.remark.selesai:
        return point
    return evolve(point, keadaan="selesai", alasan="Sudah ditandai selesai dalam berkas Word.")


def _reopen(points: Sequence[Point], found: Returned) -> Iterator[Point]:
    """A point that only Word's flag closed opens with that flag. One that a person closed stays closed."""
    unresolved = {one.sidik for one in found.catatan if not one.selesai}
    for one in points:
        if one.remark.selesai and not one.ditutup_oleh and one.remark.sidik in unresolved:
            remark = evolve(one.remark, selesai=False, keterangan=f"Dibuka lagi dalam “{found.berkas}”.")
            yield evolve(one, remark=remark, keadaan="terbuka", alasan="")


def _find_point(points: Sequence[Point], number: int) -> Point:
    found = next((point for point in points if point.id == number), None)
    if found is None:
        raise InputError.of(f"catatan {number} tidak ada dalam paket ini", kode="tidak-ada")
    return found


def _find_open(points: Sequence[Point], number: int) -> Point:
    found = _find_point(points, number)
    if not found.is_open:
        raise InputError.of(f"catatan {number} sudah {found.keadaan}", kode="catatan-sudah-ditutup")
    return found


def _parse_text(text: str, path: str) -> str:
    parsed: str = parse_shape(Text(longest=MAX_TEXT), node_from_python(" ".join(text.split())), None, path=path)
    return parsed


def _name_paper(package: Package, paper: str, otherwise: str) -> str:
    name = find_name(package, paper)
    return package.called(name) if name else otherwise or paper


def _tie_quote(remark: Remark, original: Original, quote: str) -> Remark:
    found = list(original.find_quotation(quote)) if quote else []
    labels = shorten("; ".join(dict.fromkeys(chars[0].place.label for chars in found)), 120)
    sources = original.find_sources([one for chars in found for one in chars])
    note = "Kutipan ini tidak ditemukan dalam naskah." if quote and not found else ""
    return evolve(remark, naskah=original.name, letak=labels, sumber=sources, keterangan=note)
