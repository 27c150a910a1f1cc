"""Turns `pilih: pertama` and `selain itu` into ordinary conditions, of which exactly one holds.

Evaluators, proofs and exports read only those.
"""

from __future__ import annotations

from collections.abc import Sequence

from pbj_rules.engine.language.tree import And, Condition, Not

__all__ = ["exclude_conditions"]


def exclude_conditions(written: Sequence[Condition | None], *, is_ordered: bool) -> list[Condition]:
    """Return the whole condition of each branch.

    Args:
        written: The conditions as they are written; None for `selain itu`.
        is_ordered: A branch holds only if none before it does.
    """
    stated = [condition for condition in written if condition is not None]
    denials: list[Condition] = []
    whole: list[Condition] = []
    for condition in written:
        if condition is None:
            whole.append(_join([Not(other) for other in stated]))
            continue
        whole.append(_join([*denials, condition]))
        if is_ordered:
            denials.append(Not(condition))
    return whole


def _join(parts: list[Condition]) -> Condition:
    return parts[0] if len(parts) == 1 else And(tuple(parts))
