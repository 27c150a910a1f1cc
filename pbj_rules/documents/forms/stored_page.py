"""An issued Word file as HTML, read from its own bytes alone."""

from __future__ import annotations

import re
from typing import Final

from markupsafe import Markup

from pbj_rules.documents.forms.page import SCOPE, Page
from pbj_rules.documents.ooxml.markup import parse, w
from pbj_rules.documents.ooxml.package import STYLES, Package
from pbj_rules.documents.ooxml.packing import BODY, unpack

__all__ = ["render_stored"]

_MEASURES: Final = {
    "pgSz": {"w": "lebar", "h": "tinggi"},
    "pgMar": {"top": "atas", "bottom": "bawah", "left": "kiri", "right": "kanan"},
}


def render_stored(content: bytes) -> Markup:
    """Return the sheet, with the page size, margins and typeface that it was issued with."""
    parts = unpack(content)
    body = parse(parts[BODY])
    font = re.search(rb'w:ascii="([\w -]+)"', parts[STYLES])
    rules = [f"--huruf:'{font[1].decode() if font else 'serif'}'"]
    for tag, names in _MEASURES.items():
        if (found := body.find(f".//{w(tag)}")) is not None:
            twips = {name: found.get(w(key), "") for key, name in names.items()}
            rules += [f"--{name}:{int(value) / 20:g}pt" for name, value in twips.items() if value.isdecimal()]
    return Markup(f"<style>.{SCOPE}{{{';'.join(rules)}}}</style>") + Page(Package(parts), ()).html(parts)
