"""Who may come in: people with their roles, and the keys that they were given; of passwords and keys only digests."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator
from datetime import datetime, timedelta
from hmac import compare_digest
from secrets import token_bytes, token_urlsafe
from typing import Any, Final

from attrs import evolve, frozen
from sqlalchemy import Connection, Row, Select, bindparam, delete, insert, select, update

from pbj_rules.errors import InputError, Problem
from pbj_rules.store.callers import Credential, load_credential
from pbj_rules.store.tables import KEYS, PEOPLE

__all__ = ["Key", "People", "Person", "identify_key"]

# n, r, p of scrypt: 16 MB and a fifth of a second for each try. Kept with each digest, so that they may grow.
_COST: Final = (2**14, 8, 5)
_NOBODY: Final = f"{'$'.join(map(str, _COST))}${bytes(16).hex()}${bytes(64).hex()}"
# Built once: every request runs them, and building a statement costs more than running it.
_ALL: Final = select(PEOPLE).order_by(PEOPLE.c.nama)
_BY_LOGIN: Final = _ALL.where(PEOPLE.c.masuk == bindparam("login"))
_VALID_KEYS: Final = select(PEOPLE, KEYS).join(KEYS).where(KEYS.c.sampai > bindparam("now"), PEOPLE.c.aktif)
_BY_KEY: Final = _VALID_KEYS.where(KEYS.c.sidik == bindparam("digest"))
_ID_LENGTH: Final = 10  # a key's id is the start of its digest, so the keys of earlier releases have one too


@frozen
class Person:
    """Somebody with an account. ``login``: the name that lets them in; ``name``: the one that others read."""

    id: int
    login: str
    name: str
    roles: frozenset[str]
    active: bool = True


@frozen
class Key:
    """A session or a program's key that is still valid. ``created``: None for one of an earlier release."""

    holder: Person
    credential: Credential
    created: datetime | None
    until: datetime

    @property
    def id(self) -> str:
        """What names it in lists, the history and the log."""
        return self.credential.id

    def to_dict(self) -> dict[str, Any]:
        """Return it as JSON values."""
        created = {"dibuat": self.created.isoformat()} if self.created else {}
        return {**self.credential.to_dict(), **created, "sampai": self.until.isoformat()}


