"""Process-wide caches whose entries keep rules alive. They are emptied together, so that replaced rules are freed."""

from __future__ import annotations

from collections.abc import Callable
from functools import lru_cache
from itertools import count
from typing import Any, Final, TypeVar, cast

F = TypeVar("F", bound=Callable[..., Any])

MOST_RULE_SETS: Final = 48  # an office with dated changes uses some twenty
_CLEARERS: Final[list[Callable[[], None]]] = []
_LOADED: Final = count(1)


def cache_with_rules(size: int = 128) -> Callable[[F], F]:
    """Return `lru_cache` for a function whose arguments or results belong to a set of rules."""

    def decorate(function: F) -> F:
        cached = lru_cache(size)(function)
        _CLEARERS.append(cached.cache_clear)
        return cast(F, cached)

    return decorate


def count_rule_set() -> None:
    """Note that a set of rules was loaded. After many, forget what was compiled: what is in use compiles again."""
    if next(_LOADED) % MOST_RULE_SETS == 0:
        for clear in _CLEARERS:
            clear()
