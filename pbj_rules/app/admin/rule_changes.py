"""Changing an office's rules: propose and preview, approve, withdraw."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, Final

from attrs import frozen

from pbj_rules.app.admin.rule_targets import Target, list_targets, parse_change
from pbj_rules.app.packages.refusals import NotAllowedError
from pbj_rules.app.permissions.access import Access, require_reason
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.impact import Impact, preview_impact
from pbj_rules.engine.regulation.snapshot import read_rule_files
from pbj_rules.errors import InputError, RuleError
from pbj_rules.office.layout import RULES
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.publishing import publish_with_commit
from pbj_rules.office.rule_edits import DECISION, RuleChange, add_change, has_change, remove_change
from pbj_rules.runtime.jobs import Report, ignore_progress

__all__ = ["PROPOSED", "RuleChanges"]

PROPOSED: Final = "diusulkan"
_APPROVED: Final = "disetujui"
_WITHDRAWN: Final = "ditarik"
_RIGHT: Final = "meninjau"


@frozen
class RuleChanges:
    """Proposals to change a rule, as JSON values; get it from `Desk.rule_changes`. Refusals raise InputError.

    A preview names any package, so only roles that see the whole office read one, and only its reviewers write.
    """

    _session: Session

    def list_targets(self) -> list[Target]:
        """Return the parameters, checks and decisions that can be changed, as they are today."""
        with self._session.open_access() as access:
            office = access.office
        return list_targets(office, self._session.now().date())

    def all(self) -> list[dict[str, Any]]:
        """Return every proposal without its preview, the newest first."""
        with self._session.open_access() as access:
            return [_describe(one) for one in access.kept.rule_changes.all()]

    def read(self, number: int | str) -> dict[str, Any]:
        """Return a proposal with its preview, ``akibat``.

        ``usang``: the rules have changed since the preview; once approved, its entry was edited by hand.
        """
        with self._open() as access:
            record, office = _describe(_load(access, number)), access.office
        is_stale = record["keadaan"] == PROPOSED and record["akibat"]["dari"] != office.snapshot.digest
        if record["keadaan"] == _APPROVED and not office.rule_problems:
            with suppress(InputError):
                is_stale = not has_change(office.own_rule_files, RuleChange.from_dict(record["perubahan"]))
        return record | {"usang": is_stale}

    def propose(
        self, who: str, change: Mapping[str, Any], number: int | str | None = None, *, report: Report = ignore_progress
    ) -> dict[str, Any]:
        """Preview a change and store it as a proposal, or in place of the open proposal ``number``.

        ``change`` has ``jenis``, ``id``, ``nilai``, ``sejak`` and ``dasar_hukum``. No rule changes yet.
        """
        from pbj_rules.app.admin.rule_preview import build_preview

        with self._open(who, _RIGHT) as access:
            office = access.office
            if number is not None:
                _load(access, number, PROPOSED)
        _require_current(office)
        parsed = parse_change(office, change, self._session.now().date())
        preview, sheet = build_preview(office, parsed, report)
        values = {"perubahan": parsed.to_dict(), "akibat": preview, "lembar": sheet}
        with self._open(who, _RIGHT, write=True) as access:
            if number is None:
                number = access.kept.rule_changes.add(values | {"riwayat": []})
            else:
                access.kept.rule_changes.update(_load(access, number, PROPOSED)["id"], values)
            self._record(access, _load(access, number), PROPOSED)
        return self.read(number)

    def preview_package(self, number: int | str, package: int | str) -> Impact:
        """Return what an open proposal would change in one package, with the words of its papers."""
        from pbj_rules.app.admin.rule_preview import load_proposed

        with self._open() as access:
            record, office = _load(access, number, PROPOSED), access.office
        _require_current(office, record["akibat"]["dari"])
        change = RuleChange.from_dict(record["perubahan"])
        proposed = load_proposed(office, add_change(office.own_rule_files, change), change)
        return preview_impact(self._session.package(package), proposed)

    def download(self, number: int | str) -> bytes:
        """Return the Word sheet to sign, as it was previewed."""
        with self._open() as access:
            record = _load(access, number)
            _require_proof(record["akibat"]["bukti"], "ubah usulannya")
            return access.kept.rule_changes.read_sheet(record["id"])

    def approve(self, number: int | str, who: str, to: str, reason: str = "") -> dict[str, Any]:
        """Write a proposal to the rule files and record it. Stored packages keep their rules.

        ``to`` is ``akibat.ke`` of the preview that the caller saw. A conflict with national law needs a ``reason``.
        """
        with self._open(who, _RIGHT, write=True) as access:  # the store's lock also guards the files
            record, office = _load(access, number, PROPOSED), access.office
            preview, change = record["akibat"], RuleChange.from_dict(record["perubahan"])
            _require_proof(preview["bukti"], "ubah usulannya")
            _require_current(office, preview["dari"])
            if to != preview["ke"]:
                raise InputError.of("usulan ini baru saja diubah", remedy="baca lagi akibatnya", kode="sudah-berubah")
            reason = require_reason(reason) if preview["pertentangan"] or reason.strip() else ""
            self._record(access, record, _APPROVED, reason)
            _write(access, add_change(office.own_rule_files, change), change.file)
        return self.read(number)

    def withdraw(self, number: int | str, who: str, reason: str) -> dict[str, Any]:
        """Withdraw a proposal, or take an approved change out of the rule files. Stored packages keep their rules."""
        with self._open(who, _RIGHT) as access:
            record, office = _describe(_load(access, number, PROPOSED, _APPROVED)), access.office
        reason, change = require_reason(reason), RuleChange.from_dict(record["perubahan"])
        files = _plan_removal(office, change) if record["keadaan"] == _APPROVED else None
        with self._open(who, _RIGHT, write=True) as access:
            self._record(access, _load(access, number, record["keadaan"]), _WITHDRAWN, reason)
            if files is not None:
                _require_current(office)
                _write(access, files, change.file)
        return self.read(number)

    @contextmanager
    def _open(self, who: str = "", right: str = "", *, write: bool = False) -> Iterator[Access]:
        with self._session.open_access(who, right, write=write) as access:
            if access.scope is not None:
                raise NotAllowedError.of("usulan aturan hanya untuk peran yang melihat semua paket")
            yield access

    def _record(self, access: Access, record: Mapping[str, Any], state: str, reason: str = "") -> None:
        now = self._session.now()
        event = {"keadaan": state, "oleh": access.who, "kapan": now.isoformat(), "alasan": reason or None}
        access.kept.events.add(f"aturan-{state}", access.who, now, details={"usulan": str(record["id"])})
        access.kept.rule_changes.update(record["id"], {"riwayat": [*record["riwayat"], event]})


def _describe(record: Mapping[str, Any]) -> dict[str, Any]:
    return {**record, "id": str(record["id"]), "keadaan": record["riwayat"][-1]["keadaan"]}


def _load(access: Access, number: int | str, *states: str) -> dict[str, Any]:
    record = access.kept.rule_changes.find(int(number)) if re.fullmatch("[0-9]{1,9}", str(number)) else None
    if record is None:
        raise InputError.of("usulan ini tidak ada", kode="tidak-ada")
    if states and (last := record["riwayat"][-1])["keadaan"] not in states:
        raise InputError.of(f"usulan ini sudah {last['keadaan']} oleh {last['oleh']}", kode="sudah-berubah")
    return record


def _locate(office: OfficeParts) -> Path:
    if office.folder is None:
        raise InputError.of("kantor ini tidak mempunyai folder", remedy="buat dengan `pbj init`")
    return office.folder / RULES


def _require_current(office: OfficeParts, digest: str | None = None) -> None:
    """Refuse unless the office's rules are valid, are what its files say now, and have this digest."""
    if office.rule_problems:
        raise RuleError(office.rule_problems)
    folder = _locate(office)
    on_disk = read_rule_files(folder) if office.rules else {}
    if on_disk != office.own_rule_files or digest not in (None, office.snapshot.digest):
        message = "aturan kantor sudah berubah sejak akibatnya dihitung"
        raise InputError.of(message, remedy="hitung ulang akibatnya", kode="sudah-berubah")


