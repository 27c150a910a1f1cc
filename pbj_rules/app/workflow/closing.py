"""Cancels, archives and reopens packages. A closed package can be read but not changed; nothing is deleted."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from attrs import frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.summaries import save_summary
from pbj_rules.app.permissions.access import add_reason, require_reason
from pbj_rules.app.workflow.endings import ARCHIVED, CANCELLED
from pbj_rules.errors import InputError

if TYPE_CHECKING:
    from pbj_rules.app.desk import Desk

__all__ = ["REOPENED", "Closing"]

REOPENED: Final = "dibuka"
_VERBS: Final = {CANCELLED: "membatalkan", ARCHIVED: "mengarsipkan", REOPENED: "membuka kembali"}


@frozen
class Closing:
    """`Desk.closing`. Each call records its reason in the history, and raises InputError without one."""

    desk: Desk

    def cancel(self, number: int, who: str, reason: str, seen: int | None = None) -> Package:
        """Close a package that will not be procured."""
        return self._set_state(number, who, CANCELLED, reason, seen)

    def archive(self, number: int, who: str, reason: str, seen: int | None = None) -> Package:
        """Close a package that needs no more work."""
        return self._set_state(number, who, ARCHIVED, reason, seen)

    def reopen(self, number: int, who: str, reason: str, seen: int | None = None) -> Package:
        """Continue a closed package where it stood. This takes the same authority as closing it did."""
        return self._set_state(number, who, REOPENED, reason, seen)

    def _set_state(self, number: int, who: str, act: str, reason: str, seen: int | None) -> Package:
        state = "" if act == REOPENED else act
        with self.desk._edit(number, who, seen, even_closed=not state) as (access, package):
            cases, stored = access.kept.cases, package.stored
            if not (state or stored.closed):
                raise InputError.of("paket ini masih terbuka", path="keadaan", kode="pilihan-tidak-dikenal")
            reason = require_reason(reason)
            note = add_reason(access.authorize_act(package, f"{_VERBS[act]} paket", state or stored.closed), reason)
            details = {"ringkasan": f"Paket {state or 'dibuka kembali'}"}
            stored = cases.record(
                cases.set_closed(stored, state), access.who, self.desk.now(), act, details=details, **note
            )
            return access.view(save_summary(access.kept, Package(stored, access.office)))
