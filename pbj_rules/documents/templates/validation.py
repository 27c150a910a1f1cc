"""Refuses templates and blocks that are damaged or could do harm, naming the place and the remedy.

What Word itself would fetch or run on opening a paper counts as harm too: links to other files, macros, embedded
objects, and fields that do more than print the number of a page.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any, Final

from lxml import etree

from pbj_rules.documents.ooxml.markup import Element, R, parse, w
from pbj_rules.documents.ooxml.package import NUMBERING, STYLES, TYPES, Package
from pbj_rules.documents.ooxml.packing import BODY
from pbj_rules.documents.ooxml.pictures import SIGNATURES, picture_fault
from pbj_rules.documents.ooxml.word_fields import find_fields
from pbj_rules.documents.templates.dressing import PAGES
from pbj_rules.documents.templates.jinja.printing import TemplateFaultError
from pbj_rules.documents.templates.signposts import part_words, places_of

__all__ = ["LIVE_FIELDS", "name_places", "validate_content", "validate_xml"]

MAX_PART_BYTES: Final = 5_000_000
# A hundred pages of text and tables.
MAX_PAGE_BYTES: Final = 2_000_000
MAX_DEPTH: Final = 200
# Tables in tables.
MAX_TABLES: Final = 8
_FONTS: Final = frozenset({"odttf", "ttf", "otf", "fntdata"})
_DECLARED: Final = re.compile(rb"\s*<\?xml[^>]*?encoding\s*=\s*[\"']([^\"']*)")
_UTF8: Final = frozenset({"utf-8", "utf8", "us-ascii", "ascii"})
_REFERENCES: Final = tuple(f"{{{R}}}{name}" for name in ("id", "embed", "link", "pict"))
# The last words of the types of relations that bring in what is not the paper's own.
_FOREIGN: Final = frozenset(
    {
        "achunk", "activexcontrolbinary", "afchunk", "attachedtemplate", "attachedtoolbars", "control",
        "externallink", "externallinkpath", "frame", "keymapcustomizations", "mailmergeheadersource",
        "mailmergesource", "oleobject", "package", "recipientdata", "subdocument", "vbaproject", "wordvbadata",
    }
)  # fmt: skip
_FOREIGN_TYPE: Final = re.compile(r"macroenabled|vbaproject|activex|oleobject|ms-office\.vba", re.IGNORECASE)
_MAIN_TYPE: Final = "wordprocessingml.document.main+xml"
# Fields that print what the paper itself holds.
LIVE_FIELDS: Final = frozenset(
    {
        "=", "ADVANCE", "AUTONUM", "AUTONUMLGL", "AUTONUMOUT", "EQ", "FORMCHECKBOX", "FORMDROPDOWN", "FORMTEXT",
        "LISTNUM", "NUMPAGES", "PAGE", "PAGEREF", "REF", "SECTION", "SECTIONPAGES", "SEQ", "SYMBOL", "TC", "TOC", "XE",
    }
)  # fmt: skip
_MACROS: Final = (
    "memuat makro atau objek tertanam, yang tidak diizinkan dalam templat; "
    "hapus objeknya, lalu Simpan Sebagai Dokumen Word (.docx)"
)
_OBJECT: Final = (
    "memuat objek tertanam (mis. lembar Excel) atau dokumen lain di dalamnya, yang tidak diizinkan dalam templat; "
    "potong objek itu, lalu Tempel Spesial sebagai tabel Word atau gambar"
)
_OUTSIDE: Final = "menunjuk ke luar berkas ({}), yang tidak diizinkan dalam templat; hapus tautan{}"
_EMBED: Final = ", atau sematkan gambarnya lewat Sisipkan, Gambar"


def validate_xml(parts: Mapping[str, bytes]) -> None:
    """Raise TemplateFaultError unless every XML part is safe to parse and within the limits."""
    for name, data in parts.items():
        if name.lower().endswith((".xml", ".rels")) and (why := _xml_fault(name, data)):
            raise TemplateFaultError(why, f"isi naskah ({name})" if name == BODY else name)


def validate_content(parts: dict[str, bytes]) -> None:
    """Raise TemplateFaultError for macros, embedded objects, remote content and broken references."""
    package = Package(parts)
    for part, where, why in _find_unsafe(package):
        raise TemplateFaultError(why, _locate(package, part, where))
    for name, why in _package_faults(parts):
        raise TemplateFaultError(why, part_words(parts).get(name, name))


def name_places(root: Element, words: str) -> dict[Element, str]:
    """Return the place of each paragraph, in order. One without text is named by the text before it."""
    named, previous = {}, "di awal"
    for element, place in places_of(root, Path(), words):
        if element.tag == w("p"):
            text = (place.text or "").strip()
            named[element] = str(place) if text else f"{str(place).removesuffix('kosong')}tanpa teks {previous}"
            previous = f"sesudah “{text[:60]}”" if text else previous
    return named


def _find_unsafe(package: Package) -> Iterator[tuple[str, Element | str, str]]:
    """Yield the part, the element or relation id in it, and the reason."""
    for part in package.list_sources():
        for identifier, (kind, target) in package.external(part).items():
            remedy = " lewat Pengembang, Templat Dokumen" if kind == "attachedTemplate" else _EMBED
            yield part, identifier, _OUTSIDE.format(target[:100], remedy)
        for identifier, (kind, _) in package.related(part).items():
            if kind.lower() in _FOREIGN:
                yield part, identifier, _MACROS if "vba" in kind.lower() else _OBJECT
    for part, data in package.parts.items():
        if why := _part_fault(part, data):
            yield part, "", why
        if part.lower().endswith(".xml") and (b"instr" in data or b"src" in data):
            root = parse(data)
            for field in find_fields(root):
                if field.kind and field.kind not in LIVE_FIELDS:
                    why = f"memuat bidang Word `{field.kind[:30]}`, yang tidak diizinkan dalam templat"
                    yield part, field.start, f"{why}; hapus bidang itu, atau jadikan teks dengan Ctrl+Shift+F9"
                if re.search(r"\{[{%]", field.code + "".join(node.text or "" for node in field.markup)):
                    why = "memuat tanda templat di dalam bidang Word; tulis tanda itu sebagai teks biasa"
                    yield part, field.start, why
            for node in root.iter("{urn:schemas-microsoft-com:vml}*"):
                if node.get("src"):
                    yield part, node, _OUTSIDE.format(node.get("src")[:100], _EMBED)


def _locate(package: Package, part: str, where: Element | str) -> str:
    """Return the place in Word's terms. A picture or chart is found by the paragraph that shows it."""
    words = {name: said for name, said in part_words(package.parts).items() if name.endswith(".xml")}
    if part not in words:
        users = ((page, key) for page in words for key, (_, name) in package.related(page).items() if name == part)
        part, where = next(users, ("", ""))
    if part not in package.parts:
        return ""
    if isinstance(where, str):
        root = parse(package.parts[part])
        where = next(iter(root.xpath("//*[@r:* = $id]", namespaces={"r": R}, id=where)), root)
    paragraph = next(where.iterancestors(w("p")), where.getprevious())
    return name_places(where.getroottree().getroot(), words[part]).get(paragraph, words[part])


