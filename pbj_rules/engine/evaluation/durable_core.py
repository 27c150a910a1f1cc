"""The one guarded door to durable-rules' C core.

The library's own front (``durable.lang``, ``Host``) starts threads and crashes on ordinary input; its C
core is sound within the subset that this module admits, and nothing outside the subset passes:

- a rule is a list of patterns, each for one constant fact type ``t``, with comparisons of one property to
  a constant or to a property of the same or an earlier pattern; no ``$or``, no arithmetic, no ``count`` or ``cap``;
- a fact is flat: text of bounded length, whole numbers that fit 63 bits, true or false; it has every property
  that a rule tests, of one sort with all that the property is compared to; only whole numbers are ordered;
- a fact type that some pattern denies is told before the first token, never after it (no truth maintenance);
- a rule set holds one session at a time, with a fixed session id, deleted at the end, and only after a rule has fired.

There is no lock: a thread takes a rule set that nobody uses, or makes one, and gives it back when all went well. So an
evaluation may be interrupted anywhere, and a process may be forked while others evaluate; what they held is let go.
"""

from __future__ import annotations

import json
import re
import weakref
from collections import Counter
from collections.abc import Callable, Container, Mapping, Sequence
from functools import cache, lru_cache
from itertools import count
from typing import Any, Final, TypeAlias

import durable_rules_engine as core  # type: ignore[import-not-found]  # a C extension without types
from attrs import field

from pbj_rules.errors import PbjError
from pbj_rules.runtime.records import frozen

__all__ = [
    "MAX_RULES_A_TYPE", "MAX_TEXT", "Comparison", "CoreError", "EncodedFact", "Fact", "Pattern", "Production",
    "Reference", "RuleBase", "encode_fact", "is_core_exact",
]  # fmt: skip

Fact: TypeAlias = "Mapping[str, bool | int | str]"

MAX_TEXT: Final = 4_000  # characters; the core's 16-bit lengths wrap at 65,535 bytes
MAX_RULES_A_TYPE: Final = 60  # one fact may start at most 64 matches
_MAX_TYPES: Final = 480  # 512 tests under one node hang the compiler
_MAX_PATTERNS: Final = 15
_MAX_TESTS: Final = 30  # of one pattern: the core keeps the joins in an array of 32
_MAX_NUMBER: Final = 2**62
_SORTS: Final = frozenset({bool, int, str})
_SIGNS: Final = {"=": "", "!=": "$neq", "<": "$lt", "<=": "$lte", ">": "$gt", ">=": "$gte"}
_MAX_PROPERTIES: Final = 60
_PROPERTY: Final = re.compile(r"[a-z][a-z_]{0,40}")
_ALIAS: Final = re.compile(r"[a-z][a-z0-9]{0,20}")
_OWN_PROPERTIES: Final = frozenset({"sid", "id", "t"})
_SURROGATE: Final = re.compile("[\ud800-\udfff]")
_SESSION: Final = "s"
_BOOT: Final = "_boot"
_BOOT_FACT: Final = json.dumps({"t": _BOOT, "sid": _SESSION, "id": "0"})
_ALREADY_TOLD: Final = 2
_FACTS_KEPT: Final = 4_000
_NAMES: Final = count(1)
# In sen: just beyond 31 and 32 bits, Rp100 miliar, and more than a float holds exactly.
_LARGE_AMOUNTS: Final = (2**31, 2**32 + 1, 10**13, 2**53 + 1, -(10**13))
# The core compares byte by byte, so rules and facts must escape alike.
_json: Final = json.JSONEncoder(ensure_ascii=False, separators=(",", ":")).encode


class CoreError(PbjError, ValueError):
    """Something that the C core would not evaluate as Python does; refused before it gets there."""


@frozen(eq=False)
class Reference:
    """A property of the fact that this or an earlier pattern matched."""

    alias: str
    name: str


@frozen(eq=False)
class Comparison:
    """``property sign operand``; ``sign`` is =, !=, <, <=, > or >=."""

    name: str
    sign: str
    operand: bool | int | str | Reference


@frozen(eq=False)
class Pattern:
    """A fact of type ``type`` that passes the tests; denied: that no such fact exists."""

    alias: str
    type: str
    tests: tuple[Comparison, ...] = ()
    denied: bool = False


