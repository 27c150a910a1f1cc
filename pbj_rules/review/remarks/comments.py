"""The comments that people added to a draft, with their replies and whether they were resolved."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence

from pbj_rules.documents.ooxml.markup import Element, parse, w
from pbj_rules.documents.ooxml.opened import OpenedPaper
from pbj_rules.documents.ooxml.package import Package
from pbj_rules.review.approval.clean_copy import find_own_comments
from pbj_rules.review.remarks.model import Remark, shorten
from pbj_rules.review.remarks.originals import Original
from pbj_rules.review.remarks.stories import Char, Place, Story, join_new, join_old, read_comment

__all__ = ["list_comments"]


def list_comments(file: OpenedPaper, stories: Sequence[Story], original: Original) -> Iterator[Remark]:
    """Yield each comment and reply. One whose words were deleted has no place."""
    related = {
        kind: file.parts[name] for kind, name in Package(file.parts).related(file.body).values() if name in file.parts
    }
    comments, threads = (parse(related.get(kind, b"<none/>")) for kind in ("comments", "commentsExtended"))
    by_paragraph = {key: one for one in comments for line in one.iter(w("p")) if (key := _get(line, "paraId"))}
    extended = {by_paragraph.get(_get(one, "paraId")): one for one in threads}
    ours, ranges = find_own_comments(comments), _find_ranges(stories)
    for comment in comments:
        key, text, author = _get(comment, "id"), read_comment(comment), " ".join(_get(comment, "author").split())
        if key in ours or " ".join(text.split()) in original.notes:
            text, author = _find_addition(text, original.notes), ""
            if not text:
                continue
        parent = by_paragraph.get(_get(extended.get(comment), "paraIdParent"))
        chars = ranges.get(_get(parent, "id")) or ranges.get(key, [])
        places = [one.place for one in chars if not one.text.isspace()] or [chars[0].place if chars else Place()]
        quoted = shorten(join_old(chars).strip() or join_new(chars))
        yield Remark(
            "komentar",
            author,
            " sampai ".join(dict.fromkeys((places[0].label, places[-1].label))),
            text or "(komentar tanpa teks)",
            quoted,
            tanggal=_get(comment, "date") if author else "",
            membalas="" if parent is None else shorten(f"{_get(parent, 'author')}: {read_comment(parent)}", 150),
            selesai=_get(extended.get(comment), "done") in ("1", "true"),
            sumber=original.find_sources(_include_replaced(chars, stories)),
            sidik=repr((author, text.split(), places[0].row, places[0].text)),
        )


def _get(element: Element | None, name: str) -> str:
    attributes = () if element is None else element.items()
    return next((value for key, value in attributes if key.endswith(f"}}{name}")), "")


def _find_addition(text: str, notes: Sequence[str]) -> str:
    """Return what somebody typed into one of our own comments."""
    text = " ".join(text.split())
    return min((text.replace(note, "").strip() for note in notes if note and note in text), key=len, default="")


def _find_ranges(stories: Sequence[Story]) -> dict[str, list[Char]]:
    """A comment made without a selection is on its whole paragraph."""
    ranges: dict[str, list[Char]] = defaultdict(list)
    paragraphs: dict[Place, list[Char]] = defaultdict(list)
    for one in (one for story in stories for one in story.chars):
        paragraphs[one.place].append(one)
        for key in one.comments:
            ranges[key].append(one)
    return {key: paragraphs[place] for story in stories for key, place in story.references.items()} | ranges


def _include_replaced(chars: list[Char], stories: Sequence[Story]) -> list[Char]:
    """Newly typed words have no source, so a comment on them is tied to what was deleted in their paragraph."""
    if not chars or not all(one.inserted for one in chars):
        return chars
    label = chars[0].place.label
    return [one for story in stories for one in story.chars if one.deleted and one.place.label == label]
