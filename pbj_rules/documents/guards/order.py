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
    """Yield a doubt for each date on the wrong side of a paper, such as a bid after its evaluation."""
    first_copies = {find_paper_id(day): day for day in reversed(days)}
    last_copies = {find_paper_id(day): day for day in days}
    for rule in rules:
        earlier = [first_copies[paper] for paper in rule.earlier_papers if paper in first_copies]
        later = [last_copies[paper] for paper in rule.papers if paper in last_copies]
        lower = max(earlier, key=lambda day: day.value, default=None)
        upper = min(later, key=lambda day: day.value, default=None)
        ruled = [day for day in days if day.name == rule.name]
        if upper is not None:
            yield from _doubt_side(ruled, upper, is_upper=True)
        if lower is not None:
            yield from _doubt_side(ruled, lower, is_upper=False)


def _doubt_side(days: Sequence[DeclaredValue], paper: DeclaredValue, *, is_upper: bool) -> Iterator[Slip]:
    """If all of several dates lie beyond a paper, the paper's is the wrong one."""
    beyond = [day for day in days if (day.value > paper.value if is_upper else day.value < paper.value)]
    if len(beyond) == len(days) > 1:
        yield _describe_disorder(paper, beyond[0], beyond[0].title, is_located=True)
        return
    for day in beyond:
        yield _describe_disorder(day, paper, paper.owner, is_located=False)


def _describe_disorder(day: DeclaredValue, other: DeclaredValue, title: str, *, is_located: bool) -> Slip:
    side, duty = ("sesudah", "menyusulnya") if day.value > other.value else ("sebelum", "mendahuluinya")
    message = f"{describe_day(day)}, {side} {title} {tanggal_panjang(other.value)}, yang seharusnya {duty}."
    return Slip(ODD_DATE, (day.place, other.place), message, is_located)


def doubt_steps(steps: Sequence[Sequence[DeclaredValue]]) -> Iterator[Slip]:
    """Yield a doubt for each step with a paper that is dated before one of the last dated step."""
    latest = None
    for days in filter(None, steps):
        earliest = min(days, key=lambda day: day.value)
        if latest is not None and earliest.value < latest.value:
            before = f"{latest.owner} {tanggal_panjang(latest.value)}"
            message = f"{describe_day(earliest)}, padahal menurut alurnya dibuat sesudah {before}."
            yield Slip(ODD_DATE, (earliest.place, latest.place), message, is_located=False)
        latest = max(days, key=lambda day: day.value)


def doubt_before_case(day: DeclaredValue, start: DeclaredValue, effect: str) -> Slip:
    """Return the doubt about a paper that may not precede the day of its case. ``effect``: why it may not."""
    message = (
        f"{describe_day(day)}, sebelum kasus ini mulai {tanggal_panjang(start.value)}, padahal {effect}. "
        "Perbaiki tanggal naskah itu, atau tanggal kasusnya."
    )
    return Slip(ODD_DATE, (day.place, start.place), message, is_located=False)
