"""Makes the files of a case again and compares one with what the engine makes: the proof that a seal alone is not.

Running numbers that a register gave stand in no case file. Where the register is at hand they come from it. Else
they are read off the paper: the case is rendered with signs in their place, the paper's own paragraphs tell what
stood there, and it is rendered with that. Such a number is then proven by nothing, which is said.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import cached_property
from itertools import zip_longest
from typing import Any, Final

from attrs import define, evolve, field

from pbj_rules.documents.finals.batch import make_finals
from pbj_rules.documents.ooxml.opened import OpenedPaper, open_paper
from pbj_rules.documents.ooxml.page_text import PageText
from pbj_rules.documents.ooxml.pictures import same_picture
from pbj_rules.documents.ooxml.properties import read_issued_count
from pbj_rules.documents.ooxml.seal import QR_PICTURE, SEAL_PART, Seal, have_same_words, read_seal, short_code
from pbj_rules.documents.ooxml.watermarks import DRAFT, find_watermark
from pbj_rules.documents.ooxml.wording import TOLD, likeness, paragraphs_in
from pbj_rules.documents.papers.case_papers import CasePapers
from pbj_rules.documents.papers.letters import Letter
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.documents.papers.production import list_names
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.papers.requests import plan_requests
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Result
from pbj_rules.errors import InputError
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.review.approval.basis import Change
from pbj_rules.review.approval.clean_copy import paper_under_review
from pbj_rules.review.approval.cover_sheet import SHEET, ReviewSheet, review_sheet
from pbj_rules.review.approval.current_text import CurrentText
from pbj_rules.review.approval.lapses import ReviewedCase, quote_change
from pbj_rules.review.approval.reviewed_text import ReviewedText
from pbj_rules.review.approval.reviewing import Review, review_drafts
from pbj_rules.review.approval.sheet_reading import read_open_days, sheet_data
from pbj_rules.review.verification.by_seal import CODE, Finding

__all__ = ["CaseReference"]

_SIGN: Final = re.compile(r"7771(\d{4})7771")
_NUMBER: Final = r"[0-9A-Za-z.\-]{1,20}"
_FIGURE: Final = re.compile(r"\d[\d.,]+\d")
_ADVICE: Final = (
    "pastikan kasus, profil kantor, templat dan versi pbj-rules sama dengan saat naskah dibuat; "
    "bila sama, naskahnya diubah"
)


@define
class _Numbers:
    """A source of running numbers: those that are known, and a sign that stands for each of the others.

    ``stated``: those that the case says itself.
    """

    known: Mapping[Letter, str] = field(factory=dict)
    letters: list[Letter] = field(factory=list)
    stated: dict[Letter, str] = field(factory=dict)

    @contextmanager
    def issue(self) -> Iterator[Callable[[Letter], str | None]]:
        yield self.given_before

    def holder(self, *_: object) -> None:
        """Nobody: a paper that was written is judged by its own case alone."""

    def note(self, letter: Letter, _year: int, number: str) -> None:
        self.stated[letter] = number

    def unknown(self) -> Iterator[str]:
        """The numbers that the case states and nobody gave, in words; no series comes to one with signs in it."""
        for letter, number in self.stated.items():
            if number.isdecimal() and self.known.get(letter, "").lstrip("0") != number.lstrip("0"):
                yield f"nomor urut {number} tidak tercatat di register sebagai nomor naskah `{letter.paper}` ini"

    def given_before(self, letter: Letter) -> str:
        if letter in self.known:
            return self.known[letter]
        if letter not in self.letters:
            self.letters.append(letter)
        return f"7771{self.letters.index(letter):04}7771"


@define
class CaseReference:
    """A case with all that its files are made of: each kind of file is made anew and compared.

    ``register``: the running numbers that papers have been given; without them they are read off the file.
    ``issued``: how many issued papers the case follows. ``rewind`` gives the case when only so many were issued.
    ``corrections``: the case that each begun correction is made from, by the paper's name.
    ``disputed``: the issued papers that the case contradicts, by their position in the order of issue.
    ``ask`` gives the case that also makes some papers on request.
    ``only``: the papers that its reviews and sheet cover; None for all.
    ``read_issued`` gives a paper as it was or would be issued, where some were.
    """

    case: Case
    result: Result
    profile: Profile
    regulation: Regulation
    register: Mapping[Letter, str] | None = None
    issued: int = field(default=0, kw_only=True)
    rewind: Callable[[int], CaseReference] | None = field(default=None, kw_only=True, eq=False)
    ask: Callable[[Sequence[str]], CaseReference] | None = field(default=None, kw_only=True, eq=False)
    corrections: Mapping[str, CaseReference] = field(factory=dict, kw_only=True, eq=False)
    disputed: Mapping[int, str] = field(factory=dict, kw_only=True, eq=False)
    only: tuple[str, ...] | None = field(default=None, kw_only=True)
    read_issued: Callable[[PaperKey], CurrentText | None] | None = field(default=None, kw_only=True, eq=False)

    def __repr__(self) -> str:
        return f"CaseReference(kasus={self.case.kasus!r}, issued={self.issued})"

    def as_of(self, issued: int) -> CaseReference:
        """Return the case as a draft or sheet read it that records so many issued papers."""
        if self.rewind is None or issued >= self.issued:
            return self
        return evolve(self.rewind(issued), register=self.register, only=self.only).request(self.only or ())

    def request(self, names: Sequence[str]) -> CaseReference:
        """Return the case as it is once the named papers on request are asked for."""
        if self.ask is None or not plan_requests(self.case.isian, self.profile.templates.fields, names):
            return self
        return evolve(self.ask(names), register=self.register, only=self.only)

    def select(self, only: Iterable[str] | None) -> CaseReference:
        """Return it for the review of some papers, named as for ``--only``; of all for None."""
        if only is None:
            return self
        names = tuple(list_names(only))
        return evolve(self.request(names), only=names)

    def as_on_sheet(self, data: Mapping[str, Any]) -> CaseReference:
        """Return the case as a sheet read it, with those of the sheet's papers that it still makes."""
        then = self.as_of(data.get("terbit", 0))
        if "per_naskah" not in data:
            return then
        then = then.request(list(data["per_naskah"]))
        made = (paper.key.name for paper in then.papers.productions)
        return then.select(name for name in made if name in data["per_naskah"])

    @property
    def papers(self) -> CasePapers:
        """What its papers are made from."""
        return evolve(CasePapers.of(self.case, self.result, self.profile), issued=self.issued)

    @cached_property
    def reviews(self) -> tuple[Review, ...]:
        """The review of the case as everything stands now."""
        papers = self.papers
        reviews = list(review_drafts(papers, self.regulation, papers.names if self.only is None else self.only))
        for index, review in enumerate(reviews):
            name = review.rendered.production.key.name
            if name in self.corrections:
                (reviews[index],) = review_drafts(self.corrections[name].papers, self.regulation, [name])
        return tuple(reviews)

    @cached_property
    def _drafts(self) -> tuple[Paper, ...]:
        if self.corrections:
            return tuple(review.paper for review in self.reviews)
        papers = self.papers
        return tuple(draft.paper for draft in papers.draft(papers.names))

    def _final(self, name: str, numbers: _Numbers) -> Paper:
        """One final paper with these running numbers. Raises InputError where it lacks more than these."""
        # No findings: whether it should have been made is another question.
        (made,) = make_finals(self.papers, (), [name], numbers, preflight=False)
        return made.paper

    def compare(self, file: OpenedPaper, seal: Seal, *, under_review: bool) -> Finding:
        """What a file is beside those of its kind that the case makes: the one that it is most like counts.

        ``under_review``: whether it is a review draft.
        """
        if seal.paper == SHEET:
            return self._compared_as_sheet(file)
        then = self.as_of(read_issued_count(file.parts)).request([seal.paper])
        return then._compare_paper(file, seal, under_review=under_review)

    def _compare_paper(self, file: OpenedPaper, seal: Seal, *, under_review: bool) -> Finding:
        made = [review.draft for review in self.reviews] if under_review else self._drafts
        same_kind = [draft for draft in made if draft.id == seal.paper]
        if not same_kind:
            ids = ", ".join(dict.fromkeys(draft.id for draft in made)) or "tidak satu pun"
            reason = f"kasus `{self.case.kasus}` tidak menghasilkan naskah `{seal.paper}` (yang dihasilkan: {ids})"
            return Finding("berubah", (reason,))
        is_draft = under_review or find_watermark(file.parts) == DRAFT
        names = [] if is_draft else [f"{seal.paper}.{number}" for number in range(1, len(same_kind) + 1)]
        found = [compared for name in names for compared in self._compared_as_final(file, name)]
        # Up to 0.11.0, a draft without a blank was the final paper, whose number the register must know.
        found += [_compared(draft, file) for draft in same_kind if is_draft or draft.kosong or self.issued or not found]
        return max(found, key=lambda likeness: likeness[0])[1]  # the first of those that are equally like

    def sheet(self, file: str = "", profile_file: str = "") -> ReviewSheet:
        """The review sheet of the case as everything stands now."""
        return review_sheet(
            self.case,
            self.result,
            self.profile,
            self.regulation,
            self.reviews,
            file=file,
            profile_file=profile_file,
            issued=self.issued,
            is_partial=self.only is not None,
        )

    def changes_since(self, signed: Mapping[str, Any]) -> list[Change]:
        """Return the changes in decisions and words since a review sheet was made; none while its signature holds."""
        then = self.as_on_sheet(signed)
        if then.only is not None:
            return list(self.request(then.only)._compare_papers(signed["per_naskah"]))
        return self._list_changes(signed, then) or self._compare_bidders(then)

    def _read_current(self, key: PaperKey) -> CurrentText | None:
        if self.read_issued is not None:
            return self.read_issued(key)
        papers = self.papers
        if key.name not in papers.names:
            return None
        (draft,) = papers.draft([key.name])
        return CurrentText(papers, self.regulation, draft)

    def _compare_papers(self, signed: Mapping[str, Any]) -> Iterator[Change]:
        for name, stored in signed.items():
            seen = ReviewedText(**stored)
            yield from (Change("keputusan", *outcomes) for outcomes in seen.list_overturned(self.result))
            current = self._read_current(PaperKey.from_name(name))
            if current is None:
                yield Change("naskah", name, seen.judul, None)
            elif change := current.find_change(seen):
                yield Change("naskah", name, *quote_change(*change))

    def _compare_bidders(self, then: CaseReference) -> list[Change]:
        """Return the bidders to whom the papers that were issued since gave another outcome."""
        found = []
        for old, new in zip(then.result.peserta, self.result.peserta, strict=False):
            if old.hasil != new.hasil:
                found.append(Change("fakta", f"penyedia[{old.ke}]", old.hasil, new.hasil))
        return found

    def _list_changes(self, signed: Mapping[str, Any], then: CaseReference) -> list[Change]:
        papers = [review.rendered for review in then.reviews]
        later = [name for position, name in self.disputed.items() if position >= then.issued]
        edited = [paper.production.key for paper in papers if paper.production.id in later]
        now = ReviewedCase(then.case, then.result, self.profile, self.regulation, papers, self._read_current, edited)
        basis = signed["dasar"]
        if "halaman" not in signed:
            from pbj_rules.inputs.migrations.sheets import align_bases

            basis = align_bases(basis, now.basis)[0]
        # An earlier release's sheet lacks the words, but prints their digest: each paper's verification code.
        page = "" if "kata" in basis else " ".join(signed.get("halaman", ()))
        intact = [draft.paper.name for draft in papers if draft.paper.kode in page]
        found = now.compare(basis, {}, read_open_days(signed), intact=intact)
        return [*found.changes, *(Change("naskah", one.paper.name, "", one.paper.kode) for one in found.unchecked)]

    def _compare_page(self, signed: Mapping[str, Any]) -> list[Change]:
        lines = zip_longest(signed.get("halaman", ()), self.sheet().data["halaman"])
        return [Change("lembar", "pernyataan", then, said) for then, said in lines if then != said][:1]

    def _has_same_figures(self, signed: Mapping[str, Any], *, is_issued_since: bool) -> bool:
        """Other templates, moved days and issuing make other statements of the same papers, but no other figure."""
        now = self.sheet().data
        may_differ = is_issued_since or self.only is not None or signed["dasar"] != now["dasar"]
        if not may_differ or "halaman" not in signed:
            return False
        known = " ".join((*now["halaman"], *now["dasar"]["kata"].values()))
        return set(_FIGURE.findall(CODE.sub("", " ".join(signed["halaman"])))) <= set(_FIGURE.findall(known))

    def _compared_as_sheet(self, sheet: OpenedPaper) -> Finding:
        try:
            data = sheet_data(sheet)
        except ValueError:  # its seal has told
            return Finding("berubah")
        then = self.as_on_sheet(data)
        if told := [f"{one.jenis} {one.nama}: {one.how}" for one in self.changes_since(data)]:
            return Finding("berubah", ("tinjauan tidak berlaku lagi", *told))
        if then._compare_page(data):
            if then._has_same_figures(data, is_issued_since=self.issued > then.issued):
                note = "templat atau naskah lain telah berubah, jadi susunan lembar ini hanya terbukti oleh segelnya"
                return Finding("tulisan-sama", ("keputusan dan tulisan naskahnya tetap", note))
            return Finding("berubah", ("keputusan dan tulisan naskahnya tetap, tetapi lembarnya kini lain", _ADVICE))
        made = then.sheet(data["berkas"], data["profil"])
        return Finding("asli" if open_paper(made.content).parts == sheet.parts else "tulisan-sama")

    def _compared_as_final(self, paper: OpenedPaper, name: str) -> Iterator[tuple[float, Finding]]:
        """The comparison with a final paper; none where more than numbers is missing for it."""
        try:
            known = self.register
            if known is None:
                signs = _Numbers()
                known = _read_off(self._final(name, signs), paper, signs.letters)
            numbers = _Numbers(known)
            likeness, found = _compared(self._final(name, numbers), paper)
        except InputError:
            return
        if self.register is not None and (unknown := tuple(numbers.unknown())):
            found = Finding("berubah", (*found.alasan, *unknown))
        elif self.register is None and known:
            note = (
                f"nomor urut {', '.join(known.values())} dibaca dari naskahnya sendiri, jadi tidak ikut terbukti: "
                "cocokkan dengan buku register (`--register`)"
            )
            found = evolve(found, alasan=(*found.alasan, note))
        yield likeness, found


