"""The account of a read: which sheets, rows and columns were taken, skipped or refused, and why."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from typing import Final

from attrs import Factory, define

from pbj_rules.values.formatting import angka

__all__ = ["Account"]

_EXAMPLES: Final = 5  # line numbers kept per reason
_MAX_REASONS: Final = 20  # reasons may quote cells, and memory must not grow with the table


@define
class _Tally:
    """Row counts and first line numbers, by sheet and reason."""

    counts: Counter[tuple[str, str]] = Factory(Counter)
    examples: dict[tuple[str, str], list[int]] = Factory(dict)

    def add(self, line: int, reason: str, sheet: str) -> None:
        key = (sheet, reason)
        if key not in self.counts and sum(name == sheet for name, _ in self.counts) >= _MAX_REASONS:
            key = (sheet, "sebab lain")
        self.counts[key] += 1
        if self.counts[key] <= _EXAMPLES:
            self.examples.setdefault(key, []).append(line)

    def describe(self, verb: str) -> Iterable[str]:
        for (sheet, reason), count in self.counts.items():
            lines = ", ".join(map(str, self.examples[sheet, reason]))
            more = f" dan {angka(count - _EXAMPLES)} lainnya" if count > _EXAMPLES else ""
            where = f"Lembar “{sheet}” baris" if sheet else "Baris"
            yield f"{where} {lines}{more} {verb}: {reason.rstrip('.')}."


@define
class Account:
    """``sheets``: rows taken per sheet. ``unread``: why each other sheet was left. ``unused``: column headings."""

    file: str = ""
    sheets: Counter[str] = Factory(Counter)
    unread: dict[str, str] = Factory(dict)
    unused: list[str] = Factory(list)
    notes: list[str] = Factory(list)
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

    def refuse(self, line: int, reason: str, sheet: str = "") -> None:
        """Records a data row that could not be read."""
        self._refused.add(line, reason, sheet)

    def skip_sheet(self, sheet: str, reason: str) -> None:
        self.unread[sheet] = reason

    def ignore_columns(self, headings: Iterable[str]) -> None:
        self.unused = list(dict.fromkeys([*self.unused, *filter(None, headings)]))

    def note(self, text: str) -> None:
        if text not in self.notes:
            self.notes.append(text)

    def lines(self) -> list[str]:
        """The account in Indonesian sentences, the totals first."""
        lines = [f"{angka(self.taken)} baris diambil, {angka(self.skipped)} dilewati, {angka(self.refused)} ditolak."]
        if len(self.sheets) + len(self.unread) > 1:
            lines += [f"Lembar “{name}”: {angka(count)} baris diambil." for name, count in self.sheets.items() if name]
        lines += [f"Lembar “{name}” tidak dibaca: {reason.rstrip('.')}." for name, reason in self.unread.items()]
        lines += [*self._skipped.describe("dilewati"), *self._refused.describe("ditolak")]
        if self.unused:
            lines.append(f"Kolom yang tidak dipakai: {', '.join(' '.join(one.split())[:60] for one in self.unused)}.")
        return lines + self.notes
