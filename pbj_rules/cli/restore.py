"""``pbj restore``: takes a backup in again, where nothing is kept yet."""

from __future__ import annotations

import argparse
from pathlib import Path

from pbj_rules.cli.argument_parser import Parser, UsageError
from pbj_rules.office.model import Office

__all__ = ["arguments", "run"]


def arguments(command: Parser) -> None:
    command.description = (
        "Memulihkan salinan buatan `pbj backup` ke simpanan kantor yang masih kosong; yang berisi tidak ditimpa.\n"
        "Dengan --database, simpanan pindah ke PostgreSQL."
    )
    command.add_argument("file", metavar="BERKAS", help="salinan cadangannya")
    command.add_argument("--database", metavar="ALAMAT", dest="register", help="ke database ini, postgresql://…")


def run(options: argparse.Namespace, office: Office) -> int:
    if not office.keeps_numbers:
        raise UsageError("sebutkan kantornya dengan --kantor FOLDER, atau databasenya dengan --database ALAMAT")
    from pbj_rules.store.copying import restore

    restore(Path(options.file), office.store)
    print("Semuanya sudah kembali.")
    return 0