def _require_proof(proof: Mapping[str, Any], remedy: str) -> None:
    if not proof["tuntas"]:
        why = proof["terhenti"] or proof["temuan"][0]["pesan"]
        raise InputError.of(f"aturannya menjadi tidak tuntas: {why}", remedy=remedy, kode="aturan-tidak-tuntas")


def _plan_removal(office: OfficeParts, change: RuleChange) -> dict[str, bytes]:
    from pbj_rules.app.admin.rule_preview import is_in_force, load_proposed, prove_change

    _require_current(office)
    files = remove_change(office.own_rule_files, change)
    rest = load_proposed(office, files, change)
    if is_in_force(rest, change, change.sejak):
        message = f"perubahan ini sudah dipindahkan dari {RULES}/{change.file}"
        raise InputError.of(message, remedy="minta administrator menghapusnya, lalu tarik lagi")
    # A later change of another branch may rely on this one.
    if change.jenis == DECISION and prove_change(office, change)["tuntas"]:
        _require_proof(prove_change(rest, change), "tarik dahulu perubahan yang lebih baru pada keputusan ini")
    return files


def _write(access: Access, files: Mapping[str, bytes], name: str) -> None:
    office = access.office
    file = _locate(office) / name
    if name not in files:
        publish_with_commit(office, access.kept, {}, [file] if file.exists() else ())
    elif files[name] != office.own_rule_files.get(name):
        publish_with_commit(office, access.kept, {file: files[name]})
