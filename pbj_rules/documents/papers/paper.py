"""A rendered file."""

from __future__ import annotations

from datetime import date

from attrs import evolve, field, frozen

from pbj_rules.documents.papers.contradicting import SkippedCheck


@frozen(repr=False)
class Paper:
    """A rendered file: its ``name`` and ``content``.

    Attributes:
        index: Its position in `Result.dokumen`; None if no row produces it.
        kosong: The field paths left blank in a draft.
        usulan: The paths of the proposed values that it prints or computes from. Issuing it confirms them.
        salinan: The positions of other entries that are the same sheet.
        kode: The printed verification code.
        catatan: For a paper issued earlier, how its case has changed since; for a new one, the doubts about issuing it.
            For either, a warning if it is dated in the future or outside the budget year.
        tak_terperiksa: For a final paper, the blocking and money checks that could not run.
        nilai_contoh: For a final paper, the shipped example's fictitious values that it prints.
        nomor: The official number of a final paper.
        tanggal: The date that the case gives a final paper.
        dibuat_ulang: It bears an old register's number, but is not the original and was not stored.
        nomor_diragukan: Why the number of a new final paper looks mistyped; ``catatan`` says it too.
    """

    index: int | None
    id: str
    name: str
    content: bytes
    kosong: tuple[str, ...]
    salinan: tuple[int, ...] = ()
    title: str = ""
    kode: str = ""
    catatan: str = ""
    tak_terperiksa: tuple[SkippedCheck, ...] = field(default=(), eq=False)
    nomor: str = field(default="", eq=False)
    dibuat_ulang: bool = field(default=False, kw_only=True)
    nilai_contoh: tuple[str, ...] = field(default=(), eq=False, kw_only=True)
    usulan: tuple[str, ...] = field(default=(), eq=False, kw_only=True)
    tanggal: date | None = field(default=None, eq=False, kw_only=True)
    nomor_diragukan: str = field(default="", eq=False, kw_only=True)

    def __repr__(self) -> str:
        return f"Paper(name={self.name!r}, nomor={self.nomor!r}, {len(self.content)} bytes, {len(self.kosong)} blanks)"

    def add_notes(self, *notes: str) -> Paper:
        """Return it with more sentences in ``catatan``. Empty ones are left out."""
        return evolve(self, catatan=". ".join(filter(None, (self.catatan, *notes))))
