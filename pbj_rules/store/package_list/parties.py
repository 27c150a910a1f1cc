"""An index of the suppliers and officials that packages name. It holds who they are, never their bids."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from functools import partial
from typing import Any, Final

from attrs import frozen
from sqlalchemy import Connection, Select, delete, insert, select

from pbj_rules.store.access import Membership
from pbj_rules.store.locks import defer
from pbj_rules.store.package_list.filters import Filter, match_columns
from pbj_rules.store.package_list.listing_tables import LISTING, PARTIES, PARTY_WORDS
from pbj_rules.store.package_list.search import fold_words, match_prefix
from pbj_rules.store.tables import FILES
from pbj_rules.values.npwp import parse_npwp

__all__ = ["PartyIndex", "pick_identity"]

Amend = Callable[[Mapping[str, Any]], Mapping[str, Any]]
_OF_THE_PACKAGE: Final = ("penawaran", "kualifikasi", "pembuktian", "keluar")
_OF_AN_OFFICIAL: Final = ("nama", "nip", "pangkat", "sertifikat", "jabatan", "sk", "alamat", "instansi")
_LONGEST_NAME: Final = 200  # PostgreSQL limits the size of an index entry
_RECENT: Final = 40  # rows


@frozen
class PartyIndex:
    """The index within one transaction. A party's key is its kind, its folded name and its NPWP or NIP."""

    connection: Connection
    scope: Membership | None = None

    def add(self, files: Mapping[int, Mapping[str, Any]]) -> None:
        """Index new cases, by id."""
        rows = [
            {"kasus": case, "tempat": place, "kunci": key, "isi": record, "menawar": key in bidders}
            for case, file in files.items()
            for bidders in [_find_bidders(file)]
            for (place, key), record in dict(_extract_parties(file)).items()
        ]
        if rows:
            self.connection.execute(insert(PARTIES), rows)
        for key in dict.fromkeys(str(row["kunci"]) for row in rows):
            defer(self.connection, (PARTY_WORDS, key), partial(self._add_words, key))

    def _add_words(self, key: str) -> None:
        kind, *words = key.split()
        entries = [{"kata": f"{kind} {word}", "kunci": key} for word in dict.fromkeys(words)]
        if self.connection.execute(select(PARTY_WORDS).filter_by(**entries[0])).first() is None:
            self.connection.execute(insert(PARTY_WORDS), entries)

    def change(self, case: int, file: Mapping[str, Any]) -> None:
        """Index a changed case. Words that no package uses any more stay, and match nothing."""
        rows = self.connection.execute(select(PARTIES).where(PARTIES.c.kasus == case)).all()
        is_same = {(row.tempat, row.kunci): row.isi for row in rows} == dict(_extract_parties(file))
        if not is_same or {row.kunci for row in rows if row.menawar} != _find_bidders(file):
            self.connection.execute(delete(PARTIES).where(PARTIES.c.kasus == case))
            self.add({case: file})

    def renew_keys(self) -> None:
        """Index the cases again in which a supplier's key is not spelt as it would be today."""
        outdated = set()
        for row in self.connection.execute(select(PARTIES).where(PARTIES.c.tempat == "penyedia")).all():
            if "npwp" in row.isi and not row.kunci.endswith(f" {_spell_number(row.isi)}"):
                outdated.add(row.kasus)
        for case in sorted(outdated):
            self.change(case, self.connection.scalars(select(FILES.c.isi).where(FILES.c.kasus == case)).one())

    def find_keys(self, place: str, text: str, limit: int) -> list[str]:
        """Return the parties with words that begin as those of ``text``; without it, the latest at ``place``."""
        words = fold_words(re.sub(r"(?<=\d)[ .-](?=\d)", "", text)).split()
        if not words:
            latest = self._select_visible().where(PARTIES.c.tempat == place).order_by(PARTIES.c.kasus.desc())
            keys = [row.kunci for row in self.connection.execute(latest.limit(_RECENT))]
        else:
            keys = self._match_words(place, words)
            if not keys and re.fullmatch("0[0-9]+", words[-1]):  # an NPWP of 16 digits, which a key spells with 15
                keys = self._match_words(place, [*words[:-1], words[-1][1:]])
        return list(dict.fromkeys(keys))[:limit]

    def _match_words(self, place: str, words: list[str]) -> list[str]:
        query = select(PARTY_WORDS.c.kunci).where(
            match_prefix(PARTY_WORDS.c.kata, f"{place.partition('.')[0]} {max(reversed(words), key=len)}"),
            *(PARTY_WORDS.c.kunci.contains(f" {word}") for word in words),
            self._select_visible().where(PARTIES.c.kunci == PARTY_WORDS.c.kunci).exists(),
        )
        return list(self.connection.scalars(query.order_by(*PARTY_WORDS.primary_key).limit(_RECENT)))

    def list_cases(self, key: str, limit: int) -> list[int]:
        """Return the latest packages that name a party."""
        query = self._select_visible().where(PARTIES.c.kunci == key).order_by(PARTIES.c.kasus.desc())
        return [row.kasus for row in self.connection.execute(query.limit(limit))]

    def load_records(
        self, key: str, limit: int, *, complete: bool = False, amend: Amend | None = None
    ) -> list[tuple[str, Mapping[str, Any]]]:
        """Return the place and record of a party in its latest packages, the newest first.

        ``complete`` reads the case files: rows that an earlier release indexed hold only name and address.
        ``amend`` changes each file before it is read.
        """
        query = self._select_visible().where(PARTIES.c.kunci == key).order_by(PARTIES.c.kasus.desc())
        rows = self.connection.execute(query.limit(limit)).all()
        return [
            (row.tempat, self._read_file(row.kasus, amend).get((row.tempat, key), {}) if complete else row.isi)
            for row in rows
        ]

    def _read_file(self, case: int, amend: Amend | None) -> dict[tuple[str, str], dict[str, Any]]:
        file = self.connection.scalars(select(FILES.c.isi).where(FILES.c.kasus == case)).one()
        return dict(_extract_parties(amend(file) if amend else file))

    def _select_visible(self) -> Select[*tuple[Any, ...]]:
        if self.scope is None:
            return select(PARTIES)
        visible = match_columns(Filter(scope=self.scope)).values()
        return select(PARTIES).where(select(LISTING).where(LISTING.c.kasus == PARTIES.c.kasus, *visible).exists())