@frozen
class People:
    """The people of one transaction."""

    connection: Connection

    def add(
        self, login: str, name: str, password: str, roles: frozenset[str] = frozenset(), *, by: str | None = None
    ) -> Person:
        """Takes somebody in. ``by``: who chose the password. Raises InputError for names that another has."""
        person = Person(0, login.casefold(), name, roles)
        self._refuse_taken(person)
        written = insert(PEOPLE).values(**_columns(person), sandi=_digest(password), sandi_dari=by)
        return Person(self.connection.scalars(written.returning(PEOPLE.c.id)).one(), person.login, name, roles)

    def change(self, person: Person, password: str | None = None, *, by: str | None = None) -> None:
        """Writes down what somebody is from now on. With another password, or none active, their keys are void."""
        self._refuse_taken(person)
        digest = {} if password is None else {"sandi": _digest(password), "sandi_dari": by}
        self.connection.execute(update(PEOPLE).where(PEOPLE.c.id == person.id).values(**_columns(person), **digest))
        if digest or not person.active:
            self.connection.execute(delete(KEYS).where(KEYS.c.orang == person.id))

    def all(self) -> tuple[Person, ...]:
        """Everybody, by name."""
        return tuple(self._people(_ALL))

    def find(self, *, login: str = "", name: str = "") -> Person | None:
        """Return the account with a login, or else with a name."""
        if login:
            return next(self._people(_BY_LOGIN, login=login.casefold()), None)
        return next(self._people(_ALL.where(PEOPLE.c.nama == name)), None)

    def with_password(self, login: str, password: str) -> Person | None:
        """Whoever this is, if they may come in. It takes as long for a name that nobody has."""
        is_them = PEOPLE.c.masuk == login.casefold()
        kept = self.connection.scalar(select(PEOPLE.c.sandi).where(is_them))
        active = _ALL.where(is_them, PEOPLE.c.aktif)
        return next(self._people(active), None) if _is_of(password, kept or _NOBODY) else None

    def describe_session(self, person: Person) -> Credential:
        """Return the origin of a session that the account's present password opens."""
        setter = self.connection.scalar(select(PEOPLE.c.sandi_dari).where(PEOPLE.c.id == person.id))
        return Credential("sesi", sandi_dari=setter or "")

    def give_key(self, person: Person, now: datetime, lasting: timedelta, origin: Credential | None = None) -> str:
        """A new key that lets somebody in for so long. Only they have it: it cannot be read here."""
        key = token_urlsafe(32)
        self.connection.execute(delete(KEYS).where(KEYS.c.sampai <= int(now.timestamp())))
        until = int((now + lasting).timestamp())
        made = {"asal": (origin or Credential("program")).to_dict(), "dibuat": int(now.timestamp())}
        self.connection.execute(insert(KEYS).values(sidik=_digest_of_key(key), orang=person.id, sampai=until, **made))
        return key

    def find_key(self, key: str, now: datetime) -> Key | None:
        """Return what is known of a key, if it lets somebody in."""
        row = self.connection.execute(_BY_KEY, {"digest": _digest_of_key(key), "now": int(now.timestamp())}).first()
        return _load_key(row, now) if row else None

    def list_keys(self, now: datetime, account: int | None = None) -> tuple[Key, ...]:
        """Return the valid keys of an account, or of all, the longest-lived first."""
        wanted = _VALID_KEYS if account is None else _VALID_KEYS.where(KEYS.c.orang == account)
        rows = self.connection.execute(
            wanted.order_by(KEYS.c.sampai.desc(), KEYS.c.sidik), {"now": int(now.timestamp())}
        )
        return tuple(_load_key(row, now) for row in rows)

    def revoke_key(self, key: Key) -> None:
        """End one key of a list."""
        self.connection.execute(delete(KEYS).where(KEYS.c.orang == key.holder.id, KEYS.c.sidik.startswith(key.id)))

    def void_key(self, key: str) -> None:
        """Ends what a key lets somebody do."""
        self.connection.execute(delete(KEYS).where(KEYS.c.sidik == _digest_of_key(key)))

    def _people(self, query: Select[Any], **values: Any) -> Iterator[Person]:
        return map(_load_person, self.connection.execute(query, values))

    def _refuse_taken(self, person: Person) -> None:
        others = tuple(self._people(_ALL.where(PEOPLE.c.id != person.id)))
        taken = {
            "masuk": person.login in {one.login for one in others},
            "nama": person.name in {one.name for one in others},
        }
        if any(taken.values()):
            raise InputError(
                Problem("sudah dipakai orang lain", path=path, remedy="pilih yang lain", kode="nama-sudah-dipakai")
                for path, is_taken in taken.items()
                if is_taken
            )


def identify_key(key: str) -> str:
    """Return the id of a key, which does not reveal it."""
    return _digest_of_key(key)[:_ID_LENGTH]


def _load_person(row: Row[Any]) -> Person:
    return Person(row.id, row.masuk, row.nama, frozenset(row.peran), row.aktif)


def _load_key(row: Row[Any], now: datetime) -> Key:
    credential = evolve(load_credential(row.asal) or Credential("lama"), id=row.sidik[:_ID_LENGTH])
    created = None if row.dibuat is None else datetime.fromtimestamp(row.dibuat, now.tzinfo)
    return Key(_load_person(row), credential, created, datetime.fromtimestamp(row.sampai, now.tzinfo))


def _columns(person: Person) -> dict[str, Any]:
    return {"masuk": person.login, "nama": person.name, "peran": sorted(person.roles), "aktif": person.active}


def _digest(password: str) -> str:
    salt = token_bytes(16)
    return "$".join([*map(str, _COST), salt.hex(), _scrypt(password, salt, *_COST).hex()])


def _is_of(password: str, kept: str) -> bool:
    n, r, p, salt, digest = kept.split("$")
    return compare_digest(_scrypt(password, bytes.fromhex(salt), int(n), int(r), int(p)), bytes.fromhex(digest))


def _scrypt(password: str, salt: bytes, n: int, r: int, p: int) -> bytes:
    return hashlib.scrypt(password.encode(), salt=salt, n=n, r=r, p=p, maxmem=256 * n * r)


def _digest_of_key(key: str) -> str:
    """Keys are long and drawn by chance: nobody tries them all, however fast."""
    return hashlib.sha256(key.encode()).hexdigest()
