"""A reviewer's changes of wording: which can be accepted, and which have reached the paper."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Final

from attrs import evolve

from pbj_rules.documents.remarks.model import Remark
from pbj_rules.documents.remarks.originals import Original
from pbj_rules.documents.remarks.stories import Char, join_new, join_old
from pbj_rules.documents.templates.rewording import NotChangeableError, ValueEditError

_FEWEST_WORDS: Final = 4  # fewer mend a sentence
# Words that point to the sentence before. "Kontrak ini" and its like do not.
_REFERS_BACK: Final = re.compile(r"\b(?:tersebut|itu|dimaksud|di atas|(?:ketentuan|hal|ayat|pasal|angka) ini)\b", re.I)
_STOPS: Final = (".", ";", "; dan")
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


def propose_rewording(remark: Remark, original: Original, part: str, chars: list[Char], start: int, end: int) -> Remark:
    """Return an edit with the changes that make it in this one paper, or with the reason why there are none."""
    if original.wording is None or remark.dahulu == remark.kini:
        return remark
    span = chars[start:end]
    try:
        cells = {char.place.label for char in span if char.place.row and char.text.strip()}
        is_new_cell = any(char.place.row and char.place.label not in _list_labels(chars) for char in span[:1])
        if part or len(cells) > 1 or is_new_cell:
            raise NotChangeableError(
                "baris tabel, kepala, dan kaki halaman diubah pada isiannya atau di halaman Templat"
            )
        edits = _split_edit(join_old(chars[:start]), join_old(span), join_old(chars[end:]), join_new(span))
        changes = tuple(original.wording.describe_edit(*edit) for edit in edits)
    except NotChangeableError as error:
        reason = f"Tidak dapat langsung diterima: {error}."
        if _keeps_values(span) and not isinstance(error, ValueEditError):
            return evolve(remark, di_samping_nilai=bool(remark.usulan), keterangan=reason)
        return remark if remark.usulan or remark.keterangan else evolve(remark, keterangan=reason)
    if remark.usulan:
        return evolve(remark, ubah_kata=changes, di_samping_nilai=True)
    return evolve(remark, ubah_kata=changes, keterangan="")  # why it is no new value does not matter now


def is_between_sentences(chars: list[Char], start: int, end: int) -> bool:
    """Return whether the words that an edit inserts interrupt no sentence, and lead into no value."""
    inserted = [at for at in range(start, end) if chars[at].inserted]
    if not inserted:
        return False
    first, last = inserted[0], inserted[-1] + 1
    before, new = join_old(chars[:first]).rstrip(" "), join_new(chars[first:last]).strip(" ")
    following = next((char for char in chars[last:] if char.text != " " and not char.inserted), None)
    if following is not None and following.value is not None and not new.endswith("\n"):
        return False
    return before[-1:] in ".;:\n" or new[:1] in ".;\n" or following is None or following.text == "\n"


def is_in_preamble(chars: list[Char], start: int, openings: Sequence[str]) -> bool:
    """Return whether an edit lies above the paper's clauses. A recital or a legal basis there must not become one."""
    wanted = set(map(_fold, openings))

    def has_opening(part: list[Char]) -> bool:
        return any(_fold(line).removesuffix(":") in wanted for line in join_old(part).splitlines())

    return has_opening(chars[start:]) and not has_opening(chars[:start])


def _keeps_values(span: list[Char]) -> bool:
    """Return whether an edit only adds words before or after the values in it."""
    within = [at for at, char in enumerate(span) if char.value is not None and not char.inserted]
    return bool(within) and not any(char.inserted or char.deleted for char in span[within[0] : within[-1] + 1])


def _list_labels(chars: list[Char]) -> set[str]:
    return {char.place.label for char in chars if not char.inserted}


def _split_edit(before: str, old: str, after: str, new: str) -> Iterator[tuple[str, str, str, str, int]]:
    """Yield the arguments of `Wording.describe_edit` for each paragraph that an edit touches."""
    if not old and new.startswith("\n") and after.startswith("\n"):
        before, after, new = f"{before}\n", after[1:], f"{new[1:]}\n"
    if not old and before.endswith("\n") and new.endswith("\n"):
        # New paragraphs take the look of the one before, unless only the one after is a sentence.
        is_heading = not before.rstrip().endswith(_STOPS) and after.partition("\n")[0].endswith(_STOPS)
        if before.strip() and not is_heading:
            before, after, new = before.rstrip("\n"), "", f"\n{new}"
    *above, lead = before.split("\n")
    lines = old.split("\n")
    for number, line in enumerate(lines, 1):
        tail = after.partition("\n")[0] if number == len(lines) else ""
        paragraph = lead + line + tail
        if line.strip() or new.strip():
            yield lead, line, tail, new, sum(other.split() == paragraph.split() for other in above)
        above.append(paragraph)
        lead = new = ""


def is_reworded(remark: Remark, original: Original) -> bool:
    """Return whether a paper prints an edit's changes to its template's words."""
    return original.wording is not None and all(
        (change, "") in original.wording.outcomes for change in remark.ubah_kata
    )


def is_applied(remark: Remark, original: Original) -> bool:
    """Return whether a paper now reads as an edit wanted it."""
    printed = [value for value in original.values if remark.usulan and value.source.tempat == remark.sumber[0].tempat]
    if any(value.typed.split() == remark.usulan.split() for value in printed):
        return True
    if printed:
        return False
    if remark.ubah_kata and original.wording and not remark.usulan:
        return all(map(original.wording.reads_as, remark.ubah_kata))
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
