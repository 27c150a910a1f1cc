"""Writes a body whose words were changed."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Final

from pbj_rules.documents.templates.body_words import Paragraph
from pbj_rules.documents.templates.empty_tables import repair_tables

__all__ = ["is_simple", "write_body"]

# A paragraph with one of these cannot be removed or split.
_STRUCTURE: Final = re.compile(r"<w:(?:hyperlink|sdt|fld|ins |smartTag|sectPr|drawing|pict|bookmark|\w+Reference|br w)")
_INSTRUCTION: Final = re.compile(r"<\?.*?\?>")
_EMPTIED: Final = "<?pbj-dikosongkan?>"
_INNERMOST_ROW: Final = re.compile(r"<w:tr[ >](?:(?!<w:tr[ >]).)*?</w:tr>", re.DOTALL)
_TEXT: Final = re.compile(r"<w:t(?: [^>]*)?>\s*[^<\s]")


def is_simple(paragraph: Paragraph) -> bool:
    """Return whether a paragraph may be removed or split."""
    return paragraph.is_whole and not _STRUCTURE.search(paragraph.write())


def write_body(paragraphs: Sequence[Paragraph]) -> str:
    """Return the body's XML. A paragraph that lost all its words goes, and so does a row that lost all of its."""
    written: list[str] = []
    follows_paragraph = False
    parts = [paragraph for paragraph in paragraphs if paragraph.pieces]
    for paragraph, following in zip(parts, [*parts[1:], Paragraph()], strict=True):
        xml = paragraph.write()
        if len(paragraph.versions) > 1 and not paragraph.versions[-1] and is_simple(paragraph):
            written.append(_EMPTIED)
            ends_cell = "</w:tc>" in following.write()
            if follows_paragraph or not ends_cell:  # a cell must end with a paragraph
                written += _INSTRUCTION.findall(xml)
                continue
        written.append(xml)
        follows_paragraph = paragraph.is_whole
    body = "".join(written)
    if _EMPTIED not in body:
        return body
    kept = _INNERMOST_ROW.sub(_drop_if_emptied, body)
    if kept != body:
        kept = repair_tables(kept)
    return kept.replace(_EMPTIED, "")


def _drop_if_emptied(row: re.Match[str]) -> str:
    xml = row[0]
    if _EMPTIED not in xml or _TEXT.search(xml) or _STRUCTURE.search(xml):
        return xml
    return "".join(_INSTRUCTION.findall(xml))
