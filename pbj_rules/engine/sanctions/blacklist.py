"""A blacklist that many cases share: read once, and each case gets the entries about its own bidders."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from functools import cached_property
from typing import Any, Final

from attrs import field, frozen

from pbj_rules.engine.case.blacklist_entries import ENTRY, Entry
from pbj_rules.engine.sanctions.identity import compare_identities, identify
from pbj_rules.engine.sanctions.index import Index
from pbj_rules.engine.sanctions.revocations import is_same_sanction
from pbj_rules.engine.sanctions.vocabulary import parse_status
from pbj_rules.errors import InputError, Problem, collect_problems, refuse_argument
from pbj_rules.inputs import node_from_python
from pbj_rules.inputs.database_rows import read_rows
from pbj_rules.inputs.nodes import MAX_PROBLEMS
from pbj_rules.inputs.shapes import Host, parse_shape

__all__ = ["Blacklist", "read_blacklist"]

_DECIDING_KEYS: Final = ("mulai", "selesai", "keterangan", "dicoret", "tanggal_campur")


@frozen
class Blacklist:
    """The entries of a list.

    Attributes:
        day: When the list was taken from its source, if known.
        unread: How many of its rows gave no entry.
        imported: The office's imported list, if a host gave this one. It adds to these entries.
    """

    entries: tuple[Entry, ...] = field(hash=False)
    day: date | None = None
    unread: int = 0
    imported: Blacklist | None = field(default=None, kw_only=True, repr=False)

    @classmethod
    def of(cls, entries: Iterable[Entry], day: date | None = None, unread: int = 0) -> Blacklist:
        """``entries``: as a case has them."""
        return cls(tuple(entries), day, unread)

    def about(self, bidders: Sequence[Mapping[str, Any]]) -> tuple[Entry, ...]:
        """The entries that are, or may be, about these bidders, and those of their namesakes."""
        positions = dict.fromkeys(position for bidder in bidders for position in self._index.find_related(bidder))
        entries = tuple(self.entries[position] for position in positions)
        return entries if self.imported is None else self.imported.add_to(entries, bidders)

    def add_to(self, entries: Sequence[Entry], bidders: Sequence[Mapping[str, Any]]) -> tuple[Entry, ...]:
        """Return another list's entries, then those about the bidders that it neither repeats nor revokes."""
        joined = list(entries)
        for bidder in bidders:
            firm = identify(bidder)
            certain = [entry for entry in entries if compare_identities(firm, identify(entry)) == ""]
            for entry in self.about([bidder]):
                if entry not in joined and not any(_stands_for(other, entry) for other in certain):
                    joined.append(entry)
        return tuple(joined)

    @cached_property
    def source(self) -> Mapping[str, Any]:
        """What a case says about this list, as its `sumber_daftar_hitam`."""
        newest = None if self.day else max((entry["mulai"] for entry in self.entries if "mulai" in entry), default=None)
        known = {"tanggal": self.day, "entri_terakhir": newest, "tak_terbaca": self.unread}
        return {"jumlah": len(self.entries), **{key: value for key, value in known.items() if value}}

    @cached_property
    def _index(self) -> Index:
        return Index(self.entries)


def _stands_for(entry: Entry, other: Entry) -> bool:
    """Return whether an entry of a firm revokes the sanction in another, or says the same of it."""
    if not is_same_sanction(entry, other):
        return False
    status, other_status = (parse_status(row.get("status")) for row in (entry, other))
    if status == "dibatalkan":
        return True
    return status == other_status and all(entry.get(key) == other.get(key) for key in _DECIDING_KEYS)


class _NobodyListed(Blacklist):
    """A host's empty list adds nothing, or says that nobody is listed. An empty import may be a failed one."""

    @property
    def source(self) -> Mapping[str, Any]:
        return self.imported.source if self.imported and self.imported.entries else {}


def read_blacklist(entries: Iterable[Mapping[str, Any]], zone: str | None) -> Blacklist:
    """Validate a host's entries as those of a case are. Raises InputError."""
    if isinstance(entries, str | bytes | Mapping) or not isinstance(entries, Iterable):
        raise refuse_argument("blacklist", entries, "daftar entri, masing-masing dengan nama, npwp, mulai dan selesai")
    problems: list[Problem] = []
    read = []
    # One by one, because a whole list may exceed the limits of a case.
    for number, entry in enumerate(read_rows(entries), 1):
        place = f"blacklist[{number}]"
        with collect_problems(problems):
            node = node_from_python({place: entry}).value[place]  # so that a refused value has its whole path
            read.append(parse_shape(ENTRY, node, None, path=place, host=Host(zone)))
    if problems:
        raise InputError(problems[:MAX_PROBLEMS])
    return Blacklist.of(read) if read else _NobodyListed(())
