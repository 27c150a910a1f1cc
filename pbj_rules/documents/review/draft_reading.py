"""Reads a review draft again as the paper that it is a draft of: without its comments and its watermark."""

from __future__ import annotations

from typing import Final

from pbj_rules.documents.review.parts import COMMENTS
from pbj_rules.ooxml.markup import parse, w
from pbj_rules.ooxml.opened import OpenedPaper
from pbj_rules.ooxml.package import Package, write
from pbj_rules.ooxml.shown_words import words_of

__all__ = ["paper_under_review"]

_WATERMARK: Final = ".//{urn:schemas-microsoft-com:vml}textpath[@string='DRAF']"
# A line of this height was put there for the watermark alone.
_OWN_LINE: Final = f"{w('pPr')}/{w('spacing')}[@{w('line')}='20']"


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
        for shape in root.findall(_WATERMARK):
            run = next(shape.iterancestors(w("r")))
            line = run.getparent()
            line.remove(run)
            if line.find(_OWN_LINE) is not None:
                line.getparent().remove(line)
        if len(root):  # else a header that held the watermark alone
            pages.append(words_of(write(root)))
    return file._replace(pages=tuple(pages))
