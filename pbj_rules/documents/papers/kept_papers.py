"""Issued is issued: a final paper is kept as it leaves the office, and given again as it left.

Whatever its case says by then is told beside it. To correct it is to issue another, which names it.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Final

from attrs import evolve, frozen

from pbj_rules.documents.fields.blanks import OPEN, Blanks
from pbj_rules.documents.fields.filling import Filler
from pbj_rules.documents.papers.letters import IssuedPaper, KeepingSource, Letter, NumberSource, Package, SeriesSource
from pbj_rules.documents.papers.numbering import has_running_number
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.documents.papers.printed_values import PrintedValues
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.notices import Peringatan
from pbj_rules.errors import InputError, Problem

if TYPE_CHECKING:
    from pbj_rules.documents.fields.payments import Payment
    from pbj_rules.documents.papers.rendering import Rendered

__all__ = ["KeptPapers", "Original", "hand_back"]

# Paragraphs that are told one by one of each paper that its case has left behind.
_TOLD: Final = 2
REVERSED: Final = "keputusan-berbalik"
CASE_CHANGED: Final = "kasus-berubah"


@frozen
class KeptPapers:
    """The papers of a case that left before, by their places in it, and what keeps those that leave now."""

    source: KeepingSource | None
    before: dict[tuple[str, int, str], IssuedPaper]
    profile: Profile
    store: SeriesSource | None = None

    @classmethod
    def of(cls, case: Case, source: NumberSource | None, profile: Profile) -> KeptPapers:
        """Nothing was issued, and nothing is kept, where whoever gives the numbers keeps no papers."""
        if not isinstance(source, KeepingSource):
            return cls(None, {}, profile)
        if not Filler(Blanks()).printable(case.kasus, "kasus"):  # which refuses the case, so nothing will leave
            return cls(source, {}, profile)
        store = source if isinstance(source, SeriesSource) else None
        if store is not None:
            store.use_profile(profile, case)
        before = {one.letter.place: one for one in source.issued_of(case.kasus, Package.of(case))}
        return cls(source, before, profile, store)

    @property
    def numbers(self) -> dict[tuple[str, int, str], str]:
        """The whole numbers of what left before."""
        return {place: paper.number for place, paper in self.before.items()}

    def adopt(self, originals: Sequence[Original], letter: Letter, number: str) -> bool:
        """Keep the original of a paper as issued, if there is one. ``number``: empty for a kind that prints none."""
        original = match_original(originals, letter.case, letter.paper, letter.production, number)
        if original is None or letter.corrects or self.source is None:
            return False
        self.before[letter.place] = IssuedPaper(letter, number, original.code, {})
        if self.store is None:
            self.source.keep_paper(self.before[letter.place], original.content)
        else:  # it has left the office, whichever other paper bears its number
            self.store.keep_paper(self.before[letter.place], original.content, may_repeat=True)
        return True

    def issued(
        self, made: Rendered, letter: Letter, reasons: Mapping[str, str], values: PrintedValues, payment: Payment | None
    ) -> Rendered:
        """The paper as it leaves: as it left before, or as it was made now, which is then kept."""
        assert self.source is not None  # else nothing leaves
        paper, number = made.paper, made.context["nomor"]
        is_typed = isinstance(number, str)  # else it is the filled pattern
        if (standing := self.before.get(letter.place)) is None:
            printed = "" if OPEN in str(number) else str(number)  # some papers print none
            issued = IssuedPaper(letter, printed, paper.kode, reasons, values=values, payment=payment)
            if self.store is not None:
                return self._store_new(self.store, made, issued, typed=is_typed)
            if not is_typed:
                self._refuse_repeat(issued, self.source.issued_of(letter.case, letter.package))
            self.source.keep_paper(issued, paper.content)
            return made
        decisions = made.production.conclusions.decisions
        return made.with_paper(hand_back(standing, self.source.content_of(standing), paper, decisions))

    def _store_new(self, store: SeriesSource, made: Rendered, issued: IssuedPaper, *, typed: bool) -> Rendered:
        """Refuse a number that its series has printed, and question one that another series has."""
        paper, letter = made.paper, issued.letter
        if store.lacks_original(letter, typed=typed):
            raise InputError([_describe_missing_original(letter.paper)])
        other, same_series = store.find_repeat(letter, issued.number, typed=typed) or (None, False)
        if other is not None:
            message = f"nomor “{issued.number}” sudah dipakai `{other.paper}` kasus `{other.case}` ({other.office})"
            if same_series and (typed or has_running_number(self.profile, letter.paper, letter.office)):
                remedy = "tulis nomor lain, atau " + (
                    "hapus isian ini supaya register memberi nomor berikutnya"
                    if typed
                    else "lanjutkan deretnya dari nomor yang belum dipakai (halaman Nomor, `pbj register --lanjut`)"
                )
                raise InputError.of(message, path=f"{letter.entry}.nomor", remedy=remedy, kode="nomor-sudah-dipakai")
            advice = (
                "Periksa nomor dan polanya"
                if same_series or other.paper != letter.paper
                else f"Itu wajar bila {letter.office} unit lain; bila sama, catat aliasnya dan koreksi naskah ini"
            )
            paper = paper.add_warnings(Peringatan("nomor-ganda", f"{message}. {advice}"))
        doubt = store.question_number(letter, self.profile, typed=typed)
        store.keep_paper(issued, paper.content, may_repeat=same_series)
        return evolve(made, number_doubt=doubt).with_paper(paper)

    def _refuse_repeat(self, issued: IssuedPaper, earlier: Iterable[IssuedPaper]) -> None:
        """A host's register may count apart what the office's pattern prints alike."""
        letter = issued.letter
        for other in earlier if has_running_number(self.profile, letter.paper, letter.office) else ():
            if issued.number and other.number == issued.number:
                raise InputError.of(
                    f"nomor “{issued.number}” untuk `{letter.paper}` sudah dipakai `{other.letter.paper}` kasus ini",
                    path="numbers",
                    remedy="beri pola nomor {kode} dan {unit}, atau hitung keduanya bersama dalam register Anda",
                    kode="nomor-sudah-dipakai",
                )


def hand_back(issued: IssuedPaper, content: bytes, now: Paper, decisions: Mapping[str, str] | None = None) -> Paper:
    """Return a paper as it was issued, with a warning if its case would ``now`` print other words.

    ``decisions``: the outcomes that stand now. One that has reversed since is told before all else.
    """
    note = "" if content == now.content else _left_behind(issued, content, now)
    paper = evolve(now, content=content, kode=issued.code, nomor=issued.number, kosong=(), usulan=issued.usulan)
    reversals = list_reversals(issued, decisions or {})
    return paper.add_warnings(*reversals, is_first=True).add_warnings(Peringatan(CASE_CHANGED, note))


def list_reversals(issued: IssuedPaper, decisions: Mapping[str, str]) -> list[Peringatan]:
    """Return a warning for each decision of an issued paper that now has another outcome."""
    warnings = []
    for decision, stated in issued.values.outcomes.items() if issued.values else ():
        current = decisions.get(decision, stated)
        if current != stated:
            message = (
                f"Keputusan `{decision}` kini `{current}`, sedangkan `{issued.letter.paper}` yang sudah terbit "
                f"menyatakan `{stated}`. Jangan pakai berkas ini untuk keputusan yang sekarang: koreksi naskahnya, "
                "cabut dengan surat tersendiri, atau beri nama `kasus` lain bila ini perkara baru"
            )
            warnings.append(Peringatan(REVERSED, message, "salah"))
    return warnings


def _describe_missing_original(paper: str) -> Problem:
    """Say that an old register numbered a paper which the store lacks, and how to adopt it."""
    return Problem(
        f"`{paper}` sudah diberi nomor oleh versi lama, tetapi naskah aslinya belum tersimpan dan isinya dapat berbeda",
        remedy="daftarkan aslinya dengan `pbj run KASUS --final --out FOLDER-LAMA` pada kantor atau register ini, atau "
        "nyatakan hilang (halaman Nomor, `pbj register --tanpa-asli NAMA-KASUS`)",
        kode="naskah-asli-belum-tersimpan",
    )


def _left_behind(paper: IssuedPaper, content: bytes, now: Paper) -> str:
    """What the case would print now in place of a paper that stands; nothing where only the look is another."""
    from pbj_rules.documents.ooxml.opened import open_paper  # needed only where a case changed
    from pbj_rules.documents.ooxml.wording import likeness, paragraphs_in

    written = [line.replace(paper.code, now.kode) for line in paragraphs_in(open_paper(content))]
    like, told = likeness(list(paragraphs_in(open_paper(now.content))), written, _TOLD)
    if like == 1:
        return ""
    entry = paper.letter.entry
    # The first releases recorded no values, so a new template cannot be told from an edit.
    change = "kasusnya berubah" if paper.values is not None else "kasus atau templatnya kini memberi kata-kata lain"
    return (
        f"`{paper.letter.paper}` nomor {paper.number} sudah terbit dan tetap berlaku, sedangkan {change}: "
        f"{'; '.join(told)}. Naskah baru yang mengoreksinya: `{entry}.koreksi: {{nomor: {paper.number}, sebab: …}}`"
    )


@frozen
class Original:
    """A final paper of the first release: its file name, bytes, kind, case, verification code and words."""

    name: str
    content: bytes
    paper: str
    case: str
    code: str
    words: str


def match_original(originals: Sequence[Original], case: str, paper: str, nth: int, number: str) -> Original | None:
    """Return the original that bears a number or, for a kind that prints none, the ``nth`` of its kind."""
    same = [one for one in originals if (one.case, one.paper) == (case, paper)]
    if not number:
        return same[nth - 1] if nth <= len(same) else None
    whole = re.compile(rf"(?<![\w/]){re.escape(number)}(?![\w/])")
    return next((one for one in (*same[nth - 1 : nth], *same) if whole.search(one.words)), None)
