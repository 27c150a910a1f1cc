"""What people type, paste and take back on a paper, put where the package's file has it."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Mapping
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.app.editor.failed_bids import complete_failed_bids
from pbj_rules.app.editor.field_list import FieldList
from pbj_rules.app.editor.parties import Parties
from pbj_rules.app.editor.pasting import Pasted, build_paste_target, parse_clipboard
from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import entry_of
from pbj_rules.app.permissions.access import require_reason
from pbj_rules.app.permissions.loading import StaleError
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.changes import fill_package, undo_change
from pbj_rules.app.workflow.corrections import Corrections
from pbj_rules.app.workflow.tables import (
    apply_values,
    describe_table,
    insert_row,
    list_rows,
)
from pbj_rules.documents.fields.declared import Entry
from pbj_rules.documents.fields.places import find_rate_place
from pbj_rules.documents.fields.proposed_rows import FOLLOWS
from pbj_rules.engine.case.terms import TEAM
from pbj_rules.errors import InputError, Problem, collect_problems
from pbj_rules.importing.headings import Headings
from pbj_rules.importing.tables.questions import UnansweredError
from pbj_rules.inputs.places import value_at, with_values
from pbj_rules.store import Change
from pbj_rules.values.parse import format_value, parse_value

_ROW: Final = re.compile(r"(.+)\[([1-9][0-9]{0,3})\]")
_SUM: Final = "Jumlah semua butir"


class OvertakenError(StaleError):
    """Somebody else changed a value since whoever types has seen it. ``now``: what it says, as people type it."""

    def __init__(self, place: str, now: str, change: Change) -> None:
        before, _ = change.values[place]
        super().__init__([evolve(change, values={place: (before, now)})])
        self.now, self.change = now, change


@frozen
class Filling:
    """Somebody who fills in a paper of a package; without a ``paper``, what its rules read."""

    session: Session
    package: int
    paper: str
    who: str

    def type(self, texts: Mapping[str, str], seen: Mapping[str, str]) -> Sheet:
        """Takes what was typed at these places. ``seen``: what stood there when the page was shown.

        Raises InputError for what cannot be read, and OvertakenError where somebody else was faster.
        """

        def values(package: Package) -> dict[str, Any]:
            self._check(package, {place: text for place, text in seen.items() if place in texts})
            return self._read(package, texts)

        return self._fill(values)

    def save(self, texts: Mapping[str, str], seen: Mapping[str, str], add: str, remove: str, revision: str) -> None:
        """Store texts as `type` does, then append or remove a row. Removing needs the revision that was shown."""

        def values(package: Package) -> dict[str, Any]:
            self._check(package, {place: text for place, text in seen.items() if place in texts})
            if remove and revision != str(package.revision):
                raise StaleError
            return self.plan_row(package, self._read(package, texts), add, remove)

        self._store(values)

    def record_no_rows(self, table: str) -> None:
        """Store that a table has no rows, which differs from one that nobody has filled in."""

        def values(package: Package) -> dict[str, Any]:
            if _declared(package, table).kind != "daftar":
                raise _unknown(table)
            if value_at(package.stored.file, table):  # somebody has added one since
                raise StaleError
            return {table: []}

        self._store(values)

    def change_rows(self, row: str, change: str, first: Mapping[str, str]) -> Sheet:
        """Adds a row below another (`tambah`), takes one away (`hapus`), or says that there are none (`kosongkan`).

        ``first``: what the new row begins with, by column.
        """
        of, number = _row(row)

        def values(package: Package) -> dict[str, Any]:
            if change == "tambah":
                said = self._read(package, {f"{of}[1].{column}": text for column, text in first.items()})
                return {of: insert_row(package, of, number, value_at(with_values({}, said), f"{of}[1]") or {})}
            count = len(list_rows(package, of))
            if change == "hapus" and count:
                return {row: None} if number <= count else {}
            return {of: []}

        return self._fill(values)

    def paste(
        self, cell: str, text: str, mode: str = "", replies: Mapping[str, str] | None = None
    ) -> tuple[Sheet, str]:
        """Paste into the table of a cell, and say what the table is now.

        ``mode``: ``ganti`` replaces the table and ``timpa`` overwrites from the cell's row on. Without it, a paste
        that would mix new rows with old ones raises InputError with the code ``tempelan-perlu-dipilih``.
        ``replies``: to the table's questions, by key. Raises UnansweredError while one is open.
        """
        row, _, cursor = cell.rpartition("].")
        of, number = _row(f"{row}]")
        told: list[str] = []

        def values(package: Package) -> dict[str, Any]:
            target = build_paste_target(package, of)
            if cursor.startswith("_") or all(column.place != cursor for column in target.columns):
                raise _unknown(cell)
            tender = str(value_at(package.stored.file, "paket.kode_tender") or "")
            printed = Sheet(package, self.paper).form.values if self.paper in package.produced else ()
            shown = [place.removeprefix(f"{row}].") for place in printed if place.startswith(f"{row}].")]
            pasted = parse_clipboard(text, Headings(package.office.folder, target), cursor, tender, shown, replies)
            if pasted.unanswered:
                raise UnansweredError(pasted.unanswered, of)
            placed, account = _place_pasted(package, of, number, pasted, mode)
            told[:] = [account]
            return placed

        sheet = self._fill(values)
        result, (account,) = describe_table(sheet.package, of), told
        total = result[result.find(_SUM) :] if _SUM in result else ""
        # The sum of what was pasted is not always the table's.
        account = account.replace(f" {total}", "") if total and account.endswith(total) else account
        return sheet, f"{result} {account.replace(_SUM, 'Jumlah butir yang ditempel')}"

    def pick(self, place: str, key: str) -> Sheet:
        """Copy the whole record of a known supplier or official to a place."""
        return self._fill(lambda package: Parties(self.session).get(place, key).plan_values(package, place))

    def undo(self) -> Sheet:
        """Takes back the latest change that this person made. Raises InputError where somebody changed it since."""
        return Sheet(undo_change(self.session, self.package, self.who), self.paper)

    def correct(self, reason: str, others: Collection[str] = ()) -> Sheet:
        """Begin the correction of the issued paper, and of ``others``."""
        return Sheet(Corrections(self.session).begin(self.package, self.who, self.paper, reason, others), self.paper)

    def explain(self, reasons: Mapping[str, str]) -> Sheet:
        """Store why something is right after all, by the id of its check or the key of its question."""
        return self._fill(lambda _: {f"alasan.{check}": require_reason(reason) for check, reason in reasons.items()})

    def plan(self, package: Package, texts: Mapping[str, str]) -> dict[str, Any]:
        """Return the values that `type` would store, for a caller with its own transaction."""
        return complete_failed_bids(package, self._read(package, texts))

    def plan_row(self, package: Package, values: dict[str, Any], add: str, remove: str) -> dict[str, Any]:
        """Return ``values`` with those that append the row ``add``, or else take away the row ``remove``."""
        if not (row := add or remove):
            return values
        of, number = _row(row)
        table = FieldList(package, self.paper, of).by_place.get(of)
        is_table = table is not None and table.entry.kind == "daftar"
        if not is_table and of != f"pejabat.{TEAM}":  # another paper of the same form may print the team
            raise _unknown(row)
        count = len(
            value_at(apply_values(package, values), of) or list_rows(package, of) or (table.parts if table else ())
        )
        if add:  # a form may have shown rows that are still empty
            last = min(number, max(count, 1) + 1)
            return values | {f"{of}[{position}]": {} for position in range(count + 1, last + 1)}
        if number > count:
            raise StaleError
        # What was typed in the row goes with it.
        return {place: value for place, value in values.items() if not place.startswith(row)} | {row: None}

    def _fill(self, values: Callable[[Package], Mapping[str, Any]]) -> Sheet:
        return Sheet(self._store(values), self.paper)

    def _store(self, values: Callable[[Package], Mapping[str, Any]]) -> Package:
        """Changes the package as it stands."""

        def given(package: Package) -> dict[str, Any]:
            if self.paper:
                package.require_paper(self.paper)
            return complete_failed_bids(package, values(package))

        return fill_package(self.session, self.package, self.who, given)

    def _read(self, package: Package, texts: Mapping[str, str]) -> dict[str, Any]:
        """The values of what was typed. Raises InputError with all that cannot be read."""
        found: dict[str, Any] = {}
        problems: list[Problem] = []
        today = self.session.now().date()
        for place, text in texts.items():
            entry = _declared(package, place)
            rate = find_rate_place(package.office.templates.fields, place) if text.rstrip().endswith("%") else ""
            with collect_problems(problems):
                if rate:
                    found |= {place: None, rate: parse_value("bilangan", text, place=place)}
                else:
                    found[place] = parse_value(entry.kind, text, entry.choices, today, place)
        if problems:
            raise InputError(problems)
        return found

    def _check(self, package: Package, seen: Mapping[str, str]) -> None:
        for place, text in seen.items():
            now = format_value(_declared(package, place).kind, value_at(package.stored.file, place))
            if now != text:
                changes = [one for one in self.session.history(self.package) if place in one.values]
                if not changes:  # no page of ours ever said so
                    raise StaleError
                raise OvertakenError(place, now, changes[0])


def _place_pasted(package: Package, of: str, number: int, pasted: Pasted, mode: str) -> tuple[dict[str, Any], str]:
    """Return the values and account of a paste at row ``number``. Raises InputError where the person has to choose."""
    old, count, in_paper = list_rows(package, of), len(pasted.rows), of.startswith("isian.")
    if pasted.is_table and not mode and (count > 1 or pasted.has_headings):
        if pasted.has_headings and number == 1 and in_paper:  # a bidder has more to lose than a table shows
            mode = "ganti"
        elif any(old[number - 1 + count :]) or (pasted.has_headings and number > 1 and any(old[number - 1 :])):
            message = f"tabel ini sudah berisi {len(old)} baris, dan tempelannya {count} baris"
            remedy = f"pilih: ganti seluruh tabel, atau timpa mulai baris {number} dan biarkan baris lain"
            raise InputError.of(message, path=of, remedy=remedy, kode="tempelan-perlu-dipilih")
    replacement, account = pasted.replace(package, of)
    if mode == "ganti":
        return replacement, account
    unlinked = {FOLLOWS: None} if pasted.is_table and in_paper else {}  # other items than the proposed ones
    rows = enumerate(pasted.rows, number)
    values = {f"{of}[{at}].{column}": value for at, cells in rows for column, value in {**cells, **unlinked}.items()}
    if pasted.discount or (pasted.is_table and number == 1 and count >= len(old)):
        del replacement[of]
        return values | replacement, account
    return values, pasted.message


def _row(place: str) -> tuple[str, int]:
    """A row's table and its number there. Raises InputError for a place that is none."""
    if not (found := _ROW.fullmatch(place)):
        raise _unknown(place)
    return found[1], int(found[2])


def _declared(package: Package, place: str) -> Entry:
    """How papers declare what stands at a place. Raises InputError where nothing does."""
    if entry := entry_of(package, place):
        return entry
    raise _unknown(place)


def _unknown(place: str) -> InputError:
    return InputError.of("isian ini tidak ada pada naskah", path=place, kode="isian-tidak-dikenal")
