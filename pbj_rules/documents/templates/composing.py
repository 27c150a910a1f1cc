"""A template with its blocks in place, from the files that it stands in."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cache, lru_cache
from pathlib import Path

from pbj_rules.documents.fields.template_folder import name_of
from pbj_rules.documents.ooxml.markup import parse
from pbj_rules.documents.ooxml.package import write
from pbj_rules.documents.ooxml.packing import BODY
from pbj_rules.documents.templates.blocks import BlockError, Blocks, compose
from pbj_rules.documents.templates.dressing import PAGES, dress
from pbj_rules.documents.templates.jinja.printing import TemplateFaultError
from pbj_rules.documents.templates.jinja.tags import BrokenTagError
from pbj_rules.documents.templates.look import Look
from pbj_rules.documents.templates.mending import list_tagged_notes, mend_tags
from pbj_rules.documents.templates.opening import open_template
from pbj_rules.documents.templates.signposts import Signs, part_words
from pbj_rules.runtime.cache import make_key, pin
from pbj_rules.runtime.resources import BLOCKS

__all__ = ["compose_template", "dressed_template"]


def dressed_template(path: Path, look: Look, blocks: Sequence[Path]) -> tuple[dict[str, bytes], frozenset[str]]:
    """The parts of a template with its blocks in place, in an office's look: an ordinary docxtpl template.

    It still lacks the emblem; with it come the pictures that this replaces. ``blocks``: the files of those that it may
    use. Raises TemplateFaultError.
    """
    return dress(compose_template(path, blocks, None), look)


def compose_template(path: Path, blocks: Sequence[Path], signs: Signs | None) -> dict[str, bytes]:
    """The same in no office's look; with ``signs`` in it, if given, to find the place of a fault by."""
    parts = open_template(path)
    words = part_words(parts)
    pages = sorted(filter(PAGES.fullmatch, parts))
    for page in (*pages, *list_tagged_notes(parts)):
        parts[page] = _prepared(parts[page], path, words.get(page, page), page, signs)
    try:
        return compose(parts, _blocks(blocks, signs), pages)
    except BlockError as error:
        raise TemplateFaultError(str(error), f"alinea “{error.text[:100]}”" if error.text else "") from error


def _blocks(paths: Sequence[Path], signs: Signs | None) -> Blocks:
    """The blocks of these files. One that is opened and is faulty raises TemplateFaultError with its file's name."""
    files = {name_of(path)[0]: path for path in paths}

    def opened(name: str) -> Mapping[str, bytes]:
        return _opened(files[name], name, make_key([files[name]]))

    signed = cache(lambda name: _open(files[name], name, signs))
    parameters = {name: name_of(file)[1] for name, file in files.items()}
    papers = frozenset(name for name, file in files.items() if file.parent.name != BLOCKS)
    return Blocks(parameters, opened if signs is None else signed, papers)


@lru_cache(maxsize=256)
def _opened(file: Path, name: str, key: str) -> Mapping[str, bytes]:
    """A block, opened once for each content: sixty templates share a few."""
    with pin(key):
        return _open(file, name, None)


def _open(file: Path, name: str, signs: Signs | None) -> Mapping[str, bytes]:
    try:
        parts = open_template(file)
        parts[BODY] = _prepared(parts[BODY], file, "", f"blok/{name}", signs)
    except TemplateFaultError as fault:
        place = ", ".join(filter(None, [f"blok {file.name}", fault.place]))
        raise TemplateFaultError(fault.message, place) from fault
    return parts


def _prepared(data: bytes, file: Path, part: str, prefix: str, signs: Signs | None) -> bytes:
    """A page with its tags each in one piece, and with signs where they are wanted."""
    root = parse(data)
    try:
        mend_tags(root)
    except BrokenTagError as error:
        place = f"alinea “{' '.join(error.text.split())[:100]}”"
        raise TemplateFaultError(f"tanda templat salah: {error}", ", ".join(filter(None, [part, place]))) from error
    if signs is not None:
        signs.put(root, file, part, prefix)
    return write(root)
