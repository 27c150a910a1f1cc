"""Alters a regulation in one place at a time: each operator, threshold, target, document and citation.

A mutant is a regulation that a careless hand could have written. What loading refuses (a row that nothing leads to, a
loop that asks nothing) needs no scenario to be noticed.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import partial
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.audit.mutation.altering import THRESHOLD, alterations
from pbj_rules.engine.language.check_saying import say_calculation
from pbj_rules.engine.language.statements import Expression, Statement
from pbj_rules.engine.language.tree import AddDays, Condition, Exists, Literal
from pbj_rules.engine.regulation.citations import Basis, Citation
from pbj_rules.engine.regulation.decisions import STATUSES, Branch, Decision
from pbj_rules.engine.regulation.flow import find_reachable, flow_problems, successors
from pbj_rules.engine.regulation.known import END
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Call, Row, RowDocument
from pbj_rules.engine.regulation.vocabulary import Fact, Parameter

__all__ = ["DOCUMENT", "Mutant", "mutants"]

TARGET: Final = "tujuan"
DOCUMENT: Final = "dokumen"
CITATION: Final = "kutipan"
_ALTERED: Final = "kata-kata yang tidak tertulis"
_SHOWN: Final = "hasil kasus tidak memuat dasar ini; ia hanya ditampilkan, tidak dijalankan"
_UNRECORDED: Final = "cabang ini tidak dicatat dalam hasil kasus"
_OVERRULED: Final = "setara: setiap baris sesudahnya menetapkan statusnya sendiri"


@frozen(eq=False)
class Mutant:
    """A regulation altered in one place. ``baris``: the row whose visitors can notice, or None for any row's.

    ``kondisi``: the condition before and after, where it is one that was altered. ``tak_tampak``: why no result can
    show the difference, where none can.
    """

    jenis: str
    tempat: str
    ubahan: str
    baris: str | None
    regulation: Regulation
    kondisi: tuple[Condition, Condition] | None = None
    tak_tampak: str = ""

    @property
    def loads(self) -> bool:
        """Whether loading lets it pass; an altered target may lead nowhere, or in an endless loop."""
        return self.jenis != TARGET or not flow_problems(self.regulation)


def mutants(regulation: Regulation) -> Iterator[Mutant]:
    """Every mutant, in the order of the regulation."""
    for row in regulation.rows():
        yield from _RowMutants(regulation, row).all()
    for parameter in regulation.list_deciding_parameters():
        yield from _parameter_mutants(regulation, parameter)
    for fact in regulation.fakta.values():
        yield from _fact_mutants(regulation, fact)


class _RowMutants:
    """The mutants of one row."""

    def __init__(self, regulation: Regulation, row: Row) -> None:
        self.regulation, self.row = regulation, row
        self.sop = regulation.sop[row.sop]

    def all(self) -> Iterator[Mutant]:
        for number, decision in enumerate(self.row.keputusan):
            for place, branch in enumerate(decision.cabang):
                yield from self.branch(number, decision, place, branch)
            yield from self.swapped(number, decision)
        yield from self.onward()
        where = f"baris {self.row.id}"
        yield from self.statuses(self.row.status, where, partial(evolve, self.row), successors(self.row))
        for number, call in enumerate(self.row.panggil):
            yield from self.call(number, call)
        for number, paper in enumerate(self.row.dokumen):
            yield from self.paper(number, paper)

    def mutant(self, kind: str, place: str, change: str, row: Row, **more: Any) -> Mutant:
        sop = evolve(self.sop, baris={**self.sop.baris, row.label: row})
        regulation = evolve(self.regulation, sop={**self.regulation.sop, sop.id: sop})
        return Mutant(kind, place, change, self.row.id, regulation, **more)

    def branch(self, number: int, decision: Decision, place: int, branch: Branch) -> Iterator[Mutant]:
        where = f"cabang {branch.aturan}"
        hidden = "" if branch.dicatat else _UNRECORDED

        def row(**parts: Any) -> Row:
            cabang = _evolve_item(decision.cabang, place, **parts)
            return evolve(self.row, keputusan=_evolve_item(self.row.keputusan, number, cabang=cabang))

        for change in alterations(branch.jika):
            changed = row(jika=change.tree)
            yield self.mutant(change.kind, where, change.words, changed, kondisi=(branch.jika, change.tree))
        for name, term in branch.hasil.items():
            for altered in _altered_terms(term):
                results = {**branch.hasil, name: altered}
                words = f"{name}: {say_calculation(term)} → {say_calculation(altered)}"
                yield self.mutant(THRESHOLD, where, words, row(hasil=results))
        for target in self.targets(branch.lanjut):
            yield self.mutant(TARGET, where, f"lanjut {branch.lanjut} → {target}", row(lanjut=target))
        for value in dict.fromkeys(other.nilai for other in decision.cabang):
            if value != branch.nilai:
                yield self.mutant(TARGET, where, f"nilai {branch.nilai} → {value}", row(nilai=value), tak_tampak=hidden)
        following = () if branch.lanjut == END else (branch.lanjut,)
        yield from self.statuses(branch.status, where, row, following)
        for citation, words in _altered_citations(branch.citation, self.regulation):
            yield self.mutant(CITATION, where, words, row(citation=citation), tak_tampak=hidden)

    def swapped(self, number: int, decision: Decision) -> Iterator[Mutant]:
        """Two neighbouring branches that have each other's condition."""
        for place, (one, other) in enumerate(zip(decision.cabang, decision.cabang[1:], strict=False)):
            cabang = _evolve_item(decision.cabang, place, jika=other.jika)
            cabang = _evolve_item(cabang, place + 1, jika=one.jika)
            row = evolve(self.row, keputusan=_evolve_item(self.row.keputusan, number, cabang=cabang))
            hidden = "" if one.dicatat or other.dicatat or one.lanjut != other.lanjut else _UNRECORDED
            yield self.mutant(
                TARGET, f"keputusan {decision.id}", f"{one.aturan} ↔ {other.aturan}", row, tak_tampak=hidden
            )

    def onward(self) -> Iterator[Mutant]:
        onward = self.row.lanjut
        if onward is None:
            return
        for target in self.targets(onward.baris):
            changed = evolve(self.row, lanjut=evolve(onward, baris=target))
            yield self.mutant(TARGET, f"baris {self.row.id}", f"lanjut {onward.baris} → {target}", changed)
        if onward.dasar is not Basis.ORDER:
            changed = evolve(self.row, lanjut=evolve(onward, kutipan=_ALTERED))
            yield self.mutant(CITATION, f"lanjut baris {self.row.id}", "kutipan lain", changed)

    def targets(self, right: str) -> Iterator[str]:
        """The rows beside the right one: where a slip of the hand leads."""
        ids = [row.id for row in self.sop.baris.values()]
        at = ids.index(right) if right in ids else len(ids)  # the end lies after the last row
        yield from (ids[near] for near in (at - 1, at + 1) if 0 <= near < len(ids) and ids[near] != self.row.id)

    def statuses(
        self, status: str | None, where: str, changed: Callable[..., Row], following: tuple[str, ...]
    ) -> Iterator[Mutant]:
        """Another status; where there is none, one that no row before gives."""
        other = next(word for word in reversed(STATUSES) if word != status)
        hidden = _OVERRULED if status is None and self.overruled(following) else ""
        for instead in (other, None) if status is not None else (other,):
            words = f"status {status or '-'} → {instead or '-'}"
            yield self.mutant(TARGET, where, words, changed(status=instead), tak_tampak=hidden)

    def overruled(self, following: tuple[str, ...]) -> bool:
        """Whether every way on from these rows comes through one that gives the case another status."""
        onward = {row.id: successors(row) for row in self.sop.baris.values()}
        setting = {row.id for row in self.sop.baris.values() if row.status is not None}
        last = {row.id for row in self.sop.baris.values() if row.ends or not onward[row.id]}
        return bool(following) and last.isdisjoint(find_reachable(following, onward.__getitem__, setting))

    def call(self, number: int, call: Call) -> Iterator[Mutant]:
        sop = call.sop
        where = f"panggilan {sop} di baris {self.row.id}"

        def row(**parts: Any) -> Row:
            return evolve(self.row, panggil=_evolve_item(self.row.panggil, number, **parts))

        dropped = tuple(other for other in self.row.panggil if other is not call)
        yield self.mutant(TARGET, where, "dihapus", evolve(self.row, panggil=dropped))
        other = next(name for name, it in self.regulation.sop.items() if name != sop and not _calls(it.baris.values()))
        yield self.mutant(TARGET, where, f"SOP {sop} → {other}", row(sop=other))
        for change in alterations(call.jika) if call.jika is not None else ():
            yield self.mutant(change.kind, where, change.words, row(jika=change.tree))

    def paper(self, number: int, paper: RowDocument) -> Iterator[Mutant]:
        where = f"dokumen {paper.id} di baris {self.row.id}"

        def row(**parts: Any) -> Row:
            return evolve(self.row, dokumen=_evolve_item(self.row.dokumen, number, **parts))

        dropped = tuple(other for other in self.row.dokumen if other is not paper)
        yield self.mutant(DOCUMENT, where, "dihapus", evolve(self.row, dokumen=dropped))
        ids = list(self.regulation.dokumen)
        other = ids[(ids.index(paper.id) + 1) % len(ids)]
        yield self.mutant(DOCUMENT, where, f"{paper.id} → {other}", row(id=other))
        if paper.salinan_dari is not None:
            yield self.mutant(DOCUMENT, where, "bukan lagi salinan", row(salinan_dari=None))
        if paper.jika is not None:
            yield self.mutant(DOCUMENT, where, "tanpa syarat", row(jika=None))
            for change in alterations(paper.jika):
                yield self.mutant(change.kind, where, change.words, row(jika=change.tree))
        for citation, words in _altered_citations(paper.citation, self.regulation):
            yield self.mutant(CITATION, where, words, row(citation=citation))


