"""``pbj diff``: what changed between two versions of rules, or between the papers of two cases, templates or files."""

from __future__ import annotations

import argparse

from pbj_rules.cli.argument_parser import Parser, UsageError
from pbj_rules.cli.diff_papers import diff_papers
from pbj_rules.cli.diff_rules import diff_rules
from pbj_rules.cli.sides import kind_of_both, read_sides
from pbj_rules.office.parts import OfficeParts

__all__ = ["arguments", "run"]


def arguments(command: Parser) -> None:
    command.description = (
        "Dua versi aturan (id peraturan, folder aturan, atau folder `aturan` sebuah kantor): apa yang berubah,\n"
        "mengapa, dan kasus mana yang diputus lain; dengan --out juga sebagai lembar Word untuk ditandatangani.\n"
        "Dua berkas kasus; dua folder templat atau dua templat .docx (dengan --kasus); dua berkas .docx apa adanya:\n"
        "naskah Word dengan perubahan terlacak dari A ke B."
    )
    command.epilog = "Tolak semua perubahan di Word: naskah A. Terima semua: naskah B."
    command.add_argument("a", metavar="A", help="versi lama")
    command.add_argument("b", metavar="B", help="versi baru")
    command.add_argument("--out", metavar="FOLDER", help="tulis berkas Word ke folder ini; hanya aturan dapat tanpanya")
    command.add_argument(
        "--kasus",
        metavar="BERKAS",
        help="kasus yang dirender dengan kedua templat atau aturan; untuk aturan juga sebuah folder kasus",
    )
    command.add_argument("--profile", metavar="BERKAS", help="profil kantor: kop, pejabat, nomor, kertas")
    command.add_argument("--json", action="store_true", help="hasil sebagai satu objek JSON")


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    """Compares, tells, and writes what was asked for; a difference is no failure."""
    kind = kind_of_both(options.a, options.b, office)
    if kind == "aturan":
        diff_rules(options, office)
        return 0
    if options.out is None:
        raise UsageError("argumen ini wajib: --out FOLDER, tempat naskah dengan perubahan terlacak")
    diff_papers(options, read_sides(kind, options.a, options.b, options.kasus, office))
    return 0
