"""Which names belong to one unit. A number series is keyed by the unit's id, so it survives any renaming."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any, Final

from attrs import asdict, define, evolve, frozen
from sqlalchemy import Connection, Table, delete, insert, select

from pbj_rules.store.locks import Lock, is_shared, lock
from pbj_rules.store.tables import NUMBERS, PRINTED, UNIT_NAMES
from pbj_rules.values.names import fold_name

if TYPE_CHECKING:
    from pbj_rules.documents.papers.profile import Profile

__all__ = [
    "OFFICE",
    "Roster",
    "UnitName",
    "ensure_unit",
    "find_unit",
    "insert_numbers",
    "lock_series",
    "sync_profile",
    "update_roster",
]

OFFICE: Final = 0


@frozen
class UnitName:
    """A row of `UNIT_NAMES`."""

    kunci: str
    nama: str
    unit: int
    utama: bool = True
    kop: str = ""
    alamat: str = ""
    urutan: str = ""


# How a unit that was renamed in the profile is recognised, the best evidence first. The others only guess:
# another unit may have moved into the same building, or the same place in the list.
_EVIDENCE: Final[tuple[Callable[[UnitName, UnitName], bool], ...]] = (
    lambda old, new: new.kop in (old.kop, old.kunci),
    lambda old, new: bool(new.alamat) and new.alamat in old.alamat,
    lambda old, new: new.urutan == old.urutan,
)


@define
class Roster:
    """All known names by their key. Changes stay in memory until `save`."""

    names: dict[str, UnitName]

    @classmethod
    def load(cls, connection: Connection) -> Roster:
        rows = connection.execute(select(UNIT_NAMES).order_by(UNIT_NAMES.c.unit, UNIT_NAMES.c.kunci)).mappings()
        return cls({row["kunci"]: UnitName(**row) for row in rows})

    def save(self, connection: Connection) -> None:
        connection.execute(delete(UNIT_NAMES))
        if self.names:
            connection.execute(insert(UNIT_NAMES), [asdict(name) for name in self.names.values()])

    def find(self, name: str) -> int | None:
        """Return the id of the unit with this name."""
        known = self.names.get(fold_name(name))
        return known.unit if known else None

    def add(self, name: str) -> int:
        """Return the id of the unit with this name, a new one if it is unknown."""
        key = fold_name(name)
        if key not in self.names:
            self.names[key] = UnitName(key, name, self._next_id())
        return self.names[key].unit

    def list_names(self, unit: int) -> list[str]:
        """Return the names of a unit, the current one first."""
        own = (name for name in self.names.values() if name.unit == unit)
        return [name.nama for name in sorted(own, key=lambda name: not name.utama)]

    def map_former_names(self) -> dict[str, str]:
        """Return the current name by folded former name, where the name on the letterhead confirms the rename."""
        listed = {name.unit: name for name in self.names.values() if name.urutan}
        letterheads = Counter(name.kop for name in listed.values())  # the sections of a secretariat share one
        return {
            old.kunci: new.nama
            for old in self.names.values()
            if not old.utama and (new := listed.get(old.unit)) and _EVIDENCE[0](old, new) and letterheads[new.kop] == 1
        }

    def list_guesses(self, unit: int, profile: Profile) -> list[str]:
        """Return the former names of a listed unit that neither an alias nor its letterhead confirms."""
        current, *former = self.list_names(unit)
        if not former or current not in profile.perangkat_daerah:
            return []
        key, confirmed = profile.defaults.unit_key, self.map_former_names()
        return [name for name in former if key(name) != key(current) and fold_name(name) not in confirmed]

    def merge(self, unit: int, into: int) -> None:
        """Make all names of a unit aliases of another."""
        if unit != into:
            moved = [name for name in self.names.values() if name.unit == unit]
            self.names |= {name.kunci: UnitName(name.kunci, name.nama, into, utama=False) for name in moved}

    def set_current(self, name: UnitName) -> None:
        """Make this the current name of its unit."""
        former = [one for one in self.names.values() if one.unit == name.unit and one.utama]
        self.names |= {one.kunci: evolve(one, utama=False, urutan="") for one in former}
        self.names[name.kunci] = name

    def apply_profile(self, profile: Profile) -> None:
        """Follow the profile: its aliases merge units, its separate entries split them, and renames are detected."""
        before = dict(self.names)
        office = self._place_office(profile)
        entries = {fold_name(name): unit for name, unit in profile.perangkat_daerah.items()}
        entries.pop(fold_name(profile.kantor.nama), None)
        taken = {OFFICE, office}
        for index, (key, entry) in enumerate(entries.items()):
            known = (self.find(name) for name in (entry.nama, *entry.alias))
            unit = next((one for one in known if one is not None and one not in taken), self._next_id())
            taken.add(unit)
            traits = fold_name(entry.kop.nama), fold_name(" ".join(entry.kop.alamat)), f"{index}/{len(entries)}"
            self.set_current(UnitName(key, entry.nama, unit, True, *traits))
        for entry in profile.perangkat_daerah.values():
            for alias in entry.alias:
                unit, other, key = self.add(entry.nama), self.add(alias), fold_name(alias)
                if other not in taken:
                    self.merge(other, unit)
                elif other != unit:
                    self.names[key] = UnitName(key, alias, unit, utama=False)
        gone = [name for name in self.names.values() if name.utama and name.unit not in taken]
        listed = {name.unit for name in before.values() if name.urutan}
        self._follow_renames(gone, [self.names[key] for key in entries if self.names[key].unit not in listed], before)
        # These were removed, not renamed: a unit that is added later at their address is another one.
        self.names |= {name.kunci: UnitName(name.kunci, name.nama, name.unit) for name in gone if name.urutan}

    def _place_office(self, profile: Profile) -> int:
        name = profile.kantor.nama
        unit = (self.find(name) or self._next_id()) if profile.nomor.deret_sendiri else OFFICE
        self.set_current(UnitName(fold_name(name), name, unit))
        return unit

    def _follow_renames(self, gone: list[UnitName], added: list[UnitName], before: Mapping[str, UnitName]) -> None:
        """A wrong guess only skips numbers, and listing both units undoes it; a missed rename would repeat them."""
        for matches in _EVIDENCE:
            # Two names that both have a series are only joined if one has just left the profile.
            pairs = [
                (old, new)
                for new in added
                for old in gone
                if (old.urutan or new.kunci not in before) and matches(old, new)
            ]
            uses = Counter(name for pair in pairs for name in pair)
            for old, new in pairs:
                if uses[old] == uses[new] == 1:
                    self.merge(new.unit, old.unit)
                    self.set_current(evolve(new, unit=old.unit))
                    gone.remove(old)
                    added.remove(new)

    def _next_id(self) -> int:
        return max((name.unit for name in self.names.values()), default=OFFICE) + 1


def find_unit(connection: Connection, name: str) -> int | None:
    """Return the id of the unit with this name."""
    unit: int | None = connection.scalar(select(UNIT_NAMES.c.unit).where(UNIT_NAMES.c.kunci == fold_name(name)))
    return unit


def lock_series(connection: Connection, name: str, paper: str) -> None:
    """Lock a unit's numbers of one kind, of every year; all units if this one must be added."""
    if is_shared(connection):
        lock(connection, Lock.UNITS, shared=True)
        if (unit := find_unit(connection, name)) is None:
            lock(connection, Lock.UNITS)
        else:
            lock(connection, Lock.SERIES, [f"{unit} {paper}"])


