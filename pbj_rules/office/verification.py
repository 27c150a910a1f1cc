"""Verifies a file or a code against what the office issued. The seal and the case count only where it has no record."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from os import PathLike
from typing import Final

from attrs import evolve, frozen

from pbj_rules.documents.finals.records import Record
from pbj_rules.documents.ooxml.opened import OpenedPaper, open_paper, refuse_broken_xml
from pbj_rules.documents.ooxml.properties import read_property
from pbj_rules.documents.ooxml.seal import SEAL_PART, have_same_words, read_seal
from pbj_rules.documents.ooxml.watermarks import DRAFT, find_watermark
from pbj_rules.documents.ooxml.wording import likeness, paragraphs_in
from pbj_rules.documents.papers.letters import find_successor
from pbj_rules.review.approval.clean_copy import paper_under_review
from pbj_rules.review.approval.cover_sheet import SHEET
from pbj_rules.review.filing.adoption import is_first_release
from pbj_rules.review.filing.verifying import RecordStatus, Verification, mention_remarks, verify_opened
from pbj_rules.review.remarks.rejection import drop_comments
from pbj_rules.review.verification.by_case import CaseReference
from pbj_rules.review.verification.by_seal import CODE, Verdict, by_seal
from pbj_rules.review.verification.codes import parse_code
from pbj_rules.store import Store
from pbj_rules.store.lookup import Lookup, Match
from pbj_rules.store.number_doubts import find_last_restore

__all__ = ["Verifier", "verify_recorded"]

# In order of how much they say for a file.
_STATUS: Final[dict[Verdict, RecordStatus]] = {"asli": "terbit", "tulisan-sama": "tulisan-sama", "berubah": "diubah"}
_MAX_CLUES: Final = 400  # codes or numbers looked up for one file
_MIN_LIKENESS: Final = 0.5  # with a smaller share of equal paragraphs, a file only cites the paper
_BLANK: Final = b'<w:highlight w:val="yellow"/>'
_HIDDEN: Final = "letak perubahannya hanya ditunjukkan kepada yang boleh membaca naskah ini"
_RESTORED: Final = (
    "kantor ini pernah dipulihkan dari cadangan: naskah yang terbit sesudah cadangan itu dibuat tidak tercatat, "
    "dan nomornya mungkin dipakai lagi"
)
_NOT_KEPT: Final = (
    "register memuat nomor untuk kasus ini, tetapi versi lama tidak menyimpan berkasnya: "
    "tulisannya tidak dapat dibandingkan dengan yang terbit"
)


@frozen
class _Comparison:
    """A file beside an issued paper. ``differences`` quote that paper; ``reasons`` never do."""

    match: Match
    verdict: Verdict
    likeness: float = 1
    reasons: tuple[str, ...] = ()
    differences: tuple[str, ...] = ()


@frozen
class Verifier:
    """``may_read``: whether the asker may see the words of a paper and the name of its case."""

    store: Store
    may_read: Callable[[Match], bool] = lambda _: True

    def verify_code(self, text: str) -> tuple[Verification, ...]:
        """Return each paper issued with a code, or one verdict that there is none. Raises InputError for no code."""
        code = parse_code(text)
        with self.store.reading() as kept:
            matches = Lookup(kept.numbers).find_by_code([code])
        if not matches:
            reason = "kantor ini tidak menyimpan naskah terbit dengan kode itu"
            return (Verification(code, "bukan-naskah", "", code, False, (reason,), "tidak-pernah-terbit"),)
        reason = "yang diperiksa hanya kodenya: bandingkan tulisan salinan Anda dengan naskah yang terbit"
        found = (self._describe(code, _Comparison(one, "asli", reasons=(reason,))) for one in matches)
        return tuple(evolve(one, terbukti=None) for one in found)

    def verify_file(
        self, file: str | PathLike[str] | bytes, reference: CaseReference | None = None, name: str = "naskah"
    ) -> Verification:
        """Return the verdict on a Word file. Raises InputError for an unreadable or unsafe one."""
        opened = open_paper(file, name)
        with refuse_broken_xml(opened.name):
            found = self._judge(opened, reference)
            if found.catatan_kantor in ("diubah", "tidak-pernah-terbit") and found.putusan != "konsep":
                with self.store.reading() as kept:
                    if find_last_restore(kept.connection):
                        found = evolve(found, alasan=(*found.alasan, _RESTORED))
            return mention_remarks(found, opened)

    def _judge(self, opened: OpenedPaper, reference: CaseReference | None) -> Verification:
        sealed = verify_opened(opened)
        if sealed.naskah == SHEET:
            found = verify_opened(opened, reference) if reference else sealed
            return _add_reason(found, "lembar tinjauan bukan naskah terbit, jadi tidak tercatat di kantor")
        is_intact = sealed.putusan != "berubah"
        in_review = is_intact and paper_under_review(opened) is not opened  # it bears the code of its paper
        is_marked = is_intact and find_watermark(opened.parts) == DRAFT  # it may have the words of an issued paper
        is_draft = in_review or is_marked or (is_intact and _BLANK in opened.parts.get(opened.body, b""))
        with self.store.reading() as kept:
            lookup = Lookup(kept.numbers, read_property(opened.parts, "subject"))
            best = None if in_review or is_marked else _find_original(lookup, opened, sealed, is_draft=is_draft)
            incomplete = best is None and bool(sealed.naskah) and lookup.lacks_papers()
        if best is not None:
            found = self._describe(opened.name, best)
            if reference is None or reference.case.kasus == best.match.paper.letter.case:
                return found
            reason = f"naskah ini bukan milik kasus `{reference.case.kasus}`"
            return _add_reason(evolve(found, putusan="berubah", terbukti=False), reason)
        found = verify_opened(opened, reference) if reference else sealed
        if incomplete and not is_draft and is_first_release(opened):
            return _add_reason(evolve(found, catatan_kantor="tidak-tersimpan"), _NOT_KEPT)
        if reference is None:  # anyone can compute a seal
            unproven: Verdict = "konsep" if is_draft else "bukan-naskah"
            is_sealed = found.putusan in ("asli", "tulisan-sama")
            found = evolve(found, putusan=unproven if is_sealed else found.putusan, terbukti=False)
        reason = "ini konsep yang belum terbit" if is_draft and sealed.naskah else "tidak ada dalam catatan kantor"
        return _add_reason(evolve(found, catatan_kantor="tidak-pernah-terbit"), reason)

    def _describe(self, name: str, found: _Comparison) -> Verification:
        paper, successor, readable = found.match.paper, found.match.successor, self.may_read(found.match)
        reasons = [*found.reasons, *(found.differences if readable or not found.differences else [_HIDDEN])]
        replacement = (successor.number or successor.code) if successor else ""
        if replacement:
            reasons.insert(0, f"tidak berlaku lagi: diganti oleh naskah koreksi {replacement}")
        status = _STATUS[found.verdict]
        if found.match.is_cancelled:
            reasons.insert(0, "tidak berlaku lagi: paketnya dibatalkan")
        if found.verdict != "berubah":
            status = "dibatalkan" if found.match.is_cancelled else "diganti" if replacement else status
        return Verification(
            berkas=name,
            putusan=found.verdict,
            naskah=paper.letter.paper,
            kode=paper.code,
            terbukti=found.verdict == "asli",
            alasan=tuple(reasons),
            catatan_kantor=status,
            nomor=paper.number,
            tanggal=paper.letter.day.isoformat(),
            kasus=paper.letter.case if readable else "",
            pengganti=replacement,
        )


def verify_recorded(file: str | PathLike[str] | bytes, records: Sequence[Record]) -> Verification | None:
    """Compare a file with the host's record that bears its code; None if there is none, or it is a draft."""
    opened = open_paper(file)
    with refuse_broken_xml(opened.name):
        sealed = verify_opened(opened)
        if sealed.naskah == SHEET or find_watermark(opened.parts) == DRAFT:
            return None
        lines = list(paragraphs_in(opened))
        codes = {sealed.kode, *CODE.findall(" ".join(lines))}
        issued = [record.paper for record in records]
        for record in records:
            if record.paper.code in codes:
                match = Match(0, record.paper, record.content, find_successor(record.paper, issued))
                found = Verifier(Store.passing())._describe(opened.name, _compare(opened, lines, match))
                return mention_remarks(found, opened)
    return None


