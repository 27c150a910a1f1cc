"""Cancels, archives and reopens packages. A closed package can be read but not changed; nothing is deleted."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.app.packages.endings import ARCHIVED, CANCELLED
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.work import find_work
from pbj_rules.app.permissions.access import Access, require_reason
from pbj_rules.app.permissions.closed_views import collect_findings
from pbj_rules.app.permissions.session import Session
from pbj_rules.errors import InputError
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.issuing.plan_lines import describe_overdraft, load_purchases, read_spent
from pbj_rules.store import Kept, StoredCase
from pbj_rules.values.formatting import rupiah

REOPENED: Final = "dibuka"
_VERBS: Final = {CANCELLED: "membatalkan", ARCHIVED: "mengarsipkan", REOPENED: "membuka kembali"}
_ANSWERS: Final = {True: "sudah dibayarkan", False: "tidak dibayarkan"}


@frozen
class Closing:
    """`Desk.closing`. Each call records its reason in the history, and raises InputError without one.

    ``dump_review``: gives the state of the legal review, which is stored with the findings.
    """

    session: Session
    dump_review: Callable[[Kept, Package], dict[str, Any]] = lambda _kept, _package: {}

    def cancel(
        self,
        number: int,
        who: str,
        reason: str,
        seen: int | None = None,
        *,
        paid: bool | Mapping[str, bool] | None = None,
    ) -> Package:
        """Close a package that will not be procured.

        ``paid``: whether its issued payments were paid, for all or for each by its name. Paid ones stay in the recap.
        A package with an issued payment is not cancelled without it.
        """
        return self._set_state(number, who, CANCELLED, reason, seen, paid=paid)

    def archive(self, number: int, who: str, reason: str, seen: int | None = None) -> Package:
        """Close a package that needs no more work. If some is left, the result's `warnings` name it."""
        return self._set_state(number, who, ARCHIVED, reason, seen)

    def reopen(self, number: int, who: str, reason: str, seen: int | None = None) -> Package:
        """Continue a closed package where it stood. This takes the same authority as closing it did.

        If a cancelled purchase no longer fits its plan line, `warnings` and the history say so.
        """
        return self._set_state(number, who, REOPENED, reason, seen)

    def _set_state(
        self,
        number: int,
        who: str,
        act: str,
        reason: str,
        seen: int | None,
        paid: bool | Mapping[str, bool] | None = None,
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
            warnings = _describe_work_left(package, state)
            reason = require_reason(reason)
            line = access.kept.purchases.lock_line(package.id) if was == CANCELLED else None
            if overdraft := describe_reopening(access, package.stored, line):
                reason = f"{reason} · {overdraft}"
                warnings.append(overdraft)
            if state == CANCELLED and any(not one.closed for one in load_purchases(access.kept, package.id)):
                warnings.append("Belanja dari rencana ini tidak ikut dibatalkan, tetapi rencananya tidak bersisa lagi")
            payments = list_payments(package) if state == CANCELLED else {}
            answers = _read_answers(payments, paid)
            summary = f"Paket {state or 'dibuka kembali'}"
            if payments:
                summary += "".join(f"; {payments[one]} {_ANSWERS[answers[one]]}" for one in payments)
            findings = collect_findings(package) if state else None
            findings = findings and findings | self.dump_review(access.kept, package)
            stored = access.kept.cases.set_closed(
                package.stored, state, findings, [one for one in answers if answers[one]]
            )
            closed = Package(stored, access.office)
            details, duty = {"ringkasan": summary}, f"{_VERBS[act]} paket"
            shown = self.session.record_act(access, closed, act, details, duty=duty, kind=state or was, reason=reason)
            return evolve(shown, moved=tuple(warnings)) if warnings else shown


def _describe_work_left(package: Package, state: str) -> list[str]:
    """Cancelling ends the work, but not what anybody owes."""
    tasks = find_work(package).tasks if state and not package.faults else ()
    left = [one for one in tasks if state == ARCHIVED or one.jumlah]
    names = "; ".join(f"{one.judul} {rupiah(one.jumlah)}" if one.jumlah else one.judul for one in left)
    return [f"Paket {state} dengan pekerjaan tersisa: {names}"] if left else []


def list_payments(package: Package) -> dict[str, str]:
    """Return how people know each issued payment paper of a package, by its name as `ID.N`."""
    terms = package.office.templates.definitions.payments
    found = {}
    for one in package.left:  # a correction replaces its original
        paper, position = one.letter.key
        if paper in terms.papers and not one.letter.ended_round:
            found[f"{paper}.{position}"] = f"{terms.titles.get(paper, 'Pembayaran')} {one.number or ''}".strip()
    return found


def _read_answers(payments: Mapping[str, str], paid: bool | Mapping[str, bool] | None) -> dict[str, bool]:
    """Raises InputError unless every payment, and nothing else, is answered."""
    if paid is not None and not isinstance(paid, Mapping):
        return dict.fromkeys(payments, paid)
    answers = {PaperKey.from_name(name).name: answer for name, answer in (paid or {}).items()}
    if unknown := sorted(answers.keys() - payments.keys()):
        message = f"`{unknown[0]}` bukan pembayaran yang terbit dalam paket ini"
        raise InputError.of(message, path="dibayar", kode="pilihan-tidak-dikenal")
    if lacking := [title for name, title in payments.items() if name not in answers]:
        message = f"sebutkan apakah {', '.join(lacking)} sudah dibayarkan"
        raise InputError.of(message, path="dibayar", kode="kunci-wajib-tidak-ada")
    return answers


def describe_reopening(access: Access, purchase: StoredCase, line: int | None) -> str:
    """Return by how much a cancelled purchase would overdraw its plan line, whose share others may have spent."""
    office, kept = access.office, access.kept
    if line is None:
        return ""
    return describe_overdraft(office, kept, line, purchase.id, read_spent(office, kept, evolve(purchase, closed="")))