def pick_identity(kind: str, record: Mapping[str, Any]) -> dict[str, Any]:
    """Return what follows a supplier or an official into another package."""
    return {
        name: value
        for name, value in record.items()
        if (name not in _OF_THE_PACKAGE if kind == "penyedia" else name in _OF_AN_OFFICIAL)
        and value not in (None, "", {})
    }


def _find_bidders(file: Mapping[str, Any]) -> set[str]:
    """Return the keys of the suppliers that compete or have a bid: all but a sole one without."""
    suppliers = file.get("penyedia") or []
    if len(suppliers) == 1 and isinstance(suppliers, list) and not suppliers[0].get("penawaran"):
        return set()
    return {key for (_, key), _ in _extract_parties({"penyedia": suppliers})}


def _extract_parties(file: Mapping[str, Any]) -> Iterator[tuple[tuple[str, str], dict[str, Any]]]:
    officials = {f"pejabat.{role}": given for role, given in (file.get("pejabat") or {}).items()}
    for place, given in {"penyedia": file.get("penyedia"), **officials}.items():
        kind = place.partition(".")[0]
        for one in given if isinstance(given, list) else [given]:
            if isinstance(one, Mapping) and (name := fold_words(str(one.get("nama") or ""))[:_LONGEST_NAME]):
                yield (place, f"{kind}{name} {_spell_number(one)}".strip()), pick_identity(kind, one)


def _spell_number(record: Mapping[str, Any]) -> str:
    """Return the digits of a NIP or NPWP. An NPWP that has a form of 15 digits is spelt in that form."""
    npwp = parse_npwp(str(record.get("npwp") or ""))
    if npwp is not None:
        return npwp.removeprefix("0")
    return re.sub(r"\D", "", str(record.get("npwp") or record.get("nip") or ""))
