"""Makes a template an office's own before it is compiled: its page, type and emblem, and what every paper carries."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Final

from lxml import etree

from pbj_rules.documents.ooxml.markup import QR, WP, A, Element, R, W, parse, w
from pbj_rules.documents.ooxml.ooxml import twips
from pbj_rules.documents.ooxml.package import SETTINGS, STYLES, WORD_TYPE, Package, write
from pbj_rules.documents.ooxml.packing import BODY
from pbj_rules.documents.ooxml.pictures import room
from pbj_rules.documents.ooxml.seal import QR_PICTURE, SEAL_PART, SEAL_TYPE, empty_seal
from pbj_rules.documents.ooxml.sections import measure_width, scale_tables
from pbj_rules.documents.ooxml.styles import read_style_name
from pbj_rules.documents.ooxml.text import join_text
from pbj_rules.documents.templates.jinja.printing import TemplateFaultError
from pbj_rules.documents.templates.look import Look, Page

__all__ = ["PAGES", "dress", "is_shipped_copy", "protect_pictures"]

PAGES: Final = re.compile(r"word/(document|header\d*|footer\d*)\.xml")
TYPE_PARTS: Final = ("word/styles.xml", "word/fontTable.xml", "word/numbering.xml")
_LOGO: Final = "Logo"  # the name by which a template's drawing of the emblem is known
_SIDES: Final = {"top": "atas", "bottom": "bawah", "left": "kiri", "right": "kanan"}
# Every shipped file of every release has these styles and this page, in twips.
_SHIPPED_STYLES: Final = frozenset(
    {"kop garis", "judul naskah", "isi menjorok", "data kanan", "sel kepala", "tujuan surat", "kaki halaman kiri"}
)
# A word processor makes a style's id from its name. Forms and comments know these styles by their shipped ids.
_SAVED_IDS: Final = {
    b"JudulNaskah": b"Judul",
    b"NomorNaskah": b"Nomor",
    b"TujuanSurat": b"Tujuan",
    b"KakiHalaman": b"Kaki",
    b"KakiHalamanKiri": b"KakiKiri",
}
_SHIPPED_SIZE: Final = (12189, 18709)
_SHIPPED_MARGINS: Final = (850, 1134, 1417, 1134)
_SHIPPED_PICTURES: Final = {_LOGO: "Lambang pada kop surat", QR: "Kode QR verifikasi"}
_ROUNDING: Final = 15
# The order of Word's settings, as far as `_relax_breaks` needs it.
_AFTER_COMPAT: Final = (
    "docVars", "rsids", "mathPr", "attachedSchema", "themeFontLang", "clrSchemeMapping", "doNotIncludeSubdocsInStats",
    "doNotAutoCompressPictures", "forceUpgrade", "captions", "readModeInkLockDown", "smartTagType", "schemaLibrary",
    "shapeDefaults", "doNotEmbedSmartTags", "decimalSymbol", "listSeparator", "docId", "chartTrackingRefBased",
)  # fmt: skip
_BEFORE_BREAKS: Final = (
    "useSingleBorderforContiguousCells", "wpJustification", "noTabHangInd", "noLeading", "spaceForUL",
    "noColumnBalance", "balanceSingleByteDoubleByteWidth", "noExtraLineSpacing", "doNotLeaveBackslashAlone",
    "ulTrailSpace",
)  # fmt: skip


def is_shipped_copy(parts: Mapping[str, bytes]) -> bool:
    """Return whether a file began as a shipped one. Style names survive saving in any word processor."""
    return set(map(read_style_name, parse(parts[STYLES]).iter(w("style")))) >= _SHIPPED_STYLES


def protect_pictures(package: Package) -> None:
    """Rename an office's own pictures that happen to be called like the two that the profile replaces."""
    for page in filter(PAGES.fullmatch, package.parts):
        data = package.parts[page]
        if any(f'name="{name}"'.encode() in data for name in _SHIPPED_PICTURES) and not is_shipped_copy(package.parts):
            root = parse(data)
            for picture in root.iter(f"{{{WP}}}docPr"):
                if (name := picture.get("name")) in _SHIPPED_PICTURES and picture.get("descr") != _SHIPPED_PICTURES[
                    name
                ]:
                    picture.set("name", f"{name} kantor")
            package.parts[page] = write(root)