def _parameter_mutants(regulation: Regulation, parameter: Parameter) -> Iterator[Mutant]:
    where = f"parameter {parameter.id}"

    def changed(**parts: Any) -> Regulation:
        return evolve(regulation, parameter={**regulation.parameter, parameter.id: evolve(parameter, **parts)})

    for value in (parameter.nilai - 1, parameter.nilai + 1):
        words = f"nilai {parameter.nilai} → {value}"
        yield Mutant(THRESHOLD, where, words, None, changed(nilai=value))
    for citation, words in _altered_citations(parameter.citation, regulation):
        yield Mutant(CITATION, where, words, None, changed(citation=citation), tak_tampak=_SHOWN)


def _fact_mutants(regulation: Regulation, fact: Fact) -> Iterator[Mutant]:
    derived = fact.derivation
    if derived is None:
        return
    where = f"turunan {fact.id}"

    def changed(**parts: Any) -> Regulation:
        altered = evolve(fact, derivation=evolve(derived, **parts))
        return evolve(regulation, fakta={**regulation.fakta, fact.id: altered})

    for change in alterations(derived.jika) if derived.jika is not None else ():
        if fact.turunan is None or isinstance(change.tree, Exists):
            yield Mutant(change.kind, where, change.words, None, changed(jika=change.tree))
    for citation, words in _altered_citations(derived.citation, regulation):
        yield Mutant(CITATION, where, words, None, changed(citation=citation), tak_tampak=_SHOWN)


