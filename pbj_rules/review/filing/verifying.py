"""Tells whether a Word file is what it says it is: by its seal, or for certain by making it again from its case.

A paper, a review draft and a signed review sheet are judged by the same two questions, in the same words.
"""

from __future__ import annotations

from collections.abc import Set
from contextlib import suppress
from os import PathLike
from typing import Any, Final, Literal

from attrs import asdict, evolve, frozen

from pbj_rules.documents.ooxml.opened import OpenedPaper, open_paper, refuse_broken_xml
from pbj_rules.documents.ooxml.seal import SEAL_PART, Seal, read_seal, short_code
from pbj_rules.documents.ooxml.shown_words import marks_of
from pbj_rules.documents.ooxml.watermarks import DRAFT, SAMPLE, find_watermark
from pbj_rules.documents.ooxml.wording import TOLD
from pbj_rules.errors import InputError
from pbj_rules.inputs import printable
from pbj_rules.review.approval.clean_copy import paper_under_review
from pbj_rules.review.approval.cover_sheet import SHEET
from pbj_rules.review.approval.sheet_reading import is_first_version, sheet_data
from pbj_rules.review.remarks.rejection import drop_comments, is_intact
from pbj_rules.review.verification.by_case import CaseReference
from pbj_rules.review.verification.by_seal import Finding, Verdict, by_seal, worse

__all__ = ["RecordStatus", "Verification", "mention_remarks", "verify_opened", "verify_paper"]

RecordStatus = Literal[
    "", "terbit", "tulisan-sama", "diubah", "diganti", "dibatalkan", "tidak-pernah-terbit", "tidak-tersimpan"
]
_MARKED: Final = {DRAFT: "ini konsep yang belum terbit", SAMPLE: "ini naskah contoh, dengan kop kantor contoh"}
_TRACKED: Final = frozenset({"ins", "del", "moveFrom", "moveTo"})
_RECORD_KEYS: Final = ("catatan_kantor", "nomor", "tanggal", "kasus", "pengganti")


@frozen
class Verification:
    """The verdict on a file. ``naskah`` and ``kode`` are the document id and code in its seal.

    Attributes:
        putusan: ``asli``, ``tulisan-sama``, ``berubah`` or ``bukan-naskah``; an office calls a draft ``konsep``.
        terbukti: Whether the office issued this file, or its case renders it; None if neither was compared.
        alasan: Why it is not ``asli``, or what could not be compared.
        catatan_kantor: What the office's record says; empty if it was not asked.
        nomor: The number of the issued paper that was found; ``kode``, ``tanggal`` and ``kasus`` are then its own.
        pengganti: The number of the correction that supersedes it.
    """

    berkas: str
    putusan: Verdict
    naskah: str = ""
    kode: str = ""
    terbukti: bool | None = None
    alasan: tuple[str, ...] = ()
    catatan_kantor: RecordStatus = ""
    nomor: str = ""
    tanggal: str = ""
    kasus: str = ""
    pengganti: str = ""

    @property
    def is_valid(self) -> bool:
        """Whether the office issued this very file, and has neither replaced it nor cancelled its package."""
        is_numbered_here = self.catatan_kantor == "tidak-tersimpan" and bool(self.terbukti)  # by the first release
        return self.putusan == "asli" and (self.catatan_kantor == "terbit" or is_numbered_here)

    def __bool__(self) -> bool:
        return self.is_valid

    def to_dict(self) -> dict[str, Any]:
        """Return it as ``pbj-verifikasi/1``, with the keys of the office's record only if it was asked."""
        values = asdict(self, filter=lambda key, _: bool(self.catatan_kantor) or key.name not in _RECORD_KEYS)
        return {"skema": "pbj-verifikasi/1", **values, "alasan": list(self.alasan)}


def verify_paper(
    file: str | PathLike[str] | bytes, reference: CaseReference | None = None, *, name: str = "naskah"
) -> Verification:
    """Return the verdict on a Word file, checked against its seal. Raises InputError for an unreadable or unsafe file.

    Args:
        file: A path, or the content.
        reference: A case to render again and compare with.
        name: The name to report when ``file`` is bytes.
    """
    opened = open_paper(file, name)
    with refuse_broken_xml(opened.name):
        return mention_remarks(verify_opened(opened, reference), opened)


