"""Structural faults of a rendered paper: empty cells and tables, raw tags, dangling relations, a missing code."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterator, Mapping
from typing import Any, Final

from lxml import etree

from pbj_rules.documents.ooxml.markup import Element, R, parse, w
from pbj_rules.documents.ooxml.package import Package
from pbj_rules.documents.ooxml.packing import BODY
from pbj_rules.documents.ooxml.seal import CODE_MARK
from pbj_rules.documents.ooxml.sections import list_page_kinds
from pbj_rules.documents.ooxml.word_fields import UNRESOLVED

__all__ = ["find_faults", "lacks_paragraph", "looks_whole", "may_be_hollow"]

_ODD_END: Final = re.compile(
    r"</w:(?:tc>(?<!</w:p></w:tc>)|tr>(?<!</w:tc></w:tr>)|tbl>(?<!</w:tr></w:tbl>)"
    r"|(?<!</w:p></w:)(?:hdr|ftr|txbxContent)>)"
)
_TAG: Final = re.compile(r"\{[{%].{0,200}?[%}]\}")
_PLACES: Final = {
    "header": "kepala halaman", "footer": "kaki halaman", "footnotes": "catatan kaki", "endnotes": "catatan akhir",
    "comments": "komentar", "chart": "bagan", "diagramData": "SmartArt",
}  # fmt: skip
_RELATION_IDS: Final[Callable[[Element], Any]] = etree.XPath("//@r:*", namespaces={"r": R})


def may_be_hollow(xml: str) -> bool:
    """Return False, without parsing, if every cell, row and table plainly has content."""
    return _ODD_END.search(xml) is not None or "<w:tc/>" in xml or "<w:tr/>" in xml


def lacks_paragraph(container: Element) -> bool:
    """Return whether a cell, header or text box has no paragraph, or a cell has none after its inner table."""
    blocks = [one.tag for one in container.iterchildren(w("p"), w("tbl"), w("sdt"), w("customXml"))]
    return container.find(f".//{w('p')}") is None or (container.tag == w("tc") and blocks[-1:] == [w("tbl")])


def looks_whole(rendered: Mapping[str, bytes]) -> bool:
    """Check, without parsing, what values can break in a template that is known to be sound."""
    if not all(name.endswith(".xml") for name in rendered):  # values brought pictures
        return False
    pages = [data.decode() for data in rendered.values()]
    is_doubtful = any(may_be_hollow(page) or UNRESOLVED in page for page in pages)
    return any(CODE_MARK in page for page in pages) and not is_doubtful


def find_faults(parts: dict[str, bytes], rendered: Collection[str]) -> Iterator[tuple[str, str, str]]:
    """Yield place, fault and remedy for a paper that is not sealed yet.

    Braces in the ``rendered`` parts are a user's text, not tags.
    """
    package = Package(parts)
    related = package.related(BODY).values()
    places = {BODY: "isi naskah"} | {name: _PLACES[kind] for kind, name in related if kind in _PLACES and name in parts}
    for name, place in places.items():
        try:
            root = parse(parts[name])
        except etree.XMLSyntaxError:
            yield place, "susunan berkas Word menjadi rusak", "periksa letak tanda `if` dan `for`"
            continue
        if any(map(lacks_paragraph, root.iter(w("tc")))):
            yield place, "ada sel tabel tanpa alinea", "beri sel itu satu alinea di luar syarat"
        if any(one.find(f".//{w('tc')}") is None for one in root.iter(w("tbl"), w("tr"))):
            yield place, "ada tabel atau baris tanpa sel", "taruh seluruh tabel di dalam `{%p if … %}`"
        if name not in rendered and (tag := _TAG.search("".join(root.itertext()))):
            yield place, f"tanda `{tag[0]}` tidak terisi", "pindahkan ke isi naskah"
        for text in (text for text in root.itertext(w("t")) if text.startswith(UNRESOLVED)):
            yield place, text.strip("[]"), "perbaiki bidang itu di Word, atau ganti dengan tanda templat"
        present = {key for key, (_, target) in package.related(name).items() if target in parts}
        if any(key and key not in present for key in _RELATION_IDS(root)):
            yield place, "ada gambar atau bagian lain yang hilang dari berkas", "hapus, lalu sisipkan lagi di Word"
        if name == BODY and not _shows_code(package, root):
            remedy = "beri kaki halaman sebuah alinea `{{p kaki }}`, atau tulis `{{ kode_verifikasi }}` di luar syarat"
            yield _PLACES["footer"], "kode verifikasi tidak dicetak di halaman", remedy


def _shows_code(package: Package, body: Element) -> bool:
    shown = {name for _, _, *names in list_page_kinds(package, body) for name in names}
    return any(CODE_MARK.encode() in package.parts.get(name, b"") for name in (BODY, *shown))
