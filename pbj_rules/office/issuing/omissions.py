"""What a call for final papers should know about the call itself: papers left out, and numbers kept elsewhere."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from pbj_rules.documents.papers.paper import Paper, Peringatan
from pbj_rules.documents.papers.printed_values import locate_paper
from pbj_rules.office.case_view import CaseView


def list_skipped_papers(view: CaseView, issued: Collection[tuple[str, int]]) -> list[Peringatan]:
    """Return a warning for each paper that a call for all final papers leaves out, unless it was ``issued`` by name."""
    warnings = []
    for paper in view.papers.list_untouched():
        text = f"naskah `{paper.id}.{paper.number}` ({paper.title}) belum diisi, jadi tidak diterbitkan"
        warnings.append(Peringatan("naskah-terlewat", text, tempat=(locate_paper((paper.id, paper.number)),)))
    for paper in view.productions:
        if paper.is_unasked and (paper.id, paper.number) not in issued:
            place = f"isian.{paper.id}"
            text = (
                f"naskah `{paper.id}` ({paper.title}) mencatat sebuah keputusan, tetapi tidak diterbitkan karena kasus "
                f"belum memuat `{place}`; isilah bagian itu, lalu terbitkan lagi"
            )
            warnings.append(Peringatan("naskah-terlewat", text, tempat=(place,)))
    return list(dict.fromkeys(warnings))


def list_register_warnings(view: CaseView, paper: Paper, *, ignores_store: bool) -> Iterator[Peringatan]:
    """Yield why the caller may not find a paper again that the office has numbered."""
    office = view.office
    if office.keeps_numbers and ignores_store:
        text = (
            "Naskah ini disimpan kantor, padahal `issued` membuat kasusnya tidak membaca simpanan itu; "
            "berikan juga `numbers` pada `prepare`, atau hapus `issued`"
        )
        yield Peringatan("register-lain", text)
    if not office.keeps_numbers and not office.is_example and not _has_typed_number(view, paper):
        text = "Kantor tanpa folder tidak menyimpan nomor, jadi nomor naskah ini akan diberikan lagi"
        yield Peringatan("nomor-tidak-disimpan", text)


def _has_typed_number(view: CaseView, paper: Paper) -> bool:
    entries = view.typed.isian.get(paper.id) or {}
    copies = entries if isinstance(entries, list) else [entries]
    return any(copy.get("nomor") == paper.nomor for copy in copies if copy)
