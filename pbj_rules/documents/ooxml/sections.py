"""The sections of a Word file: their width, and the headers and footers that their pages show."""

from __future__ import annotations

from collections.abc import Iterator

from pbj_rules.documents.ooxml.markup import Element, R, parse, w
from pbj_rules.documents.ooxml.package import SETTINGS, Package
from pbj_rules.documents.ooxml.packing import BODY

__all__ = ["find_sections", "list_page_kinds", "measure_width", "read_number", "scale_tables"]


def find_sections(root: Element) -> list[Element]:
    """Return the properties of each section, in order."""
    return [one for one in root.iter(w("sectPr")) if one.getparent().tag != w("sectPrChange")]


def read_number(element: Element | None, name: str) -> int:
    """Return a numeric attribute; 0 if it is absent or no number."""
    try:
        return 0 if element is None else round(float(element.get(w(name), "")))
    except (ValueError, OverflowError):
        return 0


def measure_width(section: Element) -> int:
    """Return the width between the margins; 0 if unknown."""
    margins = sum(read_number(section.find(w("pgMar")), side) for side in ("left", "right"))
    return max(0, read_number(section.find(w("pgSz")), "w") - margins)


def scale_tables(root: Element, ratio: float) -> None:
    """Multiply the fixed widths of tables."""
    for element in root.iter(w("gridCol"), w("tcW"), w("tblW")):
        if element.get(w("type"), "dxa") == "dxa" and (width := read_number(element, "w")):
            element.set(w("w"), str(round(width * ratio)))


def list_page_kinds(package: Package, root: Element) -> Iterator[tuple[Element, str, str, str]]:
    """Yield section, kind of page (first, default, even), and its header and footer part, own or inherited."""
    related = package.related(BODY)
    has_even = SETTINGS in package.parts and _is_on(parse(package.parts[SETTINGS]), "evenAndOddHeaders")
    header, footer = w("headerReference"), w("footerReference")
    shown: dict[tuple[str, str], str] = {}
    for section in find_sections(root):
        for node in section.iterchildren(header, footer):
            shown[node.tag, node.get(w("type"), "default")] = related.get(node.get(f"{{{R}}}id"), ("", ""))[1]
        for kind, used in (("first", _is_on(section, "titlePg")), ("default", True), ("even", has_even)):
            if used:
                yield section, kind, shown.get((header, kind), ""), shown.get((footer, kind), "")


def _is_on(parent: Element, name: str) -> bool:
    switch = parent.find(w(name))
    return switch is not None and switch.get(w("val")) not in ("0", "false", "off")
