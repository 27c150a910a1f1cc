"""The account of a read: which sheets, rows and columns were taken, skipped or refused, and why."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from typing import Final, NamedTuple, TypeAlias

from attrs import Factory, define

from pbj_rules.importing.tables.cells import name_sheet
from pbj_rules.importing.tables.questions import AS_READ, Question, name_question
from pbj_rules.values.formatting import angka
from pbj_rules.values.money import Money

__all__ = ["DOUBTED", "Account", "FileTotal", "RowKey"]

RowKey: TypeAlias = tuple[str, int]  # a sheet and a line

DOUBTED: Final = "diragukan"  # the reason to skip a row whose doubt already says more
_DOUBT: Final = "; periksa"  # marks every note that a person must act on
_AS_READ: Final = {AS_READ: "Butirnya yang benar: ambil seperti yang terbaca"}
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
            if reason == DOUBTED:
                continue
            lines = ", ".join(map(str, self.examples[sheet, reason]))
            more = f" dan {angka(count - _EXAMPLES)} lainnya" if count > _EXAMPLES else ""
            where = f"{part} “{sheet}” baris" if sheet else "Baris"
            yield f"{where} {lines}{more} {verb}: {reason.rstrip('.')}."


@define
class Account:
    """``sheets``: rows taken per sheet. ``unread``: why each other sheet was left. ``unused``: column headings.

    ``total``: the file's own for the rows that are read.
    ``questions``: what must be answered before they are taken. ``replies``: what a person has answered, by key.
    ``discounts``: those that a paper takes. ``part``: the word for a sheet, which in a folder is a file.
    With ``by_row``, it also keeps the ``reasons`` to skip each row and the ``doubts`` about each.
    """

    file: str = ""
    sheets: Counter[str] = Factory(Counter)
    unread: dict[str, str] = Factory(dict)
    unused: list[str] = Factory(list)
    notes: list[str] = Factory(list)
    total: FileTotal | None = None
    questions: list[Question] = Factory(list)
    replies: Mapping[str, str] = Factory(dict)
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

    def note(self, text: str) -> None:
        if text not in self.notes:
            self.notes.append(text)

    def ask(self, text: str, choices: Mapping[str, str] = _AS_READ) -> str:
        """Record a question, and return its reply; empty while there is none."""
        reply = self.replies.get(name_question(text), "")
        question = Question(text, choices, reply if reply in choices else "")
        if question not in self.questions:
            self.questions.append(question)
        return question.reply

    @property
    def unanswered(self) -> list[Question]:
        return [question for question in self.questions if not question.reply]

    @property
    def counts(self) -> str:
        return f"{angka(self.taken)} baris diambil, {angka(self.skipped)} dilewati, {angka(self.refused)} ditolak."

    def list_doubts(self) -> list[str]:
        """Return what a person should look at, beside the questions and the refused rows."""
        return [*self._doubted.describe(DOUBTED, self.part), *(note for note in self.notes if _DOUBT in note)]

    def list_open(self) -> list[str]:
        """Return all that needs an answer or a correction."""
        questions = [question.text for question in self.unanswered]
        return [*questions, *self._refused.describe("ditolak", self.part), *self.list_doubts()]

    def list_details(self) -> list[str]:
        """Return what went well, or was only assumed or left out."""
        lines = []
        if len(self.sheets) + len(self.unread) > 1:
            lines += [f"Lembar “{name}”: {angka(count)} baris diambil." for name, count in self.sheets.items() if name]
        lines += [f"Lembar “{name}” tidak dibaca: {reason.rstrip('.')}." for name, reason in self.unread.items()]
        lines += self._skipped.describe("dilewati", self.part)
        if self.unused:
            lines.append(f"Kolom yang tidak dipakai: {', '.join(' '.join(one.split())[:60] for one in self.unused)}.")
        return lines + [note for note in self.notes if _DOUBT not in note]

    def lines(self) -> list[str]:
        """The account in Indonesian sentences: what is open, then the counts and the details."""
        return [*self.list_open(), self.counts, *self.list_details()]
