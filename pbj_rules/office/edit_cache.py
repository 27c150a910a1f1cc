"""What one revision of a package leaves for the next, so that an edit recomputes only what depends on it.

It keeps each paper's parsed entries, each check's result, and each draft's blanks, proposals and sources, with the
entries of ``isian`` that they read; a table counts as one entry. It also keeps the evaluation, the schedule,
the list of papers and the comparison with issued papers. An edit computes again:

- for an entry of ``isian``, the results that read it; for the number of papers, all results;
- for anything outside ``isian``, all checks, and the drafts that read a changed variable, which `DraftInputs` finds;
- for a free text such as the package's name, all checks, but a shipped template's draft only if a formula reads the
  text. A test ensures that no such template branches on it.

Issuing runs every check again, and `Office.prepare` does not use this cache. A view without secret values counts as a
package of its own. Each revision works on its own copy of the results that still hold. Inputs are compared by content
with the last revision's, so never change a parsed case in place. Wherever the value graph or a check reads
``case.isian``, call ``note_read(paper)`` or ``note_read(paper, entry)``, and add an edit that needs the call to
tests/app/packages/test_warm_desk.py. That compares what users see with and without this cache.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping
from contextlib import suppress
from datetime import date, datetime
from functools import partial
from operator import is_
from threading import Lock
from typing import TYPE_CHECKING, Any, Final, NamedTuple, TypeVar

from attrs import define, evolve, field
from cachetools import LRUCache

from pbj_rules.engine.case.model import Case, written_value
from pbj_rules.engine.model import Engine
from pbj_rules.engine.result import Result
from pbj_rules.errors import InputError
from pbj_rules.inputs.nodes import MAX_NODES
from pbj_rules.inputs.places import steps_to
from pbj_rules.runtime.tracking import Memo, Recall

if TYPE_CHECKING:
    from pbj_rules.documents.papers.draft_states import DraftInputs

__all__ = ["EDIT_CACHES", "EditCache", "EditCaches"]

T = TypeVar("T")

_MOST_ANSWERS: Final = 200
_MOST_VIEWS: Final = 400  # 200 clerks with two packages each
_MOST_CHARACTERS: Final = 8_000_000  # of their files together, as memory grows with these


class _Step(NamedTuple):
    outline: object
    rest: tuple[object, list[str]]
    cases: tuple[Case, ...]
    outer: DraftInputs | None
    memo: Memo


@define(eq=False)
class EditCache:
    """The latest results for one view of one package in one office.

    Inputs are compared by content, never by revision: a refused edit or another writer only causes misses.
    """

    size: int = field(default=0, init=False)  # characters of the file that it last read
    _calls: dict[Hashable, tuple[tuple[tuple[Any, ...], Any], ...]] = field(factory=dict, init=False)
    _file: tuple[object, Case] | None = field(default=None, init=False)
    _planned: dict[str, tuple[Case, Result, Case]] = field(factory=dict, init=False)
    _steps: dict[Hashable, _Step] = field(factory=dict, init=False)
    _parsed: Mapping[tuple[str, str], Any] = field(factory=dict, init=False)
    _answers: dict[Hashable, Any] = field(factory=dict, init=False)

    def remember(self, question: Hashable, answer: Callable[..., T], *arguments: Any) -> T:
        """Return the answer to a question that names all that it depends on."""
        if len(answers := self._answers) > _MOST_ANSWERS:
            answers = self._answers = {}
        if question not in answers:
            answers[question] = answer(*arguments)
        found: T = answers[question]
        return found

    def recall(self, view: str, function: Callable[..., T], /, *arguments: Any) -> T:
        """Return what a pure function gives. The last two calls are kept, as one revision may plan two schedules."""
        calls = self._calls.get((view, function), ())
        for known, result in calls:
            if known == arguments:
                found: T = result
                return found
        found = function(*arguments)
        self._calls[view, function] = (arguments, found), *calls[:1]
        return found

    def plan(self, view: str, typed: Case, result: Result, plan: Callable[[Case, Result, Recall], Case]) -> Case:
        """Return the planned case. Unchanged papers are the last revision's objects, so no step compares them again."""
        last = self._planned.get(view)
        if last is not None and last[0] is typed and last[1] is result:
            return last[2]
        planned, known = plan(typed, result, partial(self.recall, view)), last[2].isian if last else {}
        isian = {
            name: known[name] if name in known and _is_identical(known[name], one) else one
            for name, one in planned.isian.items()
        }
        planned = evolve(planned, isian=isian)
        self._planned[view] = typed, result, planned
        return planned

    def advance(self, step: Hashable, context: object, *cases: Case, outer: DraftInputs | None = None) -> Memo:
        """Return the results of a step that still hold for ``cases``. Its inputs are their papers and entries.

        All are dropped when ``context`` or the number of papers of a kind changes. So they are after a change outside
        ``isian``, unless ``outer`` can tell which inputs that touches.
        """
        outline = context, [_count_papers(case) for case in cases]
        rest = outer and id(outer.papers), [self._spell_rest(case) for case in cases]
        last, memo = self._steps.get(step), Memo(lasting=True)
        if last is not None and outline == last.outline:
            changed: Iterable[str] | None = ()
            if rest != last.rest:
                changed = outer.list_changes(last.outer) if outer and last.outer else None
            if changed is not None:
                entries = (name for pair in zip(last.cases, cases, strict=True) for name in _list_changes(*pair))
                memo = last.memo.copy_unaffected({*changed, *entries})
        self._steps[step] = _Step(outline, rest, cases, outer, memo)
        return memo

    def _spell_rest(self, case: Case) -> str:
        """Spell all but ``isian``, unless another step already has."""
        for step in list(self._steps.values()):
            for known, spelled in zip(step.cases, step.rest[1], strict=True):
                if known is case:
                    return spelled
        return repr(evolve(case, isian={}))

    def read(self, engine: Engine, file: Mapping[str, Any]) -> Case:
        """Return ``engine.read(file)`` without parsing again the papers that were there last time."""
        isian, parsed = file.get("isian"), self._parsed
        if not isinstance(isian, dict):
            return engine.read(file)
        try:
            keys = {name: (name, repr(one)) for name, one in isian.items()}
            rest = repr({**file, "isian": None})
            size = len(rest) + sum(len(name) + len(text) for name, text in keys.values())
        except (RecursionError, TypeError, ValueError):  # no valid case; the engine says why
            return engine.read(file)
        self.size = size
        if size > MAX_NODES:  # the limit is on the whole file
            return engine.read(file)
        spelled, last = (rest, list(keys.values()), engine.blacklist), self._file
        if last is not None and last[0] == spelled:  # opening a paper takes three requests
            return last[1]
        known = {name: parsed[key] for name, key in keys.items() if key in parsed}
        case = _read_rest(engine, file, known) or engine.read(file)
        doubted = {steps_to(doubt.partition(":")[0])[:2] for doubt in case.doubts}  # only parsing finds these again
        self._file = spelled, case
        self._parsed = {
            key: case.isian[name]
            for name, key in keys.items()
            if ("isian", name) not in doubted
            if name in known or (name in case.isian and written_value(case.isian[name]) == isian[name])
        }
        return case


