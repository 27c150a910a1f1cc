"""Which facts a case still needs: those that some way on from here asks for, and no others.

What is known is known: the ways on are walked by the evaluator with the case as it is, each missing answer taken to
be every value that can make a difference, and a way that the known facts close is none.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Collection, Hashable, Iterator, Mapping, Sequence
from os import PathLike
from typing import Any, Final, TypeAlias

from attrs import evolve, field, frozen

from pbj_rules.engine.analysis.guesses import Guesses
from pbj_rules.engine.analysis.walks import Asked, HasEngine, Walk, Walks, get_engine
from pbj_rules.engine.case.columns import BIDS
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.conventions import Conventions, compile_calculation
from pbj_rules.engine.evaluation.memory import Memory, memory_of
from pbj_rules.engine.evaluation.program import program_for
from pbj_rules.engine.language.tree import Source, Symbol
from pbj_rules.engine.model import Engine
from pbj_rules.engine.regulation.decisions import CASE_FACTS
from pbj_rules.engine.regulation.flow import find_reachable
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.vocabulary import Fact
from pbj_rules.engine.result import Result
from pbj_rules.errors import PbjError

__all__ = ["Missing", "Needed", "missing"]

_MOST: Final = 50_000
_END: Final = "akhir"
_Place: TypeAlias = Hashable


@frozen
class Needed:
    """A fact that is asked for: at which rows (those that read it again included), and from which visit on.

    ``wajib``: the case waits for it; else it may be left out. ``sekarang``: the case waits for it now. ``pasti``: no
    way on avoids it. ``menentukan``: it can change what is decided. ``berulang``: it may be asked again, at a further
    visit. ``atau``: what of the case, given instead, derives it. ``menyimpulkan``: the derived facts that rest on it.
    ``sebab``: why the rules cannot calculate it.
    """

    fakta: Fact
    baris: tuple[str, ...]
    kunjungan: int
    wajib: bool
    sekarang: bool
    pasti: bool
    menentukan: bool
    berulang: bool
    atau: tuple[str, ...]
    menyimpulkan: tuple[str, ...] = ()
    sebab: str = ""

    @classmethod
    def alone(cls, fact: Fact, row: str, visit: int, *, now: bool) -> Needed:
        """A fact that one row asks for, apart from the ways on: the case waits for it now, or may leave it out."""
        return cls(fact, (row,), visit, now, now, now, menentukan=True, berulang=False, atau=())


@frozen
class Missing:
    """What a case needs (``kurang``), and what may be added to it (``boleh``), in the order of being asked."""

    result: Result
    kurang: tuple[Needed, ...]
    boleh: tuple[Needed, ...]

    def __repr__(self) -> str:
        needed = [entry.fakta.id for entry in self.kurang]
        return f"Missing(kasus={self.result.kasus!r}, kurang={needed}, {len(self.boleh)} optional)"


def missing(engine: Engine | HasEngine, case: Case | Mapping[str, Any] | str | PathLike[str]) -> Missing:
    """Return the facts that a case needs now or may need later.

    Raises:
        InputError: The case is invalid.
        PbjError: There are too many paths to explore.
    """
    engine = get_engine(engine)
    case = engine.read(case)
    result = engine.evaluate(case)
    found = _Search(*_open_calculations(Walks.of(engine, case), engine.ruling(case).sop or case.sop))
    found.explore()
    needed = sorted((found.needed(result, symbol) for symbol in found.askers), key=found.turn(result))
    if (fact := engine.ruling(case).menunggu) is not None:  # which law it is that asks for the others
        needed.insert(0, Needed.alone(fact, result.jalur[0], 1, now=True))
    for awaited in result.menunggu:  # no decision asks for a fact that only a paper prints
        if all(entry.fakta.id != awaited.fakta for entry in needed):
            needed.insert(0, Needed.alone(found.walks.regulation.fakta[awaited.fakta], awaited.baris, 1, now=True))
    if found.walks.regulation.calculates or found.lacking:
        reasons = engine.explain_waiting(case)
        needed = [evolve(entry, sebab=reasons.get(entry.fakta.id, "")) for entry in needed]
    needed += _asked_by_law(engine, case)
    return Missing(result, tuple(one for one in needed if one.wajib), tuple(one for one in needed if not one.wajib))


def _open_calculations(walks: Walks, sop: str) -> tuple[Walks, dict[Symbol, list[Symbol]]]:
    """Return walks in which each calculation that lacks inputs is an answer, and the inputs that each such one lacks.

    No condition names the thresholds of those inputs, so only the values of the results can tell all ways on.
    """
    regulation, case = walks.regulation, walks.base
    if not regulation.calculates:
        return walks, {}
    memory = memory_of(case, regulation)
    lacking: dict[Symbol, list[Symbol]] = {}
    for fact in (fact for fact in regulation.fakta.values() if fact.calculation is not None):
        inputs = regulation.with_inputs(_list_open(fact, memory, walks.program.conventions))
        read = (regulation.fakta[symbol.name] for symbol in inputs if symbol.name in regulation.fakta)
        stated = [given.symbol for given in read if given.wajib and given.asal in CASE_FACTS and not given.is_derived]
        absent = [regulation.get_asked(symbol.name).symbol for symbol in stated if memory.value(symbol, 1) is None]
        if absent:
            lacking[fact.symbol] = absent
    answers = {
        symbol.name: evolve(regulation.fakta[symbol.name], derivation=None, stands_in=True) for symbol in lacking
    }
    opened = evolve(regulation, fakta={**regulation.fakta, **answers})
    return Walks(program_for(opened, sop, case.berlanjut, walks.program.conventions), case), lacking


def _list_open(fact: Fact, memory: Memory, conventions: Conventions) -> Sequence[Symbol]:
    """Return the inputs of a calculation, but for those that the case's answers have made needless."""
    if fact.settling is None:
        return fact.needed_to_derive
    values = {**memory.constants, **{name: answers[0] for name, answers in memory.answers.items() if answers}}
    return compile_calculation(fact.settling, conventions).list_open(values, memory.add_lists(fact.lists, conventions))


