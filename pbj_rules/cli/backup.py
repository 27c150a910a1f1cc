"""``pbj backup``: everything that an office keeps, in one new file."""

from __future__ import annotations

import argparse
from pathlib import Path

from pbj_rules.cli.argument_parser import Parser, UsageError
from pbj_rules.office.model import Office

__all__ = ["arguments", "run"]


def arguments(command: Parser) -> None:
    command.description = (
        "Menyalin semua simpanan kantor ke satu berkas: paket dan riwayatnya, nomor, naskah terbit, tinjauan, akun.\n"
        "Boleh dijalankan selagi kantor bekerja. Memulihkannya: pbj restore BERKAS"
    )
    command.add_argument("file", metavar="BERKAS", help="berkas baru, mis. cadangan-2026-04-01.sqlite")
    command.add_argument(
        "--database", metavar="ALAMAT", dest="register", help="simpanan di database ini, postgresql://…"
    )


def run(options: argparse.Namespace, office: Office) -> int:
    if not office.keeps_numbers:
        raise UsageError("sebutkan kantornya dengan --kantor FOLDER, atau databasenya dengan --database ALAMAT")
    from pbj_rules.store.copying import back_up

    back_up(office.store, Path(options.file))
    print(f"ditulis: {options.file}")
    return 0