def _part_fault(name: str, data: bytes) -> str:
    """Why a part must not be opened, or nothing."""
    kind = name.lower().rpartition(".")[2]
    if name.lower().startswith(("word/embeddings/", "word/activex/")) or kind in ("bin", "vbs", "js", "exe"):
        return _MACROS
    if kind in SIGNATURES:
        return picture_fault(kind, data)
    if kind in _FONTS:
        return ""
    if kind not in ("xml", "rels"):
        return f"bagian jenis `.{kind[:20]}` tidak diizinkan dalam templat; hapus, atau sisipkan sebagai gambar PNG"
    return ""


def _xml_fault(name: str, data: bytes) -> str:
    """Why a part of XML must not be read. Nothing is parsed before its signs are known to be what they seem."""
    most = MAX_PAGE_BYTES if PAGES.fullmatch(name) else MAX_PART_BYTES
    if len(data) > most:
        return f"lebih besar dari {most} bita; hapus halaman yang berulang, atau bagi menjadi beberapa naskah"
    declared = _DECLARED.match(data.removeprefix(b"\xef\xbb\xbf"))
    if declared and declared[1].decode("latin-1").lower() not in _UTF8:
        return "bukan XML dalam UTF-8"
    try:
        text = data.decode("utf-8-sig")
    except UnicodeDecodeError:
        return "bukan XML dalam UTF-8"
    if "\0" in text or not text.lstrip().startswith("<"):
        return "bukan XML dalam UTF-8"
    if "<!DOCTYPE" in text or "<!ENTITY" in text:
        return "memuat DOCTYPE atau ENTITY, yang tidak diizinkan dalam templat"
    try:
        root = parse(data)
    except etree.XMLSyntaxError as error:
        return f"XML-nya rusak atau bersarang terlalu dalam, pada baris {error.lineno}"
    if root.tag.startswith("{http://purl.oclc.org/ooxml/wordprocessingml/"):
        return "disimpan sebagai Strict Open XML; simpan sebagai Word Document (.docx) biasa, bukan Strict Open XML"
    if name == BODY and root.find(w("body")) is None:
        return "bukan naskah Word"
    if name == NUMBERING and not _has_whole_lists(root):
        return "penomoran daftarnya rusak; buka dan simpan lagi dengan Word"
    if name.startswith("word/"):
        return _depth_fault(root) or _table_fault(root)
    return ""


