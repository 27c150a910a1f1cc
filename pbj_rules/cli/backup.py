"""``pbj backup``: everything that an office keeps, in one new file."""

from __future__ import annotations

import argparse
import sys

from pbj_rules.cli.argument_parser import Parser, UsageError
from pbj_rules.office.model import Office

__all__ = ["arguments", "run"]


def arguments(command: Parser) -> None:
    command.description = (
        "Menyalin simpanan, profil, templat, dan aturan kantor ke satu berkas, lalu memeriksa salinannya.\n"
        "Boleh dijalankan selagi kantor bekerja. Memulihkannya: pbj restore BERKAS"
    )
    command.add_argument("file", metavar="BERKAS", help="berkas baru, mis. cadangan-2026-04-01.sqlite")
    command.add_argument(
        "--database", metavar="ALAMAT", dest="register", help="simpanan lain, postgresql://… (bawaan: milik kantor)"
    )


def run(options: argparse.Namespace, office: Office) -> int:
    if not office.keeps_numbers:
        raise UsageError("sebutkan kantornya dengan --kantor FOLDER, atau databasenya dengan --database ALAMAT")
    from pbj_rules.office.backup import back_up

    inventory = back_up(office, options.file)
    if any(inventory.counts.values()):
        print(f"ditulis: {options.file}\nDari: {inventory.store}\nDiperiksa, utuh: {inventory}.")
    else:
        print(f"ditulis: {options.file}\nTANPA DATA: {inventory}.")
        print(f"Peringatan: cadangan ini tanpa data, karena {inventory.store} kosong atau tidak ada.", file=sys.stderr)
    for note in inventory.notes:
        print(f"Catatan: {note}")
    return 0
