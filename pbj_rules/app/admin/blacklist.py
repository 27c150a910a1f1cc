"""Imports and summarizes the blacklist of an office, for the command and the page alike."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from contextlib import suppress
from datetime import date
from hashlib import sha256
from pathlib import Path

from pbj_rules.app.packages.package import Package
from pbj_rules.bulk.listed import read_blacklist
from pbj_rules.engine.case.blacklist_entries import Entry
from pbj_rules.engine.evaluation.blacklist_excerpt import derived_facts
from pbj_rules.engine.sanctions.blacklist import Blacklist
from pbj_rules.engine.sanctions.losses import describe_losses, list_lost_sanctions
from pbj_rules.engine.sanctions.notices import describe_source
from pbj_rules.engine.sanctions.storage import serialize_blacklist
from pbj_rules.engine.sanctions.vocabulary import parse_status
from pbj_rules.errors import InputError, Problem
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.sources import Source
from pbj_rules.office.layout import BLACKLIST
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.publishing import publish_with_commit
from pbj_rules.store import Kept
from pbj_rules.store.events import Actor
from pbj_rules.values.formatting import angka, tanggal_panjang
from pbj_rules.values.npwp import parse_npwp

__all__ = ["LostSanctionsError", "import_blacklist", "summarize_blacklist"]


class LostSanctionsError(InputError):
    """A new list lacks ``count`` running sanctions, and nobody has agreed to that."""

    def __init__(self, lost: Sequence[Entry]) -> None:
        remedy = "impor menggantikan seluruh daftar, jadi pakai berkas yang lengkap"
        super().__init__([Problem(describe_losses(lost), remedy=remedy, kode="belum-dipastikan")])
        self.count = len(lost)


def import_blacklist(
    office: OfficeParts,
    source: Path | Source,
    day: date | None,
    today: date,
    by: Actor | None = None,
    *,
    accepted_losses: int = 0,
) -> tuple[Blacklist, Account]:
    """Make a file the office's list, in place of the last one. Raises InputError; then nothing changes.

    ``accepted_losses``: how many running sanctions may be lost; more are refused. The account names them.
    """
    if office.folder is None:
        message, remedy = "daftar hitam disimpan dalam folder kantor", "buat dengan `pbj init`, lalu pakai --kantor"
        raise InputError.of(message, remedy=remedy, kode="kantor-tidak-ditemukan")
    if day is not None and day > today:  # such a list would never be called stale
        message = f"tanggal daftar, {tanggal_panjang(day)}, belum tiba"
        raise InputError.of(message, remedy="tulis hari daftar itu diunduh", kode="bukan-tanggal")
    blacklist, account = read_blacklist(source, day, office.folder)
    lost = _list_losses(office, blacklist, today)
    if len(lost) > accepted_losses:
        raise LostSanctionsError(lost)
    if lost:
        account.note(f"Peringatan: {describe_losses(lost)}. Impor menggantikan seluruh daftar.")
    content = serialize_blacklist(blacklist)
    details = {
        "entri": len(blacklist.entries),
        "tanggal": day and day.isoformat(),
        "sidik": sha256(content).hexdigest(),
    }
    with office.store.writing() as kept:
        _store_excerpts(office, kept)
        (by or Actor(when=office.now())).log(kept.connection, "daftar-hitam-diimpor", details)
        publish_with_commit(office, kept, {office.folder / BLACKLIST: content})
    return blacklist, account


def _list_losses(office: OfficeParts, new: Blacklist, today: date) -> list[Entry]:
    try:
        old = office.current_blacklist
    except InputError:  # a damaged list must be replaceable
        return []
    return [] if old is None else list_lost_sanctions(old, new, today)


def _store_excerpts(office: OfficeParts, kept: Kept) -> None:
    """Keeps what the outgoing list decided in packages that were waiting for it and that nobody has saved since."""
    try:
        if office.current_blacklist is None:
            return
    except InputError:  # a damaged list decided nothing, and must be replaceable
        return
    for stored in kept.cases.all():
        with suppress(InputError):  # a package that cannot be read has no decision to keep
            pinned = office.pins.resolve(stored.rules)
            if derived_facts(pinned.engine.regulation, stored.file.get("sop", "")):
                kept.cases.change(stored, Package(stored, office).typed, "Impor daftar hitam", office.now())


def summarize_blacklist(blacklist: Blacklist) -> list[str]:
    """Its size, date and statuses, in sentences."""
    statuses = Counter(map(_name_status, blacklist.entries))
    lines = [
        f"{angka(len(blacklist.entries))} entri, {describe_source(blacklist.source, date.min) or 'tanpa tanggal'}.",
        f"Menurut statusnya: {', '.join(f'{angka(count)} {status}' for status, count in statuses.most_common())}.",
    ]
    if partial := sum(not parse_npwp(entry.get("npwp", "")) for entry in blacklist.entries):
        lines.append(f"{angka(partial)} entri tanpa NPWP utuh: penyedia yang cocok ditanyakan, tidak langsung ditolak.")
    return lines


def _name_status(entry: Entry) -> str:
    """An entry without a status may have ended by its dates."""
    if "status" not in entry:
        return "tanpa status"
    return parse_status(entry["status"]) or "tidak dikenal"