def dress(parts: dict[str, bytes], look: Look) -> tuple[dict[str, bytes], frozenset[str]]:
    """The parts with an office's look, and the pictures among them that its emblem is to replace.

    Without a page they keep their own look. The emblem itself comes last (`with_emblem`): offices that differ
    in nothing else then share all the rest.
    """
    package = Package(dict(parts))
    emblems: set[str] = set()
    follows_profile = is_shipped_copy(parts)
    styles = parse(parts[STYLES])
    for name in sorted(filter(PAGES.fullmatch, parts)):
        root = parse(parts[name])
        if not look.qr:
            _remove_drawing(root, QR)
        if look.page is not None:
            for size in root.iter(w("pgSz")):
                _number(size, "w")  # refuses a page without a size
            if follows_profile:
                _apply_page(root, look.page)
                _apply_type(root, look.page, styles)
            if look.logo is None:
                _drop_emblem_column(root)
                _remove_drawing(root, _LOGO)
            else:
                shown = _mark_emblem(root)
                emblems |= {target for identifier, (_, target) in package.related(name).items() if identifier in shown}
        package.parts[name] = write(root)
    if look.page is not None and follows_profile:
        for name in TYPE_PARTS:
            if name in package.parts:
                root = parse(package.parts[name])
                _apply_type(root, look.page, styles)
                package.parts[name] = write(root)
    if not look.qr and QR_PICTURE in package.parts:
        package.drop(QR_PICTURE)
    if follows_profile:
        _restore_style_ids(package.parts)
    _relax_breaks(package)
    package.add(SEAL_PART, empty_seal(), SEAL_TYPE)
    package.relate("", "custom-properties", SEAL_PART)
    return package.parts, frozenset(emblems)


def _restore_style_ids(parts: dict[str, bytes]) -> None:
    for saved, shipped in _SAVED_IDS.items():
        if b'w:styleId="%s"' % shipped in parts[STYLES]:
            continue
        for name in parts:
            if name.endswith(".xml"):
                parts[name] = re.sub(rb'( w:(?:styleId|val)=)"%s"' % saved, rb'\1"%s"' % shipped, parts[name])


def _relax_breaks(package: Package) -> None:
    """Keep a justified line before a line break from being stretched: any value may have several lines."""
    parts, name = package.parts, "doNotExpandShiftReturn"
    is_justified = any(b'"both"' in data for part, data in parts.items() if part.endswith(".xml"))
    if not is_justified or name.encode() in parts.get(SETTINGS, b""):
        return
    if SETTINGS not in parts:
        package.add(SETTINGS, f'<w:settings xmlns:w="{W}"/>'.encode(), WORD_TYPE.format("settings"))
        package.relate(BODY, "settings", SETTINGS)
    root = parse(parts[SETTINGS])
    if (options := root.find(w("compat"))) is None:
        later = (at for at, one in enumerate(root) if etree.QName(one).localname in _AFTER_COMPAT)
        root.insert(next(later, len(root)), options := etree.Element(w("compat")))
    options.insert(sum(etree.QName(one).localname in _BEFORE_BREAKS for one in options), etree.Element(w(name)))
    parts[SETTINGS] = write(root)


def _apply_page(root: Element, page: Page) -> None:
    """Apply the profile's paper and margins where the shipped ones were left, and scale the tables to fit."""
    for section, content in _sections(root):
        size, margins = section.find(w("pgSz")), section.find(w("pgMar"))
        if size is None or margins is None:
            continue
        width, height = _number(size, "w"), _number(size, "h")
        if not _is_near(sorted((width, height)), _SHIPPED_SIZE):
            continue
        old = measure_width(section)
        sides = [twips(page.lebar_mm), twips(page.tinggi_mm)]
        for name, length in zip("wh", sorted(sides, reverse=True) if width > height else sides, strict=True):
            size.set(w(name), str(length))
        if _is_near([_number(margins, side) for side in _SIDES], _SHIPPED_MARGINS):
            for side, ours in _SIDES.items():
                margins.set(w(side), str(twips(getattr(page.tepi_mm, ours))))
        if old and (new := measure_width(section)) != old:
            for part in content:
                scale_tables(part, new / old)