@frozen(eq=False)
class Production:
    """A rule; of those that can fire, the one with the lowest ``priority`` and then the first defined does."""

    name: str
    priority: int
    patterns: tuple[Pattern, ...]


# A validated fact: its type, the sort of each property, and its JSON up to the value of its id.
EncodedFact: TypeAlias = "tuple[str, Mapping[str, type], str]"
_Facts: TypeAlias = "Sequence[Fact | EncodedFact]"
_Slot: TypeAlias = "tuple[str, str]"  # a fact type and a property of it


@frozen(eq=False)
class _Vocabulary:
    """What the rules look at: types, denied ones, tested properties, and which properties are compared to each other.

    ``groups``: the slot that stands for all those compared to each other; ``sorts``: by that slot, the sort
    of value that the rules' constants and orderings ask for.
    """

    types: frozenset[str]
    denied: frozenset[str]
    tested: Mapping[str, frozenset[str]]
    groups: Mapping[_Slot, _Slot]
    sorts: Mapping[_Slot, type]

    def validate(self, kind: str, given: Mapping[str, type], sorts: dict[_Slot, type]) -> None:
        """Raise CoreError unless a fact has every tested property, of the sort in ``sorts``; add new ones there."""
        tested = self.tested.get(kind, frozenset())
        if missing := tested.difference(given):
            raise CoreError(f"a fact of type {kind} lacks {', '.join(sorted(missing))}, which a rule tests")
        for name in sorted(tested):
            slot = self.groups.get((kind, name), (kind, name))
            if sorts.setdefault(slot, given[name]) is not given[name]:
                raise CoreError(f"{slot[1]} of {slot[0]} has values of two sorts, or is compared to another sort")

    @classmethod
    def of(cls, productions: Sequence[Production]) -> _Vocabulary:
        tested: dict[str, set[str]] = {}
        groups: dict[_Slot, _Slot] = {}
        wanted: list[tuple[_Slot, type]] = []
        for production in productions:
            types = {pattern.alias: pattern.type for pattern in production.patterns}
            for pattern in production.patterns:
                for test in pattern.tests:
                    slot = (pattern.type, test.name)
                    tested.setdefault(pattern.type, set()).add(test.name)
                    if isinstance(test.operand, Reference):
                        other = (types[test.operand.alias], test.operand.name)
                        tested.setdefault(other[0], set()).add(other[1])
                        _join(groups, slot, other)
                    else:
                        wanted.append((slot, type(test.operand)))
                    if test.sign not in ("=", "!="):
                        wanted.append((slot, int))
        sorts: dict[_Slot, type] = {}
        for slot, sort in wanted:
            if sorts.setdefault(groups.get(slot, slot), sort) is not sort:
                raise CoreError(f"property {slot[1]} of {slot[0]} is compared to two sorts, or ordered as text")
        patterns = [pattern for production in productions for pattern in production.patterns]
        told = frozenset(pattern.type for pattern in patterns)
        denied = frozenset(pattern.type for pattern in patterns if pattern.denied)
        return cls(told, denied, {kind: frozenset(names) for kind, names in tested.items()}, groups, sorts)


def _join(groups: dict[_Slot, _Slot], one: _Slot, other: _Slot) -> None:
    kept, given_up = groups.setdefault(one, one), groups.setdefault(other, other)
    for slot, group in groups.items():
        if group == given_up:
            groups[slot] = kept