def _asked_by_law(engine: Engine, case: Case) -> Iterator[Needed]:
    """What only national law in force asks at the rows that the case visited, and the case does not say."""
    for one in engine.evaluate(case, perbedaan=True).perbedaan or ():
        if one.nilai_berlaku == "":
            law = engine.find_national_law(case)
            memory = memory_of(case, law)
            asked = [name for each in law.row(one.baris).keputusan if each.id == one.keputusan for name in each.fakta]
            for name in (name for name in asked if memory.value(name, one.kunjungan) is None):
                yield Needed.alone(law.fakta[name.name], one.baris, one.kunjungan, now=False)


@frozen
class _Search:
    """All ways on from a case. ``askers``: where each fact is asked for; ``following``: the places after each.

    ``readers``: the rows that read a fact of the package again, after the row that asked for it. ``decided``: what a
    decision with the same other facts came to be. ``lacking``: what is asked for a calculation that is tried freely.
    """

    walks: Walks
    lacking: Mapping[Symbol, list[Symbol]]
    askers: dict[Symbol, dict[_Place, Asked]] = field(factory=dict)
    following: dict[_Place, dict[_Place, None]] = field(factory=dict)
    readers: dict[Symbol, dict[str, None]] = field(factory=dict)
    decided: dict[Hashable, set[str | None]] = field(factory=dict)
    deciding: set[Symbol] = field(factory=set)

    def explore(self) -> None:
        guesses = Guesses.of(self.walks)
        waiting: deque[tuple[Walk, int, _Place]] = deque([(self.walks.walk(self.walks.base), 0, "")])
        while waiting:
            walk, start, before = waiting.popleft()
            for number in range(start, len(walk.asked)):
                asked = walk.asked[number]
                self.following.setdefault(before, {})[asked.rest] = None
                before = asked.rest
                if before in self.following:
                    break
                self.following[before] = {}
                if len(self.following) > _MOST:
                    raise PbjError("terlalu banyak jalan lanjutan untuk ditelusuri semuanya: lengkapi dulu kasusnya")
                open_here = asked.kurang or asked.open_facts(walk.memory)
                for symbol in open_here:
                    for wanted in self.lacking.get(symbol, (symbol,)):
                        self.askers.setdefault(wanted, {})[before] = asked
                self.note_read_again(walk, asked)
                answered = {
                    values: on
                    for values, on in guesses.walk_answers(self.walks, walk, asked, open_here)
                    # Else the value overruled a stated fact, and the walk no longer comes here.
                    if [one.decision for one in on.asked[number : number + 1]] == [asked.decision]
                }
                self.note_deciding(open_here, {values: on.asked[number].nilai for values, on in answered.items()})
                waiting.extend((on, number + 1, before) for on in answered.values())
            else:
                if walk.selesai:
                    self.following.setdefault(before, {})[_END] = None

    def note_deciding(self, symbols: Collection[Symbol], decided: Mapping[tuple[Any, ...], str | None]) -> None:
        """Notes the facts that alone, whatever the others are, change what is decided."""
        for position, symbol in enumerate(symbols):
            by_others: dict[tuple[Any, ...], set[str | None]] = {}
            for values, value in decided.items():
                by_others.setdefault((*values[:position], *values[position + 1 :]), set()).add(value)
            if not symbol.wajib or any(len(found) > 1 for found in by_others.values()):
                self.deciding.update(self.lacking.get(symbol, (symbol,)))

    def note_read_again(self, walk: Walk, asked: Asked) -> None:
        """Notes that a row reads a fact that was missing before it, and whether that decides anything there."""
        for symbol in asked.facts if asked.nilai is not None else ():
            is_kept = symbol.source is Source.PACKAGE or symbol.name in self.walks.program.shared
            if is_kept and symbol in self.askers:
                self.readers.setdefault(symbol, {})[asked.row.id] = None
                others = (asked.get_value(one, walk.memory) for one in asked.facts if one != symbol)
                values = self.decided.setdefault((asked.decision.id, symbol, tuple(others)), set())
                values.add(asked.nilai)
                if len(values) > 1:
                    self.deciding.add(symbol)

    def needed(self, result: Result, symbol: Symbol) -> Needed:
        asked = self.askers[symbol]
        first = next(iter(asked.values()))
        fact = self.walks.regulation.fakta[symbol.name]
        now = (symbol.name, result.jalur[-1]) in [(item.fakta, item.baris) for item in result.menunggu]
        return Needed(
            fact,
            tuple(dict.fromkeys((*(one.row.id for one in asked.values()), *self.readers.get(symbol, ())))),
            first.get_number(symbol),
            symbol.wajib,
            now,
            now or _END not in self.reached("", without=asked),
            symbol in self.deciding,
            symbol.source is Source.ANSWER
            and any(on in asked for place in asked for on in self.reached(*self.following[place])),
            self.instead(fact),
            self.list_conclusions(fact),
        )

    def list_conclusions(self, fact: Fact) -> tuple[str, ...]:
        """Return the derived facts of this program that rest on a fact."""
        regulation = self.walks.regulation
        derived = {rule.fact.id: rule.fact for rule in self.walks.program.rules if rule.fact is not None}
        calculated = [symbol.name for symbol, inputs in self.lacking.items() if fact.symbol in inputs]
        return (
            *calculated,
            *(
                name
                for name, one in derived.items()
                if any(regulation.get_asked(each.name) is fact for each in _list_inputs(one, regulation))
            ),
        )

    def turn(self, result: Result) -> Callable[[Needed], tuple[bool, int]]:
        """When a fact is asked for: now, or with the rows from here to the end of the table, or after a loop back."""
        order = {row.id: number for number, row in enumerate(self.walks.rows())}
        here = order[result.jalur[-1]] if result.menunggu else 0
        return lambda one: (not one.sekarang, min((order[row] - here) % len(order) for row in one.baris))

    def reached(self, *places: _Place, without: Collection[_Place] = ()) -> set[_Place]:
        return find_reachable(places, lambda place: self.following.get(place, ()), without)

    def instead(self, fact: Fact) -> tuple[str, ...]:
        """What the case lacks of all that the fact is derived from."""
        memory = memory_of(self.walks.base, self.walks.regulation)
        inputs = _list_inputs(fact, self.walks.regulation)
        names = [one.name for one in inputs if one.source is not Source.ANSWER and one.name not in memory.constants]
        lists = [one.collection for one in fact.lookups if self.walks.base.daftar_hitam is None]
        if fact.calculation is not None:
            lists += ["penyedia" if name == BIDS else name for name in fact.calculation.lists]
        return tuple(dict.fromkeys((*names, *lists)))


def _list_inputs(fact: Fact, regulation: Regulation) -> list[Symbol]:
    return [one for one in regulation.with_inputs(fact.needed_to_derive) if one.name in regulation.fakta]
