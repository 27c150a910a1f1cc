"""Tells the shared derived values that proposals and checks may need from those that only templates read."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import lru_cache

from pbj_rules.documents.fields.declared import Fields
from pbj_rules.documents.fields.derived import Derived, Each

__all__ = ["select_used"]


@lru_cache(maxsize=64)
def select_used(fields: Fields, name: str) -> tuple[Derived, ...]:
    """Return the derived values of shared entries that propose an entry, are amended, or are named in any formula."""
    shared = fields.shared[name]
    revisions = [one.revision for one in fields.shared.values() if one.revision is not None]
    groups = [one.derived for one in fields.papers.values()] + [one.derived for one in fields.shared.values()]
    paths = {path for derived in (*groups, *(one.derived for one in revisions)) for path in _list_paths(derived)}
    if any(name in one.looks_at for derived in groups for one in derived):  # a formula takes the whole record
        return shared.derived
    used = {part for path in paths for part in path.split(".")}
    used.update((one.name for one in fields.entries_of(name)), *(one.targets for one in revisions))
    return tuple(one for one in shared.derived if one.name in used)


def _list_paths(derived: Iterable[Derived]) -> Iterator[str]:
    for one in derived:
        yield from (use.name for use in one.how.uses())
        if isinstance(one.how, Each):
            yield from _list_paths(one.how.derived)
