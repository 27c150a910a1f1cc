"""``pbj blacklist``: imports the office's blacklist, or shows the one that it has."""

from __future__ import annotations

import argparse
from pathlib import Path

from attrs import evolve

from pbj_rules.app.admin.blacklist import LostSanctionsError, import_blacklist, summarize_blacklist
from pbj_rules.cli.argument_parser import Parser, UsageError
from pbj_rules.cli.naming import name_user
from pbj_rules.engine.sanctions.notices import list_warnings
from pbj_rules.errors import InputError
from pbj_rules.office.layout import BLACKLIST
from pbj_rules.office.parts import OfficeParts
from pbj_rules.store.events import Actor
from pbj_rules.values.parse import parse_value

__all__ = ["arguments", "run"]


def arguments(command: Parser) -> None:
    command.description = (
        "Mengimpor daftar hitam ke folder kantor, menggantikan yang lama. Setiap kasus lalu diperiksa dengannya.\n"
        "Tanpa BERKAS: menunjukkan daftar yang sedang dipakai."
    )
    command.add_argument("file", metavar="BERKAS", nargs="?", help="ekspor INAPROC atau tabel sendiri: .xlsx, .csv")
    command.add_argument("--tanggal", metavar="TANGGAL", help="hari daftar itu diunduh; dicetak pada naskah")
    text = "sebanyak ini sanksi yang masih berjalan boleh hilang bersama daftar lama"
    command.add_argument("--hapus-sanksi", metavar="N", type=int, default=0, help=text)
    command.add_argument("--database", metavar="ALAMAT", dest="register", help="bila paket kantor disimpan di sana")


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    today = office.now().date()
    if options.file is not None:
        day = parse_value("tanggal", options.tanggal or "", today=today, place="--tanggal")
        by = Actor(name_user("blacklist"), office.now())
        try:
            file, accepted = Path(options.file), options.hapus_sanksi
            blacklist, account = import_blacklist(office, file, day, today, by, accepted_losses=accepted)
        except LostSanctionsError as error:
            (problem,) = error.problems
            remedy = f"{problem.remedy}. Bila memang tidak berlaku lagi, ulangi dengan --hapus-sanksi {error.count}"
            raise InputError([evolve(problem, remedy=remedy)]) from None
        print(*account.lines(), f"ditulis: {Path(office.folder or '', BLACKLIST)}", "", sep="\n")
    elif options.tanggal is not None:
        raise UsageError("--tanggal memerlukan BERKAS daftar hitamnya")
    elif office.current_blacklist is None:
        print("Kantor ini belum mempunyai daftar hitam. Impor dengan: pbj blacklist BERKAS --tanggal TANGGAL")
        return 0
    else:
        blacklist = office.current_blacklist
    print(*summarize_blacklist(blacklist), sep="\n")
    for warning in list_warnings(blacklist.source, today):
        print(f"Peringatan: {warning}.")
    if blacklist.day is None:
        print("Supaya naskah menyebut hari daftar ini diunduh, impor dengan --tanggal TANGGAL.")
    return 0
