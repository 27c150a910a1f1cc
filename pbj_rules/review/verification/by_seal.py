"""What a file is beside its own seal: whether it says what the seal vouches for, and whether anybody touched it.

A seal is no signature: whoever changes a file can compute a new one. By its seal a file is only as good as the hands
that it passed through; `by_case` tells for certain.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Final, Literal

from attrs import frozen

from pbj_rules.documents.ooxml.markup import QR, WP, A, R, parse
from pbj_rules.documents.ooxml.opened import OpenedPaper
from pbj_rules.documents.ooxml.package import Package
from pbj_rules.documents.ooxml.page_text import PageText
from pbj_rules.documents.ooxml.pictures import same_picture
from pbj_rules.documents.ooxml.seal import (
    CODE_MARK,
    QR_PICTURE,
    SEAL_PART,
    Seal,
    digest_sealed,
    list_digests,
    qr_picture,
    seal_part,
    short_code,
)
from pbj_rules.documents.ooxml.shown_words import hides_text, marks_of
from pbj_rules.inputs import printable
from pbj_rules.review.approval.cover_sheet import SHEET
from pbj_rules.review.approval.sheet_reading import sheet_data

__all__ = ["CODE", "Finding", "Verdict", "by_seal", "digests_without", "worse"]

Verdict = Literal["asli", "tulisan-sama", "berubah", "bukan-naskah", "konsep"]
_RANK: Final[Sequence[Verdict]] = ("asli", "tulisan-sama", "berubah", "bukan-naskah")
CODE: Final = re.compile(r"[0-9a-f]{4}(?:-[0-9a-f]{4}){3}")
# What stands in a file where only our own code may stand while digests are taken.
_FOREIGN: Final = "\ufffd"
_LINKED: Final = re.compile(
    rb"<(?:\w+:)?Relationship\b(?=[^>]*TargetMode\s*=\s*[\"']External)(?![^>]*/attachedTemplate[\"'])"
)
_PROGRAM: Final = re.compile(rb"<(?:\w+:)?Application>([^<]{1,100})<")
_PRINTER: Final = re.compile(r"word/printerSettings/printerSettings[0-9]*\.bin")
_OURS: Final = "pbj-rules"
_SAID: Final = {
    **dict.fromkeys(("ins", "del", "moveFrom", "moveTo", "delText"), "perubahan terlacak"),
    **dict.fromkeys(("vanish", "specVanish", "webHidden"), "teks tersembunyi"),
    **dict.fromkeys(("footnoteReference", "endnoteReference"), "catatan kaki atau catatan akhir"),
    "commentReference": "komentar",
    "sym": "simbol dari huruf khusus",
    **dict.fromkeys(("object", "control", "altChunk", "subDoc"), "objek tertanam"),
    "dataBinding": "isian yang diambil dari data lain",
    "drawn": "teks dalam gambar atau rumus",
}


@frozen
class Finding:
    """A verdict with its reasons, for people. ``original``: the paper's words before saving, where known."""

    putusan: Verdict
    alasan: tuple[str, ...] = ()
    original: tuple[PageText, ...] = ()


def worse(one: Verdict, other: Verdict) -> Verdict:
    """The verdict that says less for a file."""
    return max(one, other, key=_RANK.index)


def by_seal(paper: OpenedPaper, seal: Seal) -> Finding:
    """What a file is beside its seal."""
    if changed := tuple((_sheet_faults if seal.paper == SHEET else _other_words)(paper, seal)):
        return Finding("berubah", changed)
    if _is_untouched(paper, seal):
        return Finding("asli")
    if odd := tuple(_oddities(paper, seal)):
        return Finding("berubah", odd)
    program = _saved_by(paper.parts)
    reasons = [
        "tulisannya cocok dengan kode, tetapi berkasnya bukan lagi yang dirender"
        + (f" (menurut sifatnya disimpan oleh {printable(program)})" if program else ""),
        "gambar, gaya, penomoran daftar dan sifat berkasnya tidak dapat dipegang",
    ]
    return Finding("tulisan-sama", (*reasons, *(["memuat data di luar bagian-bagiannya"] if paper.surplus else [])))


def _sheet_faults(sheet: OpenedPaper, seal: Seal) -> Iterator[str]:
    """Why a review sheet no longer states what was sealed; notes of its signers are no fault."""
    try:
        if sheet_data(sheet)["segel"] != seal.content:
            yield "datanya milik segel lain"
    except ValueError as error:
        yield str(error)


