"""A reviewer's changes of wording: which can become an additional clause, and which have reached the paper."""

from __future__ import annotations

import re
from typing import Final

from attrs import evolve

from pbj_rules.documents.remarks.model import Remark
from pbj_rules.documents.remarks.originals import Original
from pbj_rules.documents.remarks.stories import join_old

_FEWEST_WORDS: Final = 4  # fewer mend a sentence
# Words that point to the sentence before. "Kontrak ini" and its like do not.
_REFERS_BACK: Final = re.compile(r"\b(?:tersebut|itu|dimaksud|di atas|(?:ketentuan|hal|ayat|pasal|angka) ini)\b", re.I)
_QUOTED_WORDS: Final = 12
_OFFER: Final = "Bila diterima, kalimat ini menjadi satu ketentuan tambahan paket ini, di akhir ketentuan yang lain."


def propose_clause(remark: Remark, original: Original) -> Remark:
    """Return a remark that inserts a sentence with that sentence as a proposed clause; any other as it is."""
    sentence = _find_insertion(remark)
    is_sentence = len(sentence.split()) >= _FEWEST_WORDS and (sentence.endswith((".", ";")) or sentence[0].isupper())
    if original.clauses is None or remark.usulan or not is_sentence or sentence.endswith("?"):
        return remark
    sources = (original.clauses, *remark.sumber)
    clause = sentence.replace(" ¶ ", "\n")
    if sentence[0].islower() or _REFERS_BACK.search(sentence):
        clause = f"Sesudah ketentuan yang berbunyi “{_quote_preceding(remark, original)}” ditambahkan: {clause}"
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


def _quote_preceding(remark: Remark, original: Original) -> str:
    """Return the opening of the paragraph that an insertion follows, so that a clause elsewhere keeps its meaning."""
    paragraphs = (one for story in original.stories for one in join_old(story.chars).splitlines())
    words = next((one for one in paragraphs if _is_quoted(remark.kutipan, _fold(one))), remark.kutipan).split()
    return " ".join(words[:_QUOTED_WORDS]) + (" …" if len(words) > _QUOTED_WORDS else "")


def _is_quoted(quotation: str, text: str) -> bool:
    return bool(quotation) and all(_fold(part) in text for part in quotation.split("…"))


def _fold(text: str) -> str:
    return "".join(text.replace("¶", "").split()).casefold()
