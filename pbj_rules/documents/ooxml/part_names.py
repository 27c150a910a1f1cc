"""Gives the parts of a Word file their usual names: only relations identify them, and Word Online picks others."""

from __future__ import annotations

import posixpath
import re
from typing import Final

from pbj_rules.documents.ooxml.package import TYPES, Package
from pbj_rules.documents.ooxml.packing import BODY
from pbj_rules.documents.ooxml.pictures import SIGNATURES, detect_format

__all__ = ["convert_dotx", "standardise_names"]

_SINGLE: Final = ("styles", "numbering", "settings", "fontTable", "footnotes", "endnotes", "comments")


def convert_dotx(parts: dict[str, bytes]) -> bool:
    """Turn a .dotx into a .docx in place; return whether it was one. Only the main part's type differs."""
    template = b"wordprocessingml.template.main+xml"
    if template not in parts.get(TYPES, b""):
        return False
    parts[TYPES] = parts[TYPES].replace(template, b"wordprocessingml.document.main+xml")
    return True


def standardise_names(package: Package) -> bool:
    """Rename parts in place; return whether any was renamed."""
    parts = package.parts
    if TYPES not in parts:
        return False
    before = set(parts)
    main = package.find("", "officeDocument")
    if main and BODY not in parts and re.search("wordprocessingml|ms-word", package.content_type(main)):
        package.rename(main, BODY)
    for kind, name in package.related(BODY).values():
        if name not in parts or name in (BODY, TYPES):
            continue
        if kind in _SINGLE and f"word/{kind}.xml" not in parts:
            package.rename(name, f"word/{kind}.xml")
        elif kind in ("header", "footer") and not re.fullmatch(rf"word/{kind}\d*\.xml", name):
            package.rename(name, package.free_name(f"word/{kind}.xml"))
    pictures = {name for part in parts for kind, name in package.related(part).values() if kind == "image"}
    for name in sorted(pictures & parts.keys()):
        stem, suffix = posixpath.splitext(name)
        if not parts[name].startswith(SIGNATURES.get(suffix[1:].lower(), ())) and (real := detect_format(parts[name])):
            package.rename(name, package.free_name(f"{stem}.{real}"), f"image/{real}")
    return before != set(parts)
