"""``pbj samples``: the shipped cases, to read and to start from."""

from __future__ import annotations

import argparse
import os
import sys
from collections import Counter
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from pbj_rules.cli.argument_parser import Parser
from pbj_rules.errors import InputError
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.files import write_files
from pbj_rules.runtime.resources import cases_in, samples_directory

__all__ = ["arguments", "run"]

_FIRST: Final = "mulai"  # the folder of the filled cases that a newcomer starts with


def arguments(command: Parser) -> None:
    command.add_argument("--out", metavar="FOLDER", help="salin semua kasus contoh ke folder ini")


def run(options: argparse.Namespace, _office: OfficeParts) -> int:
    """List the samples, or copy them into a folder with what is expected of them. A pipe gets every path."""
    home = samples_directory()
    cases = cases_in(home)
    if options.out is not None:
        _copy_samples(home, Path(options.out))
        print(f"{len(cases)} kasus contoh disalin ke {options.out}")
    elif sys.stdout.isatty():
        _print_overview(home, cases)
    else:
        for file in sorted(cases, key=lambda case: case.parent.name != _FIRST):
            print(file)
    return 0


def _copy_samples(home: Path, target: Path) -> None:
    if os.path.lexists(target):
        raise InputError.of(
            "folder tujuan sudah ada", str(target), remedy="sebutkan folder baru", kode="berkas-sudah-ada"
        )
    files = (file for pattern in ("*.yaml", "*.csv", "*.xlsx") for file in home.rglob(pattern))
    write_files((target / file.relative_to(home), file.read_bytes()) for file in files)


def _print_overview(home: Path, cases: Sequence[Path]) -> None:
    from pbj_rules.cli.screen import plain_table, screen  # a pipe needs no rich

    first = [file for file in cases if file.parent.name == _FIRST]
    table = plain_table("Berkas", "Isinya")
    for file in first:
        opening = file.read_text("utf-8").partition("\n")[0]
        table.add_row(f"{_FIRST}/{file.name}", opening.lstrip("# "))
    counts = Counter(file.parent.name for file in cases if file not in first)
    others = ", ".join(f"{folder} ({count})" for folder, count in counts.items())

    console = screen()
    console.print(f"Mulailah dari {len(first)} kasus lengkap ini:\n", style="bold")
    console.print(table)
    console.print(f"\n{counts.total()} contoh lain, menurut prosedurnya:", style="bold")
    console.print(others)
    console.print(f"\nSemuanya ada di {home}", soft_wrap=True)
    console.print("Salin: pbj samples --out contoh", style="dim")
    console.print(f"Jalankan: pbj run contoh/{_FIRST}/{first[0].name} --final --out keluaran", style="dim")
