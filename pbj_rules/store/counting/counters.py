"""What a series is. Numbers are stored by unit, kind and year; those that print alike share one counter."""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Mapping
from typing import TYPE_CHECKING, Any

from attrs import frozen
from sqlalchemy import ColumnElement, Connection, Row, and_, bindparam, false, or_, select

from pbj_rules.documents.papers.numbering import NumberForm, find_form, group_by_form
from pbj_rules.store.tables import NUMBERS, STARTS
from pbj_rules.store.units import OFFICE, Roster

if TYPE_CHECKING:
    from pbj_rules.documents.papers.profile import Profile


@frozen
class SharedCounter:
    """A series: the kinds of paper, by unit, that take their running numbers from one count.

    Attributes:
        year: None if it runs on through the years.
        form: What its numbers have in common; empty if no pattern is known.
    """

    papers: Mapping[int, frozenset[str]]
    year: int | None
    form: str = ""

    @property
    def key(self) -> Hashable:
        """What tells it from every other series."""
        return frozenset(self.papers.items()), self.year

    @property
    def kinds(self) -> frozenset[str]:
        """Its kinds of paper, under any letterhead."""
        return frozenset().union(*self.papers.values())

    def match_numbers(self) -> ColumnElement[bool]:
        """Return the condition for its rows in `NUMBERS`."""
        units_by_kinds: dict[frozenset[str], list[int]] = {}
        for unit, kinds in self.papers.items():
            units_by_kinds.setdefault(kinds, []).append(unit)
        parts = []
        for kinds, units in units_by_kinds.items():
            # One book holds every kind of paper, and SQLAlchemy would inspect each item of a plain list.
            listed = bindparam(None, sorted(kinds), type_=NUMBERS.c.naskah.type, expanding=True)
            parts.append(and_(NUMBERS.c.unit.in_(units), NUMBERS.c.naskah.in_(listed)))
        condition = or_(false(), *parts)
        return condition if self.year is None else and_(condition, NUMBERS.c.tahun == self.year)

    def has(self, unit: int, paper: str, year: int) -> bool:
        """Return whether the numbers of a unit, kind and year belong to it."""
        return paper in self.papers.get(unit, ()) and self.year in (None, year)

    def concerns(self, unit: int | None, paper: str | None) -> bool:
        """Return whether it numbers a kind of paper under a unit's letterhead. None means any."""
        kinds = self.kinds if unit is None else self.papers.get(unit, frozenset())
        return bool(kinds) and paper in (None, *kinds)

    def select_starts(self, starts: Iterable[Row[Any]], roster: Roster) -> list[Row[Any]]:
        """Return the rows of `STARTS` that concern a part of it."""
        selected = []
        for start in starts:
            unit = None if start.unit is None else roster.names[start.unit].unit
            if self.year in (None, start.tahun) and self.concerns(unit, start.naskah):
                selected.append(start)
        return selected

    def find_start(self, starts: Iterable[Row[Any]], roster: Roster) -> int:
        """Return the highest number from which a part of it was told to continue, else 1."""
        own = self.select_starts(starts, roster)
        highest = 1
        for year in {start.tahun for start in own}:
            for unit, kinds in self.papers.items():
                for paper in kinds:
                    highest = max(highest, choose_start(own, roster, unit, paper, year))
        return highest


def find_counter(roster: Roster, profile: Profile | None, office: str, paper: str, year: int) -> SharedCounter:
    """Return the counter of a paper under a letterhead. Without a profile, each unit, kind and year has its own."""
    own_unit = roster.add(office)
    papers = {own_unit: frozenset({paper})}
    form = None if profile is None else find_form(profile, paper, office)
    if profile is None or form is None:
        return SharedCounter(papers, year)
    for unit, name in _list_letterheads(roster, profile, office):
        alike = group_by_form(profile, name).get(form)
        if alike:
            papers[unit] = papers.get(unit, frozenset()) | alike
    return SharedCounter(papers, year if form.has_year else None, form.key)


def list_counters(roster: Roster, profile: Profile, year: int) -> list[SharedCounter]:
    """Return every counter of a year that the office and its known units can use."""
    by_form: dict[NumberForm, dict[int, frozenset[str]]] = {}
    for unit, name in _list_letterheads(roster, profile, profile.kantor.nama):
        for form, kinds in group_by_form(profile, name).items():
            by_form.setdefault(form, {})[unit] = kinds
    return [SharedCounter(papers, year if form.has_year else None, form.key) for form, papers in by_form.items()]


def _list_letterheads(roster: Roster, profile: Profile, office: str) -> list[tuple[int, str]]:
    """Return each unit with its name, but not another office that shares the store."""
    own = roster.add(profile.kantor.nama)
    letterheads = [(roster.add(office), office), (own, profile.kantor.nama)]
    for name in roster.names.values():
        is_other_office = profile.nomor.deret_sendiri and name.unit == OFFICE
        if name.unit != own and name.utama and not is_other_office:
            letterheads.append((name.unit, name.nama))
    return letterheads


def read_starts(connection: Connection) -> list[Row[Any]]:
    """Return every starting point that was set, oldest first."""
    return list(connection.execute(select(STARTS).order_by(STARTS.c.id)))


def choose_start(starts: Iterable[Row[Any]], roster: Roster, unit: int | None, paper: str | None, year: int) -> int:
    """Return where the numbers of a unit, kind and year continue: by the most specific setting, then the latest."""
    own = []
    for start in starts:
        is_of_unit = start.unit is None or roster.names[start.unit].unit == unit
        if is_of_unit and start.tahun == year and start.naskah in (None, paper):
            own.append(start)
    chosen = max(own, key=lambda start: (start.naskah is not None, start.unit is not None, start.id), default=None)
    return 1 if chosen is None else int(chosen.berikut)
