"""Offers an inserted paragraph or sentence as an additional term, where its place in the paper allows that."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from attrs import evolve

from pbj_rules.documents.templates.body_words import squeeze
from pbj_rules.documents.templates.labels import DICTUM, drop_label, read_label
from pbj_rules.review.remarks.additions import is_article
from pbj_rules.review.remarks.lines import Addition, Line
from pbj_rules.review.remarks.model import Remark
from pbj_rules.review.remarks.originals import Original
from pbj_rules.review.remarks.stories import Char, find_added_words, join_new, join_old

__all__ = ["find_clause", "propose_clause"]

_FEWEST_WORDS: Final = 4  # fewer mend a sentence
_ITEM_ENDS: Final = (":", ";", "; dan", "; atau", "; dan/atau", "; serta")
_OFFER: Final = "Bila diterima, kalimat ini menjadi satu ketentuan tambahan paket ini, di akhir ketentuan yang lain."


def find_clause(
    original: Original, lines: Sequence[Line], additions: Sequence[Addition], chars: list[Char], span: slice
) -> str:
    """Return the additional term that an edit can become; an empty text if it must stay where it was typed."""
    inserted = [at for at in range(span.start, span.stop) if chars[at].inserted and chars[at].text.strip()]
    if original.clauses is None or not inserted:
        return ""
    above = [line for line in lines if line.old and line.start < inserted[0]]
    if not _is_operative(lines, above, original.openings, original.closings):
        return ""
    if not additions:
        return _find_sentence(chars, span)
    first, *others = additions
    if others:
        return ""
    if first.is_row:
        return _read_dictum(first)
    is_only_added = all(first.lines[0].start <= at < first.lines[-1].end for at in inserted)
    is_only_added = is_only_added and not any(char.deleted and char.text.strip() for char in chars[span])
    if not is_only_added or _continues_sentence(above, first.lines[0]):
        return ""
    if any(is_article(line.new) for line in first.lines):
        return ""
    return _join_clause([" ".join(line.new.split()) for line in first.lines])


def propose_clause(remark: Remark, original: Original, clause: str) -> Remark:
    """Return a remark with an additional term as what it proposes, unless it proposes a value."""
    if original.clauses is None or remark.usulan or not clause:
        return remark
    note = _OFFER if remark.ubah_kata else f"{remark.keterangan} {_OFFER}".strip()
    sources = (original.clauses, *remark.sumber)
    return evolve(remark, usulan=clause, formulir=original.name, sumber=sources, keterangan=note)


def _is_operative(
    lines: Sequence[Line], above: Sequence[Line], openings: Sequence[str], closings: Sequence[str]
) -> bool:
    """Return whether the last heading or closing ``above`` a place began terms. A recital or a copy is no term."""
    opening_texts = set(map(_fold, openings))
    closing_starts = tuple(map(squeeze, closings))
    for line in reversed(above):
        if _fold(line.old) in opening_texts:
            return True
        if squeeze(line.old).startswith(closing_starts):
            return False
    return not any(_fold(line.old) in opening_texts for line in lines)


def _continues_sentence(above: Sequence[Line], added: Line) -> bool:
    """Return whether a new paragraph is an item of a list that completes one sentence, such as its grounds."""
    if not above:
        return False
    if above[-1].old.endswith(_ITEM_ENDS) and any(map(str.isalpha, above[-1].old)):
        return True
    is_after_last_item = len(above) > 1 and above[-2].old.endswith(_ITEM_ENDS[1:])
    return is_after_last_item and above[-1].place.look == added.place.look


def _read_dictum(row: Addition) -> str:
    """Return the words of a row that is a dictum, without its label and colon."""
    texts = [" ".join(line.new.split()) for line in row.lines if line.new.strip(": ")]
    label = read_label(texts[0]) if texts else None
    if label is None or label.kind != DICTUM:
        return ""
    return _join_clause(texts)


def _join_clause(paragraphs: Sequence[str]) -> str:
    """Return paragraphs as one additional term, without a typed label, as the paper numbers its terms itself."""
    first, *others = paragraphs
    return "\n".join([drop_label(first), *others]).strip()


def _find_sentence(chars: list[Char], span: slice) -> str:
    """Return the whole sentence that an edit adds within a paragraph; an empty text for any other edit."""
    old, new = (" ".join(text.split()) for text in (join_old(chars[span]), join_new(chars[span])))
    sentence = find_added_words(old, new).strip()
    if not sentence or not _is_between_sentences(chars, span.start, span.stop):
        return ""
    if len(sentence.split()) < _FEWEST_WORDS or sentence.endswith("?"):
        return ""
    return sentence if sentence.endswith((".", ";")) or sentence[0].isupper() else ""


def _is_between_sentences(chars: list[Char], start: int, end: int) -> bool:
    """Return whether the words that an edit inserts interrupt no sentence, and lead into no value."""
    inserted = [at for at in range(start, end) if chars[at].inserted]
    first, last = inserted[0], inserted[-1] + 1
    before, new = join_old(chars[:first]).rstrip(" "), join_new(chars[first:last]).strip(" ")
    following = next((char for char in chars[last:] if char.text != " " and not char.inserted), None)
    if following is not None and following.value is not None and not new.endswith("\n"):
        return False
    return before[-1:] in ".;:\n" or new[:1] in ".;\n" or following is None or following.text == "\n"


def _fold(text: str) -> str:
    return squeeze(text).casefold().removesuffix(":")
