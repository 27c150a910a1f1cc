"""Reads a returned draft or review sheet: which state of which case it shows, and what reviewers did to it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from functools import partial
from hashlib import sha256
from typing import Final

from attrs import evolve, frozen

from pbj_rules.documents.ooxml.markup import parse, w
from pbj_rules.documents.ooxml.opened import OpenedPaper, refuse_broken_xml
from pbj_rules.documents.ooxml.properties import read_issued_count, read_property
from pbj_rules.documents.ooxml.seal import SEAL_PART, read_seal, short_code
from pbj_rules.documents.papers.rendering import BoundTemplate
from pbj_rules.errors import InputError
from pbj_rules.inputs.places import strip_indexes
from pbj_rules.review.approval.cover_sheet import SHEET
from pbj_rules.review.approval.sheet_reading import read_embedded
from pbj_rules.review.remarks.alignment import align_stories, delete_struck, measure_likeness
from pbj_rules.review.remarks.comments import list_comments
from pbj_rules.review.remarks.edits import Bind, list_edits
from pbj_rules.review.remarks.model import Remark, Returned, State
from pbj_rules.review.remarks.originals import Original, compute_code, render_original
from pbj_rules.review.remarks.proposals import PrintedValue
from pbj_rules.review.remarks.rejection import is_intact
from pbj_rules.review.remarks.sheets import rebuild_sheet, split_sheet
from pbj_rules.review.remarks.stories import Revision, Story, join_old, read_stories
from pbj_rules.review.verification.by_case import CaseReference
from pbj_rules.review.verification.by_seal import CODE

__all__ = ["Versions", "read_returned"]

_WARNINGS: Final[dict[State, str]] = {
    "lama": "Draf ini dari keadaan lama: naskahnya kini berbunyi lain.",
    "paket-lain": "Draf ini milik paket lain: `{}`.",
    "tidak-dikenal": "Berkas ini tidak dikenali sebagai draf paket ini.",
    "tidak-dibandingkan": "Tanpa kasusnya, catatan tidak dapat dikaitkan dengan isian, kalimat templat, atau aturan, "
    "dan tidak diketahui apakah draf ini yang terkini.",
}
_NO_ORIGINAL: Final = "Naskah asalnya tidak dapat dibuat lagi; hanya kata-kata yang masih sama yang dikaitkan."
_UNCHECKED: Final = "Perubahan tanpa pelacakan tidak dapat diperiksa: kode atau data asalnya tidak ada dalam berkas."
_FORMATS: Final = "Selain coretan, format dan gambar yang diubah tanpa pelacakan tidak dibandingkan."
_SIGNATURES: Final = "Di bagian tanda tangan hanya komentar dan perubahan terlacak yang dibaca."
_UNLOCATED: Final = (
    "Di luar perubahan terlacak, tulisannya tidak cocok dengan kodenya. "
    "Letaknya tidak dapat ditunjukkan tanpa naskah asalnya: bandingkan sendiri."
)


@frozen
class Versions:
    """The states of a case from which a draft may stem, the newest first, and the case's former names."""

    current: Sequence[CaseReference]
    earlier: Callable[[], Iterable[CaseReference]] = tuple
    former_names: Collection[str] = ()

    def has_name(self, name: str) -> bool:
        return name.split() in (one.split() for one in (self.current[0].case.kasus, *self.former_names))


def read_returned(file: OpenedPaper, versions: Versions | None = None) -> Returned:
    """Return the remarks in a Word file, tied to their sources as far as ``versions`` allows. Raises InputError."""
    with refuse_broken_xml(file.name):
        if not file.body or parse(file.parts[file.body]).tag != w("document"):
            remedy = "simpan sebagai Word Document (.docx) biasa, bukan Strict Open XML"
            raise InputError.of("isinya tidak dapat dibaca", file.name, remedy=remedy, kode="berkas-word-rusak")
        stories = read_stories(file.parts, file.body, file.name)
        found = _identify(file, stories)
        if versions and not found.kode:
            versions, found = None, evolve(found, keadaan="tidak-dikenal")
        if versions and found.kasus and not versions.has_name(found.kasus):
            versions, found = None, evolve(found, keadaan="paket-lain")
        found = (_read_sheet if found.naskah == SHEET else _read_paper)(file, stories, found, versions)
    warning = [_WARNINGS[found.keadaan].format(found.kasus)] if found.keadaan in _WARNINGS else []
    return evolve(found, catatan=tuple(_fingerprint(found)), peringatan=(*warning, *found.peringatan, _FORMATS))


def _identify(file: OpenedPaper, stories: Sequence[Story]) -> Returned:
    """Some programs drop a file's properties; the code in its footer still tells the paper."""
    printed = [code for one in stories for code in CODE.findall(join_old(one.chars))]
    kind, code = "", printed[-1] if printed else ""
    title, case = (read_property(file.parts, name) for name in ("title", "subject"))
    if seal := read_seal(file.parts.get(SEAL_PART, b"")):
        kind, code = seal.paper, short_code(seal.content)
    elif data := read_embedded(file):
        kind, code, case = SHEET, short_code(data["segel"]), data["kasus"]
    elif len(set(printed)) > 1:  # only the sheet lists the codes of other papers
        kind = SHEET
    return Returned(file.name, kind, title, case, code, "tidak-dibandingkan")