def has_unknown_number(text: str) -> bool:
    """Return whether a text quotes the sign that stands for a number which no register knows."""
    return _SIGN.search(text) is not None


def _read_off(signed: Paper, paper: OpenedPaper, letters: Sequence[Letter]) -> dict[Letter, str]:
    """The numbers that stand in a paper where the one with signs has these."""
    known: dict[Letter, str] = {}
    own = set(paragraphs_in(paper))
    for paragraph in paragraphs_in(open_paper(signed.content)):
        if not _SIGN.search(paragraph):
            continue
        pattern = _pattern_of(paragraph)
        for line in own:
            if found := pattern.fullmatch(line):
                for name, number in found.groupdict().items():
                    known.setdefault(letters[int(name[1:])], number)
    return known


def _pattern_of(paragraph: str) -> re.Pattern[str]:
    """The paragraph with any number where a sign stands, the same number for the same sign."""
    pieces = _SIGN.split(paragraph)
    written, met = [re.escape(pieces[0])], set()
    for sign, text in zip(pieces[1::2], pieces[2::2], strict=True):
        written.append(f"(?P=n{sign})" if sign in met else f"(?P<n{sign}>{_NUMBER})")
        written.append(re.escape(text))
        met.add(sign)
    return re.compile("".join(written))


def _compared(rendered: Paper, paper: OpenedPaper) -> tuple[float, Finding]:
    """How like a file is to a paper, and what it is beside it; what its archive holds more, its seal has told."""
    true = paper_under_review(open_paper(rendered.content))
    names = [name for name in sorted(true.parts.keys() | paper.parts.keys()) if not _same_part(name, true, paper)]
    if not names:
        return 3, Finding("asli")
    # An earlier release may have given the same words another code; `by_seal` checks that one.
    seal = read_seal(paper.parts.get(SEAL_PART, b""))
    code = short_code(seal.content) if seal else rendered.kode
    pages = tuple(page._replace(words=page.words.replace(rendered.kode, code)) for page in true.pages)
    if paper.body and have_same_words(pages, paper.pages):
        listed = ", ".join(names[:TOLD]) + (" …" if len(names) > TOLD else "")
        return 2, Finding("tulisan-sama", (f"bagian yang berbeda dari hasil kasus: {listed}",), pages)
    if paper.body and _list_words(pages) == _list_words(paper.pages):  # another template; the seal judges the file
        return 1.5, Finding("tulisan-sama", ("kata-katanya sama dengan hasil kasus, susunannya tidak",))
    like, told = likeness(list(paragraphs_in(true)), list(paragraphs_in(paper)))
    return like, Finding("berubah", (*told, _ADVICE))


def _list_words(pages: Sequence[PageText]) -> set[tuple[str, ...]]:
    return {(page.kind, *page.words.split()) for page in pages}


def _same_part(name: str, one: OpenedPaper, other: OpenedPaper) -> bool:
    left, right = one.parts.get(name), other.parts.get(name)
    if name == QR_PICTURE and left is not None and right is not None:
        return same_picture(left, right)
    return left == right
