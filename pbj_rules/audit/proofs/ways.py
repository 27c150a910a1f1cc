"""The ways on which a case can come to a row, each as the conditions that must hold on it.

A way visits no row twice: what a loop adds is only more answers, so a row that can be reached at all is reached
by such a way. Where a way crosses a row that calls detail SOPs, these are walked to their end.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import cached_property
from itertools import product
from typing import Final, TypeAlias

from attrs import field, frozen

from pbj_rules.engine.analysis.domains import equals
from pbj_rules.engine.language.tree import And, Condition, Not, Or, Source, Symbol, symbols_of
from pbj_rules.engine.regulation.decisions import Branch, Decision
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Call, Row, Sop
from pbj_rules.errors import PbjError

__all__ = ["Way", "Ways"]

Way: TypeAlias = "tuple[Condition, ...]"

_MOST_WAYS: Final = 500
_FEW_BRANCHES: Final = 20  # strictness only tidies an example, and its cost grows with the square of the branches


@frozen
class _Path:
    """A path under way: where it stands, the rows behind it, the conditions so far."""

    row: Row
    behind: frozenset[str]
    way: Way


@frozen
class Ways:
    """Ways through the tables of a regulation.

    ``strict``: the branches taken are the only ones that hold. ``thrifty``: of the ways through a called SOP
    that a caller cannot tell apart, the shortest stands for all. ``possible`` tells whether a way can be gone.
    """

    regulation: Regulation
    possible: Callable[[Way], bool]
    strict: bool
    thrifty: bool
    _through: dict[str, tuple[Way, ...]] = field(factory=dict, init=False, repr=False)

    @cached_property
    def named(self) -> dict[str, Symbol]:
        """The names of decisions that conditions ask for; the others need not be remembered."""
        trees = [
            branch.jika for row in self.regulation.rows() for decision in row.keputusan for branch in decision.cabang
        ]
        trees += [call.jika for row in self.regulation.rows() for call in row.panggil if call.jika is not None]
        trees += [fact.condition for fact in self.regulation.fakta.values() if fact.condition is not None]
        used = (symbol for tree in trees if tree is not None for symbol in symbols_of(tree))
        return {symbol.name: symbol for symbol in used if symbol.source is Source.DECISION}

    def to(self, row: Row, position: int = 0) -> Iterator[Way]:
        """The ways to a row (and past its first ``position`` decisions), short ones first.

        Raises PbjError where there are more than can be looked at, for then nothing is proved.
        """
        sop = self.regulation.sop[row.id.partition("/")[0]]
        before = tuple(self.decided(decision) for decision in row.keputusan[:position])
        found = (path for path in self.paths(sop) if path.row is row)
        for number, path in enumerate(found):
            if number == _MOST_WAYS:
                raise PbjError(f"terlalu banyak jalan ke baris {row.id} untuk diperiksa semuanya: pecah SOP-nya")
            yield (*path.way, *before)

    def paths(self, sop: Sop, finishing: bool = False, entry: Row | None = None) -> Iterator[_Path]:
        """Every path from the SOP's first row, short ones first; a finishing one gives the case no status."""
        waiting = [_Path(entry or sop.first, frozenset(), ())]
        while waiting:
            path, *waiting = waiting
            yield path
            if finishing and path.row.status is not None:
                continue
            for label, way in self.steps(path.row, finishing):
                following = sop.baris.get(label)
                if following is not None and following.id not in path.behind and following is not path.row:
                    waiting.append(_Path(following, path.behind | {path.row.id}, (*path.way, *way)))

    def steps(self, row: Row, finishing: bool) -> Iterator[tuple[str, Way]]:
        """Where a row can lead (a label), and the conditions under which it does."""
        # A paper's condition may hold or not, but a case must bring its facts to get past it.
        papers = [one.jika for one in row.dokumen if one.jika and self.regulation.may_lack(row, one.jika)]
        known = tuple(Or((tree, Not(tree))) for tree in papers)
        if row.keputusan:
            *earlier, last = row.keputusan
            before = tuple(self.decided(decision) for decision in earlier)
            onward: dict[str, list[Branch]] = {}
            for branch in last.cabang:
                if branch.jika is not None and not (finishing and branch.status is not None):
                    onward.setdefault(branch.lanjut, []).append(branch)
            for target, branches in onward.items():
                way = self.taken(last, branches[0]) if len(branches) == 1 else (self.one_taken(last, branches),)
                yield _label(target), (*before, *way, *known)
        elif row.lanjut is not None:
            for ways in product(*(tuple(self.called(call)) for call in row.panggil)):
                yield _label(row.lanjut.baris), (*(tree for way in ways for tree in way), *known)

    def called(self, call: Call) -> Iterator[Way]:
        """The ways past a call: not made, or its SOP walked to the end."""
        asked = () if call.jika is None else (call.jika,)
        if call.jika is not None:
            yield (Not(call.jika),)
        for way in self.through(self.regulation.get_entry(call)):
            yield (*asked, *way)

    def through(self, entry: Row) -> tuple[Way, ...]:
        """The ways through a called SOP to its end, found once."""
        if entry.id not in self._through:
            paths = self.paths(self.regulation.sop[entry.sop], True, entry)
            ways = [way for path in paths for way in self.endings(path) if self.possible(way)]
            told_apart = {tuple(tree for tree in way if _remembers(tree)): way for way in reversed(ways)}
            self._through[entry.id] = tuple(reversed(told_apart.values())) if self.thrifty else tuple(ways)
        return self._through[entry.id]

    def endings(self, path: _Path) -> Iterator[Way]:
        """The ways on which the SOP is over after the last row of a path."""
        if not path.row.keputusan and path.row.lanjut is None and path.row.status is None:
            yield path.way
        elif path.row.ends:
            onward = self.steps(path.row, finishing=True)
            yield from ((*path.way, *way) for label, way in onward if not label)

    def decided(self, decision: Decision) -> Condition:
        """The decision is made, whichever way."""
        return self.one_taken(decision, (branch for branch in decision.cabang if branch.jika is not None))

    def one_taken(self, decision: Decision, branches: Iterable[Branch]) -> Condition:
        """One of the branches is taken, whichever: a way does not depend on it where they lead to the same row."""
        return Or(tuple(And(self.taken(decision, branch)) for branch in branches))

    def taken(self, decision: Decision, branch: Branch) -> Way:
        """The branch is taken, and known to have been, where a later condition asks for it."""
        value = self.named.get(f"keputusan.{decision.id}")
        known = () if value is None else (equals(value, branch.nilai),)
        others = (Not(other.jika) for other in decision.cabang if other is not branch and other.jika is not None)
        return (branch.jika, *(others if self.strict and len(decision.cabang) <= _FEW_BRANCHES else ()), *known)


def _remembers(tree: Condition) -> bool:
    return any(symbol.source is Source.DECISION for symbol in symbols_of(tree))


def _label(row_id: str) -> str:
    return row_id.partition("/")[2]
