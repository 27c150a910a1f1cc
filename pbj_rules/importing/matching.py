"""Tells new packages and bidders from those that are already stored."""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from attrs import field, frozen

from pbj_rules.errors import Problem
from pbj_rules.importing.incoming import Fault, Record
from pbj_rules.importing.tables.account import RowKey
from pbj_rules.inputs.places import values_at_places, with_values
from pbj_rules.values.npwp import canonical_npwp
from pbj_rules.values.text import fold_text

__all__ = ["Arrival", "Identity", "Row", "identify_bidder", "identify_package", "match_rows", "read_update"]

Row = Mapping[str, Any]


@frozen
class Arrival:
    """``changed``: stored rows by position, updated from the table. ``replaced``: rows of a paper that give way.

    ``sources``: the records of the ``new`` rows, where they were matched.
    ``hidden``: the records of the ``changed`` rows that the caller may not see.
    ``matched``: the stored row of each record that has one, and that the caller may see.
    """

    new: tuple[Row, ...]
    changed: Mapping[int, Row]
    same: int
    faults: tuple[Fault, ...]
    replaced: int = 0
    sources: tuple[Record, ...] = ()
    hidden: Mapping[int, Record] = field(factory=dict)
    matched: Mapping[RowKey, Row] = field(factory=dict)


class Identity(NamedTuple):
    """The first of the ``keys`` that two rows both have decides. The last, a name, counts only within its ``scope``.

    A row without the first part of the scope matches only others without it. ``traits`` tell namesakes apart.
    """

    keys: tuple[str, ...]
    scope: tuple[str, ...] = ()
    traits: tuple[str, ...] = ()

    def is_name(self, level: int) -> bool:
        """Return whether the key at this position is the name."""
        return level == len(self.keys) - 1

    def list_probes(self) -> Iterator[_Probe]:
        """Yield each way to look for this row: by each code, and by its name with none, some or all of its traits."""
        for level in range(len(self.keys)):
            most_traits = len(self.traits) if self.is_name(level) else 0
            for traits in range(most_traits + 1):
                yield _Probe(level, traits)


class _Probe(NamedTuple):
    """A search by the key at position ``level``. A namesake must also share the first so many ``traits``."""

    level: int
    traits: int


class _Attempt(NamedTuple):
    """One search for the stored row of the record at a ``position``."""

    probe: _Probe
    position: int
    record: Record
    identity: Identity

    @property
    def priority(self) -> tuple[int, ...]:
        """Stronger keys go first, then the most alike namesakes, then a repeated tender before the one that failed."""
        return self.probe.level, -self.probe.traits, self.record.cancelled, self.position

    @property
    def is_guess(self) -> bool:
        """Whether it finds namesakes that differ in some trait."""
        return self.identity.is_name(self.probe.level) and self.probe.traits < len(self.identity.traits)


def identify_package(package: Row, year: int) -> Identity:
    """Return what a package is matched by: its tender code, else its RUP code, else its name in its agency and year.

    One RUP entry may be tendered several times, and agencies reuse each other's package names every year.
    Namesakes are told apart by agency, location and pagu.
    """
    keys = _fold(package, "kode_tender", "kode_rup", "nama")
    return Identity(
        keys, (*_fold(package, "perangkat_daerah"), str(year)), _fold(package, "perangkat_daerah", "lokasi", "pagu")
    )


def identify_bidder(bidder: Row) -> Identity:
    """By NPWP, else by name."""
    return Identity((canonical_npwp(bidder.get("npwp", "")), *_fold(bidder, "nama")))


def match_rows(
    records: Sequence[tuple[Record, Identity]],
    stored: Sequence[tuple[Row, Identity]],
    closed: Mapping[int, str] | None = None,
    sees: Callable[[Row], bool] = lambda _: True,
) -> Arrival:
    """Pair records one to one with stored rows, and return which are new, changed, the same or refused.

    ``closed``: the states, by position, of packages that cannot change. A record that would change one is refused.
    ``sees``: whether the caller may see a stored row. Of one that they may not, the result holds no stored value.
    """
    faults: list[Fault] = []
    pairs, new = _pair_rows(_drop_twins(records, faults), [identity for _, identity in stored], faults)
    visible: dict[RowKey, Row] = {}
    updates: dict[int, Row] = {}
    hidden: dict[int, Record] = {}
    same = 0
    for position, record in pairs.items():
        row = stored[position][0]
        updated = with_values(row, read_update(row, record.value))
        if is_visible := sees(row):
            visible[record.key] = row
        if updated == row:
            same += 1
        elif not is_visible:
            hidden[position], updates[position] = record, record.value
        elif closed and position in closed:
            faults.append(_refuse_closed(record, closed[position]))
        else:
            updates[position] = updated
    values = tuple(one.value for one in new)
    return Arrival(values, updates, same, tuple(faults), sources=new, hidden=hidden, matched=visible)


def read_update(stored: Row, row: Row) -> dict[str, Any]:
    """Return a row's values by place, without a method that only repeats the stored one.

    A stored package has the id of its method in `metode`, and may word it more fully in `metode_pemilihan`. A table
    that says just `Tender` must not replace `Tender pascakualifikasi satu file`.
    """
    values = dict(values_at_places(row))
    method_as_id = fold_text(row.get("metode_pemilihan") or "").replace(" ", "-")
    if method_as_id == stored.get("metode"):
        del values["metode_pemilihan"]
    return values


