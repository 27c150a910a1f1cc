"""Makes an office's letterhead usable as a block: out of the page header, and independent of its file's look."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from lxml import etree

from pbj_rules.documents.ooxml.markup import WP, Element, W, parse, w
from pbj_rules.documents.ooxml.merging import copy_namespaces, copy_relations
from pbj_rules.documents.ooxml.package import Package, write
from pbj_rules.documents.ooxml.packing import BODY
from pbj_rules.documents.ooxml.sections import list_page_kinds, read_number, scale_tables
from pbj_rules.documents.ooxml.styles import flatten_styles, merge_properties
from pbj_rules.documents.templates.dressing import is_shipped_copy

__all__ = ["fit_block", "prepare_block"]

_LETTERHEAD: Final = re.compile(r"kop(_\w+)?")
# Lengths are in twips.
_EMU: Final = 635
_LINE: Final = 250
_MAX_OVERHANG: Final = 1000
_POINTS: Final = {"pt": 1, "in": 72, "cm": 72 / 2.54, "mm": 72 / 25.4, "px": 0.75, "": 0.75}
_AXES: Final = {"H": ("horizontal", "margin-left"), "V": ("vertical", "margin-top")}


def prepare_block(package: Package, name: str) -> Iterator[tuple[str, str]]:
    """Use what a block's header and footer hold, or report that it is left out. Yields place and change."""
    root = parse(package.parts[BODY])
    body = root.find(w("body"))
    section, _, header, footer = next(list_page_kinds(package, root), (body, "", "", ""))
    margins = section.find(w("pgMar"))
    is_letterhead, is_empty = bool(_LETTERHEAD.fullmatch(name)), not _has_content(body)
    moved: list[Element] = []
    for part, place, wanted in (
        (header, "kepala halaman", is_letterhead or is_empty),
        (footer, "kaki halaman", is_empty and not is_letterhead),
    ):
        if not part.endswith(".xml") or not _has_content(page := parse(package.parts[part])):
            continue
        if "".join(page.itertext()).strip() == "{{p kaki }}":
            continue  # left from the shipped file; the template has its own
        if not wanted:
            yield place, f"tidak ikut disisipkan; bila diperlukan, salin isinya ke {place} templat atau ke blok kaki"
            continue
        copy_relations(page, package, part, package, BODY)
        copy_namespaces(page, root)
        if part == header and _has_floats(page):
            _reserve_room(page, read_number(margins, "top") - read_number(margins, "header"))
        elif is_empty and not moved:
            body[:] = body.findall(w("sectPr"))
        moved += page
        yield place, "isinya dipakai sebagai isi blok"
    body[:0] = moved
    if is_own := is_letterhead and not is_shipped_copy(package.parts):
        flatten_styles(package, body)
        _move_floats(body, "H", ("page",), -read_number(margins, "left"))
        if moved:
            _move_floats(body, "V", ("margin",), read_number(margins, "top") - read_number(margins, "header"))
        _move_floats(body, "V", ("page",), -read_number(margins, "header" if moved else "top"))
    if moved or is_own:
        package.parts[BODY] = write(root)


def fit_block(source: Package, name: str, body: Element, old: int, new: int) -> None:
    """Fit a block drawn for one text width to another. An office's letterhead is centred, so no line of it wraps."""
    shift = (new - old) // 2
    if not _LETTERHEAD.fullmatch(name) or is_shipped_copy(source.parts) or shift < -_MAX_OVERHANG:
        scale_tables(body, new / old)
        return
    for paragraph in body.findall(f"{w('p')}[{w('pPr')}]"):
        properties = paragraph.find(w("pPr"))
        indent = properties.find(w("ind"))
        if indent is None:
            indent = etree.SubElement(properties, w("ind"))
        for side, alias in (("left", "start"), ("right", "end")):
            _add(indent, alias if indent.get(w(alias)) else side, shift)
        for stop in properties.iter(w("tab")):
            _add(stop, "pos", shift)
        paragraph.replace(properties, merge_properties("pPr", [paragraph]))
        _move_floats(paragraph, "H", ("margin", "column", "text"), shift)
    for table in body.iterfind(f"{w('tbl')}/{w('tblPr')}[{w('tblInd')}]"):
        if table.find(f"{w('tblW')}[@{w('type')}='pct']") is None:
            _add(table.find(w("tblInd")), "w", shift)


def _add(element: Element, name: str, twips: int) -> None:
    element.set(w(name), str(read_number(element, name) + twips))


def _has_content(root: Element) -> bool:
    return any(node.tag != w("t") or (node.text or "").strip() for node in root.iter(w("t"), w("drawing"), w("pict")))


def _find_shapes(root: Element) -> list[Element]:
    return [shape for shape in root.iterfind(f".//{w('pict')}/*") if "absolute" in shape.get("style", "")]


def _has_floats(root: Element) -> bool:
    return root.find(f".//{{{WP}}}anchor") is not None or bool(_find_shapes(root))


def _reserve_room(header: Element, height: int) -> None:
    """Stand in for the top margin, which kept the text clear of a header's floating pictures."""
    missing = height - _LINE * len(header)
    if missing > 0 and header.find(w("tbl")) is None:
        spacing = f'<w:spacing w:before="0" w:after="0" w:line="{missing}" w:lineRule="exact"/>'
        header.append(parse(f'<w:p xmlns:w="{W}"><w:pPr>{spacing}</w:pPr></w:p>'.encode()))


def _move_floats(root: Element, axis: str, origins: tuple[str, ...], twips: int) -> None:
    """Move the floating pictures and shapes measured from one of ``origins``, and measure them from the margin."""
    for offset in root.iterfind(f".//{{{WP}}}position{axis}/{{{WP}}}posOffset"):
        if offset.getparent().get("relativeFrom") in origins and re.fullmatch(r"-?\d{1,12}", offset.text or ""):
            offset.text = str(int(offset.text) + twips * _EMU)
            offset.getparent().set("relativeFrom", "margin")
    direction, side = _AXES[axis]
    origin = f"mso-position-{direction}-relative"
    for shape in _find_shapes(root):
        style = dict(item.strip().partition(":")[::2] for item in shape.get("style").split(";") if item)
        length = re.fullmatch(r"(-?\d{0,9}\.?\d{1,20})(pt|in|cm|mm|px|)", style.get(side, ""))
        if length and style.get(origin, "text") in origins:
            style |= {side: f"{float(length[1]) * _POINTS[length[2]] + twips / 20:.2f}pt", origin: "margin"}
            shape.set("style", ";".join(map(":".join, style.items())))
            for wrap in shape.iterfind("{*}wrap"):
                wrap.set("anchorx" if axis == "H" else "anchory", "margin")
