"""Records which inputs a computation reads, so that its result can be reused until one of them changes.

Code that reads an input calls `note_read`. A cache between that code and a reused result must be a `Memo` or a
`TrackedDict`: a hit in these counts as reading all that the first computation read, which a plain dict would hide.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable, Set
from contextvars import ContextVar
from functools import lru_cache
from typing import Any, Final, Protocol, TypeVar

__all__ = ["Memo", "Recall", "TrackedDict", "note_mark", "note_read", "track"]

T = TypeVar("T")

_Reads = dict[Hashable, None]  # a set that keeps its order
_READS: Final[ContextVar[_Reads | None]] = ContextVar("reads", default=None)
_MOST_RESULTS: Final = 3_000  # a larger memo starts again


class Recall(Protocol):
    """Calls a pure function, or returns what it gave for equal arguments. `operator.call` remembers nothing."""

    def __call__(self, function: Callable[..., T], /, *arguments: Any) -> T: ...


def note_read(name: str, part: str = "") -> None:
    """Make the running computation depend on the input ``name``, or only on ``name.part``."""
    if (reads := _READS.get()) is not None:
        reads[f"{name}.{part}" if part else name] = None


def note_mark(*marks: Hashable) -> None:
    """Attach objects to the running computation. Like its inputs, they reach all that use its result."""
    if marks and (reads := _READS.get()) is not None:
        reads |= dict.fromkeys(marks)


def track(compute: Callable[..., T], *arguments: Any) -> tuple[T, Collection[Hashable]]:
    """Return a result with its inputs and marks, in order. They do not reach the running computation."""
    reads: _Reads = {}
    token = _READS.set(reads)
    try:
        return compute(*arguments), reads
    finally:
        _READS.reset(token)


class Memo:
    """Results by key, each with the inputs that it read. ``lasting``: it outlives its request, so it saves memory."""

    __slots__ = ("_lasting", "_results")

    def __init__(self, *, lasting: bool = False) -> None:
        self._lasting = lasting
        self._results: dict[Hashable, tuple[Any, _Reads]] = {}

    @property
    def known(self) -> Set[Hashable]:
        """The keys that have a result."""
        return self._results.keys()

    def get(self, key: Hashable, compute: Callable[..., T], *arguments: Any) -> T:
        """Return the result under ``key``, computing it if there is none."""
        outer, found = _READS.get(), self._results.get(key)
        if found is None:
            reads: _Reads = {}
            token = _READS.set(reads)
            try:
                found = self._results[key] = compute(*arguments), _share(reads) if self._lasting else reads
            finally:
                _READS.reset(token)
                if outer is not None:  # also after an error, which the caller may handle
                    outer |= reads
        elif outer is not None:
            outer |= found[1]
        value: T = found[0]
        return value

    def copy_unaffected(self, changed: Set[str]) -> Memo:
        """Return a memo with the results that read no changed input.

        This memo stays valid for its own inputs, so another thread may go on using it.
        """
        memo = Memo(lasting=self._lasting)
        if len(self._results) <= _MOST_RESULTS:
            memo._results = {key: one for key, one in self._results.copy().items() if changed.isdisjoint(one[1])}
        return memo


def _share(reads: _Reads) -> _Reads:
    """Return one copy for all equal reads: a check reads the same names in most packages. Marks belong to one case."""
    return _build_reads(tuple(reads)) if {str}.issuperset(map(type, reads)) else reads


@lru_cache(4096)
def _build_reads(names: tuple[Hashable, ...]) -> _Reads:
    return dict.fromkeys(names)


class TrackedDict(dict[str, Any]):
    """Base of a dict that computes values in ``__missing__``."""

    def __init__(self) -> None:
        super().__init__()
        self._memo = Memo()

    def __getitem__(self, name: str) -> Any:
        return self._memo.get(name, dict.__getitem__, self, name)
