"""``pbj restore``: takes a backup in again, where nothing is kept yet."""

from __future__ import annotations

import argparse
from collections.abc import Iterator
from datetime import datetime
from os.path import getmtime
from typing import TYPE_CHECKING

from pbj_rules.cli.argument_parser import Parser, UsageError
from pbj_rules.cli.naming import name_user
from pbj_rules.office.parts import OfficeParts
from pbj_rules.values.formatting import tanggal_panjang

if TYPE_CHECKING:
    from pbj_rules.office.backup import Inventory

__all__ = ["arguments", "run"]


def arguments(command: Parser) -> None:
    command.description = (
        "Memulihkan salinan buatan `pbj backup` ke simpanan kantor yang masih kosong; yang berisi tidak ditimpa.\n"
        "Folder --kantor dibuat bila belum ada. Dengan --database, simpanan pindah dan kantor mengingat alamatnya."
    )
    command.add_argument("file", metavar="BERKAS", help="salinan cadangannya")
    command.add_argument("--database", metavar="ALAMAT", dest="register", help="ke database ini, postgresql://…")


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    if not office.keeps_numbers:
        raise UsageError("sebutkan kantornya dengan --kantor FOLDER, atau databasenya dengan --database ALAMAT")
    from pbj_rules.office.backup import restore

    inventory = restore(options.file, office.folder, office.register, who=name_user("restore"))
    print(f"Dipulihkan dan diperiksa: {inventory}.\nSimpanan: {inventory.store}")
    print(*_describe(inventory, options.file), sep="\n")
    for note in inventory.notes:
        print(f"Catatan: {note}")
    return 0


def _describe(inventory: Inventory, file: str) -> Iterator[str]:
    if inventory.made:
        yield f"Cadangan dibuat {_format_time(inventory.made)}."
    else:
        changed = _format_time(datetime.fromtimestamp(getmtime(file)).astimezone())
        yield f"Cadangan ini tidak mencatat tanggalnya; berkasnya terakhir diubah {changed}."
    for heading, lines in inventory.list_contents():
        yield heading
        yield from (f"  {line}" for line in lines)
    yield from (f"Peringatan: {warning}" for warning in inventory.list_warnings("pbj register --lanjut"))


def _format_time(when: datetime) -> str:
    return f"{tanggal_panjang(when.date())} pukul {when:%H.%M} ({when:%Y-%m-%dT%H:%M:%S%z})"
