"""What a case types of its papers, which of them come before others, and what follows from that.

Printing and checks both read `TypedPapers`. `ComputedPapers` are for whoever asks for single values and prints none:
a value is found when it is first asked for, with those that it follows from and no others.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from datetime import date
from functools import partial
from typing import Any

from attrs import define, field

from pbj_rules.case.model import Case
from pbj_rules.fields.blanks import Blank, Blanks, MissingList, PartlyBlank
from pbj_rules.fields.declared import Entry, Fields
from pbj_rules.fields.derived import Derived
from pbj_rules.fields.filling import Filler
from pbj_rules.fields.names import package_name
from pbj_rules.fields.revisions import Reviser

__all__ = ["Before", "ComputedPapers", "PrintedName", "Said", "TypedPapers", "known_part"]

# Gives what the template of a paper gets under a name (paper, number, name); None where it gets nothing.
PrintedName = Callable[[str, int, str], Any]


class Said(dict[str, Any]):
    """The names that a paper knows, with their values. ``around``: gives those that are not its own."""

    def __init__(
        self,
        entries: Iterable[Entry],
        derived: Iterable[Derived],
        given: Mapping[str, Any],
        around: Callable[[str], Any],
    ) -> None:
        super().__init__()
        self._entries = {entry.name: entry for entry in entries}
        self._derived = {one.name: one for one in derived}
        self._filler = Filler(Blanks())
        self._given = given
        self._around = around

    def __missing__(self, name: str) -> Any:
        entry, follows = self._entries.get(name), self._derived.get(name)
        if entry is not None:
            value = self._filler.value(entry, self._given.get(name), name)
            if follows is not None and value is None:
                value = self._filler.blanks.blank(name, entry.title)
        else:
            value = None if follows is not None else self._around(name)
        self[name] = value  # what it follows from may look at what was typed
        if follows is not None:
            self[name] = value = follows.unless(value, self)
        return value

    def computed(self, name: str) -> Any:
        """What follows from the other values, whatever somebody typed here."""
        return self._derived[name].how.value(self)


@define
class TypedPapers:
    """What a case types of its papers. ``made``: how many of each kind it makes, as far as that is known."""

    case: Case
    fields: Fields
    made: Mapping[str, int] = field(factory=dict)
    _holders: dict[str, str] = field(factory=dict, init=False)

    def holder(self, paper: str) -> str:
        """The paper that this case makes for another, which is mostly that one."""
        if paper not in self._holders:
            self._holders[paper] = self.fields.standing_for(paper, self.case.isian)
        return self._holders[paper]

    def count(self, paper: str) -> int:
        """How many of a kind are typed: one mapping is a list of one."""
        written = self.case.isian.get(paper)
        return len(written) if isinstance(written, list | tuple) else int(written is not None)

    def given(self, paper: str, number: int) -> tuple[Mapping[str, Any] | None, str]:
        """What is typed of the ``number``-th paper of its kind, and where.

        Number and day of a paper that stands for shared entries may be typed there.
        """
        written, path = self.case.isian.get(paper), f"isian.{paper}"
        if isinstance(written, list | tuple):
            return (written[number - 1] if number <= len(written) else None), f"{path}[{number}]"
        if number > 1:
            return None, f"{path}[{number}]"
        shared = next((one for one in self.fields.shared if one != paper and self.holder(one) == paper), None)
        if shared is not None and written is not None:
            own = {key: value for key, value in written.items() if value is not None}
            written = {**self._common(self.case.isian.get(shared)), **own}
        return written, path

    def given_to_several(self, name: str) -> Mapping[str, Any]:
        """What is typed of shared entries; a paper that stands for them tells their number and day."""
        given, holder = self.case.isian.get(name) or {}, self.holder(name)
        return given if holder == name else {**given, **self._common(self.given(holder, 1)[0])}

    def _common(self, given: Mapping[str, Any] | None) -> dict[str, Any]:
        return {entry.name: (given or {}).get(entry.name) for entry in self.fields.common}

    def before(self, paper: str, number: int, other: str) -> Iterator[tuple[str, int]]:
        """The papers of a kind that were written before another: by their order, or by their days."""
        other = self.holder(other)
        order = self.list_in_order(other)
        if other == paper:
            yield from ((other, at) for at in (order[: order.index(number)] if number in order else range(1, number)))
            return
        day = self.get_date(paper, number)
        for at in order:
            own = self.get_date(other, at)
            if day is None or own is None or own <= day:
                yield other, at

    def list_in_order(self, paper: str) -> list[int]:
        """Return the numbers of the papers of a kind: as typed, but by date where they amend shared entries."""
        numbers = list(range(1, max(self.count(paper), self.made.get(paper, 0)) + 1))
        if not self.fields.is_amending(paper):
            return numbers
        days = [date.min]
        for number in numbers:  # an undated one stays behind those typed before it
            days.append(self.get_date(paper, number) or max(days))
        return sorted(numbers, key=days.__getitem__)

    def get_date(self, paper: str, number: int) -> date | None:
        """Return the date typed for a paper."""
        return (self.given(paper, number)[0] or {}).get("tanggal")


class Before(dict[str, Any]):
    """What the papers before one said, by the names of their kinds; found when it is asked for."""

    def __init__(self, papers: TypedPapers, paper: str, number: int, said: Callable[[str, int], Any]) -> None:
        super().__init__()
        self._find = partial(papers.before, paper, number)
        self._names = papers.fields.citable
        self._said = said

    def __missing__(self, name: str) -> Any:
        found = self[name] = [self._said(*one) for one in self._find(self._names[name])]
        return found


@define
class ComputedPapers(TypedPapers):
    """What each paper of a case says, whether or not rules make it. ``printed``: gives bidders and officials."""

    printed: PrintedName | None = None
    _papers: dict[tuple[str, int], Said] = field(factory=dict, init=False)
    _shared: dict[str, Said] = field(factory=dict, init=False)
    _revisers: dict[str, Reviser] = field(factory=dict, init=False)

    def said(self, paper: str, number: int) -> Said:
        """The names of the ``number``-th paper of its kind, counted from 1."""
        key = (paper, number)
        if key not in self._papers:
            declared = self.fields.papers.get(paper)
            self._papers[key] = Said(
                self.fields.entries_of(paper),
                declared.derived if declared is not None else (),
                self.given(paper, number)[0] or {},
                partial(self._around, paper, number),
            )
        return self._papers[key]

    def shared(self, name: str) -> Said:
        """What several papers say together."""
        if name not in self._shared:
            entries, derived = self.fields.entries_of(name), self.fields.shared[name].derived
            around = partial(self._around, self.holder(name), 1)
            self._shared[name] = Said(entries, derived, self.given_to_several(name), around)
        return self._shared[name]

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
            self._revisers[name] = Reviser(self, name, revision, signed, self.said, Blanks())
        return self._revisers[name].revise(paper, number) or signed

    def _of_case(self, paper: str, number: int, name: str) -> Any:
        """A field of the package, the day of the case, or what printing knows."""
        if name == "hari_akun":
            return self.case.tanggal
        key = next((entry.name for entry in self.fields.package if package_name(entry.name) == name), "")
        value = self.case.paket.get(key) if key or self.printed is None else self.printed(paper, number, name)
        return Blanks().blank(name, name) if value is None else value


def known_part(value: Any) -> Any:
    """A value without what nobody knows of it, which is None."""
    if isinstance(value, Blank | PartlyBlank | MissingList):
        return None
    if isinstance(value, dict):
        return {key: known_part(part) for key, part in value.items()}
    return tuple(known_part(part) for part in value) if isinstance(value, list) else value
