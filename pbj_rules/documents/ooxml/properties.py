"""The properties of a paper's file: from the case, never from the clock or from who edited the template."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import date
from html import escape, unescape
from typing import Final

__all__ = ["file_properties", "read_issued_count", "read_property"]

_HEAD: Final = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n'
_CORE: Final = (
    "<cp:coreProperties"
    ' xmlns:cp="http://schemas.openxmlformats.org/package/2006/metadata/core-properties"'
    ' xmlns:dc="http://purl.org/dc/elements/1.1/"'
    ' xmlns:dcterms="http://purl.org/dc/terms/"'
    ' xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">'
    "<dc:title>{title}</dc:title><dc:subject>{subject}</dc:subject><dc:creator>{creator}</dc:creator>{description}"
    '<dcterms:created xsi:type="dcterms:W3CDTF">{day}T00:00:00Z</dcterms:created>'
    '<dcterms:modified xsi:type="dcterms:W3CDTF">{day}T00:00:00Z</dcterms:modified>'
    "</cp:coreProperties>"
)
_FOLLOWS: Final = "Konsep ini mengikuti {} naskah yang pertama terbit"
_APPLICATION: Final = (
    '<Properties xmlns="http://schemas.openxmlformats.org/officeDocument/2006/extended-properties">'
    "<Application>pbj-rules</Application></Properties>"
)


def read_property(parts: Mapping[str, bytes], name: str) -> str:
    """Return the ``title`` or ``subject`` of a file; empty if it has none."""
    found = re.search(rf"<dc:{name}>([^<\x00]*)<", parts.get("docProps/core.xml", b"").decode(errors="replace"))
    return unescape(found[1]) if found else ""


def read_issued_count(parts: Mapping[str, bytes]) -> int:
    """Return how many issued papers a draft read. They are the first so many of its case."""
    found = re.search(_FOLLOWS.format("([0-9]{1,6})"), read_property(parts, "description"))
    return int(found[1]) if found else 0


def file_properties(*, title: str, subject: str, creator: str, day: date, issued: int = 0) -> dict[str, bytes]:
    """The parts that hold the file's properties; they replace those that Word left in the template."""
    title, subject, creator = (escape(said, quote=False) for said in (title, subject, creator))
    description = f"<dc:description>{_FOLLOWS.format(issued)}</dc:description>" if issued else ""
    core = _CORE.format(description=description, title=title, subject=subject, creator=creator, day=day.isoformat())
    made = {"docProps/core.xml": core, "docProps/app.xml": _APPLICATION}
    return {name: (_HEAD + xml).encode("utf-8") for name, xml in made.items()}
