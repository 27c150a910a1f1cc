"""Opens and ends sessions within a transaction, and logs them."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Final

from attrs import evolve

from pbj_rules.app.admin.accounts import find_account, name_account
from pbj_rules.store import Kept, Person
from pbj_rules.store.events import Actor
from pbj_rules.store.people import identify_key

__all__ = ["change_password", "end_session", "log_failure", "log_owner", "open_session"]

_SESSION: Final = timedelta(hours=12)
_ADDRESS_LENGTH: Final = 45  # the longest IP address; behind a proxy it comes from a header


def open_session(kept: Kept, account: Person, now: datetime, address: str) -> str:
    """Return the key of a new session for somebody who gave their password."""
    origin = kept.people.describe_session(account)
    key = kept.people.give_key(account, now, _SESSION, origin)
    by = Actor(account.name, now, evolve(origin, id=identify_key(key)))
    by.log(kept.connection, "masuk", name_account(account) | _locate(address))
    return key


def log_owner(kept: Kept, by: Actor, address: str) -> None:
    """Log that the server's own key opened the page."""
    by.log(kept.connection, "masuk", _locate(address))


def log_failure(kept: Kept, login: str, now: datetime, address: str) -> None:
    """Log a wrong password. An unknown name is left out: it may be a password in the wrong field."""
    account = kept.people.find(login=login) if login else None
    kept.events.add_failed_login(now, (name_account(account) if account else {}) | _locate(address))


def end_session(kept: Kept, key: str, now: datetime) -> None:
    """End what a key lets in, if anything."""
    if found := kept.people.find_key(key, now):
        kept.people.void_key(key)
        Actor(found.holder.name, now, found.credential).log(kept.connection, "keluar", name_account(found.holder))


def change_password(kept: Kept, account: int, password: str, by: Actor) -> None:
    """Set a password that its owner chose. All keys of the account end."""
    person = find_account(kept, account)
    kept.people.change(person, password)
    by.log(kept.connection, "sandi-diganti", name_account(person))


def _locate(address: str) -> dict[str, str]:
    return {"alamat": address[:_ADDRESS_LENGTH]}
