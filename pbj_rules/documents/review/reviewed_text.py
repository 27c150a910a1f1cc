"""What the approval of one paper rests on: its text and its decisions."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping
from datetime import date
from typing import Final

from attrs import frozen

from pbj_rules.documents.fields.blanks import DOTS, MARKED
from pbj_rules.documents.ooxml.page_text import PageText, page_text
from pbj_rules.documents.ooxml.seal import CODE_MARK
from pbj_rules.documents.papers.contradicting import match_printed
from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.documents.papers.rendering import Rendered
from pbj_rules.documents.templates.jinja.printout import VOCABULARY
from pbj_rules.engine.case.model import PlannedValue
from pbj_rules.engine.result import Keputusan, Result
from pbj_rules.inputs.paper_keys import find_paper
from pbj_rules.values.formatting import hari, hari_tanggal, hari_tanggal_terbilang, tanggal_angka, tanggal_panjang

_BLANK: Final = re.compile(rf"\[[^\[\]\n]* {re.escape(DOTS)}\]")
_DAY_BLANK: Final = rf"\[[^\[\]\n]*tanggal[^\[\]\n]* {re.escape(DOTS)}\]"
_SPELLINGS: Final = (tanggal_panjang, tanggal_angka, hari_tanggal, hari_tanggal_terbilang, hari)


@frozen
class ReviewedText:
    """A paper as a reviewer read it.

    Attributes:
        kata: Its paragraphs, one a line.
        nomor: The letter numbers and papers' days that it prints, by place. What issuing will give is in brackets.
        keputusan: The outcomes that it rests on, by decision and visit.
    """

    judul: str
    kata: str
    nomor: Mapping[str, str]
    keputusan: Mapping[str, str]

    @classmethod
    def of_draft(cls, draft: Rendered, result: Result) -> ReviewedText:
        """Return the record of a draft."""
        paper, templates = draft.production, draft.context[VOCABULARY].graph.profile.templates
        cited = (source for source in draft.sources if find_paper(source.place, "nomor") and source.value is not None)
        numbers = {index_place(source.place): MARKED.sub(r"\1", str(source.value)) for source in cited}
        numbers |= _list_days(draft)
        reads = match_printed(paper, draft.compiled, templates)
        declared = {*templates.fields.collect_premises(paper.id), *templates.fields.papers[paper.id].decisions}
        standing = paper.conclusions.standing
        grounds = [standing[name] for name in standing if name in declared or reads(f"keputusan.{name}")]
        outcomes = {}
        for visit, decision in number_decisions(result):
            if decision in grounds:
                grounds = [other for other in grounds if other != decision]
                outcomes[visit] = decision.nilai
        return cls(paper.title, read_text(draft), numbers, outcomes)

    def as_issued(self, paper: IssuedPaper, content: bytes) -> ReviewedText:
        """Return it with the words of the issued file, which no later template or profile changes."""
        from pbj_rules.documents.ooxml.opened import open_paper

        stored = {**paper.values.stated, **paper.values.settled} if paper.values else {}
        numbers = {place: number for place, number in stored.items() if find_paper(place, "nomor") and number}
        numbers |= {place: str(day) for place, day in stored.items() if find_paper(place, "tanggal") and day}
        numbers[f"{paper.letter.key.place}.nomor"] = paper.number
        text = _join_pages(open_paper(content).pages, paper.code)
        return ReviewedText(self.judul, text, {**self.nomor, **numbers}, self.keputusan)

    def holds(self, now: ReviewedText, result: Result) -> bool:
        """Return whether the paper has the same words, and its decisions stand."""
        return squeeze(self.fill_numbers(now)) == squeeze(now.kata) and not self.list_overturned(result)

    def list_overturned(self, result: Result) -> list[tuple[str, str, str | None]]:
        """Return its decisions that have another outcome now, or none, with both outcomes."""
        now = {visit: decision.nilai for visit, decision in number_decisions(result)}
        return [(visit, then, now.get(visit)) for visit, then in self.keputusan.items() if now.get(visit) != then]

    def fill_numbers(self, now: ReviewedText) -> str:
        """Return its text with the letter numbers that have been given since; and the days, if nothing else differs."""
        text = self._fill_letter_numbers(now)
        moves = _list_moves(self.nomor, now.nomor)
        return now.kata if moves and _differs_by_moves(text, now.kata, moves) else text

    def _fill_letter_numbers(self, now: ReviewedText) -> str:
        given: dict[str, set[str]] = {}
        for place, number in self.nomor.items():
            if "[" in number and not find_paper(place, "tanggal"):
                filled = " ".join(now.nomor.get(place, number).split())
                given.setdefault(number, set()).add(filled)
                given.setdefault(number.upper(), set()).add(filled.upper())  # a decree prints it in capitals
        if not given:
            return self.kata
        # Several numbers may have had the same blank, so the new text tells which stands where.
        printed = {blank: iter(re.findall(_match_any(numbers), now.kata)) for blank, numbers in given.items()}
        return re.sub(_match_any(given), lambda found: next(printed[found[0]], min(given[found[0]])), self.kata)


def number_decisions(result: Result) -> Iterator[tuple[str, Keputusan]]:
    """Yield each decision under its id and visit, as in ``sanggah[1]``."""
    visits: Counter[str] = Counter()
    for decision in result.keputusan:
        visits[decision.id] += 1
        yield f"{decision.id}[{visits[decision.id]}]", decision


def read_text(paper: Rendered) -> str:
    """Return its paragraphs, one a line: the body, then each different header, footer and part of notes."""
    from pbj_rules.documents.ooxml.shown_words import words_of  # an XML parser, which only a review needs

    plain = {part.name for part in paper.compiled.parts if part.plain}
    pages = (page_text(xml.decode()) if name in plain else words_of(xml) for name, xml in paper.parts.items())
    return _join_pages(pages, CODE_MARK)


def squeeze(text: str) -> str:
    """Leave out what nobody approves: where lines and cells break, and what a blank is called."""
    return "".join(_BLANK.sub("[]", text).split())


def _list_days(draft: Rendered) -> dict[str, str]:
    """Return the days of the papers that a draft prints, in ISO form. One that nobody has stated is in brackets."""
    days = {}
    for source in draft.sources:
        if find_paper(source.place, "tanggal"):
            day = source.value.isoformat() if isinstance(source.value, date) else ""
            is_stated = source.stated is not None and not isinstance(source.stated, PlannedValue)
            days[index_place(source.place)] = day if is_stated else f"[{day}]"
    return days


def _list_moves(then: Mapping[str, str], now: Mapping[str, str]) -> dict[str, set[str]]:
    """Return how each day that was left open may read now, by how it read then. A blank reads as an empty text."""
    moves: dict[str, set[str]] = {}
    for place, recorded in then.items():
        old, new = recorded.strip("[]"), now.get(place, "").strip("[]")
        if not (find_paper(place, "tanggal") and recorded.startswith("[")) or new in ("", old):
            continue
        for spell in _SPELLINGS:
            before = spell(date.fromisoformat(old)) if old else ""
            moves.setdefault(before.casefold(), set()).add(squeeze(spell(date.fromisoformat(new))).casefold())
    return moves


def _differs_by_moves(old: str, new: str, moves: Mapping[str, Collection[str]]) -> bool:
    """Return whether two texts differ in nothing but these spellings of days."""
    spellings = sorted(filter(None, moves), key=len, reverse=True)
    patterns = [r"(?<!\d)" + r"\s+".join(map(re.escape, spelling.split())) for spelling in spellings]
    pieces = re.split(f"({'|'.join((*patterns, _DAY_BLANK))})", old, flags=re.IGNORECASE)
    rest = squeeze(new)
    for position, piece in enumerate(pieces):
        readings = [squeeze(piece)]
        if position % 2:
            spelling = "" if piece.startswith("[") else " ".join(piece.split()).casefold()
            for moved in moves.get(spelling, ()):
                if rest[: len(moved)].casefold() == moved:  # a decree prints it in capitals
                    readings.append(rest[: len(moved)])
        read = max((reading for reading in readings if rest.startswith(reading)), key=len, default=None)
        if read is None:
            return False
        rest = rest[len(read) :]
    return not rest


def _join_pages(pages: Iterable[PageText], code: str) -> str:
    from pbj_rules.documents.ooxml.shown_words import paragraphs_of

    texts = {(page.kind != "document", "\n".join(paragraphs_of(page.words.replace(code, "")))) for page in pages}
    return "\n".join(text for _, text in sorted(texts) if text)


def _match_any(texts: Iterable[str]) -> str:
    return "|".join(map(re.escape, sorted(texts, key=len, reverse=True)))
