"""Review sheets of version 1. They are signed, so they are compared as they are and never rewritten."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TypeAlias

__all__ = ["align_bases"]

_Basis: TypeAlias = Mapping[str, Mapping[str, str]]


def align_bases(signed: _Basis, now: _Basis) -> tuple[_Basis, _Basis]:
    """Return both bases with the same keys of rules and profile: what only one format records counts as unchanged.

    Facts and the papers themselves are compared whole, so whatever changes a paper still shows.
    """
    aligned = {
        kind: {key: signed.get(kind, {}).get(key, value) for key, value in now[kind].items()}
        for kind in ("aturan", "profil")
    }
    return {**signed, **aligned}, now
