"""What cases show of two versions of a regulation: where they are decided otherwise, and which papers are reworded."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping
from pathlib import Path
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.documents.papers.paper import Paper
from pbj_rules.documents.papers.production import Production, productions
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.redlines.pairing import pair_papers
from pbj_rules.engine.analysis.comparing import Comparison, compared
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.explanation.cases import CaseTeller
from pbj_rules.engine.model import Engine
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Keputusan, Result
from pbj_rules.errors import EvaluationError
from pbj_rules.values.formatting import tanggal_panjang

__all__ = ["Effect", "Effects", "Version", "describe_effect", "try_versions"]

_NAMED: Final = 3  # cases that an effect names; a list of all would hide it
# Renders some papers of a case by a result, as `Office.render` does.
Render = Callable[[Case, Result, Collection[str]], tuple[Paper, ...]]


@frozen
class Version:
    """Rules as one side of a comparison: the name that they were given, and the engine whose regulation they are.

    ``kantor``: whether an office laid its own over it. ``catatan`` replaces the usual `keterangan`.
    """

    nama: str
    engine: Engine
    kantor: bool = False
    catatan: str = ""

    @property
    def regulation(self) -> Regulation:
        return self.engine.regulation

    def evaluate(self, case: Case) -> Result:
        """The result of a case by these rules, whichever it names itself."""
        return self.engine.evaluate(evolve(case, regulasi=self.regulation.id))

    @property
    def keterangan(self) -> str:
        """Since when it is in force, or over what the office's rules lie."""
        if self.catatan:
            return self.catatan
        if self.kantor:
            return f"aturan kantor di atas {self.regulation.id}"
        return f"berlaku sejak {tanggal_panjang(self.regulation.berlaku_sejak)}" if self.regulation.keberlakuan else ""


@frozen
class Effect:
    """What becomes of a case.

    ``akibat``: in a sentence, how it is decided otherwise; empty where only other words are cited. ``naskah``: the
    titles of papers of both versions that say something else.
    """

    kasus: str
    beda: Comparison
    akibat: str
    naskah: tuple[str, ...]

    def to_dict(self) -> dict[str, Any]:
        return {"berkas": self.kasus, **self.beda.to_dict(), "akibat": self.akibat, "berbunyi_lain": list(self.naskah)}


@frozen
class Effects:
    """What cases show. ``banyak``: how many both versions decide; ``luar``: how many one of them cannot, since they
    answer what it does not ask; ``beda``: those for which the results differ.
    """

    banyak: int
    luar: int
    beda: tuple[Effect, ...]

    def __str__(self) -> str:
        decided, worded = sum(bool(one.akibat) for one in self.beda), sum(bool(one.naskah) for one in self.beda)
        said = f"Dari {self.banyak} kasus, {decided} diputus lain dan {worded} menghasilkan naskah yang bunyinya lain."
        return f"{said} {self.luar} kasus lainnya hanya dapat diputus menurut salah satu versi." if self.luar else said

    @property
    def diputus_lain(self) -> Iterator[tuple[str, list[str]]]:
        """What becomes of cases that are decided otherwise, with the first of those of which it is to be said."""
        found: dict[str, list[str]] = {}
        for one in self.beda:
            if one.akibat:
                found.setdefault(one.akibat, []).append(str(Path(one.kasus).with_suffix("")))
        for effect, names in found.items():
            others = len(names) - _NAMED
            yield effect, [*names[:_NAMED], f"dan {others} kasus lainnya"] if others > 1 else names

    @property
    def berbunyi_lain(self) -> Mapping[str, int]:
        """The papers with other words, by title, and of how many cases."""
        return Counter(title for one in self.beda for title in dict.fromkeys(one.naskah))


def try_versions(cases: Mapping[str, Case], old: Version, new: Version, profile: Profile, render: Render) -> Effects:
    """What becomes of cases, by their names."""
    found, outside = [], 0
    for name, case in cases.items():
        try:
            first, second = old.evaluate(case), new.evaluate(case)
        except EvaluationError:
            outside += 1
            continue
        difference = compared(first, second)
        papers = _reworded(case, first, second, profile, render)
        if papers or not difference.sama:
            found.append(Effect(name, difference, describe_effect(difference, old.regulation, new.regulation), papers))
    return Effects(len(cases) - outside, outside, tuple(found))


def _reworded(case: Case, first: Result, second: Result, profile: Profile, render: Render) -> tuple[str, ...]:
    """The papers of both results with other words; only those are rendered that state something else."""
    fields, files = profile.templates.fields, frozenset(profile.templates.files)
    made = ({one.key: one for one in productions(result, fields, files, case.isian)} for result in (first, second))
    before, after = made
    changed = {
        name for name in before.keys() & after.keys() if _stated(before[name], profile) != _stated(after[name], profile)
    }
    if not changed:
        return ()
    only = {name for name, _ in changed}
    sides = (render(case, result, only) for result in (first, second))
    pairs = (pair for pair in pair_papers(*sides) if (pair.id, pair.number) in changed)
    return tuple(pair.title for pair in pairs if pair.a and pair.b and pair.a.kode != pair.b.kode)


def _stated(made: Production, profile: Profile) -> tuple[Any, ...]:
    """What a paper takes from the rules."""
    paper, stood = profile.templates.fields.papers[made.id], made.conclusions
    taken = (
        ((*paper.decisions, *paper.possible), stood.decisions),
        (paper.facts, stood.facts),
        (paper.parameters, stood.parameters),
        (paper.outcomes, stood.outcomes),
    )
    values = ([known.get(name) for name in names] for names, known in taken)
    cited = *map(stood.cite_setting, paper.parameters), *map(stood.cite_condition, (*paper.decisions, *paper.possible))
    return made.title, paper.letterhead_for(stood.decisions), *values, *cited


def describe_effect(of: Comparison, old: Regulation, new: Regulation) -> str:
    """The decisions that fall otherwise, else where the ways part; how the case ends, and what it is asked anew."""
    told = []
    for pair in of.keputusan:
        if pair.kiri is not None and pair.kanan is not None and pair.kiri.nilai != pair.kanan.nilai:
            told.append(f"{_title(pair.kanan, new)}: dahulu {pair.kiri.nilai}, kini {pair.kanan.nilai}")
    asked = [f"ditanyakan: {new.fakta[one.fakta].judul}" for one in of.kanan.menunggu if one not in of.kiri.menunggu]
    if not told and not asked:  # what only one of them decides after that follows from the first
        gone = [f"{_title(one.kiri, old)}: tidak diputuskan lagi" for one in of.keputusan if one.kiri and not one.kanan]
        come = [f"{_title(one.kanan, new)}: baru diputuskan" for one in of.keputusan if one.kanan and not one.kiri]
        told = gone[:1] or come[:1]
    if of.kiri.status != of.kanan.status:
        told.append(f"kasus dahulu {of.kiri.status}, kini {of.kanan.status}")
    return "; ".join(dict.fromkeys([*told, *asked])) or ("melalui baris lain" if of.jalur else "")


def _title(decision: Keputusan, regulation: Regulation) -> str:
    return f"{CaseTeller(regulation).named(decision).judul} (baris {decision.baris})"
