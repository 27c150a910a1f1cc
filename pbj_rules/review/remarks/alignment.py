"""Aligns a returned text with its original: equal words learn their source, and the rest become untracked revisions."""

from __future__ import annotations

import re
from collections.abc import Hashable, Iterator, Sequence
from difflib import SequenceMatcher
from itertools import chain, groupby
from typing import Final, NamedTuple

from attrs import evolve

from pbj_rules.review.remarks.stories import Char, Place, Revision, Story, join_new, join_old

__all__ = ["WORD", "align_stories", "delete_struck", "measure_likeness", "narrow_revisions"]

WORD: Final = re.compile(r"\w+(?:[.,]+\d+)*|\S")
_TOKEN: Final = re.compile(rf"[^\S\n]*(?:{WORD.pattern})|\s")  # with the spaces before it
_PASSAGE_WORDS: Final = 8  # a shorter replacement reads best whole
_RETYPED: Final = 0.6  # with fewer words in common, a passage was rewritten
_MAX_PAIRS: Final = 4_000_000  # beyond it difflib may skip frequent items, to stay fast


class _Word(NamedTuple):
    key: tuple[str, int]  # with its column: a tick in another one means something else
    at: list[int]


def measure_likeness(one: Story, other: Story) -> float:
    """Return the share of words that two texts have in common."""
    return SequenceMatcher(None, join_old(one.chars).split(), join_old(other.chars).split()).quick_ratio()


def align_stories(stories: Sequence[Story], originals: Sequence[Story], editor: Revision | None) -> Iterator[Story]:
    """Yield the stories with their sources. With ``editor``, every difference becomes a revision of theirs."""
    unused = list(originals)
    for story in stories:
        same_kind = (one for one in originals if one.kind == story.kind)
        original = max(same_kind, key=lambda one: measure_likeness(one, story), default=Story(story.kind, []))
        unused = [one for one in unused if one is not original]
        yield evolve(story, chars=_align(story.chars, original.chars, editor))
    for lost in unused if editor else ():
        yield Story(lost.kind, _align([], lost.chars, editor))


def delete_struck(story: Story, editor: Revision) -> Story:
    """Return an aligned story with its struck-through words deleted: by who tracked that format, else by ``editor``."""
    chars: list[Char] = []
    for is_struck, group in groupby(story.chars, lambda one: one.is_struck and not one.deleted):
        span = list(group)
        if is_struck and join_new(span).strip():
            span = [one._replace(deleted=_name_striker(one) or editor) for one in span]
        chars += span
    return evolve(story, chars=chars)


def _name_striker(char: Char) -> Revision | None:
    return None if char.formatted is None or char.formatted.is_numbering else char.formatted


def narrow_revisions(chars: list[Char]) -> Iterator[Char]:
    """Where a passage was deleted and retyped almost alike, leave only the differing words revised."""
    for key, group in groupby(chars, _identify_revision):
        span = list(group)
        yield from _narrow(span) if key else span


def _identify_revision(char: Char) -> tuple[str, int, int] | None:
    mark = char.deleted or char.inserted
    return (mark.author, char.place.row, char.place.column) if mark and mark.is_tracked and not mark.is_move else None


def _narrow(span: list[Char]) -> list[Char]:
    old, new = [one for one in span if not one.inserted], [one for one in span if not one.deleted]
    before, after = _TOKEN.findall(join_old(span)), _TOKEN.findall(join_new(span))
    matcher = _compare(*([word.replace("\xa0", " ") for word in words] for words in (before, after)))
    if len(before) < _PASSAGE_WORDS or matcher.ratio() < _RETYPED:
        return span
    narrowed: list[Char] = []
    olds, news = iter(old), iter(new)
    has_values = any(one.value is not None for one in old)  # only these are worth a remark each
    for action, a, b, c, d in matcher.get_opcodes():
        gone, added = [next(olds) for _ in "".join(before[a:b])], [next(news) for _ in "".join(after[c:d])]
        same = len(gone) if action == "equal" else _count_shared_spaces(gone, added)
        if action == "equal" and not has_values and (a or c) and (b, d) != (len(before), len(after)):
            same = 0
        narrowed += [*(one._replace(deleted=None) for one in gone[:same]), *gone[same:], *added[same:]]
    return narrowed