class EditCaches:
    """The caches of the most recently used views, limited in number and by the size of their files."""

    def __init__(self, views: int = _MOST_VIEWS, characters: int = _MOST_CHARACTERS) -> None:
        def weigh_cache(cache: EditCache) -> float:
            return min(max(cache.size, characters / views), characters)

        self._caches = LRUCache[Hashable, EditCache](characters, weigh_cache)
        self._lock = Lock()

    def get(self, view: Hashable) -> EditCache:
        """Return the cache of a view. A new one displaces the least recently used."""
        with self._lock:
            cache = self._caches.get(view) or EditCache()
            self._caches[view] = cache  # weighs it again: it has read a file since
            return cache

    def clear(self) -> None:
        """Drop them all."""
        with self._lock:
            self._caches.clear()


EDIT_CACHES: Final = EditCaches()  # one for the process, however many offices and sets of rules it has


def _count_papers(case: Case) -> object:
    return [
        (name, [one is None for one in typed] if isinstance(typed, list | tuple) else None)
        for name, typed in case.isian.items()
        if typed is not None
    ]


def _list_changes(old: Case, new: Case) -> Iterator[str]:
    """Yield ``paper`` and ``paper.entry`` for each entry that differs between two cases with the same outline."""
    for paper, typed in new.isian.items():
        if typed is old.isian.get(paper):
            continue
        last = old.isian[paper]
        for before, after in zip(last, typed, strict=True) if isinstance(typed, list | tuple) else [(last, typed)]:
            if not _is_identical(before, after):
                yield paper
                has_same_keys = list(before) == list(after)
                for name in {*before, *after}:
                    if not has_same_keys or not _is_identical(before[name], after[name]):
                        yield f"{paper}.{name}"


def _is_identical(one: Any, other: Any) -> bool:
    """Stricter than ``==``, which takes a planned day for a typed one, 1 for True, and 1.0 for 1.00."""
    if one is other:
        return True
    if type(one) is not type(other):
        return False
    if isinstance(one, dict):
        return list(one) == list(other) and _is_identical(list(one.values()), list(other.values()))
    if isinstance(one, list):
        return len(one) == len(other) and (all(map(is_, one, other)) or all(map(_is_identical, one, other)))
    if isinstance(one, date) and not isinstance(one, datetime):  # hundreds in a schedule, and slow to spell
        return bool(one == other)
    return repr(one) == repr(other)


def _read_rest(engine: Engine, file: Mapping[str, Any], known: Mapping[str, Any]) -> Case | None:
    """Parse all but the ``known`` papers; None where only the whole file gives the right case or errors."""
    if known:
        rest = {**file, "isian": {name: one for name, one in file["isian"].items() if name not in known}}
        with suppress(InputError):
            case = engine.read(rest)
            # Only the stored spelling stands alone: `4/5/2020` depends on the other dates of the file.
            if case.to_dict() == rest and not _answers_derived_fact(engine, case):
                return evolve(case, isian={**case.isian, **known})
    return None


def _answers_derived_fact(engine: Engine, case: Case) -> bool:
    """Such an answer is validated against the blacklist, by a condition that may read a paper."""
    if case.daftar_hitam is None:
        return False
    facts = engine.ruling(case).regulation.fakta
    return any(name in facts and facts[name].turunan is not None for name in case.fakta)
