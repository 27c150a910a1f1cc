"""The values and lists that a case states, each with the declaration of its field."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final, NamedTuple

from attrs import Factory, define

from pbj_rules.documents.fields.declared import REWORDINGS, Entry
from pbj_rules.engine.case.model import PlannedValue

__all__ = ["Declarations", "DeclaredList", "DeclaredValue", "Slip", "StatedValues"]

_NESTED: Final = ("daftar", "kelompok")


class DeclaredValue(NamedTuple):
    """One stated value.

    Attributes:
        record: The place of the mapping that holds it, such as ``isian.kontrak.jaminan[2]``.
        name: As ``definisi.yaml`` names it, such as ``kontrak.jaminan.nilai``.
        owner: What a sentence calls the paper, firm or official that it belongs to; may be empty.
    """

    record: str
    key: str
    name: str
    entry: Entry
    value: Any
    owner: str

    @property
    def place(self) -> str:
        return f"{self.record}.{self.key}" if self.record else self.key

    @property
    def title(self) -> str:
        """What a sentence calls it, such as "tanggal pada SPPBJ"."""
        return _name_within(self.entry.title, self.owner)


class DeclaredList(NamedTuple):
    """One stated list. ``name``: as for a value. ``day``: the column whose date may stand in for a row's `label`."""

    place: str
    name: str
    title: str
    columns: Sequence[Entry]
    rows: Sequence[Mapping[str, Any]]
    day: str = ""

    @property
    def label(self) -> str:
        """The column that says what a row is about: the first that holds text. Empty if none does."""
        return next((column.name for column in self.columns if column.kind in ("teks", "paragraf")), "")


class Slip(NamedTuple):
    """A doubt of a guard. The first of its ``places`` is the one to correct.

    ``is_located``: the guard can tell which value is wrong, and does not only see that two disagree.
    ``quote``: the value in words, if no other value of the case can be like it.
    ``is_certain``: the value cannot be meant, so no reason helps.
    """

    id: str
    places: tuple[str, ...]
    message: str
    is_located: bool = True
    quote: str = ""
    is_certain: bool = False


class Declarations(dict[str, Entry]):
    """The entries of one kind of record, by key. ``nested``: those of its groups and lists."""

    def __init__(self, entries: Sequence[Entry]) -> None:
        # A lawyer's changes of wording are no values of the case.
        super().__init__((entry.name, entry) for entry in entries if entry.name != REWORDINGS)
        self.nested = {entry.name: Declarations(entry.columns) for entry in self.values() if entry.kind in _NESTED}


@define
class StatedValues:
    """Collects values and lists from the records of a case or a profile."""

    values: list[DeclaredValue] = Factory(list)
    lists: list[DeclaredList] = Factory(list)

    def add_record(
        self, record: Mapping[str, Any], declared: Declarations, place: str, name: str, owner: str = ""
    ) -> None:
        """Add what a mapping states, and all beneath it. What the schedule proposed is left out."""
        for key, value in record.items():
            entry = declared.get(key)
            if entry is None or value is None or isinstance(value, PlannedValue):
                continue
            if entry.kind == "kelompok":
                self.add_record(value, declared.nested[key], f"{place}.{key}", f"{name}.{key}", owner)
            elif entry.kind == "daftar":
                title = _name_within(entry.title, owner)
                self.lists.append(DeclaredList(f"{place}.{key}", f"{name}.{key}", title, entry.columns, value))
                for number, row in enumerate(value, 1):
                    row_place, row_owner = f"{place}.{key}[{number}]", f"baris {number} {title}"
                    self.add_record(row, declared.nested[key], row_place, f"{name}.{key}", row_owner)
            else:
                self.values.append(DeclaredValue(place, key, f"{name}.{key}", entry, value, owner))


def _name_within(title: str, owner: str) -> str:
    return f"{title} pada {owner}" if owner else title
