"""Marks of comments in the XML of a review draft, put in while it is rendered and taken out again without a trace.

Every mark is a fixed form of words: taking the same words out leaves, byte for byte, what was there before.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from typing import Final

from pbj_rules.documents.templates.jinja.printing import properties_at
from pbj_rules.documents.templates.jinja.printout import BEGIN, END

__all__ = ["finish", "in_runs", "marks", "renumbered", "start", "unmarked"]

# A run that a mark began carries this revision number, by which it is known (it spells PBJ).
_OURS: Final = "0050424A"
_START: Final = '<w:commentRangeStart w:id="{}"/>'
_FINISH: Final = (
    '<w:commentRangeEnd w:id="{0}"/><w:r w:rsidR="' + _OURS + '"><w:rPr><w:rStyle w:val="PbjAcuanKomentar"/></w:rPr>'
    '<w:commentReference w:id="{0}"/></w:r>'
)
_END_RUN: Final = "</w:t></w:r>"
_FRESH: Final = '<w:r w:rsidR="' + _OURS + '">{}<w:t xml:space="preserve">'
_ANY_START: Final = _START.format("([0-9]+)")
_ANY_FINISH: Final = _FINISH.replace("{0}", "([0-9]+)", 1).replace("{0}", "[0-9]+")
_ANY_FRESH: Final = _FRESH.format("(?:<w:rPr>(?:(?!</w:rPr>).)*</w:rPr>)?")
_IN_RUN: Final = re.compile(f"{_END_RUN}(?:{_ANY_START}|{_ANY_FINISH}){_ANY_FRESH}", re.DOTALL)
_BETWEEN_RUNS: Final = re.compile(f"{_ANY_START}|{_ANY_FINISH}")
# As a page prints them: where words that a rule decided begin, and where they end.
_PRINTED: Final = re.compile(f"{re.escape(BEGIN)}|{re.escape(END)}".replace(r"\{\}", "([0-9]+)"))


def in_runs(xml: str) -> str:
    """The body with the marks that stand in the text of a run between two runs of its look.

    Those between runs wait for `placing`, which puts them into the paragraphs that a branch then holds.
    """

    def mark(found: re.Match[str]) -> str:
        at = found.start()
        if max(xml.rfind("<w:r>", 0, at), xml.rfind("<w:r ", 0, at)) < xml.rfind("</w:r>", 0, at) + 1:
            return found[0]
        made = start(int(found[1])) if found[1] else finish(int(found[2]))
        return _END_RUN + made + _FRESH.format(properties_at(xml, at))

    return _PRINTED.sub(mark, xml)


def start(number: int) -> str:
    """The mark where the words of a comment begin."""
    return _START.format(number)


def finish(number: int) -> str:
    """The mark where they end, with the reference to the comment."""
    return _FINISH.format(number)


def marks(xml: str) -> list[tuple[int, bool]]:
    """The marks in their order: the number of the comment, and whether its words begin there."""
    return [(int(found[1] or found[2]), found[1] is not None) for found in _BETWEEN_RUNS.finditer(xml)]


def renumbered(xml: str, new: Mapping[int, int]) -> str:
    """The body with other numbers for these comments."""

    def changed(found: re.Match[str]) -> str:
        number = new.get(int(found[1] or found[2]))
        if number is None:
            return found[0]
        return start(number) if found[1] else finish(number)

    return _BETWEEN_RUNS.sub(changed, xml)


def unmarked(xml: str, numbers: Collection[int]) -> str:
    """The body without the marks of these comments; the template's own comments have other numbers."""

    def kept(found: re.Match[str]) -> str:
        return "" if int(found[1] or found[2]) in numbers else found[0]

    return _BETWEEN_RUNS.sub(kept, _IN_RUN.sub(kept, xml))