def _other_words(paper: OpenedPaper, seal: Seal) -> Iterator[str]:
    """What can be said of words that are not those of the seal: which they were, only the case knows."""
    own = short_code(seal.content)
    if seal.content in digests_without(own, paper):
        return
    if not paper.body:
        yield "tidak jelas bagian mana yang ditampilkan pengolah kata"
        return
    printed = sorted({code for page in paper.pages for code in CODE.findall(page.words)})
    other = next((code for code in printed if seal.content in digests_without(code, paper)), None)
    theirs = next((code for code in printed if code in map(short_code, digests_without(code, paper))), None)
    if other is not None:
        yield f"kode yang tercetak ({other}) bukan kode naskah ini ({own})"
    elif theirs is not None:
        yield f"tulisannya milik kode yang tercetak ({theirs}), tetapi segelnya milik naskah lain ({own})"
    else:
        yield (
            f"tulisannya tidak cocok dengan kode {own}: kode tidak menunjuk kata mana yang berubah, "
            "jadi tidak satu kata pun dapat dipegang"
        )
    marks = sorted(set().union(*(marks_of(page.words) for page in paper.pages)))
    if marks:
        yield f"memuat {', '.join(dict.fromkeys(_SAID.get(name, 'bidang (field)') for name in marks))}"


def digests_without(code: str, paper: OpenedPaper) -> tuple[str, ...]:
    """The digests of the words without a printed code; empty where it is not certain which words are shown."""
    if not paper.body:
        return ()
    pages = ((kind, words.replace(CODE_MARK, _FOREIGN).replace(code, CODE_MARK)) for kind, words in paper.pages)
    return list_digests([PageText(kind, words) for kind, words in pages])


def _is_untouched(paper: OpenedPaper, seal: Seal) -> bool:
    """Whether every part is, byte for byte, as it was rendered, and nothing was added."""
    return (
        not paper.surplus
        and paper.parts[SEAL_PART] == seal_part(seal)
        and digest_sealed(paper.parts, seal) == seal.file
        and (QR_PICTURE not in paper.parts or _is_own_code(paper.parts[QR_PICTURE], seal))
    )


def _oddities(paper: OpenedPaper, seal: Seal) -> Iterator[str]:
    """Why a file cannot be read with trust although its words are those of its seal."""
    package = Package(paper.parts)
    styles = [where for kind, where in package.related(paper.body).values() if kind in ("styles", "numbering")]
    users = [paper.parts[name] for name in (*package.pages(paper.body), *styles) if name in paper.parts]
    if any(hides_text(paper.parts[where], users) for where in styles if where in paper.parts):
        yield "gaya hurufnya menyembunyikan teks"
    if any(name.endswith(".rels") and _LINKED.search(data) for name, data in paper.parts.items()):
        yield "menunjuk ke gambar, objek atau tautan di luar berkas"
    if any(
        name.lower().endswith((".bin", ".exe", ".vbs", ".js")) and not _PRINTER.fullmatch(name) for name in paper.parts
    ):
        yield "memuat makro atau objek tertanam"
    if not all(_is_own_code(picture, seal) for picture in _qr_pictures(package, paper.body)):
        yield "gambar kode QR bukan milik naskah ini"


def _is_own_code(picture: bytes, seal: Seal) -> bool:
    return same_picture(picture, qr_picture(seal.paper, seal.content))


def _qr_pictures(package: Package, body: str) -> Iterator[bytes]:
    """The pictures that the pages show as the QR code."""
    for page in package.pages(body):
        for drawing in parse(package.parts[page]).iter(f"{{{WP}}}inline", f"{{{WP}}}anchor"):
            if any(named.get("name") == QR for named in drawing.iter(f"{{{WP}}}docPr")):
                for picture in drawing.iter(f"{{{A}}}blip"):
                    _, where = package.related(page).get(picture.get(f"{{{R}}}embed"), ("", ""))
                    yield package.parts.get(where, b"")


def _saved_by(parts: Mapping[str, bytes]) -> str:
    """The program that saved a file, as the file itself says; empty where that is this one or none."""
    found = _PROGRAM.search(parts.get("docProps/app.xml", b""))
    program = found[1].decode("utf-8", "replace") if found else ""
    return "" if program == _OURS else program
