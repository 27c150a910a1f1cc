"""Gives XML namespaces the prefixes that Word uses. Templates are rendered as text, which relies on them."""

from __future__ import annotations

import re
from typing import Any, Final

from lxml import etree

from pbj_rules.documents.ooxml.markup import WP, A, Element, R, W, parse
from pbj_rules.documents.ooxml.package import write

__all__ = ["standardise_prefixes"]

_MC: Final = "http://schemas.openxmlformats.org/markup-compatibility/2006"
_WORD: Final = "http://schemas.microsoft.com/office/word"
_PACKAGE: Final = "http://schemas.openxmlformats.org/package/2006"
_REQUIRED: Final = {W: "w", R: "r", f"{_PACKAGE}/relationships": "", f"{_PACKAGE}/content-types": ""}
_USUAL: Final = _REQUIRED | {
    A: "a",
    WP: "wp",
    _MC: "mc",
    f"{_WORD}/2010/wordml": "w14",
    f"{_WORD}/2012/wordml": "w15",
    f"{_WORD}/2010/wordprocessingDrawing": "wp14",
    f"{_WORD}/2010/wordprocessingShape": "wps",
    f"{_WORD}/2010/wordprocessingGroup": "wpg",
}
_DECLARATION: Final = re.compile(r"""\sxmlns(?::([\w.-]+))?\s*=\s*["']([^"'<>]+)["']""")
_PREFIX_LISTS: Final = f"//@*[namespace-uri() = '{_MC}'] | //*[namespace-uri() = '{_MC}']/@Requires"


def standardise_prefixes(parts: dict[str, bytes]) -> bool:
    """Rewrite parts in place; return whether any needed it."""
    changed = False
    for name, data in parts.items():
        if name.endswith((".xml", ".rels")) and not name.startswith("customXml/"):
            declared = _DECLARATION.findall(data.decode())
            if any(_REQUIRED.get(uri, prefix) != prefix for prefix, uri in declared):
                parts[name], changed = write(_rename(parse(data))), True
    return changed


def _rename(root: Element) -> Element:
    declared = dict.fromkeys(pair for _, pair in etree.iterwalk(root, events=("start-ns",)))
    names = {_USUAL[uri]: uri for _, uri in declared if uri in _USUAL}
    for prefix, uri in declared:
        if prefix and uri not in _USUAL and prefix not in _USUAL.values():
            names.setdefault(prefix, uri)
    # Some attributes list prefixes. XML libraries rename the declarations and leave these lists as they were.
    usual = {prefix: uri for uri, prefix in _USUAL.items()}
    for listed in root.xpath(_PREFIX_LISTS):
        known = usual | listed.getparent().nsmap
        kept = {_USUAL.get(known[one], one): known[one] for one in listed.split() if one in known}
        names |= kept
        if kept or listed.attrname != "Requires":
            listed.getparent().set(listed.attrname, " ".join(kept))
    prefixes: dict[Any, str] = {prefix or None: uri for prefix, uri in names.items()}
    renamed = etree.Element(root.tag, root.attrib, prefixes)
    renamed.extend(root)  # lxml gives moved elements the prefixes of their new root
    return renamed
