"""Excel workbooks whose bytes are the same on every day."""

from __future__ import annotations

import io
import re
import zipfile
from datetime import date, datetime, time

from openpyxl import Workbook

from pbj_rules.documents.ooxml.packing import pack

__all__ = ["packed_workbook", "save_parts"]


def packed_workbook(book: Workbook, title: str, day: date) -> bytes:
    """The file of a workbook, stamped with a day of its own: the library writes the clock into it."""
    return pack(save_parts(book, title, day))


def save_parts(book: Workbook, title: str, day: date) -> dict[str, bytes]:
    """Return the parts of that file, by name."""
    book.properties.title = title
    book.properties.creator = "pbj-rules"
    book.properties.created = datetime.combine(day, time())
    buffer = io.BytesIO()
    book.save(buffer)
    with zipfile.ZipFile(buffer) as archive:
        parts = {name: archive.read(name) for name in archive.namelist()}
    stamp = rb"\g<1>" + f"{day.isoformat()}T00:00:00Z".encode() + rb"\g<2>"
    parts["docProps/core.xml"] = re.sub(
        rb"(<dcterms:modified[^>]*>)[^<]*(</dcterms:modified>)", stamp, parts["docProps/core.xml"]
    )
    return parts
