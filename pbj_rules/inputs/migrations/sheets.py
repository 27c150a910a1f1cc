"""Review sheets of version 1. They are signed, so they are compared as they are and never rewritten."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TypeAlias

__all__ = ["align_bases"]

_Basis: TypeAlias = Mapping[str, Mapping[str, str]]


def align_bases(signed: _Basis, now: _Basis) -> tuple[_Basis, _Basis]:
    """Leave out what only one format records of rules and profile, and conditions, which they spell differently.

    Facts and the papers themselves are compared whole, so whatever changes a paper still shows.
    """
    old, new = dict(signed), dict(now)
    for kind in ("aturan", "profil"):
        shared = [key for key in signed.get(kind, {}) if key in now[kind] and not key.endswith("jika")]
        old[kind], new[kind] = ({key: side[kind][key] for key in shared} for side in (signed, now))
    facts = signed.get("fakta", {})
    new["fakta"] = {key: value for key, value in now["fakta"].items() if key in facts or "." in key or value != "{}"}
    return old, new
