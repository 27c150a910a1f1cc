"""Loads a stored case and its history for a caller."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping
from typing import Any

from pbj_rules.app.permissions.access import Access
from pbj_rules.errors import PbjError
from pbj_rules.store import Change, Kept, StoredCase

__all__ = ["StaleError", "UnknownPackageError", "load_case", "load_visible", "parse_id", "read_history"]


class UnknownPackageError(PbjError, LookupError):
    """There is no package with this id."""


class StaleError(PbjError):
    """The package has changed since the caller read it. ``changes`` lists the known changes, the latest first."""

    def __init__(self, changes: Iterable[Change] = ()) -> None:
        super().__init__("paket sudah diubah sejak dibaca; baca lagi, lalu ulangi")
        self.changes = tuple(changes)


def parse_id(number: int | str) -> int:
    """Return a package's id; 0, which none has, for anything else."""
    return int(number) if re.fullmatch(r"[0-9]{1,18}", str(number)) else 0


def load_case(kept: Kept, number: int | str, sees: Callable[[Mapping[str, Any]], bool] = bool) -> StoredCase:
    """Load a case by id. One that ``sees`` rejects is as unknown as one that does not exist."""
    stored = kept.cases.case(parse_id(number))
    if stored is None or not sees(stored.file):
        raise UnknownPackageError(f"tidak ada paket dengan id {number}")
    return stored


def load_visible(access: Access, number: int | str, seen: int | None = None) -> StoredCase:
    """Load a case that the caller sees. Raises StaleError if it has changed since revision ``seen``."""
    stored = load_case(access.kept, number, access.sees)
    if seen is not None and seen != stored.revision:
        raise StaleError(change for change in read_history(access, stored) if change.revision > seen)
    return stored


def read_history(access: Access, stored: StoredCase) -> tuple[Change, ...]:
    """Return the changes as the caller may read them, the latest first."""
    return access.find_redaction(stored).redact_history(access.kept.cases.history(stored.id))
