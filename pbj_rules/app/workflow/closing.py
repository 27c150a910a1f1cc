"""Cancels, archives and reopens packages. A closed package can be read but not changed; nothing is deleted."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.app.packages.endings import ARCHIVED, CANCELLED
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.work import find_work
from pbj_rules.app.permissions.access import Access, ask_reasons, require_reason
from pbj_rules.app.permissions.closed_views import collect_findings
from pbj_rules.app.permissions.session import Session
from pbj_rules.errors import InputError
from pbj_rules.office.issuing.consent import Caller, Consent
from pbj_rules.office.issuing.doubts import OVERDRAFT, Doubt, Level
from pbj_rules.office.issuing.plan_lines import describe_overdraft, read_spent
from pbj_rules.office.store import Kept, StoredCase

REOPENED: Final = "dibuka"
_VERBS: Final = {CANCELLED: "membatalkan", ARCHIVED: "mengarsipkan", REOPENED: "membuka kembali"}


@frozen
class Closing:
    """`Desk.closing`. Each call records its reason in the history, and raises InputError without one.

    ``dump_review``: gives the state of the legal review, which is stored with the findings.
    """

    session: Session
    dump_review: Callable[[Kept, Package], dict[str, Any]] = lambda _kept, _package: {}

    def cancel(self, number: int, who: str, reason: str, seen: int | None = None) -> Package:
        """Close a package that will not be procured."""
        return self._set_state(number, who, CANCELLED, reason, seen)

    def archive(self, number: int, who: str, reason: str, seen: int | None = None) -> Package:
        """Close a package that needs no more work. If some is left, the result's `warnings` name it."""
        return self._set_state(number, who, ARCHIVED, reason, seen)

    def reopen(
        self, number: int, who: str, reason: str, seen: int | None = None, *, caller: Caller = Caller.PROGRAM
    ) -> Package:
        """Continue a closed package where it stood. This takes the same authority as closing it did.

        If a cancelled purchase no longer fits its plan line, a person must give a reason and `warnings` say so.
        """
        return self._set_state(number, who, REOPENED, reason, seen, caller)

    def _set_state(
        self, number: int, who: str, act: str, reason: str, seen: int | None, caller: Caller = Caller.PROGRAM
    ) -> Package:
        state = "" if act == REOPENED else act
        with self.session.edit(number, who, seen, even_closed=not state) as (access, package):
            was = package.stored.closed
            if not (state or was):
                raise InputError.of("paket ini masih terbuka", path="keadaan", kode="pilihan-tidak-dikenal")
            if state == ARCHIVED and not package.faults and package.pending:
                names = ", ".join(one.sebutan for one in package.pending)
                remedy = "terbitkan koreksinya, atau kembalikan nilainya"
                raise InputError.of(f"masih ada koreksi tertunda: {names}", remedy=remedy, kode="koreksi-tertunda")
            left = find_work(package).tasks if state == ARCHIVED and not package.faults else ()
            warnings = (
                [f"Paket diarsipkan dengan pekerjaan tersisa: {'; '.join(one.judul for one in left)}"] if left else []
            )
            reason = require_reason(reason)
            if was == CANCELLED and (doubt := _find_overdraft(access, package.stored)):
                with ask_reasons():
                    explained = Consent(caller, reason=access.reasons.returned).require([doubt])
                reason = f"{reason} · {explained or doubt.text}"
                warnings.append(doubt.text)
            findings = collect_findings(package) if state else None
            findings = findings and findings | self.dump_review(access.kept, package)
            closed = Package(access.kept.cases.set_closed(package.stored, state, findings), access.office)
            details, duty = {"ringkasan": f"Paket {state or 'dibuka kembali'}"}, f"{_VERBS[act]} paket"
            shown = self.session.record_act(access, closed, act, details, duty=duty, kind=state or was, reason=reason)
            return evolve(shown, moved=tuple(warnings)) if warnings else shown


def _find_overdraft(access: Access, purchase: StoredCase) -> Doubt | None:
    """Others may have spent a cancelled purchase's share of its plan line."""
    office, kept = access.office, access.kept
    line = kept.purchases.lock_line(purchase.id)
    if line is None:
        return None
    text = describe_overdraft(office, kept, line, purchase.id, read_spent(office, kept, purchase))
    return Doubt(OVERDRAFT, Level.EXPLAIN, text) if text else None
