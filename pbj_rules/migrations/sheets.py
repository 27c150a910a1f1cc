"""Review sheets of version 1. They are signed, so they are compared as they are and never rewritten."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TypeAlias

__all__ = ["align_bases"]

_Basis: TypeAlias = Mapping[str, Mapping[str, str]]


def align_bases(signed: _Basis, now: _Basis) -> tuple[_Basis, _Basis]:
    """Leave out the keys of rules and profile that only one of the two formats records.

    Facts and the papers themselves are compared whole, so whatever changes a paper still shows.
    """
    old, new = dict(signed), dict(now)
    for kind in ("aturan", "profil"):
        shared = [key for key in signed.get(kind, {}) if key in now[kind]]
        old[kind], new[kind] = ({key: side[kind][key] for key in shared} for side in (signed, now))
    return old, new
