"""Scheduled backups: dated files in one folder, of which the newest are kept."""

from __future__ import annotations

from contextlib import suppress
from datetime import datetime
from hashlib import sha256
from itertools import count
from os.path import lexists
from pathlib import Path

from pbj_rules.errors import reason_of
from pbj_rules.runtime.open_files import delete_file
from pbj_rules.store import Store
from pbj_rules.store.backup_file import read_label

__all__ = ["label_scheduled", "name_backup", "prune_backups"]


def name_backup(folder: Path, now: datetime) -> Path:
    """Return an unused, dated name."""
    names = (folder / f"cadangan-{now:%Y-%m-%d-%H%M%S}{f'_{n}' * (n > 1)}.sqlite" for n in count(1))
    return next(name for name in names if not lexists(name))


def label_scheduled(store: Store, file: Path) -> dict[str, str]:
    """Return what marks a backup as one that retention may delete. A copy under another name is not."""
    return {"jadwal": sha256(store.name.encode(errors="replace")).hexdigest(), "nama": file.name}


def prune_backups(store: Store, newest: Path, keep: int) -> list[str]:
    """Delete this store's scheduled backups beyond ``keep``, and return notes. ``newest`` is verified, and stays."""
    older = []
    for file in newest.parent.glob("cadangan-*.sqlite"):
        label = read_label(file) if file != newest and file.is_file() and not file.is_symlink() else {}
        if label_scheduled(store, file).items() <= label.items():
            with suppress(KeyError, ValueError):
                older.append((datetime.fromisoformat(label["waktu"]), file, int(label["baris"])))
    if not (own := read_label(newest)):
        return [f"Cadangan lama tidak dihapus, karena {newest.name} tidak dapat dibuka lagi."]
    notes, records = [], int(own["baris"])
    for _, file, held in sorted(older, reverse=True)[keep - 1 :]:
        if held > records:  # the store was emptied or set back, so this may be the last good copy
            notes.append(f"{file.name} tidak dihapus, karena memuat lebih banyak nomor dan riwayat daripada yang baru.")
            continue
        try:
            delete_file(file)
            notes.append(f"Cadangan lama dihapus: {file.name}.")
        except OSError as error:
            notes.append(f"{file.name} tidak dapat dihapus: {reason_of(error)}.")
    return notes