def _align(chars: list[Char], original: list[Char], editor: Revision | None) -> list[Char]:
    merged: list[Char] = []
    old_end = new_end = 0
    for old, new in _match_words(original, chars):
        old_gap, new_gap = original[old_end : old.at[0]], chars[new_end : new.at[0]]
        rows_end = _skip_added_rows(old_gap, original[old.at[0]].place, new_gap, chars[new.at[0]].place)
        if rows_end:
            merged += [new_gap[0], *_merge_gap([], new_gap[1:rows_end], editor)]
            old_gap, new_gap = old_gap[1:], new_gap[rows_end:]
        merged += _merge_by_paragraph(old_gap, new_gap, editor)
        sources = {at: original[source] for at, source in zip(new.at, old.at, strict=True)}
        old_end, new_end = old.at[-1] + 1, new.at[-1] + 1
        for at in range(new.at[0], new_end):
            one = chars[at]
            if known := sources.get(at):  # what the template itself strikes through is nobody's edit
                one = one._replace(
                    value=known.value, rules=known.rules, is_struck=one.is_struck and not known.is_struck
                )
            merged.append(one)
    return merged + _merge_gap(original[old_end:], chars[new_end:], editor)


def _skip_added_rows(old: list[Char], old_following: Place, new: list[Char], new_following: Place) -> int:
    """Return how much of a gap precedes the row of the word after it, if only that row lost words.

    A renumbered label is then replaced in its own row, and not in a row that was added above it.
    """
    lost_rows = {char.place.table_row for char in old if char.text.strip()}
    if not old_following.row or lost_rows != {old_following.table_row} or old[0].text != "\n":
        return 0
    rows = [char.place.table_row for char in new]
    start = rows.index(new_following.table_row) if new_following.table_row in rows else 0
    return start if join_old(new[:start]).strip() else 0


def _merge_by_paragraph(old: list[Char], new: list[Char], editor: Revision | None) -> list[Char]:
    """Merge the end of the paragraph above, and the beginning of the one below, apart from what lies between."""
    old_ends = [at for at, char in enumerate(old) if char.text == "\n"]
    new_ends = [at for at, char in enumerate(new) if char.text == "\n" and not char.inserted]
    if not old_ends or not new_ends:
        return _merge_gap(old, new, editor)
    above = _merge_gap(old[: old_ends[0]], new[: new_ends[0]], editor)
    between = _merge_gap(old[old_ends[0] : old_ends[-1] + 1], new[new_ends[0] : new_ends[-1] + 1], editor)
    below = _merge_gap(old[old_ends[-1] + 1 :], new[new_ends[-1] + 1 :], editor)
    return [*above, *between, *below]


def _merge_gap(old: list[Char], new: list[Char], editor: Revision | None) -> list[Char]:
    """Merge what stands between two matched words. Spacing alone is no edit, unless it splits or joins paragraphs."""
    before, after = join_old(old), join_old(new)
    is_regrouped = bool(before and after) and ("\n" in before) != ("\n" in after)
    if editor is None or not (before.strip() or after.strip() or is_regrouped):
        return new
    end = _count_shared_spaces(old[::-1], new[::-1])
    old, new, tail = old[: len(old) - end], new[: len(new) - end], new[len(new) - end :]
    start = _count_shared_spaces(old, new)
    deleted = [char._replace(deleted=editor) for char in old[start:]]
    inserted = [char._replace(inserted=char.inserted or editor) for char in new[start:]]
    return [*new[:start], *deleted, *inserted, *tail]


def _count_shared_spaces(old: list[Char], new: list[Char]) -> int:
    pairs = enumerate(zip(old, new, strict=False))
    return next((at for at, (a, b) in pairs if a.text != b.text or not a.text.isspace()), min(len(old), len(new)))


