"""Fills declared entries with the values of a case; what is missing becomes a blank."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from typing import Any, Final

from attrs import define, evolve, field

from pbj_rules.documents.fields.blanks import Blanks, MissingList
from pbj_rules.documents.fields.declared import Entry
from pbj_rules.documents.fields.formulas.operands import is_known
from pbj_rules.documents.fields.proposed_rows import list_followed
from pbj_rules.errors import Problem
from pbj_rules.inputs import told_unprintable
from pbj_rules.values.formatting import nip, npwp
from pbj_rules.values.quantities import quantity_amount

__all__ = ["Filler"]

# What XML 1.0 cannot carry, and the noncharacters, with which blanks are marked.
_UNPRINTABLE: Final = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x84\x86-\x9f\ud800-\udfff\ufdd0-\ufdef\ufffe\uffff]")
_IDENTITIES: Final[dict[str, Callable[[str], str]]] = {"nip": nip, "npwp": npwp}
# The kinds that `Filler.value` converts; others are printed as they were given.
_CONVERTED: Final = frozenset({"kelompok", "daftar", "bilangan", *_IDENTITIES})


def _apply_condition(entry: Entry, typed: Mapping[str, Any]) -> Entry:
    """Make an optional entry required when the values beside it call for it."""
    is_due = entry.required_if is not None and typed.get(entry.required_if.entry) == entry.required_if.value
    return evolve(entry, required=True) if is_due else entry


@define
class Filler:
    """Reads values by their declaration; ``problems`` gathers values that cannot be printed."""

    blanks: Blanks
    problems: list[Problem] = field(factory=list)

    def record(
        self, entries: Sequence[Entry], given: Mapping[str, Any] | None, path: str, *, of: str = ""
    ) -> dict[str, Any]:
        """Every declared entry with its value; ``of`` ends the title of a blank (``nama PPK``)."""
        known, record = given or {}, {}
        for entry in entries:
            value = known.get(entry.name)
            is_missing = value is None and (entry.required or entry.required_if or entry.is_guessable)
            if is_missing or entry.kind in _CONVERTED or (isinstance(value, str) and not value.isprintable()):
                due = _apply_condition(entry, known) if entry.required_if else entry
                value = self.value(due, value, f"{path}.{entry.name}", of=of)
            record[entry.name] = value
        return record

    def value(self, entry: Entry, given: Any, path: str, *, of: str = "") -> Any:
        if entry.kind == "kelompok":
            return self.record(entry.columns, given, path, of=of)
        if given is None:
            return self._missing(entry, path, of)
        if entry.kind == "daftar":
            return self.rows(entry.columns, given, path)
        if isinstance(given, str):
            given = self.printable(given, path)
        if entry.kind in _IDENTITIES:
            return self._identity(entry, given, path)
        return quantity_amount(given) if entry.kind == "bilangan" and isinstance(given, str) else given

    def rows(
        self, entries: Sequence[Entry], given: Sequence[Mapping[str, Any]], path: str, *, of: str = ""
    ) -> list[dict[str, Any]]:
        """A list of records; paths count from one."""
        return [self.record(entries, row, f"{path}[{number}]", of=of) for number, row in enumerate(given, 1)]

    def missing_rows(self, entries: Sequence[Entry], path: str, title: str, *, of: str = "") -> MissingList:
        """One row of blanks; they all bear the list's path, so the list is noted once."""
        return self.blanks.rows(path, title, self._blank_row(entries, path, of))

    def completed(
        self,
        entries: Sequence[Entry],
        filled: Mapping[str, Any],
        given: Mapping[str, Any] | None,
        usual: Mapping[str, Any],
        path: str,
    ) -> dict[str, Any]:
        """A record with what is usual where nobody gave a value, and nothing else said it either."""
        said = given or {}
        return {**filled} | {
            entry.name: self._or_usual(
                entry, filled[entry.name], said.get(entry.name), usual[entry.name], f"{path}.{entry.name}"
            )
            for entry in entries
            if entry.name in usual
        }

    def _or_usual(self, entry: Entry, value: Any, given: Any, usual: Any, path: str) -> Any:
        """The value, or the usual one; a row that follows a usual one takes the cells that it lacks."""
        if entry.kind == "kelompok":
            return self.completed(entry.columns, value, given, usual, path)
        if given is None and not is_known(value):
            return self.value(entry, usual, path)
        if entry.kind != "daftar":
            return value
        rows, named = list(value), entry.columns[0].name
        stated = given or [{}] * len(rows)
        for at, (row, said, other) in enumerate(zip(rows, stated, list_followed(stated, named), strict=False)):
            is_named_by_formula = said.get(named) is None and is_known(row[named])
            if other is not None and other < len(usual) and not is_named_by_formula:
                rows[at] = self.completed(entry.columns, row, said, usual[other], f"{path}[{at + 1}]")
        return rows

    def printable(self, text: str, path: str) -> str:
        """The text with one kind of line end; a character that Word cannot hold is a problem."""
        if text.isprintable():  # nearly every one
            return text
        if told := told_unprintable(text, _UNPRINTABLE):
            message = f"teks memuat karakter yang tidak dapat dicetak ({told})"
            self.problems.append(
                Problem(message, path=path, remedy="hapus karakter itu dari nilainya", kode="karakter-tidak-tercetak")
            )
            return ""
        return text.replace("\r\n", "\n").replace("\r", "\n").strip("\n")

    def _missing(self, entry: Entry, path: str, of: str) -> Any:
        if entry.kind == "daftar":
            return self.missing_rows(entry.columns, path, entry.title) if entry.required else []
        if not entry.required and not entry.is_guessable:
            return None
        return self.blanks.blank(path, f"{entry.title} {of}".strip())

    def _blank_row(self, entries: Sequence[Entry], path: str, of: str) -> dict[str, Any]:
        row: dict[str, Any] = {}
        for entry in entries:
            if entry.kind == "kelompok":
                row[entry.name] = self._blank_row(entry.columns, path, of)
            elif entry.required:
                row[entry.name] = self.blanks.blank(path, f"{entry.title} {of}".strip())
            else:
                row[entry.name] = None
        return row

    def _identity(self, entry: Entry, given: str, path: str) -> Any:
        """An identity number with the wrong count of digits is shown as it is, marked."""
        try:
            _IDENTITIES[entry.kind](given)
        except ValueError as error:
            return self.blanks.blank(path, entry.title, reason=str(error))
        return given