def _altered_citations(citation: Citation, regulation: Regulation) -> Iterator[tuple[Citation, str]]:
    """Other words; another basis or anomaly."""
    yield evolve(citation, kutipan=_ALTERED), "kutipan lain"
    other = next((one for one in regulation.anomali if one not in citation.anomali), None)
    if citation.dasar is Basis.INTERPRETATION:
        yield evolve(citation, dasar=Basis.TEXT, anomali=()), "tafsir → tersurat"
        if other is not None:
            yield evolve(citation, anomali=(other, *citation.anomali[1:])), f"{citation.anomali[0]} → {other}"
    elif other is not None:
        yield evolve(citation, dasar=Basis.INTERPRETATION, anomali=(other,)), f"tersurat → tafsir {other}"


def _altered_terms(term: Expression | Statement) -> Iterator[Expression]:
    match term:
        case AddDays(_, Literal(int() as days, of)):
            yield from (evolve(term, days=Literal(days + step, of)) for step in (-1, 1))
        case AddDays(day, _):
            yield day


def _evolve_item(items: tuple[Any, ...], number: int, **parts: Any) -> tuple[Any, ...]:
    return (*items[:number], evolve(items[number], **parts), *items[number + 1 :])


def _calls(rows: Iterable[Row]) -> bool:
    return any(row.panggil for row in rows)
