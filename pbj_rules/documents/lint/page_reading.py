"""Reads a page or a block for checking: with signs, its faults noted, and parsed by itself."""

from __future__ import annotations

import re
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from attrs import define, field
from jinja2 import TemplateSyntaxError, nodes

from pbj_rules.documents.lint.page_checks import ADVICE, page_faults
from pbj_rules.documents.ooxml.markup import Element, parse, w
from pbj_rules.documents.ooxml.package import write
from pbj_rules.documents.templates.blocks import MAX_CALLS, BlockError, Call, call_fault, call_of
from pbj_rules.documents.templates.jinja.printing import TemplateFaultError
from pbj_rules.documents.templates.jinja.sayings import said
from pbj_rules.documents.templates.jinja.templating import Cut, cuts_of, parsed, patched
from pbj_rules.documents.templates.literals import (
    describe_decimal_commas,
    describe_dotted_number,
    list_dotted_numbers,
    mark_dotted,
)
from pbj_rules.documents.templates.mending import mend_tags
from pbj_rules.documents.templates.signposts import SIGN, Place, Signs, one_sign_a_line, own_text, signs_on
from pbj_rules.errors import Problem

__all__ = ["ReadPage", "Source", "parsed_source", "problem_at", "read_page", "read_source"]

# So many faults of one page are shown before they are mended.
_MOST: Final = 20
_PRINTED: Final = re.compile(r"\{\{.*?\}\}", re.DOTALL)
# Words and formats without a tag are nothing to Jinja, and reading them takes half of the time.
_SILENT: Final = re.compile(rb"<w:(p|r|pPr|rPr|trPr|tblPr|tblGrid)(?: [^>]*[^/])?>(?:(?!<w:[rp][ >])[^{])*?</w:\1>")
_JOINING: Final = re.compile(rb"\{%-|-%\}")  # these take the text beside them along


@define
class ReadPage:
    """A page with signs. ``calls``: the blocks that it names, by the sign of the paragraph, which is empty now.

    ``size``: in bytes. ``ready``: whether its tags can be read.
    """

    root: Element
    size: int
    problems: list[Problem] = field(factory=list)
    calls: dict[str, Call] = field(factory=dict)
    ready: bool = True


@define
class Source:
    """The source of a page, or of a block. ``calls``: the blocks that stand in it, by the sign of their place.

    ``template``: its tree; None where it cannot be parsed. ``problems``: what is wrong with how it is put together.
    """

    lines: list[str]
    calls: Mapping[str, Call] = field(factory=dict)
    template: nodes.Template | None = None
    problems: list[Problem] = field(factory=list)


def problem_at(place: Place, message: str, remedy: str = "", expected: str = "") -> Problem:
    """A fault at the place where a person finds it."""
    return Problem(message, str(place.file), path=str(place), expected=expected, remedy=remedy or ADVICE)


def read_page(
    data: bytes, file: Path, part: str, prefix: str, signs: Signs, parameters: Mapping[str, tuple[str, ...]]
) -> ReadPage:
    """A page as it was typed. ``part``: its name in words; ``parameters``: of every block that there is."""
    root = parse(data)
    signs.put(root, file, part, prefix)
    page = ReadPage(root, len(data))
    for fault in page_faults(root):
        place = signs.places[_sign_of(fault.paragraph)] if fault.paragraph is not None else Place(file, part)
        page.problems.append(problem_at(place, fault.message, fault.remedy, fault.expected))
        page.ready = page.ready and not fault.stops
    if page.ready:
        mend_tags(root)
    for paragraph in root.iter(w("p")):
        for number in list_dotted_numbers(own_text(paragraph)):
            problem = problem_at(signs.places[_sign_of(paragraph)], *describe_dotted_number(number))
            page.problems.append(mark_dotted(problem))
        for message, remedy in describe_decimal_commas(own_text(paragraph)):
            page.problems.append(problem_at(signs.places[_sign_of(paragraph)], message, remedy))
        try:
            call = call_of(paragraph)
        except BlockError:  # noted above
            continue
        if call is None:
            continue
        sign = _sign_of(paragraph)
        for node in paragraph.iter(w("t")):
            node.text = ""
        if why := call_fault(call, parameters):
            page.problems.append(problem_at(signs.places[sign], why))
        elif len(page.calls) == MAX_CALLS:
            page.problems.append(problem_at(signs.places[sign], f"lebih dari {MAX_CALLS} blok dalam satu bagian"))
            page.ready = False
            break
        else:
            page.calls[sign] = call
    return page


def read_source(page: ReadPage, signs: Signs, file: Path, part: str) -> Source:
    """The parsed source of a page, or what keeps it from being parsed: one fault a paragraph, as far as one can see."""
    data = write(page.root)
    try:
        source = one_sign_a_line(patched(data if _JOINING.search(data) else _SILENT.sub(b"", data)))
    except TemplateFaultError as fault:
        return Source([], problems=[problem_at(Place(file, part), fault.message)])
    return parsed_source(Source(source.split("\n"), page.calls), signs, file, part)


def parsed_source(made: Source, signs: Signs, file: Path, part: str) -> Source:
    """The source with its tree, or with its problems."""
    for _ in range(_MOST):
        try:
            template = parsed("\n".join(made.lines))
        except TemplateSyntaxError as error:
            names = signs_on(made.lines, error.lineno)
            place = signs.places[names[0]] if names else Place(file, part)
            made.problems.append(problem_at(place, f"tanda templat salah: {said(error)}"))
            line = made.lines[error.lineno - 1]
            if "{%" in line or not _PRINTED.search(line):
                break
            made.lines[error.lineno - 1] = _PRINTED.sub("", line)
        else:
            if not made.problems:
                made.template = template
                made.problems += (_cut_problem(cut, made, signs) for cut in cuts_of(template) if cut.elements)
            break
    return made


def _cut_problem(cut: Cut, made: Source, signs: Signs) -> Problem:
    message = f"`if`/`for` mulai di satu {cut.elements[-1]} dan berakhir di yang lain"
    own = "{%tr … %}" if "baris tabel" in cut.elements else "{%p … %}"
    return problem_at(signs.places[signs_on(made.lines, cut.line)[0]], message, f"pakai `{own}` yang berdiri sendiri")


def _sign_of(paragraph: Element) -> str:
    """The name of the sign that stands before a paragraph."""
    sign = paragraph.getprevious()
    return str(sign.get("n")) if sign is not None and sign.tag == SIGN else ""
