"""The arithmetic of a list of packages: parents that sum their sub-numbered rows, and stated totals."""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Iterable, Iterator
from decimal import Decimal
from itertools import islice, takewhile
from typing import Final, NamedTuple

from attrs import Factory, define

from pbj_rules.documents.tables.account import Account, FileTotal
from pbj_rules.documents.tables.cells import Row
from pbj_rules.errors import Problem
from pbj_rules.values.formatting import rupiah

__all__ = ["SUB_LEVEL", "Amount", "Package", "Sums", "Total", "find_level"]

Amount = int | Decimal
Total = tuple[int, Amount]  # with its line
SUB_LEVEL: Final = 3  # the first level below plain running numbers
_WINDOW: Final = 2_000  # rows and sections that are remembered; memory must not grow with the table
_MAX_NOTES: Final = 5
_PART: Final = r"[.,](?:[1-9][0-9]?|0[1-9]|[a-z])"
_LEVELS: Final = tuple(
    map(
        re.compile,
        (
            r"(?:[IVX]{1,5}|[A-Z])[.)]?",
            r"[0-9]+(?:\.|[.,]0)?",
            *(rf"(?:[0-9]+|[A-Z]{{1,4}})(?:{_PART}){{{depth}}}\.?" for depth in (1, 2, 3)),
            r"[a-z]\.?",
            r"\(?[0-9]+\)",
            r"\(?[a-z]\)",
            r"[-\u2013•*]",
        ),
    )
)


def find_level(number: str) -> int:
    """How deep a row's number is, from 1; 0 for what is no number.

    >>> [find_level(number) for number in ("II", "3", "3.1", "a.", "-", "")]
    [1, 2, 3, 6, 9, 0]
    """
    return next((level for level, style in enumerate(_LEVELS, 1) if style.fullmatch(number)), 0) if number else 0


class Package(NamedTuple):
    """``has_details``: it has a kind, a method or the like. ``opens``: it is the first after a section or a total."""

    row: Row
    amount: Amount | None
    level: int
    has_details: bool
    opens: bool
    agency: str


@define
class Sums:
    """``totals``: the lines and amounts of the total rows that were read and are not yet compared."""

    account: Account
    sheet: str
    totals: deque[Total] = Factory(deque)

    def drop_parents(self, packages: Iterable[Package]) -> Iterator[Package]:
        """Count an amount once: in a row, or in the sub-numbered rows below it."""
        stream = iter(packages)
        ahead = deque(islice(stream, _WINDOW))
        while ahead:
            head = ahead.popleft()
            ahead.extend(islice(stream, _WINDOW - len(ahead)))
            parts = _list_parts(head, ahead)
            total = _add_parts(parts)
            is_sum = total is not None and total == head.amount
            if is_sum and head.has_details and not any(part.has_details for part in parts):
                for _ in parts:
                    self.account.skip(ahead.popleft().row.line, "rincian paket di atasnya", self.sheet)
                yield head
            elif is_sum or (head.level and total is not None and head.amount is None and not head.has_details):
                self.account.skip(head.row.line, "induk dari paket-paket di bawahnya", self.sheet)
            elif head.level and total is not None and head.amount is not None:
                yield head._replace(row=head.row._replace(problem=_ask_about_parent(head.amount, total)), amount=None)
            else:
                yield head

    def check_totals(self, packages: Iterable[Package]) -> Iterator[Row]:
        """Pass the rows on, and question each total that is not the sum of a run of sections above or below it."""
        running: Amount = 0
        starts: deque[Amount] = deque([0], maxlen=_WINDOW)  # the running sum where a section began
        doubts: dict[Amount, str] = {}  # by the running sum that would prove a total to stand above its rows
        agency = ""
        outer: list[Total] = []  # the totals above all packages, then those below the last one so far
        above = None

        def compare(before: float) -> None:
            while self.totals and self.totals[0][0] < before:
                line, stated = self.totals.popleft()
                outer.append((line, stated))
                if stated != running and running - stated not in starts and len(doubts) < _WINDOW:
                    doubts[running + stated] = self._describe_gap(line, stated, _find_nearest(stated, running, starts))

        for package in packages:
            compare(package.row.line)
            above = len(outer) if above is None else above
            del outer[above:]
            if package.opens or package.agency != agency:
                starts.append(running)
            agency = package.agency
            running += package.amount or 0
            doubts.pop(running, None)
            yield package.row
        compare(float("inf"))
        whole = [total for total in outer if total[1] == running]
        missed = [total for total in outer[above:] if _find_nearest(total[1], running, starts) == running]
        if whole or missed:
            self.account.total = FileTotal(self.sheet, *(whole or missed)[0])
        for doubt in islice(doubts.values(), _MAX_NOTES):
            self.account.note(doubt)

    def _describe_gap(self, line: int, stated: Amount, computed: Amount) -> str:
        where = f"baris {line} lembar “{self.sheet}”" if self.sheet else f"baris {line}"
        return (
            f"Jumlah di {where} tertulis {rupiah(stated)}, sedangkan pagu paket di atasnya {rupiah(computed)}; "
            "periksa apakah ada paket yang terlewat atau terhitung dua kali."
        )


def _find_nearest(stated: Amount, running: Amount, starts: Iterable[Amount]) -> Amount:
    """Return the sum that a total most likely means: of all rows above it, or of those since a section began."""
    sums = [running, *(running - start for start in starts if start != running)]
    return min(sums, key=lambda amount: abs(Decimal(amount - stated)))


def _list_parts(head: Package, ahead: Iterable[Package]) -> list[Package]:
    if head.row.problem or (head.has_details and not head.level):
        return []
    return list(takewhile(lambda one: one.level > head.level and not one.opens, ahead))


def _add_parts(parts: Iterable[Package]) -> Amount | None:
    """The sum of the outermost amounts, if there are any."""
    amounts, level = [], len(_LEVELS)
    for part in parts:
        if part.level <= level:
            level = len(_LEVELS) if part.amount is None else part.level
            amounts += [] if part.amount is None else [part.amount]
    return sum(amounts) if amounts else None


def _ask_about_parent(own: Amount, parts: Amount) -> Problem:
    message = f"pagunya {rupiah(own)}, sedangkan rincian di bawahnya {rupiah(parts)}: tidak jelas apakah ini paket"
    remedy = "periksa angkanya; hapus baris ini bila hanya induk, atau beri rinciannya nomor sendiri"
    return Problem(message, remedy=remedy, kode="baris-ganda")
