"""The two ways in which the rule form takes a decision's conditions: chosen rows, or text."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import count, takewhile
from typing import Final

from attrs import frozen

from pbj_rules.app.admin.rule_conditions import Clause
from pbj_rules.app.admin.rule_targets import Target
from pbj_rules.engine.regulation.known import OTHERWISE, is_otherwise
from pbj_rules.errors import InputError

__all__ = ["TEXT", "ConditionForm"]

TEXT: Final = "nilai."  # before the id of a branch
_SPARE_ROWS: Final = 2
_MAX_ROWS: Final = 40


@frozen
class ConditionForm:
    """``texts``: each branch's condition when the form was opened. ``fields``: what was sent, if anything.

    A branch that is written as `selain itu` takes what the others leave. So does the second of two, unless branches go
    by order. Otherwise the field `sisa` may name such a branch.
    """

    target: Target
    texts: Mapping[str, str]
    fields: Mapping[str, str]

    @property
    def opposite(self) -> str:
        """The branch that takes what the others leave; empty if there is none yet."""
        for branch, text in self.texts.items():
            if is_otherwise(text):
                return branch
        return [*self.texts][1] if len(self.texts) == 2 and not self.target.is_ordered else ""

    def list_rows(self) -> dict[str, list[Clause]]:
        """Return the rows to show by branch, with spare ones. A condition that only text can say has none."""
        shown = {}
        for branch, initial in self._list_initial().items():
            rows = self._read_rows(branch) or initial
            spare = _SPARE_ROWS - sum(not one.fakta for one in rows[-_SPARE_ROWS:])
            shown[branch] = [*rows, *[Clause()] * spare][:_MAX_ROWS]
        return shown

    def read_conditions(self) -> dict[str, str]:
        """Return the conditions by branch, from whichever way was edited. Raises InputError."""
        typed = {key.removeprefix(TEXT): one for key, one in self.fields.items() if key.startswith(TEXT)}
        chosen = {
            branch: self._write_rows(branch, rows, len(initial))
            for branch, initial in self._list_initial().items()
            if (rows := self._read_rows(branch)) and [one for one in rows if one.fakta or one.nilai.strip()] != initial
        }
        if not chosen:
            return typed
        if any(text.split() != self.texts.get(branch, "").split() for branch, text in typed.items()):
            remedy = "pakai salah satunya, dan kembalikan yang lain seperti semula"
            raise InputError.of("pilihan dan teks syaratnya sama-sama diubah", path="nilai", remedy=remedy)
        rest = self.opposite or self.fields.get("sisa", "")
        if rest in chosen:
            remedy = "pilih cabang lain, atau kembalikan barisnya seperti semula"
            raise InputError.of(f"baris cabang “{OTHERWISE}” ikut diubah", path="nilai", remedy=remedy)
        return {**self.texts, **chosen, **({rest: OTHERWISE} if rest else {})}

    def _list_initial(self) -> dict[str, list[Clause]]:
        found = ((branch, self.target.conditions.list_clauses(text)) for branch, text in self.texts.items())
        return {branch: rows for branch, rows in found if branch != self.opposite and rows and len(rows) <= _MAX_ROWS}

    def _read_rows(self, branch: str) -> list[Clause]:
        prefixes = (f"syarat.{branch}.{number}." for number in count(1))
        return [
            Clause(*(self.fields.get(prefix + key, default) for key, default in Clause()._asdict().items()))
            for prefix in takewhile(lambda prefix: f"{prefix}fakta" in self.fields, prefixes)
        ]

    def _write_rows(self, branch: str, rows: list[Clause], initial: int) -> str:
        """An old row without its fact was removed; a new one with only a value is unfinished."""
        title = self.target.cabang[branch]
        for number, row in enumerate(rows[initial:], initial + 1):
            if row.nilai.strip() and not row.fakta:
                raise InputError.of(
                    f"{title}, baris {number}: faktanya belum dipilih", path="nilai", kode="teks-kosong"
                )
        return self.target.conditions.write_clauses(rows, title)
