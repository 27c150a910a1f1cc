"""Whether a returned paper is the sealed one once its comments are dropped and its tracked changes rejected."""

from __future__ import annotations

from pbj_rules.documents.ooxml.markup import Element, parse
from pbj_rules.documents.ooxml.notes import read_notes
from pbj_rules.documents.ooxml.opened import OpenedPaper
from pbj_rules.documents.ooxml.package import Package, write
from pbj_rules.documents.ooxml.revisions import INSERTED, resolve_revisions
from pbj_rules.documents.ooxml.seal import short_code
from pbj_rules.documents.ooxml.shown_words import without_comments, words_of
from pbj_rules.review.approval.clean_copy import paper_under_review
from pbj_rules.review.remarks.stories import list_parts
from pbj_rules.review.verification.by_seal import digests_without

__all__ = ["drop_comments", "is_intact"]


def drop_comments(file: OpenedPaper) -> OpenedPaper:
    """Return a file whose words do not count its comments."""
    return file._replace(pages=tuple(page._replace(words=without_comments(page.words)) for page in file.pages))


def is_intact(file: OpenedPaper, code: str) -> bool:
    """Return whether nothing was edited without tracking since a paper was given its code."""
    parts = file.parts | {name: _reject(parse(file.parts[name])) for name in list_parts(file.parts, file.body)}
    pages = (*(words_of(parts[name]) for name in Package(parts).pages(file.body)), *read_notes(parts, file.body))
    paper = paper_under_review(file._replace(parts=parts, pages=pages))
    return any(code in map(short_code, digests_without(code, one)) for one in (drop_comments(paper), paper))


def _reject(root: Element) -> bytes:
    resolve_revisions(root, INSERTED)
    return write(root)
