"""Reads a template for checking: each page as it was typed, then name by name, through the blocks that it calls."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import partial
from pathlib import Path
from typing import cast

from attrs import define, field

from pbj_rules.documents.fields.meanings import Meaning, Parts
from pbj_rules.documents.lint.block_faults import BlockFaults, Instance
from pbj_rules.documents.lint.page_checks import tagged
from pbj_rules.documents.lint.page_reading import Source, problem_at, read_page, read_source
from pbj_rules.documents.lint.tracing import Tracer
from pbj_rules.documents.ooxml.markup import parse
from pbj_rules.documents.ooxml.package import Package
from pbj_rules.documents.ooxml.packing import BODY
from pbj_rules.documents.templates.blocks import BlockError, Call, Room
from pbj_rules.documents.templates.compiled import make_file_key
from pbj_rules.documents.templates.dressing import PAGES
from pbj_rules.documents.templates.jinja.printing import TemplateFaultError
from pbj_rules.documents.templates.literals import list_stopping
from pbj_rules.documents.templates.mending import list_tagged_notes
from pbj_rules.documents.templates.opening import open_template
from pbj_rules.documents.templates.signposts import Place, Signs, own_text, part_words
from pbj_rules.errors import Problem
from pbj_rules.runtime import cache

__all__ = ["ReadTemplate", "read_parts"]

_UNPRINTED = ("word/comments.xml",)


@define
class ReadTemplate:
    """A template as read. ``used``: the dotted names that it reads; ``blocks``: those that it names.

    ``always``: the names that it reads whatever its conditions say. ``whole``: whether all of it could be read.
    """

    problems: list[Problem]
    used: set[str] = field(factory=set)
    always: set[str] = field(factory=set)
    blocks: set[str] = field(factory=set)
    whole: bool = True


class _NotedNames(Mapping[str, Meaning]):
    """A vocabulary that notes which names a template asks for. ``asked``: None once it has gone through all."""

    def __init__(self, names: Mapping[str, Meaning]) -> None:
        self._names = names
        self.asked: set[str] | None = set()

    def __getitem__(self, name: str) -> Meaning:
        if self.asked is not None:
            self.asked.add(name)
        return self._names[name]

    def __iter__(self) -> Iterator[str]:
        self.asked = None
        return iter(self._names)

    def __len__(self) -> int:
        return len(self._names)


def read_parts(path: Path, vocabulary: Mapping[str, Meaning] | None, faults: BlockFaults) -> ReadTemplate:
    """A template; what shows in its blocks goes to ``faults``. ``vocabulary``: None where any name may be used.

    A faultless reading holds for as long as the names that it asked for mean the same, whatever else rules add.
    """
    shelf = faults.shelf
    file_key = shelf.key and cache.make_key([b"baca", shelf.key.encode(), make_file_key(path)])
    key = _make_reading_key(file_key, vocabulary, cache.get(file_key))
    if entry := cache.get(key):
        used, always, blocks, calls = entry
        faults.calls.update(calls)
        return ReadTemplate([], used, always, blocks)
    try:
        with cache.pin(key):
            parts = open_template(path)
    except TemplateFaultError as fault:
        expected = "templat Word (.docx) yang aman"
        return ReadTemplate([Problem(fault.message, str(path), path=fault.place, expected=expected)], whole=False)
    own = BlockFaults(shelf)
    noted = None if vocabulary is None else _NotedNames(vocabulary)
    read = _Reader(path, parts, noted, own, Signs(dict(shelf.signs.places))).read()
    faults.merge(own)
    # Problems name their files, so only a faultless reading holds for a copy elsewhere.
    if read.whole and not read.problems and not own.found:
        asked = None if noted is None else noted.asked
        key = _make_reading_key(file_key, vocabulary, asked)
        with cache.pin(key):
            cache.put(file_key, asked)
            cache.put(key, (read.used, read.always, read.blocks, dict(own.calls)))
    return read


def _make_reading_key(file_key: str, vocabulary: Mapping[str, Meaning] | None, asked: set[str] | None) -> str:
    """Return the key of a reading that asked for these names; for None, of one that depends on all."""
    described = ""
    if vocabulary is not None:
        names = vocabulary if asked is None else {name: vocabulary[name] for name in sorted(asked & vocabulary.keys())}
        described = f"{sorted(asked or ())} {Parts(names).digest}"
    return file_key and cache.make_key([cast(cache.Key, file_key), described.encode()])


@define
class _Reader:
    path: Path
    parts: dict[str, bytes]
    vocabulary: Mapping[str, Meaning] | None
    faults: BlockFaults
    signs: Signs
    made: ReadTemplate = field(factory=lambda: ReadTemplate([]))

    def read(self) -> ReadTemplate:
        words = part_words(self.parts)
        shelf = self.faults.shelf
        shown = {BODY, *(name for _, name in Package(self.parts).related(BODY).values())}
        for name in (*sorted(filter(PAGES.fullmatch, shown & self.parts.keys())), *list_tagged_notes(self.parts)):
            part = words.get(name, name)
            page = read_page(self.parts[name], self.path, part, name, self.signs, shelf.parameters)
            self.made.problems += page.problems
            self.made.blocks |= {call.name for call in page.calls.values()}
            if list_stopping(page.problems) or any(call.name in shelf.broken for call in page.calls.values()):
                self.made.whole = False
            if page.ready and self._can_follow(source := read_source(page, self.signs, self.path, part)):
                self._follow(source, part)
        for name in filter(self.parts.__contains__, _UNPRINTED):
            if (paragraph := tagged(parse(self.parts[name]))) is not None:
                place = Place(self.path, words[name], (), own_text(paragraph))
                self.made.problems.append(problem_at(place, "tanda templat di sini tidak diisi", "pindahkan ke naskah"))
        return self.made

    def _can_follow(self, source: Source) -> bool:
        """Notes what is wrong with a source; says whether it could be parsed all the same."""
        self.made.problems += source.problems
        self.made.whole = self.made.whole and source.template is not None
        return source.template is not None

    def _follow(self, source: Source, part: str) -> None:
        """Traces a page through the blocks that it calls."""
        placed: dict[tuple[str, ...], Instance] = {}
        tracer = Tracer(self.vocabulary, partial(self._block, placed, Room()))
        try:
            tracer.run(source)
        except BlockError as error:
            self.made.whole = False
            self.made.problems.append(problem_at(Place(self.path, part, (), error.text), str(error)))
            return
        self.made.used |= tracer.used
        self.made.always |= tracer.always
        if self.vocabulary is not None:
            self.faults.calls.update(instance.call.name for instance in placed.values())
        for finding in tracer.findings:
            sign, *calls = finding.signs
            if calls:
                self.faults.note(placed[tuple(calls)], sign, finding, self.vocabulary or {})
            else:
                place = self.signs.places[sign]
                self.made.problems.append(problem_at(place, finding.message, finding.remedy, finding.expected))

    def _block(
        self, placed: dict[tuple[str, ...], Instance], room: Room, call: Call, signs: tuple[str, ...]
    ) -> Source | None:
        """A block as the paragraph of the first sign calls it, if it can be followed; adds it to those ``placed``."""
        shelf, place = self.faults.shelf, self.signs.places[signs[0]]
        if call.name in shelf.broken:
            return None
        source = shelf.source(call)
        room.take(call.name, shelf.pages[call.name].size, len(signs) - 1, place.text or "")
        placed[signs] = Instance(self.path, call, signs, place)
        return source if self._can_follow(source) else None
