"""What a page shows besides plain runs: pictures, text boxes, WordArt, diagrams and symbols."""

from __future__ import annotations

import re
from base64 import b64encode
from collections.abc import Iterator, Mapping
from functools import lru_cache
from typing import Final

from markupsafe import escape

from pbj_rules.documents.ooxml.markup import WP, A, Element, R, parse, w
from pbj_rules.documents.ooxml.sections import read_number

__all__ = ["SHAPES", "find_boxes", "list_shown", "read_symbol", "render_shape"]

SHAPES: Final = (w("drawing"), w("pict"), w("object"))
_ALTERNATIVES: Final = "{http://schemas.openxmlformats.org/markup-compatibility/2006}AlternateContent"
_VML: Final = "{urn:schemas-microsoft-com:vml}"
_BOX: Final = w("txbxContent")
_POINTS: Final = {"pt": 1, "in": 72, "cm": 28.35, "mm": 2.835, "px": 0.75}
_EMU_PER_POINT: Final = 12700
_SYMBOLS: Final = {
    "Wingdings": {0x6F: "☐", 0x71: "☐", 0xA8: "☐", 0x78: "☒", 0xFD: "☒", 0xFE: "☑", 0xFB: "✗", 0xFC: "✓"},
    "Wingdings 2": {0xA3: "☐", 0x52: "☑", 0x53: "☒", 0x54: "☒", 0x4F: "✗", 0x50: "✓"},
    "Symbol": {0xA3: "≤", 0xB0: "°", 0xB1: "±", 0xB3: "≥", 0xB4: "\xd7", 0xB7: "•", 0xD6: "√"},
}


def list_shown(parent: Element) -> Element:
    """Return the children that count. Word stores a shape twice, the second time for older programs."""
    return parent[:1] if parent.tag == _ALTERNATIVES else parent


def find_boxes(shape: Element) -> list[Element]:
    """Return the contents of a shape's text boxes."""
    return [node for node in _iter_own(shape) if node.tag == _BOX]


def render_shape(shape: Element, related: Mapping[str, str], parts: Mapping[str, bytes]) -> str:
    """Return the pictures and drawn words of a shape. ``related``: the parts that its page points to."""
    made, width = [], ""
    for node in _iter_own(shape):
        if node.tag == f"{{{WP}}}extent" and node.get("cx", "").isdecimal():
            width = f' style="width:{round(int(node.get("cx")) / _EMU_PER_POINT, 1)}pt"'
        elif found := re.search(r"(?<![\w-])width:\s*([0-9]*\.?[0-9]+)(pt|in|cm|mm|px)", node.get("style", "")):
            width = f' style="width:{float(found[1]) * _POINTS[found[2]]:g}pt"'
        name = related.get(node.get(f"{{{R}}}embed") or node.get(f"{{{R}}}id") or node.get(f"{{{R}}}dm"), "")
        if name and node.tag in (f"{{{A}}}blip", f"{_VML}imagedata"):
            made.append(f'<img alt=""{width} src="{_data_address(name, parts[name])}">')
        elif name.endswith(".xml"):  # a diagram or chart
            made += map(_render_words, parse(parts[name]).iter(f"{{{A}}}p"))
        elif node.tag in (f"{_VML}textpath", f"{{{A}}}p"):
            made.append(_render_words(node))
    return "".join(made)


def read_symbol(node: Element) -> str:
    """Return the text of a symbol, or of the field that a check box or drop-down list begins with."""
    if node.tag == w("sym"):
        code = int(found[0], 16) if (found := re.fullmatch("[0-9A-Fa-f]{1,4}", node.get(w("char"), ""))) else 0
        is_text = 0x20 <= code < 0xD800 and not node.get(w("font"), "").endswith("dings")
        return _SYMBOLS.get(node.get(w("font")), {}).get(code & 0xFF) or (chr(code) if is_text else "◆")
    if (box := node.find(f".//{w('checkBox')}")) is not None:
        states = [one.get(w("val"), "1") for one in box.iter(w("default"), w("checked"))]
        return "☒" if states and states[-1] in ("1", "true", "on") else "☐"
    entries = [one.get(w("val"), "") for one in node.iter(w("listEntry"))]
    return "".join(entries[read_number(node.find(f".//{w('result')}"), "val") :][:1])


def _iter_own(parent: Element) -> Iterator[Element]:
    for node in list_shown(parent):
        if isinstance(node.tag, str):
            yield node
            if node.tag != _BOX:
                yield from _iter_own(node)


def _render_words(node: Element) -> str:
    words = node.get("string") or "".join(one.text or "" for one in node.iter(f"{{{A}}}t"))
    return f"<span> {escape(words)} </span>" if words else ""


@lru_cache(maxsize=64)
def _data_address(name: str, data: bytes) -> str:
    kind = {"jpg": "jpeg", "emf": "x-emf", "wmf": "x-wmf"}.get(end := name.rpartition(".")[2].lower(), end)
    return f"data:image/{escape(kind)};base64,{b64encode(data).decode()}"
