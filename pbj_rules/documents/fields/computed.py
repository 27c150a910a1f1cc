"""Single values of papers, computed on first use from the values they depend on. Nothing is printed."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from functools import partial
from typing import Any

from attrs import define, field

from pbj_rules.documents.fields.blanks import Blank, Blanks, MissingList, PartlyBlank
from pbj_rules.documents.fields.declared import Entry
from pbj_rules.documents.fields.derived import Derived
from pbj_rules.documents.fields.filling import Filler
from pbj_rules.documents.fields.names import package_name
from pbj_rules.documents.fields.revisions import Reviser
from pbj_rules.documents.fields.shared_formulas import select_used
from pbj_rules.documents.fields.typed_papers import Before, TypedPapers
from pbj_rules.documents.fields.ways import Scope
from pbj_rules.runtime.tracking import Memo, TrackedDict

__all__ = ["ComputedPapers", "PrintedName", "Said", "known_part"]

# Gives what the template of a paper gets under a name (paper, number, name); a blank for an unknown name.
PrintedName = Callable[[str, int, str], Any]


class Said(TrackedDict):
    """The values that a paper knows. ``given`` reads a typed entry, ``around`` a name that is not its own."""

    def __init__(
        self,
        entries: Iterable[Entry],
        derived: Iterable[Derived],
        given: Callable[[str], Any],
        around: Callable[[str], Any],
    ) -> None:
        super().__init__()
        self._entries = {entry.name: entry for entry in entries}
        self._derived = {one.name: one for one in derived}
        self._order = {name: at for at, name in enumerate(self._derived)}
        self._filler = Filler(Blanks())
        self._given = given
        self._around = around

    def __missing__(self, name: str) -> Any:
        entry, follows = self._entries.get(name), self._derived.get(name)
        if entry is not None:
            value = self._filler.value(entry, self._given(name), name)
            if follows is not None and value is None:
                value = self._filler.blanks.blank(name, entry.title)
        else:
            value = None if follows is not None else self._around(name)
        self[name] = value  # what it follows from may look at what was typed
        if follows is not None:
            self[name] = value = follows.unless(value, self._select_inputs(follows))
        return value

    def _select_inputs(self, follows: Derived) -> Mapping[str, Any]:
        """As in printing, an entry whose formula comes later in the file is read as typed."""
        typed = {
            name: self._filler.value(self._entries[name], self._given(name), name)
            for name in follows.looks_at
            if name in self._entries and self._order.get(name, 0) > self._order[follows.name]
        }
        return Scope(typed, self) if typed else self

    def computed(self, name: str) -> Any:
        """What follows from the other values, whatever somebody typed here."""
        return self._derived[name].how.value(self._select_inputs(self._derived[name]))


@define
class ComputedPapers(TypedPapers):
    """What each paper of a case says, whether or not rules make it. ``printed``: gives bidders and officials."""

    printed: PrintedName | None = None
    _papers: Memo = field(factory=Memo, init=False)
    _revisers: dict[str, Reviser] = field(factory=dict, init=False)

    def said(self, paper: str, number: int) -> Said:
        """The names of the ``number``-th paper of its kind, counted from 1."""
        return self._papers.get((paper, number), self._build_paper, paper, number)

    def shared(self, name: str) -> Said:
        """What several papers say together."""
        return self._papers.get(name, self._build_shared, name)

    def _build_paper(self, paper: str, number: int) -> Said:
        declared = self.fields.papers.get(paper)
        return Said(
            self.fields.entries_of(paper),
            declared.derived if declared is not None else (),
            lambda entry: (self.given(paper, number, entry)[0] or {}).get(entry),
            partial(self._around, paper, number),
        )

    def _build_shared(self, name: str) -> Said:
        entries, derived = self.fields.entries_of(name), self.fields.shared[name].derived
        around = partial(self._around, self.holder(name), 1)
        return Said(entries, derived, lambda entry: self.given_to_several(name, entry).get(entry), around)

    def _around(self, paper: str, number: int, name: str) -> Any:
        """What a paper knows beside its own entries."""
        if name == "naskah_ke":
            return number
        if name == "sebelumnya":
            return Before(self, paper, number, self.said)
        return self._revise(name, paper, number) if name in self.fields.shared else self._of_case(paper, number, name)

    def _revise(self, name: str, paper: str, number: int) -> Mapping[str, Any]:
        """Return shared entries as amended on the date of a paper."""
        signed, revision = self.shared(name), self.fields.shared[name].revision
        if revision is None:
            return signed
        if name not in self._revisers:
            derived = select_used(self.fields, name)
            self._revisers[name] = Reviser(self, name, revision, signed, self.said, Blanks(), derived)
        return self._revisers[name].revise(paper, number) or signed

    def _of_case(self, paper: str, number: int, name: str) -> Any:
        """A field of the package, the day of the case, or what printing knows."""
        if name == "hari_akun":
            return self.case.tanggal
        key = next((entry.name for entry in self.fields.package if package_name(entry.name) == name), "")
        if not key and self.printed is not None:
            return self.printed(paper, number, name)  # None says that there is none, as it does in print
        value = self.case.paket.get(key)
        return Blanks().blank(name, name) if value is None else value


def known_part(value: Any) -> Any:
    """A value without what nobody knows of it, which is None."""
    if isinstance(value, (Blank, PartlyBlank, MissingList)):
        return None
    if isinstance(value, dict):
        return {key: known_part(part) for key, part in value.items()}
    return tuple(known_part(part) for part in value) if isinstance(value, list) else value
