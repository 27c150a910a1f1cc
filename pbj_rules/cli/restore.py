"""``pbj restore``: takes a backup in again, where nothing is kept yet."""

from __future__ import annotations

import argparse

from pbj_rules.cli.argument_parser import Parser, UsageError
from pbj_rules.office.model import Office

__all__ = ["arguments", "run"]


def arguments(command: Parser) -> None:
    command.description = (
        "Memulihkan salinan buatan `pbj backup` ke simpanan kantor yang masih kosong; yang berisi tidak ditimpa.\n"
        "Folder --kantor dibuat bila belum ada. Dengan --database, simpanan pindah dan kantor mengingat alamatnya."
    )
    command.add_argument("file", metavar="BERKAS", help="salinan cadangannya")
    command.add_argument("--database", metavar="ALAMAT", dest="register", help="ke database ini, postgresql://…")


def run(options: argparse.Namespace, office: Office) -> int:
    if not office.keeps_numbers:
        raise UsageError("sebutkan kantornya dengan --kantor FOLDER, atau databasenya dengan --database ALAMAT")
    from pbj_rules.office.backup import restore

    inventory = restore(options.file, office.folder, office.register)
    print(f"Dipulihkan dan diperiksa: {inventory}.\nSimpanan: {inventory.store}")
    for note in inventory.notes:
        print(f"Catatan: {note}")
    return 0
