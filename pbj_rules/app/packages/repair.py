"""A stored package that cannot be shown: what is wrong with it, and the values that may be corrected."""

from __future__ import annotations

import logging
from collections.abc import Mapping, Sequence
from typing import Any

from pbj_rules.errors import InputError, PbjError, Problem
from pbj_rules.inputs.places import value_at, values_at_places
from pbj_rules.runtime.logs import describe_defect
from pbj_rules.values.parse import format_value

__all__ = ["describe_fault", "list_suspects", "parse_corrections"]


def describe_fault(error: Exception) -> tuple[Problem, ...]:
    """Return the problems to show for whatever a package raised; a defect of the program is also logged."""
    if isinstance(error, InputError):
        return tuple(error.problems)
    logging.getLogger("pbj_rules").error("a package cannot be shown\n%s", describe_defect(error))
    message = str(error) if isinstance(error, PbjError) else "kesalahan dalam program saat mengolah paket ini"
    return (Problem(message, remedy="urungkan perubahan terakhir, lalu laporkan", kode="kesalahan-program"),)


def list_suspects(file: Mapping[str, Any], places: Sequence[str]) -> dict[str, str]:
    """Return the single values at or beneath these places, as people type them."""
    found = (pair for place in places for pair in values_at_places(value_at(file, place), place))
    return {place: format_value("", value) for place, value in found if value not in ({}, [])}


def parse_corrections(file: Mapping[str, Any], texts: Mapping[str, str], removed: Sequence[str]) -> dict[str, Any]:
    """Return the changed values by place. The case reader parses the texts; an empty one removes its value."""
    shown = list_suspects(file, list(texts))
    changed = {place: text.strip() or None for place, text in texts.items() if text != shown.get(place)}
    gone = tuple(f"{place}{mark}" for place in removed for mark in ".[")
    return {place: text for place, text in changed.items() if not place.startswith(gone)} | dict.fromkeys(removed)
