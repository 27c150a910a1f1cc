"""The accounts of an office, where they belong, and the switch for the separation of duties."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from contextlib import AbstractContextManager
from datetime import timedelta
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.app.permissions.access import Access
from pbj_rules.app.permissions.session import Session
from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs import Node
from pbj_rules.inputs.shapes import Text, nearest, parse_shape
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.differences import differing
from pbj_rules.store import Kept, Person
from pbj_rules.store.access import Membership, Switch
from pbj_rules.store.callers import Credential
from pbj_rules.store.people import Key, identify_key
from pbj_rules.values.names import fold_name

__all__ = ["Account", "Accounts", "find_account", "name_account", "parse_group", "validate_account"]

_SHORTEST: Final = 10  # characters of a password
_KEY_LIFE: Final = timedelta(days=365)
_RIGHTS: Final = ("peran", "unit", "kelompok", "aktif")
_KEY_NAME: Final = Text(blank=True, longest=60)


@frozen
class Account:
    """An account. ``is_unplaced``: one of its roles needs a unit or a working group, and it has none."""

    id: int
    login: str
    name: str
    roles: frozenset[str]
    active: bool
    units: tuple[str, ...]
    groups: tuple[str, ...]
    is_unplaced: bool

    def to_dict(self) -> dict[str, Any]:
        """Return it as JSON values."""
        about = {"id": self.id, "masuk": self.login, "nama": self.name, "aktif": self.active}
        return {**about, "peran": sorted(self.roles), "unit": list(self.units), "kelompok": list(self.groups)}


@frozen
class Accounts:
    """The administrator's operations. Each raises NotAllowedError for anyone else, and InputError for bad values."""

    _session: Session

    def all(self) -> tuple[Account, ...]:
        """Return every account, by name."""
        with self._manage(write=False) as access:
            return tuple(_describe(access, one) for one in access.kept.people.all())

    def add(
        self,
        login: str,
        name: str,
        password: str,
        roles: Collection[str] = (),
        units: Collection[str] = (),
        groups: Collection[str] = (),
    ) -> Account:
        """Create an account in these units and working groups."""
        with self._manage() as access:
            validate_account(name, login, password, set(roles) - access.policy.peran.keys())
            by = access.act(self._session.now()).who
            person = access.kept.people.add(login.strip(), name.strip(), password, frozenset(roles), by=by)
            added = _place(access, person, units, groups)
            self._log(access, "akun-dibuat", person, **{key: added.to_dict()[key] for key in _RIGHTS})
            return added

    def change(
        self,
        account: int,
        *,
        roles: Collection[str] | None = None,
        units: Collection[str] | None = None,
        groups: Collection[str] | None = None,
        active: bool | None = None,
        password: str | None = None,
    ) -> Account:
        """Change what is given. A new password or deactivation ends the account's sessions and keys."""
        with self._manage() as access:
            person = find_account(access.kept, account)
            validate_account(person.name, person.login, password, set(roles or ()) - access.policy.peran.keys())
            before, now = _describe(access, person).to_dict(), self._session.now()
            held = person.roles if roles is None else frozenset(roles)
            person = evolve(person, roles=held, active=person.active if active is None else active)
            is_own = access.account is not None and access.account.id == person.id
            if is_own:
                _require_administrator(access, person)
            access.kept.people.change(person, password, by=None if is_own else access.act(now).who)
            changed = _place(access, person, units, groups)
            if values := {key: [old, new] for key, old, new in differing(before, changed.to_dict())}:
                self._log(access, "akun-diubah", person, perubahan=values)
            if password is not None:
                self._log(access, "sandi-diatur-ulang", person)
            return changed

    def create_key(self, account: int, name: str = "") -> str:
        """Return a new API key with the rights of an active account, valid for a year. ``name``: what it is for."""
        name = " ".join(parse_shape(_KEY_NAME, Node(name), None, path="nama").split())
        with self._manage() as access:
            person = find_account(access.kept, account)
            if not person.active:
                raise InputError.of("akun ini tidak aktif", remedy="aktifkan dulu", kode="akun-tidak-dikenal")
            by = access.act(self._session.now())
            origin = Credential("program", nama=name, dibuat_oleh=by.who)
            key = access.kept.people.give_key(person, by.when, _KEY_LIFE, origin)
            self._log(access, "kunci-dibuat", person, kunci=evolve(origin, id=identify_key(key)).to_dict())
            return key

    def list_keys(self, account: int | None = None) -> tuple[Key, ...]:
        """Return the valid keys and sessions of an account, or of all. The secret of a key cannot be read."""
        with self._manage(write=False) as access:
            holder = None if account is None else find_account(access.kept, account).id
            return access.kept.people.list_keys(self._session.now(), holder)

    def revoke_key(self, account: int, key: str) -> None:
        """End one key or session of an account, by its id."""
        with self._manage() as access:
            person, people = find_account(access.kept, account), access.kept.people
            found = next((one for one in people.list_keys(self._session.now(), person.id) if one.id == key), None)
            if found is None:
                raise InputError.of("kunci ini tidak ada atau sudah tidak berlaku", kode="tidak-ada")
            people.revoke_key(found)
            self._log(access, "kunci-dicabut", person, kunci=found.credential.to_dict())

    def list_units(self) -> list[str]:
        """Return the units that an account can join: those of the profile, then those that only packages name."""
        with self._manage(write=False) as access:
            return _list_units(access)

    def list_switches(self) -> tuple[Switch, ...]:
        """Return who turned the separation of duties on or off, the latest first. Anyone may read this."""
        with self._session.office().store.reading() as kept:
            return kept.access.list_switches()

    def separate_duties(self, who: str, enabled: bool = True) -> None:
        """Turn the separation of duties on or off, and record who did."""
        with self._manage(who) as access:
            if enabled != access.separated or not access.kept.access.list_switches():
                by = access.act(self._session.now())
                access.kept.access.add_switch(Switch(enabled, access.who, by.when))
                by.log(access.kept.connection, "pemisahan-tugas", {"aktif": enabled})

    def _log(self, access: Access, kind: str, person: Person, **details: Any) -> None:
        access.act(self._session.now()).log(access.kept.connection, kind, name_account(person) | details)

    def _manage(self, who: str = "", *, write: bool = True) -> AbstractContextManager[Access]:
        return self._session.open_access(who, "mengelola", write=write)


