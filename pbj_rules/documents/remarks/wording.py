"""A reviewer's changes of wording: which can become an additional clause, and which have reached the paper."""

from __future__ import annotations

from typing import Final

from attrs import evolve

from pbj_rules.documents.remarks.model import Remark
from pbj_rules.documents.remarks.originals import Original
from pbj_rules.documents.remarks.stories import join_old

_FEWEST_WORDS: Final = 4  # fewer mend a sentence
_OFFER: Final = "Bila diterima, kalimat ini menjadi satu ketentuan tambahan paket ini, di akhir ketentuan yang lain."


def propose_clause(remark: Remark, original: Original) -> Remark:
    """Return a remark that inserts a sentence with that sentence as a proposed clause; any other as it is."""
    sentence = _find_insertion(remark)
    is_sentence = len(sentence.split()) >= _FEWEST_WORDS and (sentence.endswith((".", ";")) or sentence[0].isupper())
    if original.clauses is None or remark.usulan or not is_sentence:
        return remark
    sources = (original.clauses, *remark.sumber)
    clause = sentence.replace(" ¶ ", "\n")
    return evolve(remark, usulan=clause, formulir=original.name, sumber=sources, keterangan=_OFFER)


def is_applied(remark: Remark, original: Original) -> bool:
    """Return whether a paper now reads as an edit wanted it."""
    text = _fold("".join(join_old(one.chars) for one in original.stories))
    if insertion := _find_insertion(remark):
        is_unchanged = len(insertion.split()) < _FEWEST_WORDS and _is_quoted(remark.kutipan, text)
        return _fold(insertion) in text and not is_unchanged
    return _fold(remark.kini) in text and not _is_quoted(remark.kutipan, text)


def _find_insertion(remark: Remark) -> str:
    """An edit is widened to whole words, so its old words may stand on either side of the new."""
    old, new = remark.dahulu, remark.kini
    if new.startswith(old):
        return new.removeprefix(old).strip(" ¶")
    return new.removesuffix(old).strip(" ¶") if new.endswith(old) else ""


def _is_quoted(quotation: str, text: str) -> bool:
    return bool(quotation) and all(_fold(part) in text for part in quotation.split("…"))


def _fold(text: str) -> str:
    return "".join(text.replace("¶", "").split()).casefold()
