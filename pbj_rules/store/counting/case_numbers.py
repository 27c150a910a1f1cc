"""Chooses the running numbers of the case that is being issued, so that none prints as another does."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from attrs import define, field
from sqlalchemy import Connection

from pbj_rules.documents.papers.numbering import spell_number
from pbj_rules.inputs.paper_entries import list_entries
from pbj_rules.store.counting.counters import SharedCounter, find_counter
from pbj_rules.store.locks import Lock, lock
from pbj_rules.store.series import find_next, select_printed
from pbj_rules.store.units import Roster
from pbj_rules.values.names import fold_number

if TYPE_CHECKING:
    from pbj_rules.documents.papers.letters import Letter
    from pbj_rules.documents.papers.profile import Profile
    from pbj_rules.engine.case.model import Case


@define
class CaseNumbers:
    """Without a ``profile`` nothing is known of how numbers print, and each unit, kind and year counts alone."""

    profile: Profile | None = None
    case: Case | None = None
    _chosen: set[str] = field(factory=set, init=False)  # their papers are stored only when all are rendered

    def begin(self, profile: Profile, case: Case | None) -> None:
        """Turn to another case."""
        self.profile = profile
        self.case = case
        self._chosen = set()

    def lock_counter(self, connection: Connection, roster: Roster, letter: Letter, year: int) -> SharedCounter:
        """Return the counter of a paper, once nobody else writes to it."""
        counter = find_counter(roster, self.profile, letter.office, letter.paper, year)
        if counter.form:
            lock(connection, Lock.SERIES, [counter.form])
        return counter

    def find_free(self, connection: Connection, roster: Roster, counter: SharedCounter, letter: Letter) -> int:
        """Return the next running number whose whole number no paper has. Nothing is reserved."""
        number = find_next(connection, counter, roster, letter)
        while self.is_taken(connection, counter, letter, number):
            number = find_next(connection, counter, roster, letter, number + 1)
        return number

    def is_taken(self, connection: Connection, counter: SharedCounter, letter: Letter, number: int) -> bool:
        """Return whether another paper prints what this running number would, as after a change of pattern."""
        if self.profile is None or not counter.form:
            return False
        whole = self._spell(self.profile, letter, number)
        if fold_number(whole) in {*self._chosen, *self._list_typed(counter, letter)}:
            return True
        return bool(select_printed(connection, [whole]))

    def remember(self, letter: Letter, number: int) -> None:
        """Note a running number that the register has handed out."""
        if self.profile is not None:
            self._chosen.add(fold_number(self._spell(self.profile, letter, number)))

    def _spell(self, profile: Profile, letter: Letter, number: int) -> str:
        group = "" if self.case is None else str(self.case.paket.get("kelompok_kerja") or "")
        return spell_number(profile, letter.paper, letter.day, str(number), letter.office, group)

    def _list_typed(self, counter: SharedCounter, letter: Letter) -> Iterator[str]:
        """Yield what the case states for the counter's other kinds. The register learns it only when they are read."""
        if self.case is None:
            return
        for paper in counter.kinds - {letter.paper}:
            for entries in list_entries(self.case.isian.get(paper)):
                if isinstance(entries.get("nomor"), str):
                    yield fold_number(entries["nomor"])
