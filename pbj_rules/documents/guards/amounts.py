"""Doubts a price, budget or estimate that is zero, or a digit off from the others of its package."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from pbj_rules.documents.fields.guard_terms import AmountLimits, is_named
from pbj_rules.documents.guards.declared_values import DeclaredValue, Slip
from pbj_rules.engine.language.saying import say_value
from pbj_rules.engine.language.tree import Kind
from pbj_rules.engine.result import ODD_AMOUNT
from pbj_rules.values.formatting import kapital_awal
from pbj_rules.values.money import Money

__all__ = ["compare_amounts", "doubt_amounts", "question_unit"]

_DIGIT: Final = 10
_FILL_IN: Final = "Isi jumlah yang sebenarnya."
_ASK_UNIT: Final = "apakah angkanya dalam ribuan, jutaan, atau miliaran rupiah? Bila ya, tulis jumlah penuhnya"


def doubt_amounts(amounts: Sequence[DeclaredValue], limits: AmountLimits, method: str | None) -> Iterator[Slip]:
    """Yield the doubts about the amounts of one case. ``method``: that of its package."""
    totals = []
    for amount in amounts:
        if amount.value == 0 and is_named(amount.name, limits.may_be_zero):
            continue
        is_total = amount.name in limits.totals
        if is_total and amount.value < limits.smallest_total:
            is_certain = amount.value == 0 and is_named(amount.name, limits.never_zero)
            yield _doubt_small_total(amount, limits.smallest_total)._replace(is_certain=is_certain)
        elif amount.value == 0:
            yield Slip(ODD_AMOUNT, (amount.place,), f"{_describe(amount)}. {_FILL_IN}")
        elif is_total:
            totals.append(amount)
    if len(totals) > 1:
        yield from compare_amounts(totals, limits.totals, limits, shares_budget=method in limits.shared_budget_methods)


def question_unit(title: str, smallest: Money) -> str:
    """Return the question about a package's sum that is too small to be in rupiah."""
    return f"{title} di bawah {say_value(smallest, Kind.RUPIAH)}: {_ASK_UNIT}"


def _doubt_small_total(amount: DeclaredValue, smallest: Money) -> Slip:
    limit = f"{amount.key.replace('_', ' ')} di bawah {say_value(smallest, Kind.RUPIAH)}"
    remedy = f"{kapital_awal(_ASK_UNIT)}." if amount.value else _FILL_IN
    return Slip(ODD_AMOUNT, (amount.place,), f"{_describe(amount)}, padahal {limit} tidak lazim. {remedy}")


def compare_amounts(
    amounts: Sequence[DeclaredValue], by_trust: Sequence[str], limits: AmountLimits, *, shares_budget: bool = False
) -> Iterator[Slip]:
    """Yield a doubt for each of some amounts that is a digit off from the others.

    ``by_trust``: the names of their fields. ``shares_budget``: the package's budget may also pay for other packages.
    """
    usual = _find_usual(amounts, by_trust, limits.factor)
    told: set[str] = set()  # a corrected price repeats the slip in its bid
    for amount in amounts:
        is_low = amount.value * limits.factor <= usual.value
        is_high = amount.value >= usual.value * limits.factor
        if shares_budget and amount.name == limits.budget:
            is_high = _has_extra_digit(amount.value, usual.value, limits.unspent_percent)
        if shares_budget and usual.name == limits.budget:
            is_low = _has_extra_digit(usual.value, amount.value, limits.unspent_percent)
        if (is_low or is_high) and amount.record not in told:
            told.add(amount.record)
            side = "di bawah" if is_low else "di atas"
            other = f"{usual.title} {say_value(usual.value, Kind.RUPIAH)}"
            message = f"{_describe(amount)}, jauh {side} {other}. Apakah ada angka yang kurang atau berlebih?"
            yield Slip(ODD_AMOUNT, (amount.place, usual.place), message, is_located=len(amounts) > 2)


def _find_usual(amounts: Sequence[DeclaredValue], by_trust: Sequence[str], factor: int) -> DeclaredValue:
    """Return the amount to compare with: of those near the middle one, that whose field is listed first."""
    ordered = sorted(amount.value for amount in amounts)
    low, high = ordered[(len(ordered) - 1) // 2], ordered[len(ordered) // 2]
    near = [amount for amount in amounts if low < amount.value * factor and amount.value < high * factor]
    return min(near, key=lambda amount: by_trust.index(amount.name))


def _has_extra_digit(budget: Money, spent: Money, unspent_percent: int) -> bool:
    """One budget may pay for many purchases, so it is doubted only if a digit less would just cover this one."""
    return budget * (100 - unspent_percent) <= spent * _DIGIT * 100 <= budget * 100


def _describe(amount: DeclaredValue) -> str:
    return f"{kapital_awal(amount.title)} tertulis {say_value(amount.value, Kind.RUPIAH)}"