def _require_administrator(access: Access, changed: Person) -> None:
    """A service has no start key, so the last administrator who steps down would lock everybody out."""
    people = (changed if one.id == changed.id else one for one in access.kept.people.all())
    roles = {role for one in people if one.active for role in one.roles}
    if not any("mengelola" in rights.boleh for role, rights in access.policy.peran.items() if role in roles):
        message, remedy = "Anda administrator terakhir yang aktif", "jadikan dulu orang lain administrator"
        raise InputError.of(message, remedy=remedy, kode="nilai-tidak-dikenal")


def find_account(kept: Kept, account: int) -> Person:
    """Return an account as it is now. Raises InputError."""
    person = next((one for one in kept.people.all() if one.id == account), None)
    if person is None:
        raise InputError.of("akun ini tidak ada", kode="akun-tidak-dikenal")
    return person


def name_account(person: Person) -> dict[str, Any]:
    """Return the details by which an event names an account."""
    return {"akun": person.login, "nama": person.name}


def validate_account(name: str, login: str, password: str | None, unknown_roles: Iterable[str] = ()) -> None:
    """Raise InputError with everything that an account cannot have."""
    wrong = [
        (not name.strip(), "namanya belum ditulis"),
        (not login.strip(), "nama untuk masuk belum ditulis"),
        (password is not None and len(password) < _SHORTEST, f"sandi paling pendek {_SHORTEST} karakter"),
        *((True, f"peran ini tidak ada: `{role:.80}`") for role in sorted(unknown_roles)),
    ]
    if problems := [Problem(message) for is_wrong, message in wrong if is_wrong]:
        raise InputError(problems)


def parse_group(office: OfficeParts, name: str, also: Iterable[str] = ()) -> str:
    """Return a working group as the profile spells it. Raises InputError for one that is not there or in ``also``."""
    return _parse_name(name, [*office.profile.kelompok_kerja, *also], fold_name, "kelompok kerja")


def _parse_name(name: str, known: list[str], key: Callable[[str], str], kind: str) -> str:
    found = next((one for one in known if key(one) == key(name)), None)
    if found is None:
        remedy = nearest(name, known) or "tambahkan dulu dalam profil kantor"
        raise InputError.of(f"{kind} `{name:.80}` tidak dikenal", remedy=remedy, kode="pilihan-tidak-dikenal")
    return found


def _list_units(access: Access) -> list[str]:
    defaults = access.office.defaults
    found: dict[str, str] = {}
    for name in (*access.office.profile.perangkat_daerah, *access.kept.listing.list_units()):
        found.setdefault(defaults.unit_key(name), name)
    return list(found.values())


def _place(access: Access, person: Person, units: Iterable[str] | None, groups: Iterable[str] | None) -> Account:
    office, old = access.office, access.kept.access.get_membership(person.id)
    known, key = [*_list_units(access), *old.units], office.defaults.unit_key
    units = old.units if units is None else (_parse_name(name, known, key, "perangkat daerah") for name in units)
    groups = old.groups if groups is None else (parse_group(office, name, old.groups) for name in groups)
    access.kept.access.set_membership(person.id, Membership(tuple(dict.fromkeys(units)), tuple(dict.fromkeys(groups))))
    return _describe(access, person)


def _describe(access: Access, person: Person) -> Account:
    own = access.kept.access.get_membership(person.id)
    scopes = {role.lingkup for name, role in access.policy.peran.items() if name in person.roles}
    is_unplaced = ("unit" in scopes and not own.units) or ("kelompok" in scopes and not own.groups)
    units = tuple(access.office.defaults.find_unit({"perangkat_daerah": name}) for name in own.units)
    return Account(person.id, person.login, person.name, person.roles, person.active, units, own.groups, is_unplaced)
