"""Shared blocks of the templates: letterhead, signatures, copies, footer, each a Word file that exists once.

A template says where a block stands with a paragraph of its own, ``{{p kop }}`` or, for a block that speaks of
somebody, ``{{p tanda_tangan(ppk) }}``. The template with its blocks in place is an ordinary docxtpl template.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from copy import deepcopy
from functools import lru_cache
from pathlib import Path
from typing import Final

from attrs import define, field, frozen
from lxml import etree

from pbj_rules.documents.fields.embedding import RENAMED
from pbj_rules.documents.ooxml.markup import STRAIGHT_QUOTES, Element, W, parse, w
from pbj_rules.documents.ooxml.merging import copy_content, copy_namespaces
from pbj_rules.documents.ooxml.package import Package, write
from pbj_rules.documents.ooxml.packing import BODY, MAX_TEMPLATE_BYTES, unpack
from pbj_rules.documents.ooxml.sections import find_sections, list_page_kinds, measure_width
from pbj_rules.documents.templates.body_words import EMBEDDED
from pbj_rules.documents.templates.letterheads import fit_block
from pbj_rules.documents.templates.mending import list_macros, mend_tags
from pbj_rules.documents.templates.signposts import SIGN, own_text
from pbj_rules.engine.regulation.flow import find_reachable
from pbj_rules.inputs.shapes import nearest
from pbj_rules.runtime.file_views import read_bytes

__all__ = [
    "MAX_CALLS",
    "BlockError",
    "Blocks",
    "Call",
    "Room",
    "call_fault",
    "call_of",
    "compose",
    "lists_fault",
    "rename_tags",
    "renamed",
    "used_blocks",
]

_NAMES_BLOCK: Final = re.compile(r"\{\{p\s")
_CALL: Final = re.compile(r"\{\{p\s+([a-z_][a-z0-9_]*)\s*(?:\(([^(){}]*)\))?\s*\}\}")
_TAG: Final = re.compile(r"\{\{.*?\}\}|\{%.*?%\}", re.DOTALL)
_ARGUMENT: Final = re.compile(r"[a-z_][a-z0-9_]*(?:\.[a-z_][a-z0-9_]*)*|'[^'{}]*'|\"[^\"{}]*\"")
_QUOTED: Final = r"'[^']*'|\"[^\"]*\""
_DEEPEST: Final = 4
# What all blocks of a page may put there together, so that blocks in blocks do not grow without end.
_MOST: Final = 5_000_000
_MOST_LISTS: Final = 50
MAX_CALLS: Final = 200
_EMBEDDED_ID: Final = "900000"  # above the ids of a template's own bookmarks


class BlockError(ValueError):
    """A block that cannot be put in place; the message is for the editor. ``text``: of the paragraph that names it."""

    def __init__(self, message: str, text: str = "") -> None:
        super().__init__(message)
        self.text = text


@frozen
class Blocks:
    """The blocks of a folder. ``parameters``: of each, by its name; ``open``: gives the parts of one when needed.

    ``papers``: those that are another paper's template.
    """

    parameters: Mapping[str, tuple[str, ...]]
    open: Callable[[str], Mapping[str, bytes]]
    papers: frozenset[str] = frozenset()


@frozen
class Call:
    """A paragraph that names a block. ``given``: what the block is to speak of."""

    name: str
    given: tuple[str, ...]


def used_blocks(template: Path, files: Mapping[str, Path]) -> list[Path]:
    """The files of the blocks that a template puts in place, and of those that these put in place, by name."""

    def list_called(file: Path) -> list[Path]:
        return [files[name] for name in _list_called(read_bytes(file, MAX_TEMPLATE_BYTES + 1)) if name in files]

    return sorted(find_reachable(list_called(template), list_called))


@lru_cache(maxsize=128)  # each review reads the templates of all its papers, and they share a few blocks
def _list_called(content: bytes) -> frozenset[str]:
    parts = unpack(content)
    pages = [parse(data) for name, data in parts.items() if name.startswith("word/") and b"{{p" in _joined(data)]
    for page in filter(list_macros, pages):
        mend_tags(page)
    return frozenset(call.name for page in pages for paragraph in page.iter(w("p")) if (call := call_of(paragraph)))


def _joined(data: bytes) -> bytes:
    """The text of a part in one: Word may split a tag over runs."""
    return re.sub(rb"<[^>]*>", b"", data)


def call_of(paragraph: Element) -> Call | None:
    """The block that a paragraph names, None where it names none. Raises BlockError for what only looks like it."""
    text = own_text(paragraph).strip()
    if not _NAMES_BLOCK.search(text):
        return None
    found = _CALL.fullmatch(text.translate(STRAIGHT_QUOTES))
    given = tuple(part.strip() for part in (found[2] or "").split(",") if part.strip()) if found else ()
    if found is None or not all(_ARGUMENT.fullmatch(part) for part in given):
        raise BlockError(f"`{text[:100]}` bukan nama blok; tulis mis. `{{{{p kop }}}}` sebagai alinea sendiri", text)
    return Call(found[1], given)


def call_fault(call: Call, parameters: Mapping[str, tuple[str, ...]]) -> str:
    """What is wrong with how a block is named, or nothing. ``parameters``: of every block, by its name."""
    wanted = parameters.get(call.name)
    if wanted is None:
        hint = nearest(call.name, parameters) or f"blok yang ada: {', '.join(parameters) or '-'}"
        return f"blok `{call.name}` tidak ada; {hint}"
    if len(call.given) != len(wanted):
        written = f"{call.name}({', '.join(wanted)})" if wanted else call.name
        return f"blok `{call.name}` ditulis `{{{{p {written} }}}}`"
    return ""


def lists_fault(page: Element) -> str:
    """Why the lists of a block cannot come with it, or nothing."""
    lists = {reference.get(w("val")) for reference in page.iter(w("numId"))}
    return f"sebuah blok memuat lebih dari {_MOST_LISTS} daftar bernomor" if len(lists) > _MOST_LISTS else ""


def compose(parts: Mapping[str, bytes], blocks: Blocks, pages: Sequence[str]) -> dict[str, bytes]:
    """The parts of a template with every block in place. ``pages``: the parts in which blocks may stand.

    Raises BlockError, naming the paragraph.
    """
    package = Package(dict(parts))
    for page in pages:
        root = parse(package.parts[page])
        if _Composer(package, blocks, page, root).fill(root, 0):
            package.parts[page] = write(root)
    return package.parts


@define
class Room:
    """What the blocks of a page may take there, so that blocks in blocks do not grow without end."""

    size: int = 0

    def take(self, name: str, size: int, depth: int, text: str) -> None:
        """Room for a block within so many others. Raises BlockError where there is none."""
        if depth == _DEEPEST:
            raise BlockError(f"blok `{name}` bersarang terlalu dalam", text)
        self.size += size
        if self.size > _MOST:
            raise BlockError(f"blok-blok naskah ini bersama-sama lebih besar dari {_MOST} bita", text)


@define
class _Composer:
    package: Package
    blocks: Blocks
    page: str
    root: Element
    room: Room = field(factory=Room)

    def fill(self, root: Element, depth: int, width: int = 0) -> bool:
        """Puts the blocks of a tree in place; says whether there were any."""
        calls = [(paragraph, call) for paragraph in list(root.iter(w("p"))) if (call := call_of(paragraph))]
        if len(calls) > MAX_CALLS:
            raise BlockError(f"lebih dari {MAX_CALLS} blok dalam satu bagian", own_text(calls[-1][0]))
        for paragraph, call in calls:
            text = own_text(paragraph)
            if why := call_fault(call, self.blocks.parameters):
                raise BlockError(why, text)
            block = self.blocks.open(call.name)
            self.room.take(call.name, len(block[BODY]), depth, text)
            available = width if depth else self._measure(paragraph)
            body = self._body(call.name, block, available)
            _rename(body, dict(zip(self.blocks.parameters[call.name], call.given, strict=True)))
            _lead_back(body, paragraph)
            _continue_list(body, paragraph)
            self.fill(body, depth + 1, available)
            if call.name in self.blocks.papers:
                _mark_embedded(body)
            parent = paragraph.getparent()
            at = parent.index(paragraph)
            parent[at : at + 1] = list(body)
        return bool(calls)

    def _body(self, name: str, block: Mapping[str, bytes], width: int) -> Element:
        """Return the content of a block, fitted to ``width``, with all that it needs copied into the template."""
        root = parse(block[BODY])
        body = root.find(w("body"))
        if why := lists_fault(body):
            raise BlockError(why)
        source = Package(dict(block))
        own_width = next(map(measure_width, find_sections(root)), 0)
        for section in body.findall(w("sectPr")):
            body.remove(section)
        breaks = find_sections(root)
        if own_width and width and own_width != width and not breaks:
            fit_block(source, name, body, own_width, width)
        references = (w("headerReference"), w("footerReference"))
        etree.strip_elements(body, *references)
        copy_content(body, source, self.package, self.page)
        copy_namespaces(root, self.root)
        for section in breaks:  # its pages show the template's footer, and with it the code
            section[:0] = [deepcopy(one) for first in find_sections(self.root)[:1] for one in first.iter(*references)]
        return body

    def _measure(self, paragraph: Element) -> int:
        """Return the text width at a paragraph; of a header or footer, that of the narrowest page that shows it."""
        if self.page == BODY:
            return next(map(measure_width, paragraph.xpath("following::w:sectPr[1]", namespaces={"w": W})), 0)
        kinds = list_page_kinds(self.package, parse(self.package.parts[BODY]))
        return min((measure_width(section) for section, _, *shown in kinds if self.page in shown), default=0)


def _mark_embedded(body: Element) -> None:
    """Keep another paper's body from printing the cover's number and date, and mark where its words begin."""
    _rename(body, RENAMED)
    number = {w("id"): _EMBEDDED_ID}
    start = etree.Element(w("bookmarkStart"), {**number, w("name"): EMBEDDED})
    body[:0] = [start, etree.Element(w("bookmarkEnd"), number)]


def _continue_list(body: Element, call: Element) -> None:
    """A block with only second-level items continues the numbered paragraph just above its call: 23.1, 23.2."""
    above, level = call.getprevious(), f"{w('pPr')}/{w('numPr')}/{w('ilvl')}"
    heading = None if above is None else above.find(f"{level}[@{w('val')}='0']/../{w('numId')}")
    if heading is not None and {item.get(w("val")) for item in body.iterfind(f".//{level}")} == {"1"}:
        for reference in body.iter(w("numId")):
            reference.set(w("val"), heading.get(w("val")))


def _lead_back(body: Element, paragraph: Element) -> None:
    """Makes the signs of a block, where it has any, lead on to that of the paragraph that names it."""
    sign = paragraph.getprevious()
    if sign is not None and sign.tag == SIGN:
        for own in body.iter(SIGN):
            own.set("n", f"{own.get('n')} {sign.get('n')}")


def _rename(body: Element, names: Mapping[str, str]) -> None:
    """Puts what a block is given in place of the block's own names, inside tags only."""
    for node in body.iter(w("t")) if names else ():
        if node.text and "{" in node.text:
            node.text = rename_tags(node.text, names)


def rename_tags(text: str, names: Mapping[str, str]) -> str:
    """A text with other names in its tags."""
    return _TAG.sub(lambda tag: renamed(tag[0], names), text)


def renamed(text: str, names: Mapping[str, str]) -> str:
    """The text of a tag with other names; a name that is part of another, or of a quoted text, stays."""
    if not names:
        return text
    word = r"(?<![\w.])(" + "|".join(map(re.escape, names)) + r")(?!\w)"
    return re.sub(f"{_QUOTED}|{word}", lambda found: names.get(found[1], found[0]), text)
