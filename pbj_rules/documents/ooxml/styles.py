"""Word styles: their names, and turning them into direct formatting that looks the same in any document."""

from __future__ import annotations

from collections.abc import Iterable
from copy import deepcopy
from typing import Final

from lxml import etree

from pbj_rules.documents.ooxml.markup import A, Element, W, parse, w
from pbj_rules.documents.ooxml.package import STYLES, Package
from pbj_rules.documents.ooxml.packing import BODY

__all__ = ["StyleSheet", "flatten_styles", "is_default", "merge_properties", "read_style_name"]

# Word requires the order of the schema.
_SEQUENCES: Final = {
    "pPr": "pStyle keepNext keepLines pageBreakBefore framePr widowControl numPr suppressLineNumbers pBdr shd tabs "
    "suppressAutoHyphens kinsoku wordWrap overflowPunct topLinePunct autoSpaceDE autoSpaceDN bidi adjustRightInd "
    "snapToGrid spacing ind contextualSpacing mirrorIndents suppressOverlap jc textDirection textAlignment "
    "textboxTightWrap outlineLvl divId cnfStyle rPr sectPr",
    "rPr": "ins del rStyle rFonts b bCs i iCs caps smallCaps strike dstrike outline shadow emboss imprint noProof "
    "snapToGrid vanish webHidden color spacing w kern position sz szCs highlight u effect bdr shd fitText vertAlign "
    "rtl cs em lang",
    "tblPr": "tblStyle tblpPr tblOverlap bidiVisual tblStyleRowBandSize tblStyleColBandSize tblW jc tblCellSpacing "
    "tblInd tblBorders shd tblLayout tblCellMar tblLook",
}
_ORDER: Final = {kind: {w(name): at for at, name in enumerate(names.split())} for kind, names in _SEQUENCES.items()}
# What Word assumes where a file says nothing.
_IMPLIED: Final = (
    f'<w:style xmlns:w="{W}"><w:pPr><w:spacing w:before="0" w:after="0" w:line="240" w:lineRule="auto"/>'
    '<w:jc w:val="left"/></w:pPr><w:rPr><w:rFonts w:ascii="Times New Roman" w:hAnsi="Times New Roman"/>'
    '<w:sz w:val="20"/></w:rPr><w:tblPr><w:tblInd w:w="0" w:type="dxa"/></w:tblPr></w:style>'
).encode()
_DEEPEST: Final = 12


def read_style_name(style: Element) -> str:
    """Return the name that identifies a style across files; ids differ by program and language."""
    name = style.find(w("name"))
    return str(style.get(w("styleId"), "") if name is None else name.get(w("val"), "")).lower()


def is_default(style: Element) -> bool:
    """Return whether a style applies where none is named."""
    return style.get(w("default")) in ("1", "true", "on")


def merge_properties(kind: str, holders: Iterable[Element]) -> Element:
    """Return the ``pPr``, ``rPr`` or ``tblPr`` of several holders as one; later holders win."""
    found: dict[str, Element] = {}
    for holder in holders:
        for item in map(deepcopy, holder.iterfind(f"{w(kind)}/*")):
            old = found.get(item.tag)
            if old is not None and item.tag in (w("spacing"), w("ind"), w("rFonts")):
                old.attrib.update(item.attrib)
            elif old is not None and item.tag == w("tabs"):
                stops = {stop.get(w("pos")): stop for stop in (*old, *item)}
                old[:] = list(stops.values())
            else:
                found[item.tag] = item
    merged = etree.Element(w(kind))
    merged.extend(sorted(found.values(), key=lambda item: _ORDER[kind].get(item.tag, len(_ORDER[kind]))))
    return merged


class StyleSheet:
    """Finds the styles that apply to a paragraph, run or table."""

    def __init__(self, sheet: Element) -> None:
        self._styles = {style.get(w("styleId")): style for style in sheet.iter(w("style"))}
        self._defaults = {style.get(w("type")): style for style in self._styles.values() if is_default(style)}

    def list_styles(self, node: Element, prefix: str, kind: str) -> list[Element]:
        """Return a node's style, after those that it is based on."""
        named, default = node.find(f"{w(prefix + 'Pr')}/{w(prefix + 'Style')}"), self._defaults.get(kind)
        style = default if named is None else self._styles.get(named.get(w("val")), default)
        chain: list[Element] = []
        while style is not None and len(chain) < _DEEPEST:
            chain.insert(0, style)
            parent = style.find(w("basedOn"))
            style = None if parent is None else self._styles.get(parent.get(w("val")))
        return chain


def flatten_styles(package: Package, body: Element) -> None:
    """Replace paragraph and character styles, defaults and theme fonts by direct formatting."""
    sheet = parse(package.parts[STYLES])
    if theme := package.find(BODY, "theme"):
        _resolve_fonts(parse(package.parts[theme]), [*sheet.iter(w("rFonts")), *body.iter(w("rFonts"))])
    list_styles = StyleSheet(sheet).list_styles
    base = [parse(_IMPLIED), *sheet.iterfind(f"{w('docDefaults')}/*")]

    for table in list(body.iter(w("tbl"))):
        _inherit(table, "tblPr", [*base, *list_styles(table, "tbl", "table")])
    for paragraph in list(body.iter(w("p"))):
        table = next(paragraph.iterancestors(w("tbl")), None)
        around = [] if table is None else list_styles(table, "tbl", "table")
        chain = [*base, *around, *list_styles(paragraph, "p", "paragraph")]
        if paragraph.find(w("pPr")) is None:
            paragraph.insert(0, etree.Element(w("pPr")))
        _inherit(paragraph.find(w("pPr")), "rPr", chain)
        _inherit(paragraph, "pPr", chain)
        for run in list(paragraph.iter(w("r"))):
            if next(run.iterancestors(w("p"))) is paragraph:
                _inherit(run, "rPr", [*chain, *list_styles(run, "r", "character")])
    etree.strip_elements(body, w("pStyle"), w("rStyle"))
    etree.strip_attributes(body, w("themeColor"), w("themeShade"), w("themeTint"))


def _inherit(node: Element, kind: str, chain: list[Element]) -> None:
    merged = merge_properties(kind, [*chain, node])
    for old in node.findall(w(kind)):
        node.remove(old)
    node.insert(0, merged)


def _resolve_fonts(theme: Element, choices: list[Element]) -> None:
    faces = {kind: theme.find(f".//{{{A}}}{kind}Font/{{{A}}}latin") for kind in ("major", "minor")}
    for fonts in choices:
        for script in ("ascii", "hAnsi"):
            face = faces.get(fonts.attrib.pop(w(f"{script}Theme"), "")[:5])
            if face is not None:
                fonts.set(w(script), face.get("typeface", ""))
