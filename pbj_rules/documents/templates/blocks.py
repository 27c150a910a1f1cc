"""Shared blocks of the templates: letterhead, signatures, copies, footer, each a Word file that exists once.

A template says where a block stands with a paragraph of its own, ``{{p kop }}`` or, for a block that speaks of
somebody, ``{{p tanda_tangan(ppk) }}``. The template with its blocks in place is an ordinary docxtpl template.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from copy import deepcopy
from pathlib import Path
from typing import Final

from attrs import define, field, frozen

from pbj_rules.documents.templates.signposts import SIGN, own_text
from pbj_rules.inputs.shapes import nearest
from pbj_rules.ooxml.markup import A, Element, R, W, parse, w
from pbj_rules.ooxml.package import NUMBERING, STYLES, Package, write
from pbj_rules.ooxml.packing import BODY, unpack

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
_ARGUMENT: Final = re.compile(r"[a-z_][a-z0-9_]*(?:\.[a-z_][a-z0-9_]*)*|'[^'{}]*'")
_DEEPEST: Final = 4
# What all blocks of a page may put there together, so that blocks in blocks do not grow without end.
_MOST: Final = 5_000_000
_MOST_LISTS: Final = 50
MAX_CALLS: Final = 200
_PICTURE: Final = f"{{{A}}}blip"
_EMBED: Final = f"{{{R}}}embed"
# What a line says that is in no list; so does one whose list is gone.
_NO_LIST: Final = "0"
_NUMBERING_TYPE: Final = "application/vnd.openxmlformats-officedocument.wordprocessingml.numbering+xml"


class BlockError(ValueError):
    """A block that cannot be put in place; the message is for the editor. ``text``: of the paragraph that names it."""

    def __init__(self, message: str, text: str = "") -> None:
        super().__init__(message)
        self.text = text


@frozen
class Blocks:
    """The blocks of a folder. ``parameters``: of each, by its name; ``open``: gives the parts of one when needed."""

    parameters: Mapping[str, tuple[str, ...]]
    open: Callable[[str], Mapping[str, bytes]]


@frozen
class Call:
    """A paragraph that names a block. ``given``: what the block is to speak of."""

    name: str
    given: tuple[str, ...]


def used_blocks(template: Path, files: Mapping[str, Path]) -> list[Path]:
    """The files of the blocks that a template puts in place, and of those that these put in place, by name."""
    used: set[Path] = set()
    waiting = [template]
    while waiting:
        parts = unpack(waiting.pop())
        pages = [parse(data) for name, data in parts.items() if name.startswith("word/") and b"{{p" in _joined(data)]
        calls = [call_of(paragraph) for page in pages for paragraph in page.iter(w("p"))]
        called = {files[call.name] for call in calls if call is not None and call.name in files}
        waiting += called - used
        used |= called
    return sorted(used)


def _joined(data: bytes) -> bytes:
    """The text of a part in one: Word may split a tag over runs."""
    return re.sub(rb"<[^>]*>", b"", data)


def call_of(paragraph: Element) -> Call | None:
    """The block that a paragraph names, None where it names none. Raises BlockError for what only looks like it."""
    text = own_text(paragraph).strip()
    if not _NAMES_BLOCK.search(text):
        return None
    found = _CALL.fullmatch(text)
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
        if _Composer(package, blocks, page).fill(root, 0):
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
    room: Room = field(factory=Room)

    def fill(self, root: Element, depth: int) -> bool:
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
            body = self._body(block)
            _rename(body, dict(zip(self.blocks.parameters[call.name], call.given, strict=True)))
            _lead_back(body, paragraph)
            self.fill(body, depth + 1)
            parent = paragraph.getparent()
            at = parent.index(paragraph)
            parent[at : at + 1] = list(body)
        return bool(calls)

    def _body(self, block: Mapping[str, bytes]) -> Element:
        """The content of a block, its pictures, lists and styles taken over into the template."""
        root = parse(block[BODY])
        body = root.find(w("body"))
        for section in body.findall(w("sectPr")):
            body.remove(section)
        source = Package(dict(block))
        self._pictures(source, body)
        self._lists(source, body)
        self._styles(source, body)
        return body

    def _pictures(self, source: Package, body: Element) -> None:
        related = source.related(BODY)
        for picture in body.iter(_PICTURE):
            _, target = related[picture.get(_EMBED)]
            name = self.package.add_picture(source.parts[target], Path(target).stem)
            picture.set(_EMBED, self.package.relate(self.page, "image", name))

    def _lists(self, source: Package, body: Element) -> None:
        """Each list of a block becomes a list of its own in the template, so that it begins at one."""
        used = list(body.iter(w("numId")))
        if not used:
            return
        if why := lists_fault(body):
            raise BlockError(why)
        theirs = parse(source.parts[NUMBERING]) if NUMBERING in source.parts else ()
        there = {one.get(w("numId")) for one in theirs if one.tag == w("num")}
        mine = self._numbering()
        renumbered = dict.fromkeys({reference.get(w("val")) for reference in used} - there, _NO_LIST)
        for reference in used:
            old = reference.get(w("val"))
            if old not in renumbered:
                renumbered[old] = _take_over_list(theirs, mine, old)
            reference.set(w("val"), renumbered[old])
        self.package.parts[NUMBERING] = write(mine)

    def _numbering(self) -> Element:
        if NUMBERING not in self.package.parts:
            empty = f'<w:numbering xmlns:w="{W}"></w:numbering>'.encode()
            self.package.add(NUMBERING, empty, _NUMBERING_TYPE)
            self.package.relate(BODY, "numbering", NUMBERING)
        return parse(self.package.parts[NUMBERING])

    def _styles(self, source: Package, body: Element) -> None:
        """Styles that the template lacks come with the block; one that it has keeps its own look."""
        mine = parse(self.package.parts[STYLES])
        known = {style.get(w("styleId")) for style in mine.iter(w("style"))}
        theirs = {style.get(w("styleId")): style for style in parse(source.parts[STYLES]).iter(w("style"))}
        wanted = [node.get(w("val")) for tag in ("pStyle", "rStyle", "tblStyle") for node in body.iter(w(tag))]
        before = len(mine)
        while wanted:
            name = wanted.pop()
            if name in known or name not in theirs:
                continue
            known.add(name)
            style = deepcopy(theirs[name])
            mine.append(style)
            wanted += [node.get(w("val")) for tag in ("basedOn", "next", "link") for node in style.iter(w(tag))]
        if len(mine) > before:
            self.package.parts[STYLES] = write(mine)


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
    """The text of a tag with other names; a name that is part of another stays."""
    if not names:
        return text
    word = re.compile(r"(?<![\w.'])(" + "|".join(map(re.escape, names)) + r")(?!\w)")
    return word.sub(lambda found: names[found[1]], text)


def _take_over_list(theirs: Element, mine: Element, old: str) -> str:
    """Copies a list with its form; returns its new number."""
    number = next(node for node in theirs.iter(w("num")) if node.get(w("numId")) == old)
    form_id = number.find(w("abstractNumId")).get(w("val"))
    form = deepcopy(next(node for node in theirs.iter(w("abstractNum")) if node.get(w("abstractNumId")) == form_id))
    forms = mine.findall(w("abstractNum"))
    numbers = mine.findall(w("num"))
    new_form = str(max((int(node.get(w("abstractNumId"))) for node in forms), default=-1) + 1)
    new = str(max((int(node.get(w("numId"))) for node in numbers), default=0) + 1)
    form.set(w("abstractNumId"), new_form)
    for mark in form.findall(w("nsid")):
        form.remove(mark)  # two forms of one nsid are one list to Word
    mine.insert(len(forms), form)
    copy = deepcopy(number)
    copy.set(w("numId"), new)
    copy.find(w("abstractNumId")).set(w("val"), new_form)
    mine.insert(len(forms) + 1 + len(numbers), copy)
    return new
