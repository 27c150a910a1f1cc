"""Changes a template's own words in one paper. It works on the rendered body, so new words are never a tag."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from difflib import SequenceMatcher
from itertools import accumulate
from typing import Final, NamedTuple

from attrs import Factory, define, evolve, field

from pbj_rules.documents.templates.anchors import Landmarks, parse_anchor
from pbj_rules.documents.templates.body_words import (
    EMBEDDED,
    VALUE_SIGN,
    WORD,
    Paragraph,
    Piece,
    open_plain_values,
    spell,
)
from pbj_rules.documents.templates.body_writing import write_body
from pbj_rules.documents.templates.changes import Rewording
from pbj_rules.documents.templates.counterparts import Place, find_nearest, find_twin
from pbj_rules.documents.templates.insertions import AFTER, BEFORE, NoPlaceError, insert_text, list_lines
from pbj_rules.documents.templates.labels import read_label
from pbj_rules.documents.templates.locked_words import LockedWords
from pbj_rules.documents.templates.looks import read_look
from pbj_rules.documents.templates.passages import (
    WordSpan,
    compare_words,
    find_neighbour,
    find_sentence,
    replace_passage,
)
from pbj_rules.documents.templates.printed_lines import has_passage, is_replaced, join_printed, list_lines_of
from pbj_rules.values.text import drop_spaces

_GONE: Final = "kata-kata yang digantinya tidak ada lagi dalam naskah"
_UNANCHORED: Final = "tempat ia diketik tidak ada lagi dalam naskah, atau kini ada lebih dari satu"
_REPEATED: Final = "kata-kata itu ada lebih dari sekali; sebut yang keberapa dengan `ke`"
_VALUE: Final = "bagian ini sebuah nilai atau satuannya; ubah di isian naskah, profil kantor, atau asal hitungannya"
_QUOTATION: Final = "bagian ini kutipan; kutipan tidak diubah dalam konsep, hanya pada templat yang memuatnya"
_LAYOUT: Final = "letaknya di luar kalimat isi naskah; ubah di halaman Templat"
_CONTEXT: Final = 8  # words and spaces that a change quotes on either side
# How the draft contract of 0.8.0 spelt an open value in its own words.
_TYPED_DOTS: Final = re.compile(r"(?:Rp)?…{2,}(?: \(…{2,} rupiah\))?")


class NotChangeableError(Exception):
    """Says in Indonesian why words cannot be changed for one paper, and where they are changed."""


class ValueEditError(NotChangeableError):
    """The edit changes a value, or what belongs to it."""


class ChangedParagraph(NamedTuple):
    """A paragraph as its template prints it and as it reads now, with the heading that it stands under."""

    heading: str
    original: str
    text: str


@define
class Wording:
    """The words of one paper. ``outcomes``: each change so far, with why it was not made; empty if it was.

    ``shared``: the same for the changes that another paper made to the terms that both print.
    """

    paragraphs: list[Paragraph]
    locked: LockedWords
    outcomes: list[tuple[Rewording, str]] = Factory(list)
    shared: list[tuple[Rewording, str]] = Factory(list)
    _added: dict[Rewording, list[Piece]] = Factory(dict)  # the words that each change brought
    _landmarks: Landmarks = field(init=False)

    def __attrs_post_init__(self) -> None:
        self._landmarks = Landmarks(self.paragraphs)  # now, so that opening the legal bases moves no anchor

    def apply_all(self, changes: Iterable[Rewording]) -> None:
        """Make a paper's own changes. A legal basis or its like is one value, until a change quotes its words."""
        for change in changes:
            self.apply(change)
        if any(fault for _, fault in self.outcomes) and open_plain_values(self.paragraphs):
            self._retry_failed()

    def apply(self, change: Rewording, place: Place | None = None) -> None:
        """Make a change whole, or not at all. ``place``: where it belongs, if its words do not lead there."""
        try:
            self._added[change] = self._insert(change, place) if change.sisip else self._reword(change, place)
        except NotChangeableError as error:
            self.outcomes.append((change, str(error)))
            return
        self.outcomes.append((change, ""))

    def _reword(self, change: Rewording, place: Place | None) -> list[Piece]:
        edits = self._plan(change, place)
        added = []
        for passage, text in edits:
            added += replace_passage(passage, text)
        if edits:
            edits[0][0].paragraph.add_version()
        return added

    def _insert(self, change: Rewording, place: Place | None) -> list[Piece]:
        position, inserted = self._plan_insertion(change, place)
        added = []
        for number, paragraph in enumerate(inserted):
            if paragraph.versions[0]:
                added += paragraph.versions[0]
                paragraph.versions.insert(0, [])  # the template has no words here
                paragraph.origin = f"{change.semula} {change.ke} {change.sisip} {change.menjadi} {number}"
        self.paragraphs[position:position] = inserted
        return added

    def _find_place(self, change: Rewording) -> Place | None:
        """Return where a change's own words put it."""
        try:
            return Place(self._locate(change).paragraph, change.sisip or AFTER)
        except NotChangeableError:
            return None

    def _plan_insertion(self, change: Rewording, place: Place | None = None) -> tuple[int, list[Paragraph]]:
        """Return where new paragraphs belong, and those paragraphs. Raises NotChangeableError."""
        place = place or self._find_place(change)
        if place is None:
            raise NotChangeableError(_UNANCHORED)
        neighbour, side = place
        text = change.menjadi or ""
        lines = list_lines(text, side)
        if not lines or not neighbour.is_whole:
            raise NotChangeableError(_LAYOUT)
        locked = self.locked.select_for_paragraph()
        for line in lines:
            if refusal := locked.find_refusal("", line, is_decided=False, adds_clause=False):
                raise NotChangeableError(refusal)
        try:
            return insert_text(self.paragraphs, neighbour, side, text, (change.gaya or "").split())
        except NoPlaceError as error:
            raise NotChangeableError(str(error)) from None

    def apply_shared(self, changes: Sequence[tuple[Rewording, Callable[[], Wording | None]]]) -> None:
        """Make other papers' changes outside the cover, unless this paper made the same ones itself.

        Each change comes with what reads the paper in which it was made.
        """
        cover = self._count_cover()
        terms = Wording(self.paragraphs[cover:], self.locked, added=self._added)
        for change, read_source in changes:
            if self.has_made(change) or terms.reads_as(change):
                continue
            source = None if terms._find_place(change) else read_source()
            carried, place = source._carry(change, terms.paragraphs) if source else (change, None)
            terms.apply(carried, place)
        self.paragraphs[cover:] = terms.paragraphs
        self.shared = terms.outcomes
        self._retry_failed()  # they may quote words that the other paper brought

    def _carry(self, change: Rewording, target: Sequence[Paragraph]) -> tuple[Rewording, Place | None]:
        """Return one of its changes as another paper's terms can take it, and where. One on its cover has no place."""
        place, terms = self._find_place(change), self.paragraphs[self._count_cover() :]
        if place is None:
            return change, None
        twin = find_twin(place, terms, target)
        if twin and (change.sisip or has_passage([twin.neighbour.text], change.semula)):
            return change, twin
        insertion = change if change.sisip else change.split_off_sentence()
        nearest = find_nearest(place, terms, target)
        return (insertion, nearest) if insertion and nearest else (change, None)

    def _retry_failed(self) -> None:
        earlier, self.outcomes = self.outcomes, []
        for change, fault in earlier:
            if fault:
                self.apply(change)
            else:
                self.outcomes.append((change, fault))

    def is_on_cover(self, change: Rewording) -> bool:
        """Return whether a change means words before the template that this paper embeds."""
        with suppress(NotChangeableError):
            return self._locate(change).paragraph in self.paragraphs[: self._count_cover()]
        return False

    def _count_cover(self) -> int:
        for count, paragraph in enumerate(self.paragraphs):
            if any(EMBEDDED in piece.xml for piece in paragraph.pieces if not piece.text):
                return count
        return 0

    def describe_edit(self, before: str, old: str, after: str, new: str, twins: int) -> Rewording:
        """Return the change for an edit of a printed paragraph. Raises NotChangeableError.

        ``twins``: how many paragraphs above it read the same.
        """
        try:
            return self._describe_edit(before, old, after, new, twins)
        except ValueEditError:
            if not open_plain_values(self.paragraphs):
                raise
        return self._describe_edit(before, old, after, new, twins)

    def _describe_edit(self, before: str, old: str, after: str, new: str, twins: int) -> Rewording:
        words = self._find_printed(before + old + after, twins).versions[-1]
        ends = list(accumulate(len(drop_spaces(word.text)) for word in words))
        first, last = len(drop_spaces(before)), len(drop_spaces(before + old))
        start = max(sum(end <= first for end in ends) - _CONTEXT, 0)
        end = min(sum(end < last for end in ends) + 1 + _CONTEXT, len(words))
        lead, tail = (len(drop_spaces(_print(part))) for part in (words[:start], words[end:]))
        wanted = _drop_letters(before, lead) + new + _drop_letters(after[::-1], tail)[::-1]
        change = Rewording(spell(words[start:end]).strip(), _hide_values(wanted, words[start:end]).strip() or None)
        change = self._count_passage(change, words, start)
        if not self._plan(change):
            raise NotChangeableError(_LAYOUT)
        return self._add_anchor(change, words)

    def describe_insertion(self, neighbour: str, twins: int, side: str, text: str, looks: Sequence[str]) -> Rewording:
        """Return the change that puts a text beside a printed paragraph. Raises NotChangeableError."""
        paragraph = self._find_printed(neighbour, twins)
        words = paragraph.versions[-1]
        is_like_neighbour = side in (AFTER, BEFORE) and set(looks) == {read_look(paragraph)}
        change = Rewording(
            semula=spell(words[: 2 * _CONTEXT]).strip(),
            menjadi=text,
            sisip=side,
            gaya=None if is_like_neighbour else " ".join(looks),
        )
        change = self._count_passage(change, words, 0)
        self._plan_insertion(change)
        return self._add_anchor(change, words)

    def _find_printed(self, text: str, twins: int) -> Paragraph:
        printed = drop_spaces(text)
        same = [paragraph for paragraph in self.paragraphs if drop_spaces(paragraph.text) == printed]
        if not printed or twins >= len(same):
            raise NotChangeableError(_LAYOUT)
        return same[twins]

    def _count_passage(self, change: Rewording, words: list[Piece], start: int) -> Rewording:
        """Return a change with the count of its passage, which begins at ``start`` of ``words``, if that repeats."""
        found = list(self._find(change.semula))
        if len(found) < 2:
            return change
        own = (at for at, passage in enumerate(found, 1) if passage.words is words and passage.start >= start)
        return evolve(change, ke=next(own, None))

    def _add_anchor(self, change: Rewording, words: Sequence[Piece]) -> Rewording:
        """Values and labels alone do not tell one passage from another, even while the paper has no second one."""
        has_words = any(map(str.isalpha, change.semula))
        if change.is_counted or not has_words or read_label(_print(words)) is not None:
            return evolve(change, jangkar=self._make_anchor(change))
        return change

    def has_made(self, change: Rewording) -> bool:
        """Return whether a change was made, though a later one may have changed its words again."""
        return change in self._added or any(made.includes(change) for made in self._added)

    def reads_as(self, change: Rewording) -> bool:
        """Return whether the paper prints a change's new words in their place, be it from its template."""
        if change in self._added:
            return not any(word.is_deleted for word in self._added[change] if word.text.strip())
        if self.has_made(change):
            inserted = list_lines_of([paragraph for paragraph in self.paragraphs if paragraph.origin])
            return all(has_passage(inserted, line) for line in str(change.menjadi).splitlines())
        if change.sisip:
            return self._has_beside(change)
        try:
            paragraph = self._locate(change).paragraph
        except NotChangeableError:
            return is_replaced(list_lines_of(self.paragraphs), change.semula, change.menjadi or "")
        if not change.menjadi:
            return not paragraph.text
        if drop_spaces(change.menjadi) == drop_spaces(change.semula):
            return False  # a split, and its words are still in one paragraph
        following = list_lines_of(self.paragraphs[self.paragraphs.index(paragraph) :])
        return is_replaced(following[: len(change.menjadi.splitlines())], change.semula, change.menjadi)

    def _has_beside(self, change: Rewording) -> bool:
        """Return whether the words of an insertion already stand where it would put them."""
        try:
            position, inserted = self._plan_insertion(change)
        except NotChangeableError:
            return False
        wanted = join_printed(inserted)
        above, below = join_printed(self.paragraphs[:position]), join_printed(self.paragraphs[position:])
        return above.endswith(wanted) if str(change.sisip).startswith(BEFORE) else below.startswith(wanted)

    def list_changed(self, heading_style: str) -> Iterator[ChangedParagraph]:
        """Yield the paragraphs that a change has touched."""
        heading = ""
        for paragraph in self.paragraphs:
            if f'<w:pStyle w:val="{heading_style}"' in paragraph.write():
                heading = paragraph.original or paragraph.text
            if len(paragraph.versions) > 1:
                yield ChangedParagraph(heading, paragraph.original, paragraph.text)

    def write(self) -> str:
        """Return the body's XML."""
        return write_body(self.paragraphs)

    def _find(self, quoted: str) -> Iterator[WordSpan]:
        """Changes from one draft quote each other's old words, so earlier versions are searched too."""
        for paragraph in self.paragraphs:
            found: dict[Piece, WordSpan] = {}
            for words in paragraph.versions:
                text = spell(words)
                if quoted not in text:
                    continue
                offsets = accumulate((len(spell([word])) for word in words), initial=0)
                index = {offset: at for at, offset in enumerate(offsets)}
                for match in re.finditer(re.escape(quoted), text):
                    if match.start() in index and match.end() in index:
                        start = index[match.start()]
                        found[words[start]] = WordSpan(paragraph, words, start, index[match.end()])
            yield from (found[piece] for piece in paragraph.pieces if piece in found)

    def _locate(self, change: Rewording) -> WordSpan:
        """Return the passage that a change means. Raises NotChangeableError."""
        found = list(self._find(" ".join(change.semula.split())))
        if found and change.jangkar is not None:
            return self._follow_anchor(change.jangkar, found)
        if len(found) < (change.ke or 1):
            raise NotChangeableError(_GONE)
        if len(found) > 1 and not change.ke:
            found = [passage for passage in found if not passage.paragraph.origin]  # an insertion may repeat it
            if len(found) != 1:
                raise NotChangeableError(_REPEATED)
        return found[(change.ke or 1) - 1]

    def _follow_anchor(self, text: str, found: Sequence[WordSpan]) -> WordSpan:
        anchor = parse_anchor(text)
        if anchor is None:
            raise NotChangeableError(_UNANCHORED)
        fitting = [passage for passage in found if self._landmarks.fits(anchor, passage.paragraph)]
        paragraphs = {passage.paragraph for passage in fitting}
        if len(paragraphs) != 1 or anchor.position >= len(fitting):
            raise NotChangeableError(_UNANCHORED)
        return fitting[anchor.position]

    def _make_anchor(self, change: Rewording) -> str:
        """Return the anchor of the passage that a change means now."""
        found = list(self._find(" ".join(change.semula.split())))
        index = (change.ke or 1) - 1
        paragraph = found[index].paragraph
        position = sum(passage.paragraph is paragraph for passage in found[:index])
        rivals = [passage.paragraph for passage in found]
        return str(self._landmarks.make_anchor(paragraph, position, rivals))

    def _locate_within(self, change: Rewording, paragraph: Paragraph) -> WordSpan:
        """Return the only passage of a paragraph that a change can mean. Raises NotChangeableError."""
        found = [passage for passage in self._find(" ".join(change.semula.split())) if passage.paragraph is paragraph]
        if len(found) != 1:
            raise NotChangeableError(_UNANCHORED if found else _GONE)
        return found[0]

    def _plan(self, change: Rewording, place: Place | None = None) -> list[tuple[WordSpan, str]]:
        """Return the smallest edits that make a change, so that the other words keep their format."""
        if not any(self._find(" ".join(change.semula.split()))):
            change = _respell_dots(change)
        whole = self._locate_within(change, place.neighbour) if place else self._locate(change)
        old = [spell([word]) for word in whole.words[whole.start : whole.end]]
        lines = (" ".join(line.split()) for line in (change.menjadi or "").splitlines())
        new = WORD.findall("\n".join(filter(None, lines)))
        edits = []
        for start, end, text in compare_words(old, new):
            passage = whole._replace(start=whole.start + start, end=whole.start + end)
            self._require_changeable(passage, text)
            edits.append((passage, text))
        self._refuse_together(whole, edits)
        return edits

    def _require_changeable(self, passage: WordSpan, text: str) -> None:
        _, words, start, end = passage
        before, old, after = spell(words[:start]), spell(words[start:end]), spell(words[end:])
        if any(word.is_deleted for word in words[start:end]):
            raise NotChangeableError(_GONE)
        changes_unit = self.locked.list_units(before + old + after) != self.locked.list_units(before + text + after)
        if changes_unit or any(word.is_value for word in words[start:end]):
            raise ValueEditError(_VALUE)
        if before.count("“") > before.count("”") or before.count('"') % 2 or set(old) & set('“”"'):
            raise NotChangeableError(_QUOTATION)
        if find_neighbour(passage) is None:
            raise NotChangeableError(_LAYOUT)
        self._require_unlocked(passage, text)

    def _refuse_together(self, whole: WordSpan, edits: Sequence[tuple[WordSpan, str]]) -> None:
        """Two edits that are harmless apart may spell a decision together."""
        if len(edits) < 2:
            return
        texts = [spell([word]) for word in whole.words]
        for passage, text in reversed(edits):
            texts[passage.start : passage.end] = [text]
        start, end = edits[0][0].start, edits[-1][0].end
        opening, closing = find_sentence(whole.words, start, end)
        if find_sentence(whole.words, start, start) == (opening, closing):
            changed = "".join(texts[start : len(texts) - len(whole.words[end:])])
            self._require_unlocked(whole._replace(start=start, end=end), changed, is_decided=False)

    def _require_unlocked(self, passage: WordSpan, text: str, *, is_decided: bool = True) -> None:
        """``is_decided``: False leaves aside whether a decision chose the sentence."""
        _, words, start, end = passage
        before, after = spell(words[:start]), spell(words[end:])
        opening, closing = find_sentence(words, start, end)
        sentence = spell(words[opening:closing])
        changed = spell(words[opening:start]) + text + spell(words[end:closing])
        follows_sentence = before.rstrip()[-1:] in ("", ".") or text.startswith("\n")
        if start == end and follows_sentence and (not after or text.rstrip().endswith(".")):  # a whole new sentence
            sentence, changed = "", text
        strikes_paragraph = not (before + text + after).strip()
        locked = self.locked.select_for_paragraph() if strikes_paragraph else self.locked
        refusal = locked.find_refusal(
            sentence,
            changed,
            is_decided=is_decided and bool(sentence) and any(word.is_decided for word in words[opening:closing]),
            adds_clause=start == end and after[:1] in ".,;:",
        )
        if refusal:
            raise NotChangeableError(refusal)


