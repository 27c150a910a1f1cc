"""Suppliers and officials picked from earlier packages, each as a whole record."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any, Final
from zlib import crc32

from attrs import asdict, frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import entry_of
from pbj_rules.app.permissions.access import Access
from pbj_rules.app.permissions.loading import load_case
from pbj_rules.app.permissions.redaction import Redaction
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.changes import fill_package
from pbj_rules.errors import InputError
from pbj_rules.inputs import node_from_python
from pbj_rules.inputs.places import strip_indexes, value_at, values_at_places, with_values
from pbj_rules.inputs.shapes import Text, parse_shape
from pbj_rules.office.issuing.winner_details import list_details, locate_ranked_winner
from pbj_rules.office.parts import OfficeParts
from pbj_rules.store.package_list.parties import PartyIndex, pick_identity
from pbj_rules.store.package_list.search import fold_words
from pbj_rules.values.dates import find_date

__all__ = ["Parties", "Party"]

_PLACE: Final = re.compile(r"(?:penyedia|pejabat\.[a-z0-9_]{1,80})(?:\[[1-9][0-9]{0,3}\])?")
_OF_THE_POST: Final = ("jabatan", "sk")  # these do not follow a person into another role
_AT: Final = " @"  # in a key, before the checksum of an address
_SHOWN: Final = 5
_MERGED: Final = 5  # packages; an imported one often has only the name and number


@frozen
class Party:
    """A supplier or official. ``kunci`` identifies them for `Parties.pick`; ``isi`` is their record."""

    kunci: str
    isi: Mapping[str, Any]

    def to_dict(self) -> dict[str, Any]:
        """Return the party as JSON values."""
        return asdict(self)

    def plan_values(self, package: Package, place: str) -> dict[str, Any]:
        """Return the values that put this party at a place, and clear those of whoever was there."""
        kept = ("jabatan",) if place.endswith("]") else ()  # a member's position belongs to the team
        there = value_at(package.stored.file, place)
        before = pick_identity(self.kunci.split()[0], there) if isinstance(there, Mapping) else {}
        old = {f"{place}.{name}": None for name in before if name not in kept}
        new = values_at_places({name: value for name, value in self.isi.items() if name not in kept}, place)
        office, file = package.office, package.stored.file
        is_other = any(before.get(name) not in (None, self.isi.get(name)) for name in ("nama", "npwp"))
        winner = locate_ranked_winner(office, file.get("penyedia") or ())
        if is_other and place == winner:  # or the new firm is paid into the old account
            old |= {detail.place: None for detail in list_details(office.templates, file) if detail.name}
        return old | {path: value for path, value in new if entry_of(package, path)}


@frozen
class Parties:
    """Suppliers and officials in the packages that the caller sees; get it from `Desk.parties`.

    ``place`` is where the record goes: ``penyedia[2]``, ``pejabat.ppk``. All methods raise InputError.
    """

    _session: Session

    def search(self, place: str, text: str = "") -> tuple[Party, ...]:
        """Return up to five whose name, NPWP or NIP has words beginning with ``text``; without it, the latest."""
        _validate(place, text, "cari")
        with self._session.open_access() as access:
            index = PartyIndex(access.kept.connection, access.scope)
            keys = index.find_keys(strip_indexes(place), text, _SHOWN)
            return tuple(party for key in keys for party in _load_parties(access, place, key))[:_SHOWN]

    def get(self, place: str, key: str) -> Party:
        """Return the party with a ``kunci``."""
        _validate(place, key, "kunci")
        with self._session.open_access() as access:
            found = _load_parties(access, place, key.partition(_AT)[0])
        party = next((one for one in found if one.kunci == key), None)
        if party is None or not place.startswith(key.split()[0]):
            message, remedy = "nama ini tidak ada dalam paket terdahulu", "cari lagi, atau ketik sendiri"
            raise InputError.of(message, path="kunci", remedy=remedy, kode="pilihan-tidak-dikenal")
        return party

    def load_last_file(self, key: str) -> Mapping[str, Any]:
        """Return the file of a party's latest package as the caller sees it; an empty one if there is none."""
        with self._session.open_access() as access:
            for case in PartyIndex(access.kept.connection, access.scope).list_cases(key.partition(_AT)[0], 1):
                stored = load_case(access.kept, case)
                return access.find_redaction(stored).redact_case(stored).file
        return {}

    def pick(self, number: int, who: str, place: str, key: str, seen: int | None = None) -> Package:
        """Copy a party's record into a package. Bids and terms of office at that place stay."""
        return fill_package(
            self._session, number, who, lambda package: self.get(place, key).plan_values(package, place), seen
        )


