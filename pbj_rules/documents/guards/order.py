"""Doubts the acts of a case that are dated out of their order."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from pbj_rules.documents.fields.guard_terms import Precedence
from pbj_rules.documents.guards.declared_values import DeclaredValue, Slip
from pbj_rules.documents.guards.distances import find_paper_id
from pbj_rules.documents.guards.periods import describe_day
from pbj_rules.engine.result import ODD_DATE
from pbj_rules.values.formatting import tanggal_panjang

__all__ = ["doubt_before_case", "doubt_precedence", "doubt_steps"]


def doubt_precedence(days: Sequence[DeclaredValue], rules: Sequence[Precedence]) -> Iterator[Slip]:
    """Yield a doubt for each date after a paper that must follow it, such as a bid after its evaluation."""
    last_copies = {find_paper_id(day): day for day in days}
    for rule in rules:
        later = [last_copies[paper] for paper in rule.papers if paper in last_copies]
        if not later:
            continue
        bound = min(later, key=lambda day: day.value)
        for day in days:
            if day.name == rule.name and day.value > bound.value:
                later_paper = f"{bound.owner} {tanggal_panjang(bound.value)}"
                message = f"{describe_day(day)}, sesudah {later_paper}, yang seharusnya menyusulnya."
                yield Slip(ODD_DATE, (day.place, bound.place), message)


def doubt_steps(steps: Sequence[Sequence[DeclaredValue]]) -> Iterator[Slip]:
    """Yield a doubt for each step with a paper that is dated before one of the last dated step."""
    latest = None
    for days in filter(None, steps):
        earliest = min(days, key=lambda day: day.value)
        if latest is not None and earliest.value < latest.value:
            before = f"{latest.owner} {tanggal_panjang(latest.value)}"
            message = f"{describe_day(earliest)}, padahal menurut alurnya dibuat sesudah {before}."
            yield Slip(ODD_DATE, (earliest.place, latest.place), message)
        latest = max(days, key=lambda day: day.value)


def doubt_before_case(day: DeclaredValue, start: DeclaredValue, effect: str) -> Slip:
    """Return the doubt about a paper that may not precede the day of its case. ``effect``: why it may not."""
    message = (
        f"{describe_day(day)}, sebelum kasus ini mulai {tanggal_panjang(start.value)}, padahal {effect}. "
        "Perbaiki tanggal naskah itu, atau tanggal kasusnya."
    )
    return Slip(ODD_DATE, (day.place, start.place), message)
