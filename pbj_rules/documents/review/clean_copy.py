"""The clean copy of a review draft: its paper without comments and watermark, as a file or as words to verify."""

from __future__ import annotations

import re
from typing import Final

from pbj_rules.documents.review.marks import unmarked
from pbj_rules.documents.review.parts import COMMENT_STYLES, COMMENTS, WATERMARK, WATERMARK_LINE, WATERMARK_RUN
from pbj_rules.documents.review.reviewing import reseal_parts
from pbj_rules.documents.templates.printing import without_empty_runs
from pbj_rules.ooxml.markup import parse, w
from pbj_rules.ooxml.opened import OpenedPaper
from pbj_rules.ooxml.package import STYLES, TYPES, Package, write
from pbj_rules.ooxml.packing import BODY, pack, unpack
from pbj_rules.ooxml.seal import SEAL_PART, read_seal
from pbj_rules.ooxml.shown_words import words_of

__all__ = ["clean_copy", "paper_under_review"]

_RELATIONS: Final = "word/_rels/document.xml.rels"
_OUR_COMMENT: Final = re.compile(rb'<w:comment w:id="([0-9]+)" w:author="pbj-rules" .*?</w:comment>', re.DOTALL)
_BLANK: Final = '<w:highlight w:val="yellow"/>'
_WATERMARK_SHAPE: Final = ".//{urn:schemas-microsoft-com:vml}textpath[@string='DRAF']"
# A line of this height was put there for the watermark alone.
_OWN_LINE: Final = f"{w('pPr')}/{w('spacing')}[@{w('line')}='20']"


def clean_copy(draft: bytes) -> bytes:
    """Return the Word file of a review draft without watermark and comments, as `Office.render` makes it.

    Raises ValueError for a file that is no review draft, or that a word processor has saved since.
    """
    parts = unpack(draft)
    numbers = set(map(int, _OUR_COMMENT.findall(parts.get(COMMENTS, b""))))
    if not (numbers or WATERMARK in parts) or read_seal(parts.get(SEAL_PART, b"")) is None:
        raise ValueError("bukan draf tinjauan pbj-rules")
    if not {COMMENTS, TYPES, _RELATIONS} <= parts.keys():
        raise ValueError("draf tinjauan ini rusak")
    # An edited draft must not come out with a fresh seal. The first release's drafts still bear their paper's.
    untouched = reseal_parts(parts) == parts
    body = unmarked(parts[BODY].decode(), numbers)
    parts[BODY] = (without_empty_runs(body) if _BLANK in body else body).encode()
    parts[COMMENTS] = _OUR_COMMENT.sub(b"", parts[COMMENTS])
    if b"<w:comment " not in parts[COMMENTS]:
        _remove_part(parts, COMMENTS)
    _remove_part(parts, WATERMARK)
    if STYLES in parts:
        parts[STYLES] = parts[STYLES].replace(COMMENT_STYLES, b"")
    parts = {name: data.replace(WATERMARK_LINE, b"").replace(WATERMARK_RUN, b"") for name, data in parts.items()}
    if numbers & set(map(int, re.findall(r'<w:comment\w+ w:id="([0-9]+)"', body))):
        raise ValueError("draf ini sudah disimpan ulang oleh pengolah kata")
    return pack(reseal_parts(parts) if untouched else parts)


def _remove_part(parts: dict[str, bytes], name: str) -> None:
    """Remove a part and every reference to it as text, because parsing would change the other bytes."""
    parts.pop(name, None)
    parts[TYPES] = re.sub(rf'<Override PartName="/{name}"[^>]*/>'.encode(), b"", parts[TYPES])
    pattern = rf'<Relationship Id="(\w+)"[^>]* Target="{name.removeprefix("word/")}"/>'
    if relation := re.search(pattern.encode(), parts[_RELATIONS]):
        parts[_RELATIONS] = parts[_RELATIONS].replace(relation[0], b"")
        parts[BODY] = re.sub(rb'<w:headerReference [^>]*r:id="%b"[^>]*/>' % relation[1], b"", parts[BODY])


def paper_under_review(file: OpenedPaper) -> OpenedPaper:
    """A review draft with the words of its paper alone; any other file as it is."""
    comments = parse(file.parts[COMMENTS]) if file.body and COMMENTS in file.parts else ()
    ours = {one.get(w("id")) for one in comments if one.get(w("author")) == "pbj-rules"}
    if not ours:
        return file
    pages = []
    for name in Package(file.parts).pages(file.body):
        root = parse(file.parts[name])
        for reference in [one for one in root.iter(w("commentReference")) if one.get(w("id")) in ours]:
            reference.getparent().remove(reference)
        for shape in root.findall(_WATERMARK_SHAPE):
            run = next(shape.iterancestors(w("r")))
            line = run.getparent()
            line.remove(run)
            if line.find(_OWN_LINE) is not None:
                line.getparent().remove(line)
        if len(root):  # else a header that held the watermark alone
            pages.append(words_of(write(root)))
    return file._replace(pages=tuple(pages))