def _load_parties(access: Access, place: str, key: str) -> list[Party]:
    """Return the parties of an index key, the latest first. Without an NPWP, only addresses tell namesakes apart."""
    if _is_mixed(access, key):
        return []
    redaction = Redaction(() if access.reads_all_secrets else tuple(access.policy.rahasia.values()))

    def amend(file: Mapping[str, Any]) -> Mapping[str, Any]:
        return _add_status_years(_add_known(access.office, redaction, file))

    found = PartyIndex(access.kept.connection, access.scope).load_records(key, _MERGED, complete=True, amend=amend)
    by_address: dict[str, list[tuple[str, Mapping[str, Any]]]] = {}
    for source, values in found:
        address = fold_words(str(values.get("alamat") or "")) if source == "penyedia" and "npwp" not in values else ""
        by_address.setdefault(f"{key}{_AT}{crc32(address.encode()):x}" if address else key, []).append((source, values))
    groups = by_address if len(by_address.keys() - {key}) > 1 else {key: found}
    return [Party(name, record) for name, group in groups.items() if (record := _merge(group, place, redaction))]


def _is_mixed(access: Access, key: str) -> bool:
    """Return whether a supplier is known only from a rename that nobody has confirmed yet."""
    index = PartyIndex(access.kept.connection, access.scope)
    if not key.startswith("penyedia") or len(cases := index.list_cases(key, 2)) != 1:
        return False
    stored = load_case(access.kept, cases[0])
    names = (value_at(stored.file, f"{place}.nama") for place in access.find_mixed_suppliers(stored))
    return any(f"{key} ".startswith(f"penyedia{fold_words(str(name))} ") for name in names)


def _merge(found: Iterable[tuple[str, Mapping[str, Any]]], place: str, redaction: Redaction) -> dict[str, Any]:
    """Take each value from the first record that has it; a bank account is one value."""
    record: dict[str, Any] = {}
    for source, values in found:
        for name, value in values.items():
            is_secret = any(redaction.hides(path) for path, _ in values_at_places(value, f"{source}.{name}"))
            if is_secret and name in ("nama", "nip", "npwp"):  # the key spells these out
                return {}
            if not is_secret and (name not in _OF_THE_POST or source == strip_indexes(place)):
                record.setdefault(name, value)
    return record


def _add_known(office: OfficeParts, redaction: Redaction, file: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return a case file whose winner's record has what the papers say about that supplier."""
    # Ranking the bids anew could name another winner than the issued papers did.
    winner = locate_ranked_winner(office, file.get("penyedia") or ())
    if not winner:
        return file
    said: dict[str, Any] = {}
    for name, place, value in list_details(office.templates, file):
        if name and not any(redaction.hides(path) for path, _ in values_at_places(value, place)):
            said[name] = value
    # A new account replaces the whole of the old one.
    return with_values(file, {f"{winner}.{name}": value for name, value in with_values({}, said).items()})


def _add_status_years(file: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return a case file in which each tax status has its year, by default that of the case."""
    day = find_date(str(file.get("tanggal"))).day
    suppliers = file.get("penyedia")
    if day is None or not isinstance(suppliers, list):
        return file
    years = {}
    for number, supplier in enumerate(suppliers, 1):
        if supplier.get("status_pph") and not supplier.get("status_pph_tahun"):
            years[f"penyedia[{number}].status_pph_tahun"] = day.year
    return with_values(file, years)


def _validate(place: str, text: str, name: str) -> None:
    if not _PLACE.fullmatch(place):
        message, expected = "ini bukan tempat penyedia atau pejabat", "tempat seperti `penyedia[2]` atau `pejabat.ppk`"
        raise InputError.of(message, path="tempat", expected=expected, kode="kunci-tidak-dikenal")
    parse_shape(Text(longest=300, blank=True), node_from_python(text), None, path=name)
