"""Records what a computation rests on: its dependencies and its origins.

A dependency is the name of an input that it read, so that its result can be reused until that input changes. An
origin is a value that went into the result, so that a paper can say which of its values are only proposed.

Both reach every computation that uses the result. They pass through a context variable, as templates and formulas
read values by name and cannot hand anything on. So a cache in between must be a `Memo` or a `TrackedDict`: a hit in
these counts as reading all that the first computation read, which a plain dict would hide.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Set
from contextvars import ContextVar
from functools import lru_cache
from typing import Any, Final, Generic, Protocol, TypeVar

T = TypeVar("T")

_MOST_RESULTS: Final = 3_000  # a larger memo starts again
_NO_ORIGINS: Final[dict[Any, None]] = {}


class Tracked(Generic[T]):
    """A computation's ``value``, ``dependencies`` and ``origins``. The dicts are sets that keep their order."""

    __slots__ = ("dependencies", "origins", "value")

    value: T

    def __init__(self) -> None:
        self.dependencies: dict[str, None] = {}
        self.origins: dict[Any, None] = {}


_RUNNING: Final[ContextVar[Tracked[Any] | None]] = ContextVar("running computation", default=None)


class Recall(Protocol):
    """Calls a pure function, or returns what it gave for equal arguments. `operator.call` remembers nothing."""

    def __call__(self, function: Callable[..., T], /, *arguments: Any) -> T: ...


def name_input(name: str, part: str) -> str:
    """Return the dependency that `note_read` records for a part of an input."""
    return f"{name}.{part}"


def note_read(name: str, part: str = "") -> None:
    """Make the running computation depend on the input ``name``, or only on a part of it."""
    running = _RUNNING.get()
    if running is not None:
        running.dependencies[name_input(name, part) if part else name] = None


def note_origins(*origins: Hashable) -> None:
    """Record values that go into the result of the running computation."""
    running = _RUNNING.get()
    if running is not None:
        for origin in origins:
            running.origins[origin] = None


def track(compute: Callable[..., T], *arguments: Any) -> Tracked[T]:
    """Run a computation and return its record. The running computation rests on all of that too."""
    outer = _RUNNING.get()
    tracked: Tracked[T] = Tracked()
    token = _RUNNING.set(tracked)
    try:
        tracked.value = compute(*arguments)
    finally:
        _RUNNING.reset(token)
        if outer is not None:  # also after an error, which the caller may handle
            outer.dependencies |= tracked.dependencies
            outer.origins |= tracked.origins
    return tracked


def drop_origins(compute: Callable[..., T], *arguments: Any) -> T:
    """Return a value that is looked at but not printed: the reader gets its dependencies, and not its origins."""
    outer = _RUNNING.get()
    tracked: Tracked[T] = Tracked()
    if outer is not None:
        tracked.dependencies = outer.dependencies
    return _run(tracked, compute, arguments)


def isolate(compute: Callable[..., T], *arguments: Any) -> T:
    """Return a value on which the running computation does not rest at all."""
    return _run(None, compute, arguments)


def _run(tracked: Tracked[T] | None, compute: Callable[..., T], arguments: tuple[Any, ...]) -> T:
    token = _RUNNING.set(tracked)
    try:
        return compute(*arguments)
    finally:
        _RUNNING.reset(token)


class Memo:
    """Results by key, each with what it rests on. ``lasting``: it outlives its request, so it saves memory."""

    __slots__ = ("_lasting", "_results")

    def __init__(self, *, lasting: bool = False) -> None:
        self._lasting = lasting
        self._results: dict[Hashable, Tracked[Any]] = {}

    @property
    def known(self) -> Set[Hashable]:
        """The keys that have a result."""
        return self._results.keys()

    def get(self, key: Hashable, compute: Callable[..., T], *arguments: Any) -> T:
        """Return the result under ``key``, computing it if there is none."""
        found: Tracked[T] | None = self._results.get(key)
        if found is None:
            found = track(compute, *arguments)
            if self._lasting and not found.origins:  # a check reads the same names in most packages
                found.dependencies = _share(tuple(found.dependencies))
                found.origins = _NO_ORIGINS
            self._results[key] = found
            return found.value
        running = _RUNNING.get()
        if running is not None:
            running.dependencies |= found.dependencies
            if found.origins:
                running.origins |= found.origins
        return found.value

    def copy_unaffected(self, changed: Set[str]) -> Memo:
        """Return a memo with the results that read no changed input.

        This memo stays valid for its own inputs, so another thread may go on using it.
        """
        memo = Memo(lasting=self._lasting)
        if len(self._results) <= _MOST_RESULTS:
            results = self._results.copy().items()
            memo._results = {key: one for key, one in results if changed.isdisjoint(one.dependencies)}
        return memo


@lru_cache(4096)
def _share(dependencies: tuple[str, ...]) -> dict[str, None]:
    """Return one copy for all equal dependencies."""
    return dict.fromkeys(dependencies)


class TrackedDict(dict[str, Any]):
    """Base of a dict that computes values in ``__missing__``."""

    def __init__(self) -> None:
        super().__init__()
        self._memo = Memo()

    def __getitem__(self, name: str) -> Any:
        return self._memo.get(name, dict.__getitem__, self, name)
