"""Running totals of the package list, updated with each row so that no request adds up packages."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal
from typing import Any, Final

from attrs import frozen
from sqlalchemy import ColumnElement, Connection, delete, func, insert, select, update

from pbj_rules.store.package_list.listing_tables import TOTALS
from pbj_rules.store.package_list.summaries import from_sen

__all__ = ["Total", "sum_totals", "update_totals"]

_KEYS: Final = tuple(column.name for column in TOTALS.primary_key)
_SUMS: Final = ("banyak", "tanpa_pagu", "pagu_atas", "pagu_bawah")
_SPLIT: Final = 10**9  # sen; a hundred of the largest budgets would overflow a single 64-bit sum


@frozen
class Total:
    """A number of packages and the sum of their budgets. ``tanpa_pagu`` of them state no budget."""

    banyak: int = 0
    pagu: int | Decimal = 0
    tanpa_pagu: int = 0

    def __add__(self, other: Total) -> Total:
        return Total(self.banyak + other.banyak, self.pagu + other.pagu, self.tanpa_pagu + other.tanpa_pagu)


def update_totals(connection: Connection, old: Iterable[Mapping[Any, Any]], new: Iterable[Mapping[Any, Any]]) -> None:
    """Subtract the old rows of the list and add the new ones. No other writer may be doing the same."""
    changes: dict[tuple[Any, ...], dict[str, int]] = {}
    names = {}
    for sign, rows in ((-1, old), (1, new)):
        for row in rows:
            key, budget = tuple("" if row.get(name) is None else row[name] for name in _KEYS), row["pagu_sen"]
            names[key] = row["perangkat_daerah"] or ""
            change = changes.setdefault(key, dict.fromkeys(_SUMS, 0))
            for name, amount in zip(_SUMS, (1, budget is None, *divmod(budget or 0, _SPLIT)), strict=True):
                change[name] += sign * amount
    for key, change in changes.items():
        if any(change.values()):
            _apply_change(connection, dict(zip(_KEYS, key, strict=True)), change, names[key])


def sum_totals(connection: Connection, conditions: Sequence[ColumnElement[bool]], by: str) -> dict[str, Total]:
    """Return the totals for each value of a column; the empty text stands for no value."""
    label = func.max(TOTALS.c.perangkat_daerah) if by == "unit" else TOTALS.c[by]
    query = select(label, *(func.sum(TOTALS.c[name]) for name in _SUMS)).where(*conditions).group_by(TOTALS.c[by])
    return {
        str(name): Total(int(count), from_sen(int(high) * _SPLIT + int(low)) or 0, int(unknown))
        for name, count, unknown, high, low in connection.execute(query)
    }


def _apply_change(connection: Connection, key: Mapping[str, Any], change: Mapping[str, int], unit: str) -> None:
    same = [TOTALS.c[name] == value for name, value in key.items()]
    sums = {name: TOTALS.c[name] + amount for name, amount in change.items()}
    if not connection.execute(update(TOTALS).where(*same).values(sums)).rowcount:
        connection.execute(insert(TOTALS), {**key, **change, "perangkat_daerah": unit})
    elif change["banyak"] < 0:
        connection.execute(delete(TOTALS).where(*same, TOTALS.c.banyak == 0))
