"""What a person is told about the files that were written."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path, PurePosixPath
from typing import Final

from pbj_rules.documents.fields.declared import Fields
from pbj_rules.documents.fields.places import find_entry
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.documents.papers.sources import is_calculated, is_listed
from pbj_rules.review.filing.keeping import BESIDE

__all__ = [
    "ISSUED_BEFORE_PDF",
    "describe_adopted",
    "describe_examples",
    "describe_kept",
    "describe_leftovers",
    "describe_proposals",
    "describe_replaced",
    "describe_skipped_checks",
    "list_remarks",
]

ISSUED_BEFORE_PDF: Final = "Catatan: naskah sudah terbit; bila PDF-nya gagal, ulangi perintah ini."
_SHOWN_EXAMPLES: Final = 5
_SHOWN_PROPOSALS: Final = 5  # of each paper


def describe_examples(papers: Sequence[Paper]) -> Iterator[str]:
    """Yield a warning if final papers hold values of the example office."""
    with_examples = [paper for paper in papers if paper.nilai_contoh]
    if not with_examples:
        return
    values = list(dict.fromkeys(value for paper in with_examples for value in paper.nilai_contoh))
    named = ", ".join(f"“{value}”" for value in values[:_SHOWN_EXAMPLES])
    if len(values) > _SHOWN_EXAMPLES:
        named += f", dan {len(values) - _SHOWN_EXAMPLES} lagi"
    yield (
        f"Peringatan: {len(with_examples)} naskah jadi memuat nilai contoh: {named}. "
        "Ganti dalam profil.yaml atau berkas kasus, atau di halaman Kantor (`pbj serve`)."
    )


def describe_replaced(count: int, folder: str) -> Iterator[str]:
    """Yield a note if files in the folder were written over."""
    if count:
        yield f"Catatan: {count} berkas yang sudah ada di {folder} diganti."


def describe_adopted(count: int) -> Iterator[str]:
    """Yield a note if final papers of an old release were kept."""
    if count:
        yield (
            f"Catatan: {count} naskah jadi dari versi lama tetap berlaku dan tidak dibuat ulang. "
            "Perbedaan yang hanya berasal dari templat baru tidak memerlukan koreksi."
        )


def describe_kept(files: Sequence[Paper]) -> Iterator[str]:
    """Yield a note if new files lie beside those that a person had changed."""
    beside = [file.name for file in files if BESIDE in PurePosixPath(file.name).suffixes]
    if beside:
        yield (
            "Catatan: naskah jadi dan berkas yang sudah diubah orang tidak ditimpa; "
            f"yang baru ada di sampingnya: {', '.join(beside)}"
        )


def describe_leftovers(files: Sequence[Path]) -> Iterator[str]:
    """Yield a warning if a folder still holds files that their case no longer makes."""
    if files:
        yield (
            f"Peringatan: {len(files)} berkas lama di {files[0].parent} tidak lagi dibuat oleh kasus ini: "
            f"{', '.join(file.name for file in files)}. Tidak ada yang dihapus; singkirkan konsep yang tidak berlaku."
        )


def list_remarks(papers: Sequence[Paper]) -> list[str]:
    """Return each of the papers' own notes once."""
    remarks = dict.fromkeys(paper.catatan for paper in papers if paper.catatan)
    return [f"Catatan: {remark}" for remark in remarks]


def describe_skipped_checks(papers: Sequence[Paper]) -> Iterator[str]:
    """Yield a warning for each blocking check that could not run, with the papers that were issued without it."""
    files_by_message: dict[str, list[str]] = {}
    for paper in papers:
        for check in paper.tak_terperiksa:
            files_by_message.setdefault(check.pesan, []).append(paper.name)
    for message, files in files_by_message.items():
        yield f"Peringatan: {message}. Terbit tanpa pemeriksaan itu: {', '.join(files)}"


def describe_proposals(papers: Sequence[Paper], fields: Fields, *, is_brief: bool = False) -> Iterator[str]:
    """Yield a heading and a line for each paper with values that nobody stated, and that issuing confirmed.

    ``is_brief``: one line for all of them.
    """
    with_proposals = [paper for paper in papers if paper.usulan]
    if with_proposals and is_brief:
        count = len({place for paper in papers for place in paper.usulan})
        yield f"Catatan: {count} nilai usulan dalam {len(with_proposals)} naskah ditetapkan ketika naskahnya terbit."
        return
    lines = []
    for paper in with_proposals:
        if titles := _name_guesses(paper, fields):
            lines.append(f"  {paper.name}: {titles}")
    if lines:
        yield "Catatan: nilai usulan berikut ditetapkan ketika naskahnya terbit. Periksa sebelum ditandatangani."
    yield from lines


def _name_guesses(paper: Paper, fields: Fields) -> str:
    """Return the titles of a paper's proposed values, without defaults and those that follow from other values."""
    titles = []
    for place in paper.usulan:
        entry = find_entry(fields, place)
        is_guess = not any(is_listed(place, section) for section in ("dihitung", "bawaan", "kosong"))
        if entry is not None and is_guess and not is_calculated(fields, place) and entry.title not in titles:
            titles.append(entry.title)
    more = len(titles) - _SHOWN_PROPOSALS
    shown = "; ".join(titles[:_SHOWN_PROPOSALS])
    return f"{shown}; dan {more} lagi" if more > 0 else shown
