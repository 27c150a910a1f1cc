"""Imports and summarizes the blacklist of an office, for the command and the page alike."""

from __future__ import annotations

from collections import Counter
from datetime import date
from pathlib import Path

from pbj_rules.blacklist import Blacklist
from pbj_rules.bulk.listed import read_blacklist
from pbj_rules.errors import InputError, Problem
from pbj_rules.formatting import angka, tanggal_panjang
from pbj_rules.office import BLACKLIST, Office
from pbj_rules.sanctions.notices import describe_source
from pbj_rules.sanctions.storage import serialize_blacklist
from pbj_rules.sanctions.vocabulary import parse_status
from pbj_rules.tables.account import Account
from pbj_rules.tables.sources import Source
from pbj_rules.values.npwp import is_regular_npwp
from pbj_rules.writing import write_files

__all__ = ["import_blacklist", "summarize_blacklist"]


def import_blacklist(office: Office, source: Path | Source, day: date | None, today: date) -> tuple[Blacklist, Account]:
    """Makes a file the office's list, in place of the last one. Raises InputError; then nothing changes."""
    if office.folder is None:
        message, remedy = "daftar hitam disimpan dalam folder kantor", "buat dengan `pbj init`, lalu pakai --kantor"
        raise InputError([Problem(message, remedy=remedy, kode="kantor-tidak-ditemukan")])
    if day is not None and day > today:  # such a list would never be called stale
        message = f"tanggal daftar, {tanggal_panjang(day)}, belum tiba"
        raise InputError([Problem(message, remedy="tulis hari daftar itu diunduh", kode="bukan-tanggal")])
    blacklist, account = read_blacklist(source, day, office.folder)
    write_files([(office.folder / BLACKLIST, serialize_blacklist(blacklist))])
    return blacklist, account


def summarize_blacklist(blacklist: Blacklist) -> list[str]:
    """Its size, date and statuses, in sentences."""
    statuses = Counter(parse_status(entry.get("status")) or "tidak dikenal" for entry in blacklist.entries)
    lines = [
        f"{angka(len(blacklist.entries))} entri, {describe_source(blacklist.source, date.min) or 'tanpa tanggal'}.",
        f"Menurut statusnya: {', '.join(f'{angka(count)} {status}' for status, count in statuses.most_common())}.",
    ]
    if partial := sum(not is_regular_npwp(entry.get("npwp", "")) for entry in blacklist.entries):
        lines.append(f"{angka(partial)} entri tanpa NPWP utuh: penyedia yang cocok ditanyakan, tidak langsung ditolak.")
    return lines
