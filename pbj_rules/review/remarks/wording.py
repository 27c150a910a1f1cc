"""A reviewer's changes of wording: which can be accepted, and which have reached the paper."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import Final

from attrs import evolve

from pbj_rules.documents.templates.body_words import VALUE_SIGN, squeeze
from pbj_rules.documents.templates.printed_lines import has_passage
from pbj_rules.documents.templates.rewording import NotChangeableError, ValueEditError
from pbj_rules.review.remarks.additions import describe_additions
from pbj_rules.review.remarks.lines import Addition, Line
from pbj_rules.review.remarks.model import Remark
from pbj_rules.review.remarks.originals import Original
from pbj_rules.review.remarks.stories import Char, find_added_words, join_new, join_old

_FEWEST_WORDS: Final = 4  # fewer may stand anywhere by chance
_JOINED: Final = "dua paragraf tidak dapat digabung; ubah kata-katanya di setiap paragraf"
_OUTSIDE_BODY: Final = "kepala dan kaki halaman diubah pada isiannya atau di halaman Templat"


def propose_rewording(
    remark: Remark,
    original: Original,
    part: str,
    lines: Sequence[Line],
    additions: Sequence[Addition],
    chars: list[Char],
    span: slice,
) -> Remark:
    """Return an edit with the changes that make it in this one paper, or with the reason why there are none."""
    if original.wording is None or remark.dahulu == remark.kini:
        return remark
    remark = evolve(remark, kerangka=_spell_deleted(lines, chars, span))
    try:
        if part:
            raise NotChangeableError(_OUTSIDE_BODY)
        edits = _list_word_edits(lines, additions, chars, span)
        reworded = [original.wording.describe_edit(*edit) for edit in edits]
        changes = (*describe_additions(original.wording, lines, additions), *reworded)
    except NotChangeableError as error:
        reason = f"Tidak dapat langsung diterima: {error}."
        if _keeps_values(chars[span]) and not isinstance(error, ValueEditError):
            return evolve(remark, di_samping_nilai=bool(remark.usulan), keterangan=reason)
        return remark if remark.usulan or remark.keterangan else evolve(remark, keterangan=reason)
    if remark.usulan:
        return evolve(remark, ubah_kata=changes, di_samping_nilai=True)
    return evolve(remark, ubah_kata=changes, keterangan="")  # why it is no new value does not matter now


def _spell_deleted(lines: Sequence[Line], chars: list[Char], span: slice) -> str:
    """Return the longest paragraph that an edit deletes, without its values, which may change while it stays."""
    spelt = []
    for line in lines:
        if line.is_gone and span.start <= line.start < span.stop:
            runs = groupby(chars[line.start : line.end], lambda char: char.value is not None)
            spelt.append("".join(VALUE_SIGN if is_value else join_old(run) for is_value, run in runs))
    longest = max(spelt, key=len, default="")
    return longest if any(map(str.isalpha, longest)) else ""


def _keeps_values(span: list[Char]) -> bool:
    """Return whether an edit only adds words before or after the values in it."""
    within = [at for at, char in enumerate(span) if char.value is not None and not char.inserted]
    return bool(within) and not any(char.inserted or char.deleted for char in span[within[0] : within[-1] + 1])


def _list_word_edits(
    lines: Sequence[Line], additions: Sequence[Addition], chars: list[Char], span: slice
) -> Iterator[tuple[str, str, str, str, int]]:
    """Yield the arguments of `Wording.describe_edit` for what an edit changes besides its additions, cell by cell."""
    added = {line for addition in additions for line in addition.lines}
    touched = [line for line in lines if line.start < span.stop and line.end >= span.start]
    for (is_added, _), group in groupby(touched, lambda line: (line in added, line.place.cell)):
        in_cell = list(group)
        start, end = max(in_cell[0].start, span.start), min(in_cell[-1].end + 1, span.stop)
        old, new = join_old(chars[start:end]), join_new(chars[start:end])
        is_changed = old.split() != new.split() or "\n" in new.strip()
        if is_changed and not is_added:
            yield from _split_edit(join_old(chars[:start]), old, join_old(chars[end:]), new)


def _split_edit(before: str, old: str, after: str, new: str) -> Iterator[tuple[str, str, str, str, int]]:
    """Yield the arguments of `Wording.describe_edit` for each paragraph that an edit touches."""
    *above, lead = before.split("\n")
    old_lines = old.split("\n")
    has_words_around = bool(lead.strip() and after.partition("\n")[0].strip())
    if has_words_around and len(old_lines) > 1 and "\n" not in new:
        raise NotChangeableError(_JOINED)
    new_lines = [line for line in new.split("\n") if line.strip()]
    if len(new_lines) != sum(bool(line.strip()) for line in old_lines):  # else each replaces its own
        new_lines = [new]
    for number, line in enumerate(old_lines, 1):
        tail = after.partition("\n")[0] if number == len(old_lines) else ""
        paragraph = lead + line + tail
        is_replaced = bool(new_lines) and bool(line.strip() or new_lines == [new])
        text = new_lines.pop(0) if is_replaced else ""
        if line.split() != text.split() or "\n" in text.strip():
            yield lead, line, tail, text, sum(other.split() == paragraph.split() for other in above)
        above.append(paragraph)
        lead = ""


def is_reworded(remark: Remark, original: Original) -> bool:
    """Return whether a paper prints an edit's changes to its template's words."""
    return original.wording is not None and all(map(original.wording.reads_as, remark.ubah_kata))


def is_made(remark: Remark, original: Original) -> bool:
    """Return whether an accepted edit was made in a paper, though a later one may have changed its words again."""
    return original.wording is not None and all(map(original.wording.has_made, remark.ubah_kata))


def is_applied(remark: Remark, original: Original) -> bool:
    """Return whether a paper now reads as an edit wanted it."""
    lines = [line for story in original.stories for line in join_old(story.chars).split("\n")]
    is_split = "¶" in remark.kini and _fold(remark.dahulu) == _fold(remark.kini)
    if is_split and not remark.ubah_kata:
        return not has_passage(lines, remark.dahulu)
    printed = [value for value in original.values if remark.usulan and value.source.tempat == remark.sumber[0].tempat]
    if any(value.typed.split() == remark.usulan.split() for value in printed):
        return True
    if printed:
        return False
    text = _fold("".join(join_old(story.chars) for story in original.stories))
    if remark.adds_clause and _has_clause(remark, original, text):
        return True
    if remark.ubah_kata and original.wording and (remark.adds_clause or not remark.usulan):
        return is_reworded(remark, original)
    if remark.kerangka and not remark.kini and has_passage(lines, remark.kerangka):
        return False
    if insertion := find_added_words(remark.dahulu, remark.kini).strip(" ¶"):
        is_unchanged = len(insertion.split()) < _FEWEST_WORDS and _is_quoted(remark.kutipan, text)
        return _fold(insertion) in text and not is_unchanged
    if len(remark.dahulu.split()) >= _FEWEST_WORDS and _fold(remark.dahulu) in text:
        return _fold(remark.dahulu) in _fold(remark.kini) and _fold(remark.kini) in text
    return _fold(remark.kini) in text and not _is_quoted(remark.kutipan, text)


def _has_clause(remark: Remark, original: Original, text: str) -> bool:
    """Return whether an additional term has the words of an edit, even if staff typed it."""
    table = remark.sumber[0].tempat.rpartition(".")[2]
    terms = [_fold(value.text) for value in original.values if table in value.source.tempat]
    if not original.values:  # a docxtpl template may leave its values unmarked
        terms = [text]
    return any(_fold(remark.usulan) in term for term in terms)


def _is_quoted(quotation: str, text: str) -> bool:
    return bool(quotation) and all(_fold(part) in text for part in quotation.split("…"))


def _fold(text: str) -> str:
    return squeeze(text.replace("¶", "")).casefold()  # a decree prints values in capitals
