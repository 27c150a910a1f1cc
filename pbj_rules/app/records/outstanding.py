"""The retention that the office holds today, and what suppliers still owe it."""

from __future__ import annotations

from collections.abc import Iterable
from decimal import Decimal
from typing import NamedTuple

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.work import list_balances
from pbj_rules.app.permissions.loading import load_case
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.records.recap_model import RecapEntry
from pbj_rules.errors import PbjError, reraise_outage

__all__ = ["Outstanding", "list_outstanding"]


class Outstanding(NamedTuple):
    """An amount that is not settled, with the last payment of its package. ``amount`` is None if it is unknown."""

    payment: RecapEntry
    title: str
    amount: int | Decimal | None


def list_outstanding(session: Session, last_payments: Iterable[RecapEntry]) -> list[Outstanding]:
    """Return what is outstanding in the packages of some payments, as their own pages count it."""
    found = []
    for payment in last_payments:
        if payment.kasus is None:
            continue
        with session.open_access() as access:
            stored = load_case(access.kept, payment.kasus)
            package = Package(stored, access.office, left=access.kept.numbers.issued_in(stored.id))
        try:
            balances = list_balances(package)
        except PbjError as error:  # one broken package must not break the recap
            reraise_outage(error)
            found.append(Outstanding(payment, "Tidak dapat dihitung; buka paketnya", None))
            continue
        found += [Outstanding(payment, title, amount) for title, amount in balances]
    return found