def ensure_unit(connection: Connection, name: str) -> int:
    """Return the id of the unit with this name, storing a new unit if it is unknown. Call `lock_series` first."""
    unit = find_unit(connection, name)
    if unit is None:
        roster = Roster.load(connection)
        unit = roster.add(name)
        roster.save(connection)
    return unit


def sync_profile(connection: Connection, profile: Profile) -> Roster:
    """Store the names of a profile and return all names."""
    roster = Roster.load(connection)
    before = dict(roster.names)
    roster.apply_profile(profile)
    if roster.names != before:
        lock(connection, Lock.UNITS)
        roster = Roster.load(connection)  # another writer may have been first
        roster.apply_profile(profile)
        update_roster(connection, roster)
    return roster


def update_roster(connection: Connection, roster: Roster) -> None:
    """Store changed names, and move the numbers of each name to the series of its unit."""
    moves = [(name.unit, roster.names[key].unit) for key, name in Roster.load(connection).names.items()]
    roster.save(connection)
    if units := {unit for old, new in moves if old != new for unit in (old, new)}:
        for table in (NUMBERS, PRINTED):
            rows = connection.execute(select(table).where(table.c.unit.in_(units)).order_by(table.c.ganda))
            moved = [dict(row) for row in rows.mappings()]
            connection.execute(delete(table).where(table.c.unit.in_(units)))
            insert_numbers(connection, table, moved, roster)


def insert_numbers(connection: Connection, table: Table, rows: list[dict[str, Any]], roster: Roster) -> None:
    """Insert whole series into `NUMBERS` or `PRINTED`, marking the duplicates that they already hold."""
    seen: Counter[tuple[Any, ...]] = Counter()
    for row in rows:
        row["unit"] = roster.find(row["kantor"])
        number = row["unit"], row["naskah"], row["tahun"], row["urut" if table is NUMBERS else "kunci"]
        row["ganda"] = seen[number]
        seen[number] += 1
    if rows:
        connection.execute(insert(table), rows)
