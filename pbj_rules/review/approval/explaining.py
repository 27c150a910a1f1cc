"""What comments and sheet say of why a paper says something: the row, its words, facts, numbers, basis and readings."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final

from attrs import frozen

from pbj_rules.documents.fields.declared import key_of
from pbj_rules.documents.papers.grounds import find_grounds, list_read_names
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.templates.jinja.source_names import is_ruled
from pbj_rules.engine.explanation.cases import CaseTeller, basis_in_short, reading_of
from pbj_rules.engine.explanation.national import difference
from pbj_rules.engine.explanation.quotations import find_source
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Dokumen, Keputusan, Perbedaan, Result
from pbj_rules.review.approval.placing import TITLE, Anchor
from pbj_rules.values.formatting import rangkai

__all__ = ["Explainer", "find_foreign"]

REQUESTED: Final = "isian kasus memintanya"


@frozen
class Explainer:
    """Says why a paper says what it says. ``entry``: the paper in the result; None where no row names it.

    ``perbedaan``: where national law in force says otherwise than the case was decided.
    """

    regulation: Regulation
    production: Production
    entry: Dokumen | None
    letterhead: tuple[str, ...]
    perbedaan: tuple[Perbedaan, ...]

    def comment(self, anchor: Anchor) -> list[str]:
        """The text of a comment, a paragraph a line."""
        if anchor.names == (TITLE,):
            return list(self._paper())
        decisions = list(self.decisions(anchor.names))
        if not decisions:
            return list(self._undecided(anchor.names))
        made = [line for decision in decisions for line in self._decision(decision)]
        kind = "Kata-kata ini dipilih oleh keputusan itu." if anchor.chosen else f"Nilai: {self.titles(anchor.names)}."
        return [made[0], kind, *made[1:]]

    def why(self, names: Sequence[str]) -> str:
        """The same in one line: rows and bases."""
        said = [
            f"{decision.id} = {decision.nilai} ({decision.baris}, {basis_in_short(decision)})"
            for decision in self.decisions(names)
        ]
        return "; ".join(said) or f"{self.titles(names)}: tidak diputuskan dalam kasus ini"

    def titles(self, names: Sequence[str]) -> str:
        """What the names stand for, in the regulation's words; of numbers not used by any decision nothing is said."""
        ruled = [name for name in names if is_ruled(name)]
        used = {name for decision in self.decisions(ruled) for name in list_read_names(decision)}
        chosen = [name for name in ruled if name in used] or ruled
        return ", ".join(dict.fromkeys(map(self._title, chosen)))

    def decisions(self, names: Iterable[str]) -> Iterator[Keputusan]:
        """The decisions that stood when the paper was made and that these names speak of."""
        return find_grounds(self.production, names)

    def cite_paper(self) -> list[str]:
        """Return the line that names the article which calls for the paper; none if its row does."""
        article = find_source(self.regulation, self.entry) if self.entry is not None else ""
        return [f"Bunyi itu dikutip dari {article}."] if article else []

    def name_cause(self) -> str:
        """Return why a paper that no row names is made: the decisions that call for it, else a request."""
        standing = self.production.conclusions.standing
        decisions = [standing[name] for name in standing if name in self.production.causes]
        causes = [f"{decision.id} = {decision.nilai} (baris {decision.baris})" for decision in decisions]
        return f"keputusan {rangkai(causes)}" if causes else REQUESTED

    def _undecided(self, names: tuple[str, ...]) -> Iterator[str]:
        """Drafts of earlier releases have this comment, which must be recognised when they come back."""
        yield f"{self.titles(names)}: tidak diputuskan dalam kasus ini"
        yield "Kata-kata ini dipakai karena jalan kasus sampai naskah ini tidak melewati keputusan tersebut."
        for row in self.regulation.rows():
            for decision in row.keputusan:
                if f"keputusan.{key_of(decision.id)}" in names:
                    yield f"Keputusan itu diambil pada baris {self._row(row.id)}."
                    yield from (f"Bunyi peraturan: “{branch.citation.kutipan}”" for branch in decision.cabang)

    def _title(self, name: str) -> str:
        kind, _, rest = name.partition(".")
        key = rest.partition(".")[0]
        if key in {"fakta": self.regulation.fakta, "parameter": self.regulation.parameter}.get(kind, ()):
            return CaseTeller(self.regulation).title(key)
        if kind in ("keputusan", "pasal"):
            found = (one for row in self.regulation.rows() for one in row.keputusan if key_of(one.id) == key)
            return next((one.judul for one in found), key.replace("_", "-"))
        return key.replace("_", " ")

    def _paper(self) -> Iterator[str]:
        entry = self.entry
        if entry is None:
            yield f"Naskah pelengkap: tidak disebut dalam peraturan; dibuat karena {self.name_cause()}."
        else:
            yield f"Naskah ini dihasilkan baris {self._row(entry.baris)}, kunjungan ke-{entry.kunjungan}."
            yield from self._lines(CaseTeller(self.regulation).grounds(entry), entry.anomali)
            yield from self._in_force(one for one in self.perbedaan if _abolishes(one, entry))
        for name in self.letterhead:
            decision = self.production.conclusions.standing[name]
            yield f"Kop surat mengikuti keputusan {decision.id} = {decision.nilai} (baris {decision.baris})."

    def _decision(self, decision: Keputusan) -> Iterator[str]:
        teller = CaseTeller(self.regulation)
        yield f"{teller.named(decision).judul}: {decision.nilai}"
        yield f"Baris {self._row(decision.baris)}, aturan {decision.aturan}; lanjut ke {decision.lanjut}."
        yield from self._lines(teller.decision(decision), decision.anomali)
        made = (decision.baris, decision.id, decision.nilai)
        yield from self._in_force(one for one in self.perbedaan if (one.baris, one.keputusan, one.nilai) == made)

    def _in_force(self, found: Iterable[Perbedaan]) -> Iterator[str]:
        """What national law in force says otherwise, each point once."""
        yield from dict.fromkeys(f"Hukum yang berlaku: {difference(one)}: “{one.kutipan}”" for one in found)

    def _lines(self, told: Mapping[str, str], read: Iterable[str]) -> Iterator[str]:
        """What is told, a line each, and how the text was read; the reason stands in its facts and numbers."""
        readings = (line for name in read for line in reading_of(self.regulation.anomali[name]).items())
        for what, words in (*told.items(), *readings):
            if what != "karena":
                yield f"{what[0].upper()}{what[1:]}: {words}{'' if words[-1] in '.”' else '.'}"

    def _row(self, row: str) -> str:
        article = self.regulation.sop[row.partition("/")[0]].pasal
        return f"{row} ({article})" if article else row


