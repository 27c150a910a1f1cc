"""What a new blacklist lacks of the one that it replaces."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Final

from pbj_rules.engine.case.blacklist_entries import Entry
from pbj_rules.engine.sanctions.blacklist import Blacklist
from pbj_rules.engine.sanctions.identity import compare_identities, identify
from pbj_rules.engine.sanctions.revocations import is_same_sanction
from pbj_rules.engine.sanctions.vocabulary import parse_status
from pbj_rules.values.formatting import angka

__all__ = ["describe_losses", "list_lost_sanctions"]

_NAMED: Final = 3


def list_lost_sanctions(old: Blacklist, new: Blacklist, today: date) -> list[Entry]:
    """Return the sanctions of the old list that have not ended, and about which the new one says nothing."""
    by_firm: dict[str, list[Entry]] = {}
    for entry in new.entries:
        for key in _list_keys(entry):
            by_firm.setdefault(key, []).append(entry)
    lost = []
    for entry in old.entries:
        successors = (successor for key in _list_keys(entry) for successor in by_firm.get(key, ()))
        if _is_running(entry, today) and not any(_continues(successor, entry, today) for successor in successors):
            lost.append(entry)
    return lost


def describe_losses(lost: Sequence[Entry]) -> str:
    """Return a sentence with the count and a few names, without its full stop."""
    names = list(dict.fromkeys(entry["nama"] for entry in lost))
    named = "; ".join(names[:_NAMED]) + ("; dan lainnya" if len(names) > _NAMED else "")
    return f"{angka(len(lost))} sanksi yang masih berjalan dalam daftar lama tidak ada dalam daftar baru: {named}"


def _list_keys(entry: Entry) -> Iterator[str]:
    identity = identify(entry)
    yield from filter(None, (*identity.names, identity.number))


def _is_running(entry: Entry, today: date) -> bool:
    is_over = parse_status(entry.get("status")) in ("berakhir", "dibatalkan")
    return not is_over and entry.get("selesai", date.max) >= today


def _continues(successor: Entry, entry: Entry, today: date) -> bool:
    """Return whether a new entry keeps the firm listed, or tells what became of its sanction."""
    if compare_identities(identify(entry), identify(successor)) is None:
        return False
    return is_same_sanction(entry, successor) or _is_running(successor, today)
