"""A paper that several rows produce may be asked for as one sheet with one number."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

__all__ = ["is_single_sheet"]

SINGLE_SHEET: Final = "satu_lembar"  # every new package has this entry, before its method is known


def is_single_sheet(typed: Any) -> bool:
    """Return whether the entries of a paper ask for that. Typing a second copy undoes it."""
    if isinstance(typed, list | tuple) and len(typed) == 1:
        typed = typed[0]
    return isinstance(typed, Mapping) and bool(typed.get(SINGLE_SHEET))
