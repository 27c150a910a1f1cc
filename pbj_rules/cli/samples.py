"""``pbj samples``: the shipped cases, to read and to start from."""

from __future__ import annotations

import argparse
import os
from pathlib import Path

from pbj_rules.cli.argument_parser import Parser
from pbj_rules.errors import InputError
from pbj_rules.office.model import Office
from pbj_rules.runtime.files import write_files
from pbj_rules.runtime.resources import cases_in, samples_directory

__all__ = ["arguments", "run"]


def arguments(command: Parser) -> None:
    command.add_argument("--out", metavar="FOLDER", help="salin semua kasus contoh ke folder ini")


def run(options: argparse.Namespace, _office: Office) -> int:
    """Lists the samples with their paths, or copies them into a folder, with what is expected of them."""
    home = samples_directory()
    cases = cases_in(home)
    if options.out is None:
        for file in cases:
            print(file)
        return 0
    target = Path(options.out)
    if os.path.lexists(target):
        raise InputError.of(
            "folder tujuan sudah ada", str(target), remedy="sebutkan folder baru", kode="berkas-sudah-ada"
        )
    files = (file for pattern in ("*.yaml", "*.csv", "*.xlsx") for file in home.rglob(pattern))
    write_files((target / file.relative_to(home), file.read_bytes()) for file in files)
    print(f"{len(cases)} kasus contoh disalin ke {target}")
    return 0