class _RuleSet:
    """A rule set in the core, with its one session. A property keeps its sort for as long as the rule set lives."""

    def __init__(self, rules: str, vocabulary: _Vocabulary) -> None:
        self.handle = core.create_ruleset(f"pbj{next(_NAMES)}", rules)
        weakref.finalize(self, core.delete_ruleset, self.handle).atexit = False  # then nothing need be told
        self.vocabulary, self.sorts = vocabulary, dict(vocabulary.sorts)
        self.validated: dict[str, Mapping[str, type]] = {}
        self.told = self.offset = 0
        self.has_fired = False

    def end(self) -> None:
        """Delete the session. That frees its last action, so the core crashes unless one has started."""
        if not self.has_fired:
            _, self.offset = core.assert_fact(self.handle, _BOOT_FACT)
            if not core.start_action_for_state(self.handle, self.offset):
                raise CoreError("the session did not begin")
        core.delete_state(self.handle, _SESSION)
        self.told, self.has_fired = 0, False

    def tell(self, facts: _Facts, too_late: Container[str] = ()) -> None:
        for fact in facts:
            kind, sorts, text = fact if isinstance(fact, tuple) else _encode_mapping(fact)
            if self.validated.get(kind) is not sorts:
                if kind not in self.vocabulary.types:
                    continue  # no rule would match it
                self.vocabulary.validate(kind, sorts, self.sorts)
                self.validated[kind] = sorts
            if kind in too_late:
                raise CoreError(f"a fact of type {kind} comes too late: a rule has denied it")
            self.told += 1
            code, self.offset = core.assert_fact(self.handle, f'{text}{self.told}"}}')
            if code == _ALREADY_TOLD:
                raise CoreError(f"the core took fact {self.told} for an earlier one")

    def fire(self, conclude: Callable[[str], _Facts], max_firings: int) -> bool:
        started = core.start_action_for_state(self.handle, self.offset) if self.told else None
        message, self.has_fired = started and started[1], bool(started)
        for _ in range(max_firings):
            if not message:
                return True
            if facts := conclude(message.split('"', 2)[1]):  # `{"NAME": the facts that it matched}`
                self.tell(facts, self.vocabulary.denied)
            message = core.complete_and_start_action(self.handle, self.offset)
        return False


@frozen(eq=False)
class RuleBase:
    """A set of rules, compiled once for as many threads as use it at a time.

    Raises CoreError for a rule outside the safe subset.
    """

    productions: tuple[Production, ...]
    _vocabulary: _Vocabulary = field(init=False)
    _rules: str = field(init=False)
    _idle: list[_RuleSet] = field(init=False)

    def __attrs_post_init__(self) -> None:
        _check_types(self.productions)
        rules: dict[str, Any] = {"_boot": {"all": [{"b": {"t": _BOOT}}]}}
        for production in self.productions:
            if production.name in rules or not _ALIAS.fullmatch(production.name):
                raise CoreError(f"rule {production.name} is defined twice, or its name is not plain")
            rules[production.name] = {"pri": production.priority, "all": _patterns_json(production)}
        object.__setattr__(self, "_vocabulary", _Vocabulary.of(self.productions))
        if any(len(names) >= _MAX_PROPERTIES for names in self._vocabulary.tested.values()):
            raise CoreError(f"rules test more than the {_MAX_PROPERTIES} properties that a fact may have")
        object.__setattr__(self, "_rules", _json(rules))
        object.__setattr__(self, "_idle", [_RuleSet(self._rules, self._vocabulary)])

    def run(self, base: _Facts, tokens: _Facts, conclude: Callable[[str], _Facts], max_firings: int) -> bool:
        """Tells the base facts and the tokens, then fires until no rule can.

        ``conclude`` gets the rule's name, and returns the facts to tell next. Returns False if ``max_firings`` was
        reached.
        """
        try:
            rule_set = self._idle.pop()
        except IndexError:
            rule_set = _RuleSet(self._rules, self._vocabulary)
        try:
            rule_set.tell(base)
            rule_set.tell(tokens, self._vocabulary.denied)
            finished = rule_set.fire(conclude, max_firings)
        finally:
            rule_set.end()
        self._idle.append(rule_set)
        return finished


@cache
def is_core_exact() -> bool:
    """Whether this build compares large amounts as Python does. It does not where C's ``long`` has 32 bits: Windows."""
    return all(_find_true_signs(amount) == {"below", "equal", "above", "other"} for amount in _LARGE_AMOUNTS)


def _find_true_signs(amount: int) -> set[str]:
    """Compare an amount with its neighbours, as constants and as a fact. Wrapping and saturating both show."""
    tests = {
        "below": Comparison("amount", "<", amount + 1),
        "equal": Comparison("amount", "=", amount),
        "above": Comparison("amount", ">", amount - 1),
        "other": Comparison("amount", "!=", Reference("a", "wrapped")),
        "false": Comparison("amount", "=", amount + 2**32),
    }
    fired: set[str] = set()

    def conclude(name: str) -> _Facts:
        fired.add(name)
        return ()

    base = RuleBase(tuple(Production(name, 0, (Pattern("a", "probe", (test,)),)) for name, test in tests.items()))
    base.run((), [{"t": "probe", "amount": amount, "wrapped": amount + 2**32}], conclude, len(tests) + 1)
    return fired


