"""What cases show of two versions of a regulation: where they are decided otherwise, and which papers are reworded."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, Final, Protocol

from attrs import evolve, frozen

from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.papers.rendering import Rendered
from pbj_rules.engine.analysis.comparing import Comparison, compared
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.explanation.cases import CaseTeller
from pbj_rules.engine.model import Engine
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Keputusan, Result
from pbj_rules.errors import EvaluationError, InputError
from pbj_rules.review.redlines.pairing import pair_papers
from pbj_rules.values.formatting import tanggal_panjang

__all__ = ["Effect", "Effects", "Version", "assign_laws", "describe_effect", "try_versions"]

_NAMED: Final = 3  # cases that an effect names; a list of all would hide it


class CaseWithPapers(Protocol):
    """What a comparison needs of a prepared case."""

    @property
    def productions(self) -> Sequence[Production]: ...

    def render_drafts(self, only: Collection[str], /) -> tuple[Rendered, ...]: ...


Prepare = Callable[[Engine, Case], CaseWithPapers]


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

    def adopt(self, case: Case) -> Case:
        """Return a case under these rules, whichever it names itself."""
        return evolve(case, regulasi=self.regulation.id)

    def evaluate(self, case: Case) -> Result:
        """The result of a case by these rules, whichever it names itself."""
        return self.engine.evaluate(self.adopt(case))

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
    titles of papers of both versions that say something else. ``berganti``: those that only one version makes.
    """

    kasus: str
    beda: Comparison
    akibat: str
    naskah: tuple[str, ...]
    berganti: tuple[str, ...] = ()

    def to_dict(self) -> dict[str, Any]:
        papers = {"berbunyi_lain": list(self.naskah), "berganti": list(self.berganti)}
        return {"berkas": self.kasus, **self.beda.to_dict(), "akibat": self.akibat, **papers}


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

    @property
    def berganti(self) -> Mapping[str, int]:
        """The papers that only one version makes, and of how many cases."""
        return Counter(title for effect in self.beda for title in effect.berganti)


def assign_laws(case: Case, old: Version, new: Version) -> tuple[Case, Case]:
    """Return a case as each version judges it. An office's rules lie over every law, so there it keeps its own."""
    is_one_regulation = old.regulation.id == new.regulation.id
    if is_one_regulation and (old.kantor or new.kantor):
        return case, case
    return old.adopt(case), new.adopt(case)


def try_versions(cases: Mapping[str, Case], old: Version, new: Version, profile: Profile, prepare: Prepare) -> Effects:
    """What becomes of cases, by their names."""
    found, outside = [], 0
    for name, case in cases.items():
        old_case, new_case = assign_laws(case, old, new)
        try:
            before, after = _Side.judge(old.engine, old_case), _Side.judge(new.engine, new_case)
        except (EvaluationError, InputError):
            outside += 1
            continue
        difference = compared(before.result, after.result)
        old_papers, new_papers = prepare(before.engine, before.case), prepare(after.engine, after.case)
        papers = _list_reworded(old_papers, new_papers, profile, has_entries=bool(before.case.isian))
        swapped = _list_swapped(old_papers.productions, new_papers.productions)
        if papers or swapped or not difference.sama:
            sentence = describe_effect(difference, before.regulation, after.regulation)
            found.append(Effect(name, difference, sentence, papers, swapped))
    return Effects(len(cases) - outside, outside, tuple(found))


@frozen
class _Side:
    """A case under one version."""

    engine: Engine
    case: Case
    regulation: Regulation
    result: Result

    @classmethod
    def judge(cls, engine: Engine, case: Case) -> _Side:
        """Raises InputError or EvaluationError for a case that these rules cannot decide."""
        ruling = engine.ruling(case)
        if (ruling.sop or case.sop) not in ruling.regulation.sop:
            raise InputError.of(f"SOP `{case.sop}` tidak ada dalam `{ruling.regulation.id}`")
        return cls(engine, case, ruling.regulation, engine.evaluate(case))


def _list_swapped(old: Sequence[Production], new: Sequence[Production]) -> tuple[str, ...]:
    """Return the titles of the papers that only one side makes, each with what became of it."""
    old_titles = {paper.id: paper.title for paper in old}
    new_titles = {paper.id: paper.title for paper in new}
    dropped = [f"{title} (tidak lagi dibuat)" for paper, title in old_titles.items() if paper not in new_titles]
    added = [f"{title} (kini dibuat)" for paper, title in new_titles.items() if paper not in old_titles]
    return (*dropped, *added)


def _list_reworded(
    old_case: CaseWithPapers, new_case: CaseWithPapers, profile: Profile, *, has_entries: bool
) -> tuple[str, ...]:
    """Return the titles of the papers that both sides make, and word differently."""
    old = {paper.key: paper for paper in old_case.productions}
    new = {paper.key: paper for paper in new_case.productions}
    suspects = old.keys() & new.keys()
    if not has_entries:  # with entries, periods and limits also reach its dates and sentences
        own = profile.templates.own_files  # these print calculated values without declaring them
        suspects = {
            key for key in suspects if key.id in own or _stated(old[key], profile) != _stated(new[key], profile)
        }
    if not suspects:
        return ()
    only = {key.id for key in suspects}
    old_drafts = [draft.paper for draft in old_case.render_drafts(only)]
    new_drafts = [draft.paper for draft in new_case.render_drafts(only)]
    pairs = (pair for pair in pair_papers(old_drafts, new_drafts) if (pair.id, pair.number) in suspects)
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
    if told or asked:
        return "; ".join(dict.fromkeys([*told, *asked]))
    return "melalui baris lain" if of.jalur else _describe_other_papers(of)


def _describe_other_papers(comparison: Comparison) -> str:
    """Name the kinds of paper that only one version makes; empty if there are none."""
    old_ids = {paper.id for paper in comparison.kiri.dokumen}
    new_ids = {paper.id for paper in comparison.kanan.dokumen}
    lost = [f"{paper.judul}: tidak dibuat lagi" for paper in comparison.kiri.dokumen if paper.id not in new_ids]
    gained = [f"{paper.judul}: baru dibuat" for paper in comparison.kanan.dokumen if paper.id not in old_ids]
    return "; ".join(dict.fromkeys([*lost, *gained]))


def _title(decision: Keputusan, regulation: Regulation) -> str:
    return f"{CaseTeller(regulation).named(decision).judul} (baris {decision.baris})"