def _is_near(lengths: list[int], shipped: tuple[int, ...]) -> bool:
    return all(abs(one - other) <= _ROUNDING for one, other in zip(lengths, shipped, strict=True))


def _sections(root: Element) -> Iterator[tuple[Element, list[Element]]]:
    """Each section's properties, with what stands on its pages."""
    content: list[Element] = []
    for child in root.iterfind(f"{w('body')}/*"):
        content.append(child)
        section = child if child.tag == w("sectPr") else child.find(f"{w('pPr')}/{w('sectPr')}")
        if section is not None:
            yield section, content
            content = []


def _number(element: Element, name: str) -> int:
    try:
        return round(float(element.get(w(name), "")))
    except (ValueError, OverflowError):
        raise TemplateFaultError("ukuran kertas, tepi atau tabelnya rusak; atur lagi dengan Word", "") from None


def _apply_type(root: Element, page: Page, defaults: Element) -> None:
    """Put the office's typeface and body size in place of the file's ``defaults``.

    LibreOffice repeats the defaults in the style Normal and in the runs of tables.
    """
    if len(listed := root.findall(w("font"))) == 1:  # a longer table is Word's, and describes other fonts too
        listed[0].set(w("name"), page.huruf.nama)
    size = str(page.huruf.ukuran * 2)
    settings = [("rFonts", script, page.huruf.nama) for script in ("ascii", "hAnsi", "eastAsia", "cs")]
    for tag, attribute, wanted in (*settings, ("sz", "val", size), ("szCs", "val", size)):
        for default in defaults.iterfind(f"{w('docDefaults')}//{w(tag)}"):
            usual = default.get(w(attribute))
            for element in root.iter(w(tag)):
                if usual is not None and element.get(w(attribute)) == usual:
                    element.set(w(attribute), wanted)


def _mark_emblem(root: Element) -> set[str]:
    """Marks the room that the page has for the emblem; returns the relations by which it is shown."""
    relations: set[str] = set()
    for drawing in _drawings(root, _LOGO):
        relations |= {blip.get(f"{{{R}}}embed") for blip in drawing.iter(f"{{{A}}}blip")}
        for tag in (f"{{{WP}}}extent", f"{{{A}}}ext"):
            for extent in drawing.iter(tag):
                if extent.get("cx") is not None:
                    width, height = room(extent.get("cx"), extent.get("cy"))
                    extent.set("cx", width)
                    extent.set("cy", height)
    return relations


def _drop_emblem_column(root: Element) -> None:
    """Give the room of a missing emblem to the letterhead's text, which is then centred on the page."""
    for drawing in _drawings(root, _LOGO):
        table = next(drawing.iterancestors(w("tbl")), None)
        if table is None:
            continue
        cells, columns = list(table.iter(w("tc"))), list(table.iter(w("gridCol")))
        if len(cells) != 2 or len(columns) != 2 or join_text(cells[0]) or [*cells[0].iter(w("drawing"))] != [drawing]:
            continue
        width = str(sum(_number(column, "w") for column in columns))
        for element in (columns[1], *cells[1].iterfind(f"{w('tcPr')}/{w('tcW')}[@{w('type')}='dxa']")):
            element.set(w("w"), width)
        for element in (cells[0], columns[0]):
            element.getparent().remove(element)


def _remove_drawing(root: Element, name: str) -> None:
    """Takes the drawings of a name out of the page."""
    for drawing in _drawings(root, name):
        run = drawing.getparent()
        paragraph = run.getparent()
        paragraph.remove(run)
        # A line that held nothing else goes too, unless its cell would be left without one.
        if paragraph.find(w("r")) is None and _has_siblings(paragraph):
            paragraph.getparent().remove(paragraph)


def _has_siblings(paragraph: Element) -> bool:
    sides = (paragraph.itersiblings(w("p"), preceding=True), paragraph.itersiblings(w("p")))
    return any(next(side, None) is not None for side in sides)


def _drawings(root: Element, name: str) -> list[Element]:
    return [
        drawing
        for drawing in root.iter(w("drawing"))
        if any(properties.get("name") == name for properties in drawing.iter(f"{{{WP}}}docPr"))
    ]