def _read_paper(file: OpenedPaper, stories: list[Story], found: Returned, versions: Versions | None) -> Returned:
    original, is_exact, warnings = Original(found.naskah), False, [] if found.kode else [_UNCHECKED]
    if versions:
        then = versions.current[0].as_of(read_issued_count(file.parts))
        versions = evolve(versions, current=[*then.corrections.values(), then, *versions.current[1:]])
        original, state, is_exact = _find_original(found, stories[0], versions)
        found = evolve(found, naskah=original.name, keadaan=state)
        warnings += [_NO_ORIGINAL] if state == "lama" and not is_exact else []
    editor = _find_editor(file) if found.kode and not is_intact(file, found.kode) else None
    aligned = align_stories(stories, original.stories, editor if is_exact else None)
    remarks = _list_remarks(
        file, [delete_struck(one, _find_editor(file)) for one in aligned], original, lambda value: value
    )
    if editor and not is_exact:
        words = repr(join_old(stories[0].chars).split())
        remarks.append(Remark("tak-terlacak", editor.author, teks=_UNLOCATED, sidik=words))
    return evolve(found, catatan=tuple(remarks), peringatan=tuple(warnings))


def _find_original(found: Returned, body: Story, versions: Versions) -> tuple[Original, State, bool]:
    """Return the draft with the file's code, else today's nearest one, and whether it is the very one."""
    if exact := _find_by_code(versions.current, found.naskah, found.kode):
        return exact, "terkini", True
    today = (render_original(versions.current[-1], made) for made in _list_papers(versions.current[-1], found.naskah))
    nearest = max(today, key=lambda one: measure_likeness(one.stories[0], body), default=Original(found.naskah))
    if exact := _find_by_code(versions.earlier(), nearest.name.partition(".")[0], found.kode):
        return exact, "lama", True
    return (nearest, "lama", False) if found.kasus else (Original(found.naskah), "tidak-dikenal", False)


def _find_by_code(states: Iterable[CaseReference], kind: str, code: str) -> Original | None:
    for state in states:
        with suppress(InputError):  # a state that today's templates cannot print
            for made in _list_papers(state, kind):
                if compute_code(made) == code:
                    return render_original(state, made)
    return None


def _list_papers(state: CaseReference, kind: str) -> Iterator[BoundTemplate]:
    papers = state.request([kind]).papers
    for one in papers.productions:
        if kind in ("", one.id):
            yield papers.bind(one.key.name)


def _read_sheet(file: OpenedPaper, stories: list[Story], found: Returned, versions: Versions | None) -> Returned:
    data, original, warning = read_embedded(file), Original(SHEET), _UNCHECKED
    if versions:
        today = versions.current[0].as_on_sheet(data or {}).sheet().data
        if short_code(today["segel"]) == found.kode:
            data, found = dict(today), evolve(found, keadaan="terkini")
        else:
            found = evolve(found, keadaan="lama" if found.kasus else "tidak-dikenal")
    if data and "halaman" in data:
        original, warning = rebuild_sheet(data), _SIGNATURES
        stated, signatures = split_sheet(stories[0], found.kode)
        editor = _find_editor(file)
        aligned = (delete_struck(one, editor) for one in align_stories([stated], original.stories, editor))
        stories = [*aligned, signatures, *stories[1:]]
    remarks = _list_remarks(file, stories, original, partial(_bind_statement, versions, found.keadaan))
    return evolve(found, catatan=tuple(remarks), peringatan=(warning,))


def _bind_statement(versions: Versions | None, age: State, value: PrintedValue) -> PrintedValue:
    """Return the one field that still prints a statement. On an old sheet, a row may since be another one."""
    if versions is None or not value.source.tempat or (age != "terkini" and "[]" in value.source.tempat):
        return value
    state, path = versions.current[-1], strip_indexes(value.source.tempat).replace("[]", "")
    fields = {
        one.source.tempat: one
        for made in _list_papers(state, value.paper)
        for one in render_original(state, made).values
        if strip_indexes(one.source.tempat) == path and one.text.split() == value.text.split()
    }
    return next(iter(fields.values())) if len(fields) == 1 else value


def _find_editor(file: OpenedPaper) -> Revision:
    name = parse(file.parts.get("docProps/core.xml", b"<none/>")).findtext("{*}lastModifiedBy", "")
    return Revision(" ".join(name.split()), is_tracked=False)


def _list_remarks(file: OpenedPaper, stories: Sequence[Story], original: Original, bind: Bind) -> list[Remark]:
    """A value that is changed alike in several places, or in figures and in words, is one remark."""
    edits: dict[object, Remark] = {}
    for at, edit in enumerate(edit for story in stories for edit in list_edits(story, original, bind)):
        is_new_value = edit.usulan and not edit.ubah_kata and not edit.adds_clause
        edits.setdefault((edit.penulis, edit.sumber[0].tempat, edit.usulan) if is_new_value else at, edit)
    return [*list_comments(file, stories, original), *edits.values()]


def _fingerprint(found: Returned) -> Iterator[Remark]:
    seen: Counter[str] = Counter()
    for one in found.catatan:
        seen[one.sidik] += 1
        digest = sha256(f"{found.kode} {one.jenis} {seen[one.sidik]} {one.sidik}".encode()).hexdigest()
        yield evolve(one, naskah=found.naskah, sidik=digest[:32])
