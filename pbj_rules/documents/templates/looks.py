"""The look of a paragraph, by which an inserted one finds a paragraph of the paper to be formatted like."""

from __future__ import annotations

import re
from collections.abc import Sequence
from html import escape
from typing import Final

from pbj_rules.documents.templates.body_words import Paragraph
from pbj_rules.documents.templates.jinja.printing import properties_at
from pbj_rules.documents.templates.labels import drop_list_number, read_label

__all__ = ["NUMBERED", "copy_properties", "drop_numbering", "hang_number", "name_look", "read_look", "write_like"]

NUMBERED: Final = "#"
_HANGING: Final = ">"  # as in `Butir>0`: the text begins with its number, which hangs as in a list of that level
_STEP: Final = 454  # twips, as in the shipped lists
_INDENT: Final = re.compile(r"<w:ind [^>]*/>")
_AFTER_INDENT: Final = re.compile(r"<w:(?:contextualSpacing|jc|outlineLvl|rPr)\b|</w:pPr>")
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
    return look.partition(NUMBERED)[0].partition(_HANGING)[0]


def hang_number(look: str) -> str:
    """Return the look of a list's item whose number is written out."""
    return look.replace(NUMBERED, _HANGING)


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
    level = look.partition(_HANGING)[2]
    if level.isdecimal():
        properties = _indent(properties, min(int(level[:2]), 8))
    words = escape(text, quote=False)
    is_like_written_item = "w:hanging" in properties and "<w:tab/>" in model.write()
    if level or (is_like_written_item and drop_list_number(text) != text):
        words = words.replace(" ", '</w:t><w:tab/><w:t xml:space="preserve">', 1)
    return f'<w:p>{properties}<w:r>{_copy_run_properties(model)}<w:t xml:space="preserve">{words}</w:t></w:r></w:p>'


def _indent(properties: str, level: int) -> str:
    """Return properties with the hanging indent of a list."""
    rest = _INDENT.sub("", properties) or "<w:pPr></w:pPr>"
    indent = f'<w:ind w:left="{_STEP * (level + 1)}" w:hanging="{_STEP}"/>'
    return _AFTER_INDENT.sub(lambda following: indent + following[0], rest, count=1)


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