@lru_cache(_FACTS_KEPT, typed=True)  # most facts are told of many cases; `1` is not `True`
def encode_fact(names: str, *values: bool | int | str) -> EncodedFact:
    """Validate and encode a fact, given as space-separated property names and their values. Raises CoreError."""
    return _encode_mapping(dict(zip(names.split(), values, strict=True)))


@lru_cache(_FACTS_KEPT)
def _validate_properties(names: tuple[str, ...], sorts: tuple[type, ...]) -> Mapping[str, type]:
    if not _SORTS.issuperset(sorts):
        raise CoreError(f"a fact with {names!r:.60} holds something else than text, whole numbers, true and false")
    for name in names:
        if name != "t" and (not _PROPERTY.fullmatch(name) or name in _OWN_PROPERTIES):
            raise CoreError(f"property {name!r:.60} is not a plain name")
    return dict(zip(names, sorts, strict=True))


def _encode_mapping(fact: Fact) -> EncodedFact:
    sorts = _validate_properties(tuple(fact), tuple(map(type, fact.values())))
    kind = fact.get("t")
    if not isinstance(kind, str) or len(fact) > _MAX_PROPERTIES:
        raise CoreError(f"a fact names its type and has at most {_MAX_PROPERTIES} properties")
    for value in fact.values():
        if isinstance(value, str):
            if len(value) > MAX_TEXT or _SURROGATE.search(value):
                raise CoreError(f"text {value!r:.60} is too long or is no Unicode text")
        elif not -_MAX_NUMBER < value < _MAX_NUMBER:
            raise CoreError(f"number {value} does not fit 63 bits")
    return kind, sorts, f'{_json(dict(fact))[:-1]},"_g":1,"sid":"{_SESSION}","id":"'


def _check_types(productions: Sequence[Production]) -> None:
    uses = Counter(kind for production in productions for kind in {pattern.type for pattern in production.patterns})
    for kind, number in uses.items():
        if number > MAX_RULES_A_TYPE:
            raise CoreError(f"{number} rules look at facts of type {kind}; at most {MAX_RULES_A_TYPE} may")
    if len(uses) > _MAX_TYPES:
        raise CoreError(f"{len(uses)} types of facts; at most {_MAX_TYPES} are safe")


def _patterns_json(production: Production) -> list[dict[str, Any]]:
    if not production.patterns or production.patterns[0].denied or len(production.patterns) > _MAX_PATTERNS:
        raise CoreError(f"rule {production.name}: 1 to {_MAX_PATTERNS} patterns, the first not denied")
    seen: set[str] = set()
    made = []
    for pattern in production.patterns:
        if not _ALIAS.fullmatch(pattern.alias):
            raise CoreError(f"rule {production.name}: alias {pattern.alias!r} is not a plain name")
        made.append({f"{pattern.alias}$not" if pattern.denied else pattern.alias: _pattern_json(pattern, seen)})
        if pattern.alias in seen:
            raise CoreError(f"rule {production.name}: alias {pattern.alias} is used twice")
        if not pattern.denied:
            seen.add(pattern.alias)
    return made


def _pattern_json(pattern: Pattern, seen: set[str]) -> dict[str, Any]:
    tests: list[dict[str, Any]] = [{"t": pattern.type}]
    joined: Reference | None = None
    if len(pattern.tests) > _MAX_TESTS:
        raise CoreError(f"pattern {pattern.alias} has more than {_MAX_TESTS} tests")
    for test in pattern.tests:
        if not _PROPERTY.fullmatch(test.name) or test.name in _OWN_PROPERTIES:
            raise CoreError(f"property {test.name!r} cannot be tested")
        operand: Any = test.operand
        if isinstance(operand, Reference):
            if operand.alias not in (*seen, pattern.alias) or operand.name in _OWN_PROPERTIES:
                raise CoreError(f"{operand.alias}.{operand.name} is not matched before {pattern.alias}")
            is_own = operand.alias == pattern.alias
            joined = joined if is_own else operand
            operand = {"$m" if is_own else operand.alias: operand.name}
        else:
            _encode_mapping({"t": pattern.type, test.name: operand})
        comparison = {test.name: operand}
        sign = _SIGNS[test.sign]
        tests.append({sign: comparison} if sign else comparison)
    if joined is not None:
        # The core reads past the end when the last join test of a pattern fails: end on one that never does.
        tests.append({"_g": {joined.alias: "_g"}})
    return tests[0] if len(tests) == 1 else {"$and": tests}
