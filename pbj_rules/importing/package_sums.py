"""The arithmetic of a list of packages: parents that sum their sub-numbered rows, and stated totals."""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Iterable, Iterator
from decimal import Decimal
from itertools import islice, takewhile
from math import inf
from typing import Final, NamedTuple

from attrs import Factory, define

from pbj_rules.errors import Problem
from pbj_rules.importing.tables.account import Account, FileTotal
from pbj_rules.importing.tables.cells import Row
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
        """Yield the packages so that no amount counts twice, in a row and in the sub-numbered rows below it.

        Sub-rows that only break down a package's amount are skipped, and so is a row that only heads packages.
        A numbered row whose amount differs from its sub-rows' sum is yielded with a problem.
        """
        stream = iter(packages)
        ahead = deque(islice(stream, _WINDOW))
        while ahead:
            head = ahead.popleft()
            ahead.extend(islice(stream, _WINDOW - len(ahead)))
            parts = _list_parts(head, ahead)
            parts_sum = _add_parts(parts)
            if parts_sum is None:
                yield head
            elif _is_itemized(head, parts, parts_sum):
                for _ in parts:
                    self._skip(ahead.popleft(), "rincian paket di atasnya")
                yield head
            elif _is_parent(head, parts_sum):
                self._skip(head, "induk dari paket-paket di bawahnya")
            else:
                yield _question_parent(head, parts_sum)

    def _skip(self, package: Package, reason: str) -> None:
        self.account.skip(package.row.line, reason, self.sheet)

    def check_totals(self, packages: Iterable[Package]) -> Iterator[Row]:
        """Yield each package's row. After the last, record the grand total in the account and note totals that are off.

        A total is right if it is the sum of whole sections just above it, or of the rows just below it.
        """
        tally = _Tally()
        for package in packages:
            for total in self._take_totals(before=package.row.line):
                tally.add_total(total)
            tally.add_package(package)
            yield package.row
        for total in self._take_totals(before=inf):
            tally.add_total(total)
        grand_total = tally.find_grand_total()
        if grand_total is not None:
            self.account.total = FileTotal(self.sheet, *grand_total)
        for gap in islice(tally.gaps.values(), _MAX_NOTES):
            self.account.note(self._describe_gap(gap))

    def _take_totals(self, before: float) -> Iterator[Total]:
        """Yield, and forget, the totals that stand above a line."""
        while self.totals:
            line, _ = self.totals[0]
            if line >= before:
                return
            yield self.totals.popleft()

    def _describe_gap(self, gap: _Gap) -> str:
        where = f"baris {gap.line} lembar “{self.sheet}”" if self.sheet else f"baris {gap.line}"
        return (
            f"Jumlah di {where} tertulis {rupiah(gap.stated)}, sedangkan pagu paket di atasnya {rupiah(gap.computed)}; "
            "periksa apakah ada paket yang terlewat atau terhitung dua kali."
        )


class _Gap(NamedTuple):
    """A total that is ``stated`` at a ``line``, and the nearest sum that was ``computed`` from the rows above it."""

    line: int
    stated: Amount
    computed: Amount


@define
class _Tally:
    """A list of packages, added up from the top down to some row.

    Attributes:
        running: The sum of the packages so far.
        starts: That sum where each section began.
        gaps: The totals that no rows above them give, by the running sum at which the rows below them would.
        leading: The totals above all packages.
        trailing: The totals below the last package so far.
    """

    running: Amount = 0
    starts: deque[Amount] = Factory(lambda: deque([0], maxlen=_WINDOW))
    gaps: dict[Amount, _Gap] = Factory(dict)
    leading: list[Total] = Factory(list)
    trailing: list[Total] = Factory(list)
    last_package: Package | None = None

    def add_total(self, total: Total) -> None:
        """Keep a total. Note a gap unless it sums all packages above it, or those since a section began."""
        line, stated = total
        self.trailing.append(total)
        is_sum = stated == self.running or self.running - stated in self.starts
        if not is_sum and len(self.gaps) < _WINDOW:
            # It may head the rows below it: `add_package` drops the gap if the running sum reaches this key.
            self.gaps[self.running + stated] = _Gap(line, stated, _find_nearest(stated, self.running, self.starts))

    def add_package(self, package: Package) -> None:
        """Add a package's amount. That may complete the rows below an earlier total, which then has no gap."""
        if self.last_package is None:
            self.leading = self.trailing
        self.trailing = []
        last_agency = self.last_package.agency if self.last_package else ""
        if package.opens or package.agency != last_agency:
            self.starts.append(self.running)
        self.last_package = package
        self.running += package.amount or 0
        self.gaps.pop(self.running, None)

    def find_grand_total(self) -> Total | None:
        """Return the line and amount of the total of the whole list; None if it has none.

        That is a total above or below all packages that equals their sum. Failing that, it is one below them that is at
        least as near to that sum as to the sum of the last sections.
        """
        for line, stated in (*self.leading, *self.trailing):
            if stated == self.running:
                return line, stated
        for line, stated in self.trailing:
            if _find_nearest(stated, self.running, self.starts) == self.running:
                return line, stated
        return None


def _is_itemized(head: Package, parts: Iterable[Package], parts_sum: Amount) -> bool:
    """Return whether a row is the package, and the rows that add up to it only break down its amount."""
    return head.amount == parts_sum and head.has_details and not any(part.has_details for part in parts)


def _is_parent(head: Package, parts_sum: Amount) -> bool:
    """Return whether a row only heads the packages below it: with their sum, or with just a number and a name."""
    is_bare_heading = head.level > 0 and head.amount is None and not head.has_details
    return head.amount == parts_sum or is_bare_heading


def _question_parent(head: Package, parts_sum: Amount) -> Package:
    """Return a row whose sub-rows add up to another amount, with a problem that asks whether it is a package.

    Its amount is cleared, so that totals count only the sub-rows. A row without a number or amount is left as it is.
    """
    if not head.level or head.amount is None:
        return head
    row = head.row._replace(problem=_ask_about_parent(head.amount, parts_sum))
    return head._replace(row=row, amount=None)


def _find_nearest(stated: Amount, running: Amount, starts: Iterable[Amount]) -> Amount:
    """Return the sum that a total most likely means: of all rows above it, or of those since a section began."""
    sums = [running, *(running - start for start in starts if start != running)]
    return min(sums, key=lambda amount: abs(Decimal(amount - stated)))


def _list_parts(head: Package, ahead: Iterable[Package]) -> list[Package]:
    """Return the rows right after a possible parent that are numbered deeper than it, within its section."""
    is_plain_package = head.has_details and not head.level
    if head.row.problem or is_plain_package:
        return []
    return list(takewhile(lambda row: row.level > head.level and not row.opens, ahead))


def _add_parts(parts: Iterable[Package]) -> Amount | None:
    """Return the sum of some sub-numbered rows, or None if none has an amount. A row's own sub-rows do not count."""
    amounts = []
    counted_level = len(_LEVELS)  # deeper rows belong to the last row that was counted
    for part in parts:
        if part.level > counted_level:
            continue
        if part.amount is None:
            counted_level = len(_LEVELS)
        else:
            counted_level = part.level
            amounts.append(part.amount)
    return sum(amounts) if amounts else None


def _ask_about_parent(own: Amount, parts: Amount) -> Problem:
    message = f"pagunya {rupiah(own)}, sedangkan rincian di bawahnya {rupiah(parts)}: tidak jelas apakah ini paket"
    remedy = "periksa angkanya; hapus baris ini bila hanya induk, atau beri rinciannya nomor sendiri"
    return Problem(message, remedy=remedy, kode="baris-ganda")