def _depth_fault(root: Any) -> str:
    """Why a part is nested as no page is: looking at tables in tables takes the square of their number."""
    depth = tables = 0
    for event, element in etree.iterwalk(root, events=("start", "end")):
        step = 1 if event == "start" else -1
        depth += step
        tables += step if element.tag == w("tbl") else 0
        if depth > MAX_DEPTH or tables > MAX_TABLES:
            return "XML-nya bersarang terlalu dalam"
    return ""


def _table_fault(root: Any) -> str:
    """Why the columns of a table cannot be counted."""
    spans = (span.get(w("val"), "") for span in root.iter(w("gridSpan")))
    if all(table.find(w("tblGrid")) is not None for table in root.iter(w("tbl"))) and all(map(str.isdecimal, spans)):
        return ""
    return "susunan sebuah tabelnya rusak; buka dan simpan lagi dengan Word"


def _has_whole_lists(root: Any) -> bool:
    """Whether every list has a number and a form that is there."""
    forms = {form.get(w("abstractNumId"), "") for form in root.iter(w("abstractNum"))}
    lists = {one.get(w("numId"), ""): one.find(w("abstractNumId")) for one in root.iter(w("num"))}
    return all(map(str.isdecimal, (*forms, *lists))) and all(
        form is not None and form.get(w("val")) in forms for form in lists.values()
    )


def _package_faults(parts: Mapping[str, bytes]) -> Iterator[tuple[str, str]]:
    """What keeps Word from opening the file: parts that nothing declares, and references to what is not there."""
    if TYPES not in parts:
        yield TYPES, "tidak ada; berkas Word ini rusak"
        return
    types = parse(parts[TYPES])
    listed = [item.get("ContentType", "") for item in types]
    package = Package(dict(parts))
    if any(map(_FOREIGN_TYPE.search, listed)) and any(_FOREIGN_TYPE.search(package.content_type(n)) for n in parts):
        yield "", _MACROS
    if not any(kind.endswith(_MAIN_TYPE) for kind in listed):
        yield TYPES, "tidak menyebut naskahnya; berkas Word ini rusak, atau bukan .docx"
    if STYLES not in parts:
        yield STYLES, "tidak ada: berkas ini tanpa gaya huruf; buka dan simpan lagi dengan Word"
    if ("officeDocument", BODY) not in package.related("").values():
        yield "_rels/.rels", "tidak menunjuk ke naskahnya; berkas Word ini rusak"
    for name in filter(PAGES.fullmatch, parts):
        related = package.related(name)
        for _, target in related.values():
            if target not in parts:
                yield name, f"menunjuk ke bagian yang tidak ada ({target[:100]}); berkas Word ini rusak"
        for node in parse(parts[name]).iter(etree.Element):
            for reference in _REFERENCES:
                identifier = node.get(reference)
                if identifier and identifier not in related:
                    yield name, f"menunjuk ke `{identifier[:30]}`, yang tidak ada; berkas Word ini rusak"
