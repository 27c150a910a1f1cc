"""The context of every service: one caller's transactions on one office."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager, suppress
from datetime import datetime
from decimal import localcontext
from functools import partial
from typing import Any

from attrs import evolve, field, frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.summaries import save_summary
from pbj_rules.app.permissions.access import Access, Note, Reasons, add_reason
from pbj_rules.app.permissions.closed_views import store_missing_findings
from pbj_rules.app.permissions.loading import load_visible, parse_id, read_history
from pbj_rules.engine.case.model import Case
from pbj_rules.errors import InputError
from pbj_rules.office.issuing.stored import require_open
from pbj_rules.office.model import Office, get_parts
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.publishing import finish_publishing
from pbj_rules.store import Change, Kept
from pbj_rules.store.callers import Credential
from pbj_rules.store.connections import find_held
from pbj_rules.store.requests import KeyedRequest
from pbj_rules.values.arithmetic import ARITHMETIC

__all__ = ["Session", "store_recovered"]


@frozen
class _OfficeSource:
    """Gives an office's parts after pinning the packages that a release left in its store."""

    get: Callable[[], Office]

    def __call__(self) -> OfficeParts:
        office = get_parts(self.get())
        with suppress(InputError):  # tried again next time; whatever needs the store or the rules reports it
            office.pins.pin_release_packages()
        return office


def _wrap_source(get: Callable[[], Office] | _OfficeSource) -> Callable[[], OfficeParts]:
    return get if isinstance(get, _OfficeSource) else _OfficeSource(get)


@frozen
class Session:
    """An office, a clock and a caller. Services know only this; `Desk` adds the public operations."""

    office: Callable[[], OfficeParts] = field(converter=_wrap_source)
    now: Callable[[], datetime]
    login: str | None = field(default=None, kw_only=True)  # empty for the holder of the server's own key
    reasons: Reasons = field(factory=Reasons, kw_only=True)
    credential: Credential | None = field(default=None, kw_only=True)  # what let an HTTP caller in

    @contextmanager
    def open_access(
        self, who: str = "", right: str = "", *, write: bool = False, packages: Collection[int | str] | None = None
    ) -> Iterator[Access]:
        """Open a transaction for the caller. Raises NotAllowedError if they lack ``right``.

        ``packages``: the ids of the stored packages that a writer will change; by default it locks the whole office.
        """
        office = self.office()
        if finish_publishing(office):
            office = self.office()
        ids = None if packages is None else [parse_id(one) for one in packages]
        with _begin(office, partial(office.store.writing, ids) if write else office.store.reading) as kept:
            if write:  # the writer before may have committed, and not yet published its files
                finish_publishing(office)
            access = Access.load(office, kept, self.login, who, self.reasons, self.credential)
            if write:
                access.sign()
            if right:
                access.require(right)
            with localcontext(ARITHMETIC):
                yield access
        if write and packages is None and office.folder_guard:  # so that other folders hear of an edit at once
            with suppress(InputError):
                self.office().verify_folder(always=True)

    def package(self, number: int | str) -> Package:
        """Load a package by id."""
        with self.open_access() as access:
            package = Package(load_visible(access, number), access.office)
            redaction = access.find_redaction(package.stored)
        if package.stored.closed and package.stored.findings is None:
            package = store_missing_findings(package, self.now().date())
        return redaction.redact_package(package)

    def history(self, number: int | str) -> tuple[Change, ...]:
        """Return a package's changes, the latest first."""
        with self.open_access() as access:
            return read_history(access, load_visible(access, number))

    @contextmanager
    def edit(
        self, number: int | str, who: str, seen: int | None, *, even_closed: bool = False, right: str = "mengisi"
    ) -> Iterator[tuple[Access, Package]]:
        """Lock a package and yield all of it. An error rolls everything back."""
        with (
            self.open_access(who, right, write=True, packages=[number]) as access,
            _open_package(access, number, seen, even_closed=even_closed) as package,
        ):
            yield access, package

    def edit_once(
        self,
        number: int | str,
        who: str,
        seen: int | None,
        request: KeyedRequest | None,
        change: Callable[[Access, Package], Package],
    ) -> Package:
        """Run ``change`` as in `edit`. If the caller made this request before, return the package as it is now."""
        with self.open_access(who, "mengisi", write=True, packages=[number]) as access:
            if request is not None:  # first, as the earlier attempt has made ``seen`` stale
                stored = load_visible(access, number)
                caller = f"akun:{access.account.id}" if access.account else f"nama:{access.who}"
                requests = access.kept.requests(stored.id, caller)
                if (warnings := requests.find(request)) is not None:
                    return evolve(access.view(Package(stored, access.office)), moved=warnings)
            with _open_package(access, number, seen) as package:
                changed = change(access, package)
            if request is not None:
                requests.add(request, changed.moved)
            return changed

    def record_act(
        self,
        access: Access,
        package: Package,
        act: str,
        details: Mapping[str, Any],
        *,
        duty: str | Note = "",
        kind: str = "",
        reason: str = "",
        case: Case | None = None,
    ) -> Package:
        """Authorize an act inside `edit`, record it and update the list. Return the package as the caller sees it.

        Args:
            duty: The act in words, if the policy's key ``kind`` reserves it to an actor; or the note of an
                authorization already made. Empty for an act that `edit`'s right allows.
            case: The new case, if the act changes it.
        """
        note = duty if not isinstance(duty, str) else access.authorize_act(package, duty, kind) if duty else Note()
        cases, note = access.kept.cases, add_reason(note, reason)
        if case is None:
            stored = cases.record(package.stored, access.who, self.now(), act, details=details, **note)
        else:
            stored = cases.change(package.stored, case, access.who, self.now(), act=act, details=details, **note)
        return access.view(save_summary(access.kept, Package(stored, access.office)))


@contextmanager
def _begin(office: OfficeParts, begin: Callable[[], AbstractContextManager[Kept]]) -> Iterator[Kept]:
    """Begin a transaction. Raises StoreUnavailableError if the folder differs from another that uses the store."""
    if (guard := office.folder_guard) and not find_held(office.store.address):  # else the outer one has checked
        with begin() as kept:
            if guard.is_verified(kept.connection):
                yield kept
                return
        if office.store.exists():  # a reader creates none
            guard.verify()
    with begin() as kept:
        yield kept


@contextmanager
def _open_package(
    access: Access, number: int | str, seen: int | None, *, even_closed: bool = False
) -> Iterator[Package]:
    package = Package(load_visible(access, number, seen), access.office)
    if not even_closed:
        require_open(package.stored)
    with access.redact_errors(package):
        store_recovered(access.kept, package)
        yield package


def store_recovered(kept: Kept, package: Package) -> None:
    """Keep the values of earlier releases' papers now, before a change of profile or template hides them."""
    if kept.numbers.lacks_values(package.id):
        for paper, recovered in zip(package.left, package.recover_left(), strict=True):
            if paper.values is None and recovered.values is not None:
                kept.numbers.save_values(paper, recovered.values)
