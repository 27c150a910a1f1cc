"""The look of a paragraph, by which an inserted one finds a paragraph of the paper to be formatted like."""

from __future__ import annotations

import re
from collections.abc import Sequence
from html import escape
from typing import Final

from pbj_rules.documents.templates.body_words import Paragraph
from pbj_rules.documents.templates.jinja.printing import properties_at
from pbj_rules.documents.templates.labels import read_label

__all__ = ["NUMBERED", "copy_properties", "drop_numbering", "name_look", "read_look", "write_like"]

NUMBERED: Final = "#"
_PROPERTIES: Final = re.compile(r"<w:pPr>.*?</w:pPr>", re.DOTALL)
_NUMBERING: Final = re.compile(r"<w:numPr>.*?</w:numPr>", re.DOTALL)
_BREAKS: Final = re.compile(r"<w:pageBreakBefore/>|<w:sectPr.*</w:sectPr>", re.DOTALL)


def name_look(style: str, list_id: str, level: str) -> str:
    """Return a look as a case stores it: the style, and the level if Word numbers the paragraph, as in ``Butir#0``."""
    name = "".join(style.split()) or "Normal"
    if list_id in ("", "0"):
        return name
    return f"{name}{NUMBERED}{level or 0}"


def drop_numbering(look: str) -> str:
    """Return the look of the same style without a number."""
    return look.partition(NUMBERED)[0]


def read_look(paragraph: Paragraph) -> str:
    """Return the look of a paragraph of the paper."""
    properties = copy_properties(paragraph)
    style, list_id, level = (_read_setting(properties, name) for name in ("pStyle", "numId", "ilvl"))
    return name_look(style, list_id, level)


def copy_properties(paragraph: Paragraph) -> str:
    """Return a paragraph's properties for another like it, which begins no page and ends no section."""
    found = _PROPERTIES.search(paragraph.write())
    return _BREAKS.sub("", found[0]) if found else ""


def write_like(text: str, look: str, models: Sequence[Paragraph]) -> str:
    """Return a new paragraph, formatted like the first of ``models`` with its look, else like the very first."""
    model = _choose_model(text, look, models)
    properties = copy_properties(model)
    if look and NUMBERED not in look:
        properties = _NUMBERING.sub("", properties)
    if not text:
        return f"<w:p>{properties}</w:p>"
    run = f'<w:r>{_copy_run_properties(model)}<w:t xml:space="preserve">{escape(text, quote=False)}</w:t></w:r>'
    return f"<w:p>{properties}{run}</w:p>"


def _choose_model(text: str, look: str, models: Sequence[Paragraph]) -> Paragraph:
    """An article's label and its title share a style, but not their spacing."""
    is_label = read_label(text) is not None
    alike = [model for model in models if read_look(model) == look]
    for model in alike:
        if (read_label(model.text) is not None) == is_label:
            return model
    same_style = [model for model in models if drop_numbering(read_look(model)) == drop_numbering(look)]
    return [*alike, *same_style, *models][0]


def _copy_run_properties(paragraph: Paragraph) -> str:
    """Take those of its last word, as a paragraph may begin with a bold term."""
    words = [position for position, piece in enumerate(paragraph.pieces) if piece.text and piece.in_run]
    before = "".join(piece.xml for piece in paragraph.pieces[: max(words, default=0)])
    return properties_at(before, len(before))


def _read_setting(properties: str, name: str) -> str:
    found = re.search(rf'<w:{name} w:val="([^"]*)"', properties)
    return found[1] if found else ""
