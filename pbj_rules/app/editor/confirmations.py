"""The proposals of a paper in words, as they are shown before issuing confirms them."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from attrs import frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import called, entry_of, quoted
from pbj_rules.engine.case.model import written_value
from pbj_rules.inputs.places import strip_indexes
from pbj_rules.values.money import round_money
from pbj_rules.values.numbers import format_number

__all__ = ["Proposal", "list_shown_proposals"]


@frozen
class Proposal:
    """One proposed value, table or column. ``texts``: one for each row."""

    places: tuple[str, ...]
    title: str
    texts: tuple[str, ...]


def list_shown_proposals(package: Package, proposed: Mapping[str, Any]) -> tuple[Proposal, ...]:
    """Return proposals by place as people read them; the cells of a column stand together."""
    columns: dict[str, list[str]] = {}
    for place in proposed:
        paper, dot, rest = place.removeprefix("isian.").partition(".")
        columns.setdefault(paper + dot + strip_indexes(rest), []).append(place)
    return tuple(
        Proposal(
            tuple(places),
            called(package, places[0]),
            tuple(text for one in places for text in _say(package, one, proposed[one])),
        )
        for places in columns.values()
    )


def _say(package: Package, place: str, value: Any) -> list[str]:
    if isinstance(value, list):
        return [
            " · ".join(
                text
                for name, cell in row.items()
                if cell is not None
                for text in _say(package, f"{place}[{at}].{name}", cell)
            )
            for at, row in enumerate(value, 1)
        ]
    entry = entry_of(package, place)
    if isinstance(value, Decimal):
        value = round_money(value) if entry is not None and entry.kind == "rupiah" else format_number(value)
    return [value if isinstance(value, str) else quoted(package, place, written_value(value))]
