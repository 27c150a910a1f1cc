"""Reads a draft as the book quotes it: letterhead, signers and sentences, without days, amounts and numbers."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from hashlib import sha256
from typing import Any

from attrs import frozen
from lxml import etree

from pbj_rules.documents.papers.rendering import Rendered
from tests.documents.papers.outcomes.entries import ENTRIES
from tests.documents.reading_word import W, text_of

_MONTH = "(?:Januari|Februari|Maret|April|Mei|Juni|Juli|Agustus|September|Oktober|November|Desember)"
_PACKAGES = "|".join(one["nama"] for one in ENTRIES["package_by_kind"].values())
_MASKS = (
    (re.compile(r"(?<=hari ini),? \w+,? tanggal [a-z ]+ bulan \w+ tahun [a-z ]+ \([\d/-]+\)"), " ‹tanggal›"),
    (re.compile(rf"(?:(?:Senin|Selasa|Rabu|Kamis|Jumat|Sabtu|Minggu), )?\d+ {_MONTH} \d{{4}}"), "‹tanggal›"),
    (re.compile(r"\d+/\d+/CONTOH"), "‹nomor›"),
    (re.compile(r"(?<=Tahun Anggaran )\d{4}"), "‹tahun›"),
    (re.compile(_PACKAGES, re.IGNORECASE), "‹paket›"),
)
_AMOUNT = re.compile(r"Rp([\d.]*\d)(?:,\d\d)?(?: \([a-z ]+ (?:rupiah|sen)\))?")
_SENTENCE_END = re.compile(r"(?<=[a-z›)…]\.) (?=[A-Z])")
_PACKAGE_DATA = (
    "Nama Paket",
    "Jenis Pengadaan",
    "Metode Pemilihan",
    "Kode Rekening",
    "Tahun Anggaran",
    "NPWP",
    "Alamat",
)
# Of a signature only the office is kept: not the name, rank, NIP, place or day.
_PERSONAL = re.compile(r"Nama |NIP |Pembina |Penata |Pengatur |Paringin|Ditetapkan |[Pp]ada tanggal|\W*$")
_CAPTION = re.compile(r"PIHAK |Lunas |Yang menerima|meterai|(?:Direktur|Ketua|Peserta),?$|.*:$")
_UNQUOTED = ("TandaTangan", "Bagian", "KopNama", "KopAlamat", "Tujuan", "Tembusan")  # styles


@frozen
class Reading:
    """What a paper says, but for its ruled tables, which hold only what staff typed."""

    paper: str
    title: str
    letterhead: str
    signers: tuple[str, ...]
    sentences: tuple[str, ...]


_READINGS: dict[tuple[Any, ...], Reading] = {}


def read_draft(draft: Rendered) -> Reading:
    """Most papers of a case are those of another case too, so each text is read once."""
    xml = draft.parts["word/document.xml"]
    thresholds = frozenset(draft.production.conclusions.parameters.values())
    key = (draft.production.id, draft.production.title, sha256(xml).digest(), thresholds)
    if key not in _READINGS:
        _READINGS[key] = _read_body(draft, etree.fromstring(xml).find(f"{W}body"), thresholds)
    return _READINGS[key]


def _read_body(draft: Rendered, body: Any, thresholds: Collection[Any]) -> Reading:
    sentences = []
    for line in _list_lines(body):
        sentences += _SENTENCE_END.split(_mask(line, thresholds))
    signers = []
    for line in _list_styled(body, "TandaTangan"):
        if not _PERSONAL.match(line) and not _CAPTION.match(line):
            signers.append(line.rstrip(","))
    return Reading(
        paper=draft.production.id,
        title=draft.production.title,
        letterhead=next(_list_styled(body, "KopNama"), "tanpa kop"),
        signers=tuple(dict.fromkeys(signers)),
        sentences=tuple(dict.fromkeys(sentences)),
    )


def _list_lines(body: Any) -> Iterator[str]:
    """Yield the paragraphs, and the rows that read "label: value"."""
    for block in body:
        if block.tag == f"{W}p" and _get_style(block) not in _UNQUOTED and text_of(block).strip():
            yield text_of(block).strip()
        for row in block.iterfind(f"{W}tr"):
            cells = [_read_cell(cell) for cell in row.iterfind(f"{W}tc")]
            if ":" not in cells[1:-1]:
                continue
            colon = cells.index(":")
            if cells[colon - 1] not in _PACKAGE_DATA:
                yield f"{cells[colon - 1]}: {cells[colon + 1]}"


def _read_cell(cell: Any) -> str:
    """Return a cell's own paragraphs, without a table within it."""
    return " ".join(text_of(paragraph) for paragraph in cell.iterfind(f"{W}p")).strip()


def _list_styled(body: Any, style: str) -> Iterator[str]:
    for mark in body.iterfind(f".//{W}pStyle[@{W}val='{style}']"):
        yield text_of(mark.getparent().getparent()).strip()


def _get_style(paragraph: Any) -> str:
    mark = paragraph.find(f"{W}pPr/{W}pStyle")
    return "" if mark is None else mark.get(f"{W}val")


def _mask(line: str, thresholds: Collection[Any]) -> str:
    """Replace what any two cases may have differently. An amount that the law sets stays."""

    def mask_amount(found: re.Match[str]) -> str:
        return f"Rp{found[1]}" if int(found[1].replace(".", "")) in thresholds else "Rp…"

    line = line.replace("\xa0", " ")
    for pattern, mask in _MASKS:
        line = pattern.sub(mask, line)
    return _AMOUNT.sub(mask_amount, line)
