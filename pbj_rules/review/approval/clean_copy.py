"""The clean copy of a review draft: its paper without comments, as a file or as words to verify."""

from __future__ import annotations

import re
from typing import Final

from pbj_rules.documents.ooxml.markup import Element, parse, w
from pbj_rules.documents.ooxml.notes import read_notes
from pbj_rules.documents.ooxml.opened import OpenedPaper
from pbj_rules.documents.ooxml.package import STYLES, TYPES, Package, write
from pbj_rules.documents.ooxml.packing import BODY, pack, unpack
from pbj_rules.documents.ooxml.seal import SEAL_PART, read_seal
from pbj_rules.documents.ooxml.shown_words import words_of
from pbj_rules.documents.ooxml.watermarks import find_watermark, remove_watermarks
from pbj_rules.documents.templates.jinja.printing import without_empty_runs
from pbj_rules.review.approval.marks import unmarked
from pbj_rules.review.approval.parts import COMMENT_STYLES, COMMENTS
from pbj_rules.review.approval.reviewing import reseal_parts

__all__ = ["clean_copy", "find_own_comments", "paper_under_review"]

_RELATIONS: Final = "word/_rels/document.xml.rels"
_OUR_COMMENT: Final = re.compile(rb'<w:comment w:id="([0-9]+)" w:author="pbj-rules" .*?</w:comment>', re.DOTALL)
_BLANK: Final = '<w:highlight w:val="yellow"/>'


def clean_copy(draft: bytes) -> bytes:
    """Return the Word file of a review draft without comments, as `PreparedCase.render` makes it.

    Raises ValueError for a file that is no review draft, or that a word processor has saved since.
    """
    parts = unpack(draft)
    numbers = set(map(int, _OUR_COMMENT.findall(parts.get(COMMENTS, b""))))
    if not (numbers or COMMENT_STYLES in parts.get(STYLES, b"")) or read_seal(parts.get(SEAL_PART, b"")) is None:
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
    if STYLES in parts:
        parts[STYLES] = parts[STYLES].replace(COMMENT_STYLES, b"")
    if numbers & set(map(int, re.findall(r'<w:comment\w+ w:id="([0-9]+)"', body))):
        raise ValueError("draf ini sudah disimpan ulang oleh pengolah kata")
    return pack(reseal_parts(parts) if untouched else parts)


def _remove_part(parts: dict[str, bytes], name: str) -> None:
    """Remove a part and every reference to it as text, because parsing would change the other bytes."""
    parts.pop(name, None)
    parts[TYPES] = re.sub(rf'<Override PartName="/{name}"[^>]*/>'.encode(), b"", parts[TYPES])
    pattern = rf'<Relationship Id="\w+"[^>]* Target="{name.removeprefix("word/")}"/>'
    if relation := re.search(pattern.encode(), parts[_RELATIONS]):
        parts[_RELATIONS] = parts[_RELATIONS].replace(relation[0], b"")


def paper_under_review(file: OpenedPaper) -> OpenedPaper:
    """A review draft with the words of its paper alone; any other file as it is."""
    if not file.body:
        return file
    package = Package(file.parts)
    related = {kind: file.parts[name] for kind, name in package.related(file.body).values() if name in file.parts}
    ours = find_own_comments(parse(related["comments"])) if "comments" in related else set()
    if not ours and b"PBJ Teks Komentar" not in related.get("styles", b""):
        return file
    pages = []
    for name in package.pages(file.body):
        root = parse(file.parts[name])
        for reference in [one for one in root.iter(w("commentReference")) if one.get(w("id")) in ours]:
            reference.getparent().remove(reference)
        if root.tag == w("hdr"):
            remove_watermarks(root)
        if len(root) or name == file.body:  # else a header that held the watermark alone
            pages.append(words_of(write(root)))
    return (
        file._replace(pages=(*pages, *read_notes(file.parts, file.body)))
        if ours or find_watermark(file.parts)
        else file
    )


def find_own_comments(comments: Element) -> set[str]:
    """Return the ids of the comments that came with a draft."""
    ours = {one.get(w("id")) for one in comments if one.get(w("author")) == "pbj-rules"}
    # Word can anonymise the authors on saving; the style then tells our comments apart.
    return ours or {one.get(w("id")) for one in comments if _has_our_style(one)}


def _has_our_style(comment: Element) -> bool:
    return any(one.get(w("val"), "").lower() == "pbjtekskomentar" for one in comment.iter(w("pStyle")))