def mention_remarks(found: Verification, file: OpenedPaper) -> Verification:
    """Add a reviewer's comments and tracked changes to the reasons. They quote only the file itself."""
    if found.putusan == "asli" or not found.naskah or not _has_marks(file, _TRACKED | {"commentReference"}):
        return found
    from pbj_rules.review.remarks.reader import read_returned

    remarks: list[str] = []
    with suppress(InputError):  # the verdict stands without them
        remarks = [printable(str(one)) for one in read_returned(file).catatan if one.jenis != "tak-terlacak"]
    heading = f"memuat {len(remarks)} catatan peninjau; selengkapnya: pbj review --catatan BERKAS"
    return evolve(found, alasan=(*found.alasan, heading, *remarks[:TOLD])) if remarks else found


def _has_marks(file: OpenedPaper, names: Set[str]) -> bool:
    return any(marks_of(page.words) & names for page in file.pages)


def verify_opened(opened: OpenedPaper, reference: CaseReference | None = None) -> Verification:
    """Return `verify_paper` of a file that is already open."""
    seal = read_seal(opened.parts.get(SEAL_PART, b""))
    if seal is None and is_first_version(opened):
        return _verify_old_sheet(opened, reference)
    if seal is None:
        reason = "tidak memuat segel pbj-rules: buatan program lain, atau segelnya dihapus atau rusak"
        return Verification(opened.name, "bukan-naskah", alasan=(reason,))
    paper = paper_under_review(opened)
    under_review = paper is not opened
    if _has_marks(paper, {"commentReference"}) and by_seal(paper, seal).putusan == "berubah":  # else the template's
        paper = drop_comments(paper)
    case = None if reference is None else reference.compare(paper, seal, under_review=under_review)
    own = by_seal(paper, seal)
    if own.putusan == "berubah" and case is not None and case.original:  # saving lost spaces that an old seal counts
        own = by_seal(paper._replace(pages=case.original), seal)
    if own.putusan == "berubah" and _has_marks(paper, _TRACKED) and is_intact(opened, short_code(seal.content)):
        own = Finding("berubah", ("memuat perubahan terlacak; bila semuanya ditolak, tulisannya cocok dengan kode",))
    if under_review:
        reason = "ini draf tinjauan: kodenya milik naskah di dalamnya, tanpa komentar"
        own = Finding(own.putusan, (reason, *(own.alasan if own.putusan == "berubah" else ())))
    elif watermark := find_watermark(opened.parts):
        own = evolve(own, alasan=(*own.alasan, _MARKED[watermark]))
    if case is None:
        return Verification(opened.name, own.putusan, seal.paper, short_code(seal.content), alasan=own.alasan)
    verdict = worse(own.putusan, case.putusan)
    forged = own.putusan == "asli" and case.putusan == "berubah"
    reasons = ("segelnya cocok dengan tulisannya, tetapi kasus tidak menghasilkan tulisan itu",) if forged else ()
    alasan = (*own.alasan, *reasons, *case.alasan)
    return Verification(opened.name, verdict, seal.paper, short_code(seal.content), verdict == "asli", alasan)


def _verify_old_sheet(sheet: OpenedPaper, reference: CaseReference | None) -> Verification:
    try:
        digest = sheet_data(sheet)["segel"]
    except ValueError as error:
        return Verification(sheet.name, "berubah", SHEET, alasan=(str(error),))
    reason = "lembar tinjauan versi lama: pernyataannya cocok dengan segelnya; bagian lainnya dahulu tidak disegel"
    if reference is None:
        return Verification(sheet.name, "tulisan-sama", SHEET, short_code(digest), alasan=(reason,))
    found = reference.compare(sheet, Seal(SHEET, digest, ""), under_review=False)
    return Verification(sheet.name, found.putusan, SHEET, short_code(digest), False, (reason, *found.alasan))
