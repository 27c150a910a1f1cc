"""``pbj backup``: everything that an office keeps, in one new file."""

from __future__ import annotations

import argparse
import sys
from pathlib import Path

from pbj_rules.cli.argument_parser import Parser, UsageError
from pbj_rules.cli.naming import name_user
from pbj_rules.office.model import Office
from pbj_rules.office.parts import OfficeParts

__all__ = ["arguments", "run"]


def arguments(command: Parser) -> None:
    command.description = (
        "Menyalin simpanan, profil, templat, dan aturan kantor ke satu berkas, lalu memeriksa salinannya.\n"
        "Boleh dijalankan selagi kantor bekerja. Memulihkannya: pbj restore BERKAS"
    )
    command.add_argument("file", metavar="BERKAS", help="berkas baru, mis. cadangan-2026-04-01.sqlite")
    text = "BERKAS adalah folder: tulis cadangan bertanggal di sana, dan sisakan N yang terbaru"
    command.add_argument("--simpan", metavar="N", type=_parse_count, help=text)
    command.add_argument(
        "--database", metavar="ALAMAT", dest="register", help="simpanan lain, postgresql://… (bawaan: milik kantor)"
    )


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    if not office.keeps_numbers:
        raise UsageError("sebutkan kantornya dengan --kantor FOLDER, atau databasenya dengan --database ALAMAT")
    from pbj_rules.office.backup import back_up, back_up_rotating

    file, who = options.file, name_user("backup")
    if options.simpan:
        file, inventory = back_up_rotating(office, Path(file), options.simpan, who=who)
    else:
        inventory = back_up(Office(office), file, who=who)
    if any(inventory.counts.values()):
        print(f"ditulis: {file}\nDari: {inventory.store}\nDiperiksa, utuh: {inventory}.")
    else:
        print(f"ditulis: {file}\nTANPA DATA: {inventory}.")
        print(f"Peringatan: cadangan ini tanpa data, karena {inventory.store} kosong atau tidak ada.", file=sys.stderr)
    for note in inventory.notes:
        print(f"Catatan: {note}")
    return 0


def _parse_count(text: str) -> int:
    if text.isdecimal() and len(text) < 7 and int(text) > 0:
        return int(text)
    raise UsageError(f"--simpan `{text}` tidak dapat dipakai; seharusnya jumlah cadangan, paling sedikit 1")
