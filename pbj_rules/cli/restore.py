"""``pbj restore``: takes a backup in again, where nothing is kept yet."""

from __future__ import annotations

import argparse
from collections.abc import Iterator
from datetime import datetime
from os.path import getmtime
from typing import TYPE_CHECKING

from pbj_rules.cli.argument_parser import Parser, UsageError
from pbj_rules.cli.naming import name_user
from pbj_rules.office.model import Office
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


def run(options: argparse.Namespace, office: Office) -> int:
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
    series = [one for one in inventory.series if one.terakhir]
    yield "Nomor terakhir setiap deret:" if series else "Belum ada nomor di dalamnya."
    yield from (f"  {one.tahun}, {one.unit}, {one.naskah}: {one.terakhir}" for one in series)
    yield "Akun dan kunci yang kembali:" if inventory.accounts else "Tidak ada akun atau kunci di dalamnya."
    yield from (f"  {line}" for line in inventory.accounts)
    yield (
        "Peringatan: nomor yang terbit sesudah cadangan dibuat tidak ada di sini dan dapat terulang. "
        "Cocokkan dengan arsip, lalu lanjutkan deretnya di halaman Nomor atau dengan `pbj register --lanjut`."
    )
    yield "Peringatan: id paket yang dibuat sesudahnya akan dipakai paket lain. Beri tahu program yang menyimpannya."
    if inventory.accounts:
        yield "Peringatan: akun, sandi, dan kunci yang dicabut sesudahnya berlaku lagi. Cabut ulang di halaman Akun."


def _format_time(when: datetime) -> str:
    return f"{tanggal_panjang(when.date())} pukul {when:%H.%M} ({when:%Y-%m-%dT%H:%M:%S%z})"
