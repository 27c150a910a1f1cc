"""The account of a read: which sheets, rows and columns were taken, skipped or refused, and why."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable
from typing import Final, NamedTuple, TypeAlias

from attrs import Factory, define

from pbj_rules.importing.tables.cells import name_sheet
from pbj_rules.importing.tables.currencies import find_currency
from pbj_rules.values.formatting import angka
from pbj_rules.values.money import Money

__all__ = ["Account", "FileTotal", "RowKey"]

RowKey: TypeAlias = tuple[str, int]  # a sheet and a line

_EXAMPLES: Final = 5  # line numbers kept per reason
_MAX_REASONS: Final = 20  # reasons may quote cells, and memory must not grow with the table
_MAX_LINES: Final = 200  # nor with the number of files in a folder


class FileTotal(NamedTuple):
    """A grand total that a file states. Its items give it with the stated ``tax``, less the stated ``discount``.

    ``slack``: the rupiah that the rounding of rows explains. ``is_rounded``: its row says that it rounds.
    ``ppn``: the sum on which its table charges PPN, and that PPN. ``doubts``: its table's, about tax in the prices.
    """

    sheet: str
    line: int
    amount: Money
    tax: Money = 0
    discount: Money = 0
    slack: Money = 0
    is_rounded: bool = False
    ppn: tuple[Money, Money] | None = None
    doubts: tuple[str, ...] = ()

    def locate(self, sheets: Collection[str]) -> str:
        """Return its place in words. It names its sheet unless that is the only one of those that are read."""
        sheet = name_sheet(self.sheet)
        return (
            f"baris {self.line}" if set(map(name_sheet, sheets)) == {sheet} else f"baris {self.line} lembar “{sheet}”"
        )


@define
class _Tally:
    """Row counts and first line numbers, by sheet and reason."""

    counts: Counter[tuple[str, str]] = Factory(Counter)
    examples: dict[tuple[str, str], list[int]] = Factory(dict)

    def add(self, line: int, reason: str, sheet: str) -> None:
        key = (sheet, reason)
        if key not in self.counts and len(self.counts) >= _MAX_LINES:
            key = ("", "sebab lain")
        elif key not in self.counts and sum(name == sheet for name, _ in self.counts) >= _MAX_REASONS:
            key = (sheet, "sebab lain")
        self.counts[key] += 1
        if self.counts[key] <= _EXAMPLES:
            self.examples.setdefault(key, []).append(line)

    def describe(self, verb: str, part: str) -> Iterable[str]:
        for (sheet, reason), count in self.counts.items():
            lines = ", ".join(map(str, self.examples[sheet, reason]))
            more = f" dan {angka(count - _EXAMPLES)} lainnya" if count > _EXAMPLES else ""
            where = f"{part} “{sheet}” baris" if sheet else "Baris"
            yield f"{where} {lines}{more} {verb}: {reason.rstrip('.')}."


@define
class Account:
    """``sheets``: rows taken per sheet. ``unread``: why each other sheet was left. ``unused``: column headings.

    ``total``: the file's own for the rows that are read. ``gap``: the sentence that says that they miss it.
    ``discounts``: those that a paper takes. ``part``: the word for a sheet, which in a folder is a file.
    With ``by_row``, it also keeps the ``reasons`` to skip each row and the ``doubts`` about each.
    """

    file: str = ""
    sheets: Counter[str] = Factory(Counter)
    unread: dict[str, str] = Factory(dict)
    unused: list[str] = Factory(list)
    notes: list[str] = Factory(list)
    total: FileTotal | None = None
    gap: str = ""
    discounts: dict[RowKey, Money] = Factory(dict)
    by_row: bool = False
    reasons: dict[RowKey, str] = Factory(dict)
    doubts: dict[RowKey, str] = Factory(dict)
    part: str = "Lembar"
    _doubted: _Tally = Factory(_Tally)
    _skipped: _Tally = Factory(_Tally)
    _refused: _Tally = Factory(_Tally)

    @property
    def taken(self) -> int:
        return self.sheets.total()

    @property
    def skipped(self) -> int:
        return self._skipped.counts.total()

    @property
    def refused(self) -> int:
        return self._refused.counts.total()

    def take(self, sheet: str = "", count: int = 1) -> None:
        self.sheets[sheet] += count

    def skip(self, line: int, reason: str, sheet: str = "") -> None:
        """Records a row that is not data, such as a title or a total."""
        self._skipped.add(line, reason, sheet)
        if self.by_row:
            self.reasons[sheet, line] = reason

    def take_back(self, keys: Collection[RowKey]) -> None:
        """Count rows that a person ticked as no longer skipped. Needs ``by_row``."""
        self._skipped = _Tally()
        self.reasons = {key: reason for key, reason in self.reasons.items() if key not in keys}
        for (sheet, line), reason in self.reasons.items():
            self._skipped.add(line, reason, sheet)

    def doubt(self, line: int, reason: str, sheet: str = "") -> None:
        """Record a row that may not be meant, whether it is taken or not."""
        self._doubted.add(line, f"{reason}; periksa apakah baris itu berlaku", sheet)
        if self.by_row:
            self.doubts[sheet, line] = reason

    def refuse(self, line: int, reason: str, sheet: str = "") -> None:
        """Records a data row that could not be read."""
        self._refused.add(line, reason, sheet)

    def skip_sheet(self, sheet: str, reason: str) -> None:
        self.unread[sheet] = reason

    def ignore_columns(self, headings: Iterable[str]) -> None:
        self.unused = list(dict.fromkeys([*self.unused, *filter(None, headings)]))
        for heading in self.unused:
            if find_currency(heading):
                self.note(f"Kolom {heading:.60} menyebut mata uang asing, padahal hanya rupiah yang dicakup.")

    def note(self, text: str) -> None:
        if text not in self.notes:
            self.notes.append(text)

    def lines(self) -> list[str]:
        """The account in Indonesian sentences, a missed total first, then the counts."""
        counts = f"{angka(self.taken)} baris diambil, {angka(self.skipped)} dilewati, {angka(self.refused)} ditolak."
        lines = [self.gap, counts] if self.gap else [counts]
        if len(self.sheets) + len(self.unread) > 1:
            lines += [f"Lembar “{name}”: {angka(count)} baris diambil." for name, count in self.sheets.items() if name]
        lines += [f"Lembar “{name}” tidak dibaca: {reason.rstrip('.')}." for name, reason in self.unread.items()]
        lines += [
            *self._skipped.describe("dilewati", self.part),
            *self._refused.describe("ditolak", self.part),
            *self._doubted.describe("diragukan", self.part),
        ]
        if self.unused:
            lines.append(f"Kolom yang tidak dipakai: {', '.join(' '.join(one.split())[:60] for one in self.unused)}.")
        return lines + self.notes
