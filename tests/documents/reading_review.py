"""Reads a review draft the way a lawyer does: which comment stands on which words."""

from __future__ import annotations

import io
from collections import Counter
from collections.abc import Mapping, Sequence
from functools import lru_cache
from typing import Any

import docx
from attrs import frozen
from lxml import etree

from pbj_rules import Case, Engine, Result
from pbj_rules.documents.ooxml.markup import R
from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.documents.ooxml.package import Package
from pbj_rules.documents.ooxml.packing import BODY
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.review.approval.clean_copy import paper_under_review
from pbj_rules.review.approval.reviewing import Review
from pbj_rules.review.verification.by_case import CaseReference
from tests.documents.reading_word import MARK_HEADER, W, body_of, parts_of, text_of
from tests.support.internals import open_with_profile

_PRINTED = [f"{W}{name}" for name in ("t", "br", "tab", "drawing", "fldChar", "instrText")]


@frozen
class Comment:
    """A comment with the words it stands on. ``inside``: the values and words that stand between its marks."""

    number: int
    words: str
    lines: tuple[str, ...]

    @property
    def text(self) -> str:
        return "\n".join(self.lines)


@lru_cache(maxsize=256)
def comments_of(content: bytes) -> list[Comment]:
    """The comments in the order in which they begin; fails where a mark is missing, doubled or misplaced."""
    texts = {
        one.comment_id: tuple(paragraph.text for paragraph in one.paragraphs)
        for one in docx.Document(io.BytesIO(content)).comments
    }
    words: dict[int, list[str]] = {}
    closed: Counter[int] = Counter()
    referenced: Counter[int] = Counter()
    for node in body_of(content).iter():
        number = int(node.get(f"{W}id", -1)) if node.tag.startswith(f"{W}comment") else -1
        if node.tag == f"{W}commentRangeStart":
            assert number not in words, "a comment begins twice"
            words[number] = []
        elif node.tag == f"{W}commentRangeEnd":
            assert number in words, "a comment ends before it begins"
            closed[number] += 1
        elif node.tag == f"{W}commentReference":
            assert closed[number] == 1, "a comment is referenced before its words end"
            referenced[number] += 1
        elif node.tag in (f"{W}t", f"{W}p", f"{W}br", f"{W}tab"):
            for open_one in words.keys() - closed.keys():
                words[open_one].append(node.text or "" if node.tag == f"{W}t" else " ")
    assert set(words) == set(closed) == set(referenced) == set(texts)
    assert set(closed.values()) | set(referenced.values()) <= {1}
    return [Comment(number, " ".join("".join(found).split()), texts[number]) for number, found in words.items()]


def covers(comments: list[Comment], words: str) -> list[Comment]:
    """The comments that stand on just these words."""
    return [one for one in comments if one.words == " ".join(words.split())]


# How the comment on the title begins, which says why there is such a paper.
ABOUT_THE_PAPER = ("Naskah ini dihasilkan", "Naskah pelengkap")


def commented_paragraphs(content: bytes) -> set[int]:
    """The numbers of the paragraphs in which words stand under a comment other than the one on the title."""
    titles = {one.number for one in comments_of(content) if one.text.startswith(ABOUT_THE_PAPER)}
    opened: set[int] = set()
    found: set[int] = set()
    number = -1
    for node in body_of(content).iter():
        if node.tag == f"{W}p":
            number += 1
        elif node.tag == f"{W}commentRangeStart":
            opened.add(int(node.get(f"{W}id")))
        elif node.tag == f"{W}commentRangeEnd":
            opened.remove(int(node.get(f"{W}id")))
        elif node.tag == f"{W}t" and node.text and opened - titles:
            found.add(number)
    return found


def paragraphs_of(content: bytes) -> list[str]:
    """The text of each paragraph of the body."""
    return [text_of(paragraph) for paragraph in body_of(content).iter(f"{W}p")]


def printed(content: bytes) -> tuple[Any, list[tuple[str, bytes]]]:
    """What a paper prints, of a draft what its paper does: the words of all pages, and each sign of the body with its
    look, into however many runs comments have cut it."""
    signs: list[tuple[str, bytes]] = []
    body = body_of(content)
    related = Package(parts_of(content)).related(BODY).items()
    drafts = [relation for relation, (_, part) in related if part == MARK_HEADER]
    for header in [one for one in body.iter(f"{W}headerReference") if one.get(f"{{{R}}}id") in drafts]:
        header.getparent().remove(header)  # the watermark's
    for node in body.iter(f"{W}p", *_PRINTED):
        holder = node if node.tag == f"{W}p" else node.getparent()
        look = holder.find(f"{holder.tag}Pr")
        said = node.text or "" if node.tag == f"{W}t" else [node.tag]
        style = b"" if look is None else etree.tostring(look, method="c14n", exclusive=True)
        signs += [(sign, style) for sign in said]
    pages = paper_under_review(open_paper(content)).pages
    return [page for page in pages if page.words], signs  # a header with the watermark alone has none


def make_reference(engine: Engine, office: Profile, mapping: Mapping[str, Any]) -> CaseReference:
    """A new reference of a case, under these rules and this profile."""
    return open_with_profile(office, engine).prepare(mapping).reference


# An entry holds its engine and profile, so that their ids in the key are not reused.
_REFERENCES: dict[str, tuple[Engine, Profile, CaseReference]] = {}


def shared_reference(engine: Engine, office: Profile, mapping: Mapping[str, Any]) -> CaseReference:
    """The reference of a case, made once for all tests that ask for the same."""
    key = repr((id(engine), id(office), mapping))
    if key not in _REFERENCES:
        _REFERENCES[key] = engine, office, make_reference(engine, office, mapping)
    return _REFERENCES[key][2]


def reviewed(engine: Engine, office: Profile, mapping: Mapping[str, Any]) -> tuple[Case, Result, tuple[Review, ...]]:
    """A case given as a mapping, its result without the checks, and its shared reviews."""
    case = engine.read(mapping)
    return case, engine.evaluate(case), shared_reference(engine, office, mapping).reviews


def review_of(reviews: Sequence[Review], paper: str) -> Review:
    """The review of the paper of this kind."""
    return next(review for review in reviews if review.paper.id == paper)