def find_foreign(
    anchors: Mapping[int, tuple[str, ...]], regulation: Regulation, result: Result, production: Production
) -> Iterator[int]:
    """Yield the anchors that rest only on decisions of another law or method, which this case could never take."""
    decisions = (*production.conclusions.standing, *_list_decisions(regulation, result)) if anchors else ()
    own = {f"keputusan.{key_of(name)}" for name in decisions}
    for number, names in anchors.items():
        ruled = [*filter(is_ruled, names)]
        if ruled and all(name.startswith("keputusan.") and name not in own for name in ruled):
            yield number


def _list_decisions(regulation: Regulation, result: Result) -> Iterator[str]:
    """The decisions of the SOP that the case started in, and of every process that it is a stage of."""
    start = result.jalur[0].partition("/")[0] if result.jalur else result.sop
    calls = [(row.sop, call.sop) for row in regulation.rows() for call in row.panggil]
    processes = {start, *(caller for caller, called in calls if called == start)}
    sops = processes | {called for caller, called in calls if caller in processes}
    return (one.id for row in regulation.rows() if row.sop in sops for one in row.keputusan)


def _abolishes(one: Perbedaan, paper: Dokumen) -> bool:
    return one.nilai_berlaku is None and (one.baris, one.kunjungan) == (paper.baris, paper.kunjungan)
