"""The smallest change of a case that gives a decision another value: how far the case is from it.

A search by number of changes over the evaluator's own walks: at each question of a walk, each thing that the question
reads is given each value that can make a difference. In a smallest change every part is read; taken in the order in
which they are first read, each is read after those before it alone. So going on from the question of the last change
leaves nothing out, and of walks that stand before the same question and have the same rest, the first is as good as
any other. What is found is evaluated again, by the engine that was asked.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Mapping
from heapq import heappop, heappush
from itertools import count
from os import PathLike
from typing import Any, Final, TypeAlias

from attrs import evolve, field, frozen

from pbj_rules.engine.analysis.changes import Change, Step, applied, case_file, items_at, steps_at
from pbj_rules.engine.analysis.enumerating import Enumeration
from pbj_rules.engine.analysis.guesses import Guesses, settled
from pbj_rules.engine.analysis.walks import Asked, HasEngine, Walk, Walks, get_engine
from pbj_rules.engine.analysis.wanted import Wanted, wanted_of
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.language.saying import say
from pbj_rules.engine.language.tree import symbols_of
from pbj_rules.engine.model import Engine
from pbj_rules.engine.regulation.decisions import Branch
from pbj_rules.engine.regulation.derivations import list_definitions
from pbj_rules.engine.regulation.flow import in_loop
from pbj_rules.engine.regulation.known import END
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.engine.result import Keputusan, Result
from pbj_rules.errors import EvaluationError, PbjError
from pbj_rules.values.money import Money

__all__ = ["Way", "WhyNot", "why_not"]

_MOST: Final = 200_000  # cases to walk; the largest question of the shipped rules needs a fraction of it
_MOST_WAYS: Final = 500  # equally small changes that are compared
_NOT_FOUND: Final = "tidak ada di antara perubahan yang dicoba"
_Place: TypeAlias = Hashable


@frozen
class Way:
    """Changes that give the value, the case with them, and what it then results in."""

    perubahan: tuple[Change, ...]
    kasus: Case
    result: Result
    keputusan: Keputusan


@frozen(repr=False)
class WhyNot:
    """What a decision is now (None: not made), and the smallest changes that make it what was wanted, nearest first.

    Nothing has to change where ``sudah``. No ``ways`` and not ``sudah``: no facts give the value, and ``sebab`` says
    why. ``hitungan``: the calculated facts on the way. They are not solved for their inputs, so with any, a smaller
    change may exist, or one that was not found.
    """

    wanted: Wanted
    result: Result
    sekarang: Keputusan | None
    sudah: bool
    ways: tuple[Way, ...]
    sebab: str
    hitungan: tuple[str, ...] = ()

    def __repr__(self) -> str:
        return f"<WhyNot {self.result.kasus}: sudah={self.sudah}, perubahan={self.perubahan}>"

    @property
    def perubahan(self) -> int | None:
        """How many changes it takes; None where none help."""
        if self.sudah:
            return 0
        return sum(change.hitungan for change in self.ways[0].perubahan) if self.ways else None


def why_not(
    engine: Engine | HasEngine, case: Case | Mapping[str, Any] | str | PathLike[str], wanted: Wanted | str
) -> WhyNot:
    """Return the smallest changes of facts that give the ``wanted`` value, such as ``kuorum-peserta=terpenuhi``.

    Raises:
        InputError: The case or ``wanted`` is invalid.
        EvaluationError: The rules give no answer, or two.
    """
    engine = get_engine(engine)
    case = engine.read(case)
    regulation = engine.ruling(case).regulation
    case = evolve(case, regulasi=regulation.id)  # another day must not change the law too
    wanted = wanted if isinstance(wanted, Wanted) else wanted_of(regulation, wanted)
    result = engine.evaluate(case)
    now = wanted.made_in(result)
    if now is not None and now.nilai == wanted.nilai:
        return WhyNot(wanted, result, now, True, (), "")
    if not any(branch.dicatat for branch in wanted.decision.cabang if branch.nilai == wanted.nilai):
        return WhyNot(wanted, result, now, False, (), "nilai itu tidak pernah dicatat: kasusnya berjalan seperti biasa")
    walks = Walks.of(engine, case)
    ways = tuple(_evaluated(engine, case, wanted, changes) for changes in _Search(walks, wanted, engine).smallest())
    derived = (rule for rule in walks.program.rules if rule.fact is not None and rule.fact.calculation is not None)
    leading = (rule.fact.id for rule in derived if rule.fact and wanted.row.id in _list_reached(walks, rule.row))
    calculated = tuple(dict.fromkeys(leading))
    reason = "" if ways else _NOT_FOUND if calculated else why_impossible(walks, wanted)
    return WhyNot(wanted, result, now, False, ways, reason, calculated)


def _list_reached(walks: Walks, row: Row) -> set[str]:
    """Return the rows that may follow one; after a called SOP any may."""
    return walks.reached(row) if row.sop == walks.program.start.id else {other.id for other in walks.rows()}


def _evaluated(engine: Engine, case: Case, wanted: Wanted, changes: Step) -> Way:
    changed = applied(case, changes)
    result = engine.evaluate(
        case_file(changed, engine.ruling(changed).regulation)
    )  # as a file of its own: what it says is checked too
    made = wanted.made_in(result)
    if made is None or made.nilai != wanted.nilai:
        raise PbjError("kesalahan dalam program: perubahan yang ditemukan tidak memberi nilainya. Laporkan kasusnya.")
    return Way(changes, changed, result, made)


@frozen
class _Arrival:
    """How a place is come to: from another, by changes (none where the walk just goes on)."""

    place: _Place
    step: Step


@frozen
class _Search:
    """``cost``: with how few changes each place is come to; ``arrivals``: in which ways."""

    walks: Walks
    wanted: Wanted
    engine: Engine
    cost: dict[_Place, int] = field(factory=dict)
    arrivals: dict[_Place, list[_Arrival]] = field(factory=dict)

    def smallest(self) -> list[Step]:
        """Every smallest set of changes, the nearest values of each set of places, the nearest first."""
        if self.wanted.row.id not in {row.id for row in self.walks.rows()}:
            return []
        guesses = Guesses.of(self.walks)
        numbers = count()
        start = self.walks.walk(self.walks.base)
        waiting: list[tuple[int, int, Walk, int, int, _Arrival | None]] = [(0, next(numbers), start, 0, 0, None)]
        goals: list[_Arrival] = []
        least: int | None = None
        while waiting:
            cost, _, walk, question, item, arrival = heappop(waiting)
            if least is not None and cost >= least:
                break
            for place, asked, number, position in self.places(cost, walk, question, item, arrival):
                for step in steps_at(self.walks, guesses, walk, asked, items_at(self.walks, asked)[position]):
                    total = cost + sum(change.hitungan for change in step)
                    if least is not None and total > least:
                        continue
                    changed = self.walked(applied(walk.case, step))
                    if changed is None:
                        continue
                    following = _Arrival(place, step)
                    if self.wanted.met_by(changed):
                        if least is None or total < least:
                            least, goals = total, []
                        goals.append(following)
                    heappush(waiting, (total, turn := next(numbers), changed, number, position + 1, following))
                    if turn > _MOST:
                        raise PbjError("terlalu banyak kemungkinan untuk diperiksa semuanya: lengkapi dulu kasusnya")
        return _nearest(steps for goal in goals for steps in self.traced(goal))

    def walked(self, case: Case) -> Walk | None:
        try:
            walk = self.walks.walk(case)
            # A change may route the case to another procedure, which must then give the value too.
            if self.wanted.met_by(walk) and (other := self.engine.choose_program(case)) is not self.walks.program:
                return walk if self.wanted.met_by(Walks(other, case).walk(case)) else None
            return walk
        except EvaluationError:
            return None  # values for which the rules have no answer, or two: none that a case could have

    def places(
        self, cost: int, walk: Walk, question: int, item: int, arrival: _Arrival | None
    ) -> Iterator[tuple[_Place, Asked, int, int]]:
        """The places of a walk from an item of a question on, until one that was come to before."""
        for number in range(question, len(walk.asked)):
            asked = walk.asked[number]
            if self.wanted.row.id not in self.walks.reached(asked.row, asked.pemanggil):
                return
            for position in range(item, len(items_at(self.walks, asked))):
                place = (asked.rest, position, self.chosen(walk, asked, position), self.wanted.so_far(walk, number))
                known = self.cost.setdefault(place, cost)
                if known < cost:
                    return
                here = self.arrivals.setdefault(place, [])
                if arrival is not None:
                    here.append(arrival)
                if len(here) > 1:
                    return  # the same places follow, with the same changes
                yield place, asked, number, position
                arrival = _Arrival(place, ())
            item = 0

    def chosen(self, walk: Walk, asked: Asked, position: int) -> _Place:
        """What of a question was settled before one of its items."""
        if not position:
            return ()
        return tuple(asked.get_value(name, walk.memory) for name in asked.facts)

    def traced(self, arrival: _Arrival) -> Iterator[Step]:
        """Every set of changes that ends with this one."""
        found = 0
        unfinished: list[tuple[_Place, Step]] = [(arrival.place, arrival.step)]
        while unfinished and found < _MOST_WAYS:
            place, step = unfinished.pop()
            if not self.arrivals[place]:
                found += 1
                yield step
            unfinished += [(one.place, (*one.step, *step)) for one in reversed(self.arrivals[place])]


def _nearest(found: Iterator[Step]) -> list[Step]:
    """Of the sets that change the same places the one that goes the least far, all of them in that order."""
    best: dict[tuple[str, ...], Step] = {}
    for step in found:
        places = tuple(change.place for change in step)
        if places not in best or _far(step) < _far(best[places]):
            best[places] = step
    return list(best.values())


def _far(step: Step) -> tuple[int, ...]:
    return tuple(change.jarak for change in step)


def why_impossible(walks: Walks, wanted: Wanted) -> str:
    """One sentence: the SOP is not walked, the branch cannot hold, a branch before it cannot, or there is no loop."""
    row, case = wanted.row, walks.base
    if row.id not in {one.id for one in walks.rows()}:
        return (
            f"baris {row.id} tidak dilalui: kasus ini mulai di SOP {case.sop}, yang tidak menjalankan SOP {row.sop}. "
            f"Tanyakan pada kasus yang mulai di {row.sop}"
        )
    settings = walks.settings
    dead = list(_dead(walks, settings))
    its_own = [branch for _, branch in dead if branch in wanted.decision.cabang and branch.nilai == wanted.nilai]
    if len(its_own) == sum(branch.nilai == wanted.nilai for branch in wanted.decision.cabang):
        return f"cabangnya tidak dapat berlaku dengan setelan kasus ini: {say(its_own[0].jika, settings)}"
    if wanted.visit is not None and wanted.visit > 1 and not in_loop(walks.regulation, row):
        return f"baris {row.id} tidak dilalui sebanyak {wanted.visit} kali: tidak ada putaran yang kembali ke sana"
    for before, branch in dead:
        if branch.lanjut != END and row.id in walks.reached(walks.regulation.row(branch.lanjut)):
            return (
                f"baris {row.id} tidak tercapai: cabang `{branch.nilai}` di {before.id} tidak dapat berlaku dengan "
                f"setelan kasus ini ({say(branch.jika, settings)})"
            )
    return f"tidak ada fakta yang membawa kasus ini ke nilai itu di baris {row.id}"


def _dead(walks: Walks, settings: dict[str, Money]) -> Iterator[tuple[Row, Branch]]:
    """The branches that no values make hold under the settings of the case."""
    possible = Enumeration(walks.regulation)
    for row in walks.rows():
        for branch in (branch for decision in row.keputusan for branch in decision.cabang):
            definitions = list_definitions(symbols_of(branch.jika), walks.regulation.fakta)
            if possible.solve_alone([settled(tree, settings) for tree in (branch.jika, *definitions)]) is None:
                yield row, branch
