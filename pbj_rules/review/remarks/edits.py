"""Groups revised characters into remarks: one for each value, phrase, row or move that was edited."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import groupby, pairwise
from typing import Final

from attrs import evolve

from pbj_rules.review.remarks.alignment import WORD, narrow_revisions
from pbj_rules.review.remarks.clauses import find_clause, propose_clause
from pbj_rules.review.remarks.lines import Line, list_additions, split_lines
from pbj_rules.review.remarks.model import Remark, Source, shorten
from pbj_rules.review.remarks.originals import Original
from pbj_rules.review.remarks.proposals import PrintedValue, propose_value
from pbj_rules.review.remarks.stories import Char, Revision, Story, join_new, join_old
from pbj_rules.review.remarks.wording import propose_rewording

__all__ = ["Bind", "list_edits"]

Bind = Callable[[PrintedValue], PrintedValue]
_MOVED_WORDS: Final = 3  # fewer are deleted here and inserted there by chance
_CONTEXT_WORDS: Final = 10
_PARAGRAPH_GAP: Final = re.compile(r"\S([^\S\n]*+\n\s*+)(?=\S)")


def list_edits(story: Story, original: Original, bind: Bind) -> Iterator[Remark]:
    """Yield the edits of an aligned story. ``bind`` finds the field of an edited value."""
    chars, restored = list(narrow_revisions(story.chars)), []
    edits: list[tuple[Remark, list[Char]]] = []
    clauses = {}
    lines = split_lines(chars)
    for start, end in _find_spans(chars, lines):
        span = chars[start:end]
        if join_old(span) != join_new(span) or len({one.place.column for one in span}) > 1:
            remark = _describe_edit(span, chars[max(start - 2, 0) : end + 2], original, bind)
            edited = slice(start, end)
            additions = list_additions(lines, chars, start, end)
            clauses[len(edits)] = "" if story.kind else find_clause(original, lines, additions, chars, edited)
            edits.append((propose_rewording(remark, original, story.kind, lines, additions, chars, edited), span))
        elif not any(map(_is_withdrawn, span)) and any(one.deleted and one.text.strip() for one in span):
            restored.append(_describe_cancelled(span, "dihapus, lalu diketik lagi", original))
    for at, remark in _join_moves(edits).items():
        yield propose_clause(remark, original, clauses[at])
    yield from restored
    for span in _find_withdrawn(story.chars):
        yield _describe_cancelled(span, "ditambahkan, lalu dihapus lagi", original)
    formats: dict[tuple[str, bool], list[Char]] = {}
    for one in chars:
        if one.formatted and not one.inserted and not one.deleted:
            formats.setdefault((one.formatted.author, one.formatted.is_numbering), []).append(one)
    for (author, is_numbering), span in formats.items():
        quoted = shorten(" ".join(join_old(line) for _, line in groupby(span, lambda one: one.place)))
        text = f"{'Penomoran' if is_numbering else 'Format'} diubah; kata-katanya tetap."
        remark = Remark("format", author, span[0].place.label, text, quoted)
        yield evolve(remark, sumber=_name_template(original), sidik=repr((author, quoted)))


def _is_withdrawn(char: Char) -> bool:
    return bool(char.inserted and char.deleted)


def _find_withdrawn(chars: list[Char]) -> Iterator[list[Char]]:
    """Typing against a struck word makes alignment take both for one new word; its struck part was never added."""
    for _, revised in groupby(chars, lambda one: bool(one.inserted or one.deleted)):
        passage = list(revised)
        replaced = join_old(passage)
        for is_withdrawn, group in groupby(passage, _is_withdrawn):
            span = list(group)
            if is_withdrawn and (text := "".join(one.text for one in span).strip()):
                is_tracked = any(one.inserted and one.inserted.is_tracked for one in span)
                if is_tracked or text not in replaced:
                    yield span


def _describe_cancelled(span: list[Char], course: str, original: Original) -> Remark:
    """Changes that cancel out leave the text alone, but somebody wanted it otherwise."""
    revisions, place = _list_revisions(span), span[0].place
    words = shorten(_flatten(join_old(span) or "".join(one.text for one in span)))
    authors = sorted({one.author for one in revisions if one.author})
    return Remark(
        "terlacak" if any(one.is_tracked for one in revisions) else "tak-terlacak",
        ", ".join(authors),
        place.label,
        f"“{words}” {course}.",
        shorten(place.text),
        tanggal=max(one.date for one in revisions),
        sumber=original.find_sources(span) or _name_template(original),
        sidik=repr((course, words, place.row, place.column, place.text)),
    )


def _list_revisions(chars: Iterable[Char]) -> list[Revision]:
    return list(dict.fromkeys(mark for one in chars for mark in (one.deleted, one.inserted) if mark))


def _name_editors(chars: Iterable[Char]) -> set[tuple[str, bool]]:
    return {(one.author, one.is_tracked) for one in _list_revisions(chars)}


def _find_values(chars: Sequence[Char]) -> dict[int, tuple[int, int]]:
    spans: dict[int, tuple[int, int]] = {}
    for at, one in enumerate(chars):
        if one.value is not None:
            spans[one.value] = (spans.get(one.value, (at,))[0], at + 1)
    return spans


def _find_spans(chars: list[Char], lines: Sequence[Line]) -> list[tuple[int, int]]:
    """Widen each revision to whole words and values, and join those that make one edit."""
    if not _list_revisions(chars):
        return []
    text, values = "".join(one.text for one in chars), _find_values(chars).values()
    glued = {at for a, b in (*values, *(one.span() for one in WORD.finditer(text))) for at in range(a + 1, b)}
    # Words typed directly before or after a value belong to it.
    glued |= {a for a, _ in values if a and chars[a - 1].inserted and text[a - 1] != "\n"}
    glued |= {b for _, b in values if b < len(chars) and chars[b].inserted and text[b] != "\n"}
    glued |= {at for line in lines if line.is_new for at in range(line.start + 1, line.end)}  # whoever typed in it
    glued |= _list_beside_splits(chars, text)
    cuts = [at for at in range(len(chars) + 1) if at not in glued]
    spans: list[tuple[int, int]] = []
    previous: list[Char] = []
    for start, end in pairwise(cuts):
        if _list_revisions(piece := chars[start:end]):
            is_joined = bool(spans) and _continues(previous, text[spans[-1][1] : start], piece)
            spans.append((spans.pop()[0] if is_joined else start, end))
            previous = piece
    return spans


def _list_beside_splits(chars: list[Char], text: str) -> set[int]:
    """Return the positions that tie a new end of a paragraph to the old words on both its sides."""
    positions: set[int] = set()
    for gap in _PARAGRAPH_GAP.finditer(text):
        spaces, edges = chars[slice(*gap.span(1))], (chars[gap.start(1) - 1], chars[gap.end(1)])
        is_split = "\n" in join_new(spaces) and "\n" not in join_old(spaces)
        if is_split and not _list_revisions(edges):
            positions.update(range(gap.start(1), gap.end(1) + 1))
    return positions


def _continues(before: list[Char], gap: str, after: list[Char]) -> bool:
    if gap.strip(" ") or _name_editors(before).isdisjoint(_name_editors(after)):
        return False
    return not gap or all(one.value is None for one in (*before, *after))


def _describe_edit(span: list[Char], around: list[Char], original: Original, bind: Bind) -> Remark:
    revisions = _list_revisions(span)
    tracked = [one for one in revisions if one.is_tracked]
    place = next((one for one in span if not one.text.isspace()), span[0]).place
    old, new = _flatten(join_old(span)), _flatten(join_new(span))
    revised = [one for one in span if (one.inserted or one.deleted) and not one.text.isspace()]
    sources = original.find_sources(span) or original.find_sources([one for one in around if one.place is place])
    remark = Remark(
        "terlacak" if tracked else "tak-terlacak",
        ", ".join(dict.fromkeys(one.author for one in tracked or revisions if one.author)),
        place.label,
        kutipan=_quote_context(place.text, old),
        dahulu=old,
        kini=new,
        tanggal=max(one.date for one in revisions),
        sumber=sources or (() if old else _name_template(original)),
        sidik=repr((sorted({one.author for one in tracked}), join_old(revised), join_new(revised))),
    )
    remark = evolve(remark, sidik=f"{remark.sidik}{place.row, place.column, place.text}")
    if old == new:
        return evolve(remark, teks="Hanya spasi, batas alinea, atau kolomnya yang berubah.")
    for number, (start, end) in _find_values(span).items():
        value, text = original.values[number], join_new(span).strip()
        before, after = join_old(span[:start]).strip(), join_old(span[end:]).strip()
        is_whole = join_old(span[start:end]).split() == value.text.split()
        in_one_cell = len({(one.place.row, one.place.column) for one in revised if one.inserted}) < 2
        if is_whole and in_one_cell and text.startswith(before) and text[len(before) :].endswith(after):
            return propose_value(remark, bind(value), text.removeprefix(before).removesuffix(after).strip())
    return remark


def _quote_context(paragraph: str, old: str) -> str:
    if not old or paragraph.count(old) != 1:
        return shorten(paragraph)
    before, after = (part.split(" ") for part in paragraph.split(old))
    before[:-_CONTEXT_WORDS] = ["…"] if before[:-_CONTEXT_WORDS] else []
    after[_CONTEXT_WORDS:] = ["…"] if after[_CONTEXT_WORDS:] else []
    return shorten(" ".join(before) + old + " ".join(after))


def _name_template(original: Original) -> tuple[Source, ...]:
    return (Source("templat", original.template, original.template),) if original.template else ()


def _flatten(text: str) -> str:
    return " ¶ ".join(" ".join(line.split()) for line in text.split("\n") if line.strip())


def _join_moves(edits: list[tuple[Remark, list[Char]]]) -> dict[int, Remark]:
    remarks = {at: remark for at, (remark, _) in enumerate(edits)}
    inserted = {(one.penulis, one.kini): at for at, one in remarks.items() if one.kini and not one.dahulu}
    for at, (remark, span) in enumerate(edits):
        is_move = len(remark.dahulu.split()) >= _MOVED_WORDS or any(one.is_move for one in _list_revisions(span))
        if is_move and not remark.kini and (to := inserted.pop((remark.penulis, remark.dahulu), None)) is not None:
            halves = (remark.ubah_kata, remarks[to].ubah_kata)
            changes = halves[0] + halves[1] if all(halves) else ()
            text = f"Dipindahkan ke {remarks.pop(to).letak}."
            remarks[at] = evolve(
                remark, teks=text, kutipan=shorten(remark.dahulu), dahulu="", keterangan="", ubah_kata=changes
            )
    return remarks
