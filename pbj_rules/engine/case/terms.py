"""Terms of office: how a case or profile writes them, and who holds a post on a date."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date, timedelta
from itertools import product
from typing import Any, Final

from pbj_rules.inputs import Node
from pbj_rules.inputs.shapes import INVALID, Day, Field, Place, Record, TupleOf
from pbj_rules.runtime.records import frozen

__all__ = ["PLACE", "TEAM", "Post", "Term", "has_terms", "list_people", "list_rosters", "member_shape", "post_shape"]

TEAM: Final = "pokja"
PLACE: Final = "_tempat"  # the key under which a person of a roster has their path in the case
_MAX_HOLDERS: Final = 100
_DATES: Final = {
    "mulai": Field(Day(), False, "hari pertama menjabat"),
    "selesai": Field(Day(), False, "hari terakhir menjabat, termasuk"),
}


@frozen
class _Holder(Record):
    """A person with an optional term. ``padded``: the keys that read as None where they are absent."""

    padded: tuple[str, ...] = ()

    def absent(self) -> dict[str, Any]:
        return dict.fromkeys(self.padded)

    def read(self, node: Node, place: Place) -> Any:
        person = super().read(node, place)
        if person is not INVALID and person.get("selesai", date.max) < person.get("mulai", date.min):
            message, expected = "masa jabatan berakhir sebelum mulai", "hari yang sama atau sesudah `mulai`"
            return place.within(node).at("selesai").note(message, expected, kode="masa-jabatan-salah")
        return person


@frozen
class _Holders(_Holder):
    """One person, or a list of those who hold a post in turn."""

    def read(self, node: Node, place: Place) -> Any:
        if not isinstance(node.value, list) or (place.host and not node.value):
            return super().read(node, place)
        if len(node.value) > _MAX_HOLDERS:
            expected = f"paling banyak {_MAX_HOLDERS} orang"
            return place.note("daftar terlalu panjang", expected, kode="daftar-terlalu-panjang")
        return TupleOf(_Holder(self.fields, padded=self.padded), 1).read(node, place)

    def schema(self) -> dict[str, Any]:
        one = super().schema()
        return {**one, "type": ["object", "array"], "items": one, "minItems": 1, "maxItems": _MAX_HOLDERS}


def post_shape(person: Record) -> Record:
    """Return the shape of a post that one person holds at a time."""
    return _Holders({**person.fields, **_DATES}, padded=tuple(person.absent()))


def member_shape(member: Record) -> Record:
    """Return the shape of one member of a team."""
    return _Holder({**member.fields, **_DATES}, padded=tuple(member.absent()))


def list_people(given: Any) -> list[Mapping[str, Any]]:
    """Return what is written under a role as a list."""
    return list(given) if isinstance(given, list | tuple) else [given] if given else []


def has_terms(role: str, given: Any) -> bool:
    """Return whether the holder of a role depends on the date."""
    if role != TEAM and isinstance(given, list | tuple):
        return True
    return any("mulai" in one or "selesai" in one for one in list_people(given))


@frozen
class Term:
    """A person in office from ``first`` to ``last``, both included. ``place``: their path in a case."""

    person: Mapping[str, Any]
    place: str
    first: date
    last: date


@frozen
class Post:
    """A role with everyone who has held it."""

    role: str
    terms: tuple[Term, ...]

    @classmethod
    def parse(cls, role: str, given: Any) -> Post:
        """Read what is written under a role. Outside a team, a term without an end lasts until the next begins."""
        people, terms = list_people(given), []
        starts = [one.get("mulai", date.min) for one in people]
        for number, (person, first) in enumerate(zip(people, starts, strict=True), 1):
            ends = (start - timedelta(1) for start in starts if role != TEAM and start > first)
            last = person.get("selesai") or min(ends, default=date.max)
            terms.append(Term(person, f"pejabat.{role}[{number}]", first, last))
        return cls(role, tuple(terms))

    def list_serving(self, day: date) -> tuple[Term, ...]:
        """Return the terms that include a date, even if they overlap."""
        return tuple(one for one in self.terms if one.first <= day <= one.last)

    def list_overlapping(self, day: date) -> tuple[Term, ...]:
        """Return the terms that exclude each other on a date: two holders, or one member listed twice."""
        serving = self.list_serving(day)
        if self.role != TEAM:
            return serving if len(serving) > 1 else ()
        keys = [(one.person.get("nama") or one.place, one.person.get("nip")) for one in serving]
        return tuple(one for one, key in zip(serving, keys, strict=True) if keys.count(key) > 1)

    def find_holders(self, day: date | None) -> tuple[Term, ...]:
        """Return who holds the post on a date; nobody in a gap, in an overlap or without a date."""
        return () if day is None or self.list_overlapping(day) else self.list_serving(day)

    def list_changes(self, since: date) -> list[date]:
        """Return the dates after ``since`` on which somebody has come or gone."""
        ends = (one.last + timedelta(1) for one in self.terms if one.last < date.max)
        return sorted({day for day in (*(one.first for one in self.terms), *ends) if day > since})

    def choose_day(self, written: object, start: date) -> date | None:
        """Return a paper's date. For an undated one the case's ``start`` serves, unless the holder changes later."""
        if isinstance(written, date):
            return written
        return None if self.list_changes(start) else start


def list_rosters(officials: Mapping[str, Any], days: Iterable[date]) -> list[dict[str, Any]]:
    """Return the officials as they stood on these dates, each combination once.

    Every team meets every set of officials: moving from one side of a package to the other is a conflict, too.
    """
    posts = [Post.parse(role, given) for role, given in officials.items() if has_terms(role, given)]
    teams: list[Any] = []
    others: list[dict[str, Any]] = []
    for day in sorted(set(days)):
        roster = dict(officials)
        for post in posts:
            people = tuple({**one.person, PLACE: one.place} for one in post.find_holders(day))
            roster[post.role] = (people if post.role == TEAM else people[0]) if people else None
        if (team := roster.pop(TEAM, None)) not in teams:
            teams.append(team)
        if roster not in others:
            others.append(roster)
    return [{**roster, TEAM: team} for roster, team in product(others, teams)]
