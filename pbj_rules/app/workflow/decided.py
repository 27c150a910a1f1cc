"""What was decided in a package, each decision with its reasons, and what another answer would change."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from itertools import takewhile
from typing import Any

from attrs import evolve, frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.documents.papers.production import Production
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.answers import AnswerCounter
from pbj_rules.engine.evaluation.printed_facts import restore_rows
from pbj_rules.engine.explanation.cases import CaseTeller
from pbj_rules.engine.language.tree import Kind, Source
from pbj_rules.engine.regulation.vocabulary import Anomaly
from pbj_rules.engine.result import Keputusan, Perbedaan
from pbj_rules.runtime.differences import differing

__all__ = ["Consequences", "Decided", "compare_packages", "consequences", "decisions", "list_latest_automatic"]


@frozen
class Decided:
    """A decision as people say it. ``why``: what it read, each with its value; ``explained``: what the rules add.

    ``answers``: the questions whose answers it read, each with the visit that asked. ``otherwise``: where national
    law in force decides it differently. ``count``: the number that it rests on, where that is all it read.
    ``calculated``: each fact that the rules worked out for it and each of its results, with their figures.
    """

    decision: Keputusan
    visit: int
    title: str
    outcome: str
    why: tuple[tuple[str, str], ...]
    explained: str
    readings: tuple[Anomaly, ...]
    answers: tuple[tuple[str, int], ...]
    otherwise: tuple[Perbedaan, ...]
    count: str = ""
    calculated: tuple[str, ...] = ()

    @property
    def shown(self) -> str:
        """What a page prints beside the title: the number as it was typed, else the outcome."""
        return self.count or self.outcome

    @property
    def answered(self) -> bool:
        """Whether somebody was asked for it: what it read of the package alone was known before."""
        return any("." not in fact for fact, _ in self.answers)


def decisions(package: Package) -> tuple[Decided, ...]:
    """All of them, the latest first."""
    return tuple(reversed([*_told(package)]))


def list_latest_automatic(latest_first: Iterable[Decided]) -> list[Decided]:
    """Return what the rules decided by themselves since the last answer, the earliest first."""
    return [*takewhile(lambda decided: not decided.answered, latest_first)][::-1]


def _told(package: Package) -> Iterator[Decided]:
    regulation, names = package.regulation, package.names
    teller, visits, counter = CaseTeller(regulation), Counter[str](), AnswerCounter()
    chosen_elsewhere = {one.fakta for one in package.office.engine.regulation.rujukan.values()}  # on the method page
    for one in package.result.keputusan:
        visits[one.id] += 1
        visit, facts = visits[one.id], [regulation.fakta[name] for name in one.fakta if name in regulation.fakta]
        title, outcome = teller.named(one).judul, names.value(one.nilai)
        count = ""
        if [fact.tipe for fact in facts] == [Kind.COUNT]:  # a number says more than the name of its range
            count = names.value(one.fakta[facts[0].id], Kind.COUNT)
            branch = next(branch for branch in teller.named(one).cabang if branch.aturan == one.aturan)
            title, outcome = facts[0].judul, names.branch_answer(branch, facts[0].id, one.parameter)
        read = [(teller.title(name), names.choice(name, value, teller.kind(name))) for name, value in one.fakta.items()]
        read += [(teller.title(name), teller.value(name, value)) for name, value in one.parameter.items()]
        typed = (fact for fact in facts if not fact.dari and fact.bawaan is None and fact.id not in chosen_elsewhere)
        counter.enter(teller.named(one), regulation.list_answers(teller.named(one)))
        yield Decided(
            one,
            visit,
            title,
            outcome,
            tuple(read),
            teller.decision(one).get("penjelasan", ""),
            tuple(regulation.anomali[name] for name in one.anomali),
            tuple(
                (fact.id, counter.latest.get(fact.id, visit))
                for fact in typed
                if fact.asal is Source.PACKAGE or fact.id in package.case.fakta
            ),
            tuple(
                law
                for law in package.result.perbedaan or ()
                if (law.keputusan, law.baris, law.kunjungan) == (one.id, one.baris, visit)
            ),
            count,
            tuple(teller.list_links(one, package.result.jejak)) if regulation.calculates else (),
        )


@frozen
class Consequences:
    """What would be otherwise. ``decisions``: title, outcome now and then; None where there is none.

    ``gone``: the papers that fall away; ``standing``: those that were issued and stay as they left, though what they
    rest on changes. ``next``: the question that would be asked then.
    """

    decisions: tuple[tuple[str, str | None, str | None], ...]
    gone: tuple[str, ...]
    standing: tuple[str, ...]
    next: str

    def to_dict(self) -> dict[str, Any]:
        """Return the consequences as JSON values."""
        return {
            "keputusan": [{"judul": title, "kini": now, "menjadi": then} for title, now, then in self.decisions],
            "naskah_gugur": list(self.gone),
            "naskah_tetap_terbit": list(self.standing),
            "pertanyaan": self.next or None,
        }


def consequences(package: Package, other: Case) -> Consequences:
    """What changes if the case of a package becomes another."""
    return compare_packages(package, Package(evolve(package.stored, file=other.to_dict()), package.office))


def compare_packages(package: Package, then: Package) -> Consequences:
    """Return what differs between a package and the same with other values or rules."""
    before, after = (
        {(one.decision.id, one.visit): (one.title, one.outcome) for one in reversed(decisions(each))}
        for each in (package, then)
    )
    changed = tuple(
        ((was or becomes or ("",))[0], was and was[1], becomes and becomes[1])
        for _, was, becomes in differing(before, after)
    )
    gone, standing = [], []
    produced = {one.key: one for one in then.produced.values()}  # a name changes with a second of its kind
    for name, paper in package.produced.items():
        made_then = produced.get(paper.key)
        left = paper.key in package.issued
        if made_then is None and not left:
            gone.append(package.called(name))
        elif left and (made_then is None or _list_grounds(made_then, package) != _list_grounds(paper, package)):
            standing.append(package.called(name))
    return Consequences(changed, tuple(gone), tuple(standing), then.questions[0].pertanyaan if then.questions else "")


def _list_grounds(paper: Production, package: Package) -> tuple[object, ...]:
    """Return the decisions before a paper, and what their rules calculated."""
    concluded = paper.conclusions
    if not package.regulation.calculates:
        return (concluded.decisions,)
    calculated = [concluded.facts.get(name) for name in package.regulation.list_calculated()]
    for name, listed in package.regulation.rule_lists.items():
        calculated.append(restore_rows(name, list(listed.kolom), concluded.facts))
    return concluded.decisions, concluded.outcomes, calculated