def _match_words(original: list[Char], chars: list[Char]) -> Iterator[tuple[_Word, _Word]]:
    """Match whole paragraphs first, so that a word is never taken for the same word elsewhere."""
    columns = any(one.place.column for one in original)
    old, new = _split_lines(original, columns=columns), _split_lines(chars, columns=columns)
    if columns:
        old, new = _drop_lone_rows(old, original, new, chars)
    old_keys, new_keys = ([tuple(word.key for word in line) for line in lines] for lines in (old, new))
    for _, a, b, c, d in _compare(old_keys, new_keys).get_opcodes():
        left, right = old[a:b], new[c:d]
        if len(left) == len(right):
            for before, after in zip(left, right, strict=True):
                yield from _pair_words(before, after)
        else:
            yield from _pair_across_paragraphs(left, right)


def _pair_across_paragraphs(old: list[list[_Word]], new: list[list[_Word]]) -> Iterator[tuple[_Word, _Word]]:
    """Match words between paragraphs of which one is mostly in the other. Others share only "dan" or a full stop."""
    old_line = {word.at[0]: number for number, line in enumerate(old) for word in line}
    new_line = {word.at[0]: number for number, line in enumerate(new) for word in line}
    pairs = _pair_words(list(chain.from_iterable(old)), list(chain.from_iterable(new)))
    for (source, target), group in groupby(pairs, lambda pair: (old_line[pair[0].at[0]], new_line[pair[1].at[0]])):
        shared = list(group)
        if len(shared) >= _RETYPED * min(len(old[source]), len(new[target])):
            yield from shared


def _pair_words(old: list[_Word], new: list[_Word]) -> list[tuple[_Word, _Word]]:
    matcher = _compare([word.key for word in old], [word.key for word in new])
    pairs: list[tuple[_Word, _Word]] = []
    for old_start, new_start, size in matcher.get_matching_blocks():
        pairs += zip(old[old_start : old_start + size], new[new_start : new_start + size], strict=True)
    return pairs


def _drop_lone_rows(
    old: list[list[_Word]], original: list[Char], new: list[list[_Word]], chars: list[Char]
) -> tuple[list[list[_Word]], list[list[_Word]]]:
    """Leave out the rows that only one side has, whose labels and colons would be taken for their neighbours'."""
    old_rows, new_rows = _group_rows(old, original), _group_rows(new, chars)
    old_kept: list[list[_Word]] = []
    new_kept: list[list[_Word]] = []
    matcher = _compare([_identify_row(row) for row in old_rows], [_identify_row(row) for row in new_rows])
    for action, a, b, c, d in matcher.get_opcodes():
        if action in ("equal", "replace"):
            old_kept += chain.from_iterable(old_rows[a:b])
            new_kept += chain.from_iterable(new_rows[c:d])
        else:  # a paragraph outside tables may have been split from its neighbour, or joined to it
            old_kept += (row[0] for row in old_rows[a:b] if len(row) == 1)
            new_kept += (row[0] for row in new_rows[c:d] if len(row) == 1)
    return old_kept, new_kept


def _group_rows(lines: list[list[_Word]], chars: list[Char]) -> list[list[list[_Word]]]:
    """Return the paragraphs of each row that has several cells with words. Any other paragraph stands alone."""
    rows = []
    for row, group in groupby(lines, lambda line: chars[line[0].at[0]].place.table_row):
        row_lines = list(group)
        columns = {line[0].key[1] for line in row_lines}
        if row and len(columns) > 1:
            rows.append(row_lines)
        else:
            rows += ([line] for line in row_lines)
    return rows


def _identify_row(lines: list[list[_Word]]) -> tuple[tuple[str, int], ...]:
    """A row goes by its longest paragraph, since its label may have been renumbered."""
    return tuple(word.key for word in max(lines, key=len))


def _compare(old: Sequence[Hashable], new: Sequence[Hashable]) -> SequenceMatcher[Hashable]:
    return SequenceMatcher(None, old, new, autojunk=len(old) * len(new) > _MAX_PAIRS)


def _split_lines(chars: list[Char], *, columns: bool) -> list[list[_Word]]:
    kept, text = [at for at, one in enumerate(chars) if not one.inserted], join_old(chars)
    lines = []
    for line in re.finditer(r"\S[^\n]*", text):
        column = chars[kept[line.start()]].place.column if columns else 0
        lines.append([_Word((one[0], column), kept[slice(*one.span())]) for one in WORD.finditer(text, *line.span())])
    return lines