def _drop_twins(records: Sequence[tuple[Record, Identity]], faults: list[Fault]) -> list[tuple[Record, Identity]]:
    """Return the records that repeat no earlier one. Each of the others is added to ``faults``."""
    seen = _Index()
    unique = []
    for position, (record, identity) in enumerate(records):
        twin = _find_twin(seen, record, identity)
        if twin is None:
            seen.add(identity, position)
            unique.append((record, identity))
        else:
            first_record, _ = records[twin]
            faults.append(_duplicate(record, first_record))
    return unique


def _find_twin(seen: _Index, record: Record, identity: Identity) -> int | None:
    """Return the position of an earlier record with the same code, or the same name and traits; else None.

    A record that a person ticked is no twin by its name, but still is by a code.
    """
    for level in range(len(identity.keys)):
        if identity.is_name(level) and record.is_ticked:
            continue
        for twin in seen.find(identity, _Probe(level, len(identity.traits))):
            return twin
    return None


def _pair_rows(
    records: Sequence[tuple[Record, Identity]], stored: Sequence[Identity], faults: list[Fault]
) -> tuple[dict[int, Record], tuple[Record, ...]]:
    """Return the record of each stored position that has one, and the new records.

    A record that fits several stored namesakes equally is added to ``faults``, or is new if it is ticked.
    """
    known = _Index()
    for position, identity in enumerate(stored):
        known.add(identity, position)
    unpaired = {position: record for position, (record, _) in enumerate(records)}
    pairs: dict[int, Record] = {}
    for attempt in _list_attempts(records):
        if attempt.position not in unpaired:
            continue
        candidates = known.find(attempt.identity, attempt.probe, taken=pairs)
        found = next(candidates, None)
        if found is None:
            continue
        is_ambiguous = attempt.is_guess and next(candidates, None) is not None
        if not is_ambiguous:
            pairs[found] = unpaired.pop(attempt.position)
        elif not attempt.record.is_ticked:
            faults.append(_refuse_namesakes(unpaired.pop(attempt.position)))
    return pairs, tuple(unpaired.values())


def _list_attempts(records: Sequence[tuple[Record, Identity]]) -> list[_Attempt]:
    """Return every search for every record, the surest first."""
    attempts = []
    for position, (record, identity) in enumerate(records):
        attempts += [_Attempt(probe, position, record, identity) for probe in identity.list_probes()]
    return sorted(attempts, key=lambda attempt: attempt.priority)


class _Index:
    """Positions by key, grouped by which stronger keys they have, so that a common name needs no scan."""

    def __init__(self) -> None:
        self.groups: dict[tuple[object, ...], dict[tuple[bool, ...], list[tuple[int, Identity]]]] = {}

    def add(self, identity: Identity, position: int) -> None:
        """Enter a row under each of its keys that is not empty."""
        for probe in identity.list_probes():
            if identity.keys[probe.level]:
                has_stronger_keys = tuple(map(bool, identity.keys[: probe.level]))
                group = self.groups.setdefault(_make_key(identity, probe), {})
                group.setdefault(has_stronger_keys, []).append((position, identity))

    def find(self, identity: Identity, probe: _Probe, taken: Container[int] = ()) -> Iterator[int]:
        """Yield the positions of the rows that a search finds, except those that are ``taken``."""
        by_name = identity.is_name(probe.level)
        for has_stronger_keys, rows in self.groups.get(_make_key(identity, probe), {}).items():
            # A stronger key that both rows have decides instead of this one.
            both_have = (has and key for has, key in zip(has_stronger_keys, identity.keys, strict=False))
            if any(both_have):
                continue
            for position, other in rows:
                if position not in taken and (not by_name or _is_in_scope(identity.scope, other.scope)):
                    yield position


def _make_key(identity: Identity, probe: _Probe) -> tuple[object, ...]:
    """Return what two rows must share for a search to find one by the other."""
    traits = identity.traits[: probe.traits] if identity.is_name(probe.level) else ()
    return probe.level, identity.keys[probe.level], *traits


def _is_in_scope(scope: Sequence[str], other: Sequence[str]) -> bool:
    """Return whether two namesakes agree in every part of their scope (agency, year) that both fill in.

    But a ``scope`` without an agency never matches an ``other`` that has one; the reverse may match.
    """
    lacks_agency = bool(scope) and not scope[0] and bool(other[0])
    differs = any(own and theirs and own != theirs for own, theirs in zip(scope, other, strict=False))
    return not lacks_agency and not differs


def _fold(row: Row, *keys: str) -> tuple[str, ...]:
    return tuple(fold_text(row.get(key) or "") for key in keys)


def _refuse_closed(record: Record, state: str) -> Fault:
    message, remedy = f"paketnya sudah {state}, jadi tidak diperbarui", "buka kembali paket itu, lalu ulangi impornya"
    return Fault(record.row, "", Problem(message, remedy=remedy, kode="paket-ditutup"), record.sheet)


def _refuse_namesakes(record: Record) -> Fault:
    message = "ada beberapa paket senama yang tersimpan, dan tidak jelas mana yang diperbarui"
    remedy = "beri kode RUP atau lokasinya, atau centang untuk mengambilnya sebagai paket baru"
    return Fault(record.row, "", Problem(message, remedy=remedy, kode="baris-ganda"), record.sheet)


def _duplicate(record: Record, first: Record) -> Fault:
    """Return the fault of a record that repeats an earlier one."""
    where = f" di lembar “{first.sheet}”" if first.sheet != record.sheet else ""
    remedy = (
        "hapus salah satunya" if record.value == first.value else "gabungkan isinya, atau bedakan kode atau namanya"
    )
    problem = Problem(f"sama dengan baris {first.row}{where}", remedy=remedy, kode="baris-ganda")
    return Fault(record.row, "", problem, record.sheet)