def _respell_dots(change: Rewording) -> Rewording:
    """Return a change with the sign of a value where it quotes a row of dots."""
    old = _TYPED_DOTS.sub(VALUE_SIGN, change.semula)
    new = change.menjadi and _TYPED_DOTS.sub(VALUE_SIGN, change.menjadi)
    return evolve(change, semula=old, menjadi=new)


def _hide_values(text: str, words: Sequence[Piece]) -> str:
    """Return an edited passage with a sign for each of its values. Raises NotChangeableError if one was edited."""
    old: list[str] = []
    spans = []
    for word in words:
        tokens = _split_tokens(word.text)
        if word.is_value:
            spans.append((len(old), len(old) + len(tokens), word.text))
        old += tokens
    new = [token for token in WORD.finditer(text) if not token[0].isspace()]
    kept = SequenceMatcher(None, old, [token[0] for token in new], autojunk=False).get_matching_blocks()
    for start, end, value in reversed(spans):
        shift = next((block.b - block.a for block in kept if block.a <= start < end <= block.a + block.size), None)
        if shift is None:
            raise ValueEditError(_VALUE)
        first, last = new[start + shift].start(), new[end + shift - 1].end()
        if "\n" in text[first:last] and "\n" not in value:
            raise ValueEditError(_VALUE)
        text = text[:first] + VALUE_SIGN + text[last:]
    return text


def _split_tokens(text: str) -> list[str]:
    return [token for token in WORD.findall(text) if not token.isspace()]


def _drop_letters(text: str, count: int) -> str:
    return re.sub(rf"\A(?:\s*\S){{{count}}}", "", text)


def _print(words: Sequence[Piece]) -> str:
    return "".join(word.text for word in words)