def _add_reason(found: Verification, reason: str) -> Verification:
    return evolve(found, alasan=tuple(dict.fromkeys((reason, *found.alasan))))


def _find_original(lookup: Lookup, file: OpenedPaper, sealed: Verification, *, is_draft: bool) -> _Comparison | None:
    """Find the issued paper that a file is a copy of: by its codes, else by its number or case."""
    lines = list(paragraphs_in(file))
    printed = [code for line in lines for code in CODE.findall(line)]
    found = [_compare(file, lines, one) for one in lookup.find_by_code([sealed.kode, *printed[-_MAX_CLUES:]])]
    if not found and not is_draft:
        matches = [*lookup.find_in_case(sealed.naskah), *lookup.find_by_number(_list_numbers(lines), sealed.naskah)]
        found = [one for match in matches if (one := _compare(file, lines, match)).likeness >= _MIN_LIKENESS]
    return min(found, key=lambda one: (list(_STATUS).index(one.verdict), -one.likeness), default=None)


def _list_numbers(lines: Sequence[str]) -> list[str]:
    """Return what could be a letter number: a word with a digit, or such a line without its label."""
    pieces = (one for line in lines for one in (re.sub(r"(?i)^\s*(?:nomor|no\.)", "", line), *line.split()))
    numbers = dict.fromkeys(one.strip(" \t:,") for one in pieces if one.isprintable() and re.search("[0-9]", one))
    return list(numbers)[:_MAX_CLUES]


def _compare(file: OpenedPaper, lines: Sequence[str], match: Match) -> _Comparison:
    original = open_paper(match.content, "naskah yang tersimpan")
    if file.parts == original.parts and not file.surplus:
        return _Comparison(match, "asli")
    seal = read_seal(original.parts.get(SEAL_PART, b""))
    if seal is not None and file.body and have_same_words(drop_comments(file).pages, drop_comments(original).pages):
        # The stored seal judges the rest, as the file's own may be recomputed or gone.
        found = by_seal(file._replace(parts={SEAL_PART: b"", **file.parts}, pages=original.pages), seal)
        return _Comparison(match, found.putusan, reasons=found.alasan)
    share, differences = likeness(list(paragraphs_in(original)), lines, source="naskah yang terbit")
    return _Comparison(match, "berubah", share, differences=differences)
