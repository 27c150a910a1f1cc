"""The options of ``pbj register`` that list and change series and unit names."""

from __future__ import annotations

import argparse
import sys

from rich.text import Text

from pbj_rules.cli.argument_parser import Parser, UsageError
from pbj_rules.cli.naming import name_user
from pbj_rules.cli.screen import plain_table, screen
from pbj_rules.errors import InputError
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.series import SeriesReport, add_unit_name, continue_series, report_series, waive_originals
from pbj_rules.store.events import Actor

__all__ = ["add_options", "apply_options", "read_report", "show_series"]


def add_options(command: Parser) -> None:
    command.add_argument("--deret", action="store_true", help="daftar deret nomor, dengan nomor berikutnya")
    command.add_argument("--lanjut", metavar="N", type=int, help="naskah berikutnya mendapat nomor urut ini")
    command.add_argument("--tahun", metavar="TAHUN", type=int, help="untuk --lanjut (bawaan: tahun ini)")
    command.add_argument("--naskah", metavar="ID", help="untuk --lanjut (bawaan: semua naskah)")
    command.add_argument("--unit", metavar="NAMA", help="kantor atau perangkat daerah (bawaan --lanjut: semua)")
    command.add_argument("--alias", metavar="NAMA", help="nama lain --unit; deret keduanya digabung")
    command.add_argument("--ganti-nama", metavar="NAMA", help="nama baru --unit; deretnya berlanjut")
    command.add_argument("--tanpa-asli", metavar="KASUS", help="nyatakan naskah kasus ini dari versi lama hilang")


def apply_options(options: argparse.Namespace, office: OfficeParts) -> bool:
    """Make the change that the options ask for; return whether there was one."""
    asked = [
        name for name in ("lanjut", "alias", "ganti_nama", "tanpa_asli", "ambil") if vars(options)[name] is not None
    ]
    name, by = (
        options.ganti_nama if options.alias is None else options.alias,
        Actor(name_user("register"), office.now()),
    )
    if len(asked) > 1:
        raise UsageError("pilih salah satu: --lanjut, --alias, --ganti-nama, --tanpa-asli atau --ambil")
    if options.lanjut is not None:
        continue_series(office, options.lanjut, by.who, by.when, options.tahun, options.unit, options.naskah)
    elif options.tahun is not None or options.naskah is not None:
        raise UsageError("--tahun dan --naskah memerlukan --lanjut N")
    elif (name is None) != (options.unit is None):
        raise UsageError("sebutkan --unit NAMA bersama --alias, --ganti-nama atau --lanjut")
    elif name is not None:
        add_unit_name(office, options.unit, name, rename=options.alias is None, by=by)
    elif options.tanpa_asli is not None:
        waive_originals(office, options.tanpa_asli, by.who, by.when)
    return bool(asked) and options.ambil is None


def read_report(office: OfficeParts) -> SeriesReport:
    """Return the state of the series; a broken profile must not hide the register."""
    try:
        return report_series(office)
    except InputError as error:
        report = report_series(office, use_profile=False)
        print(f"Catatan: nama unit tidak dicocokkan dengan profil: {error.problems[0]}", file=sys.stderr)
        return report


def show_series(report: SeriesReport) -> None:
    """Print each unit with its other names and its series."""
    console = screen()
    numbered = {unit.nama for unit in report.unit if report.is_numbered(unit)}
    for name, aliases in ((None, ()), *((unit.nama, unit.alias) for unit in report.unit)):
        table = plain_table("Naskah", "Tahun", "Terakhir", "Berikutnya", whole=(1, 2, 3))
        for series in report.buku:
            if series.unit == name:
                last = str(series.terakhir or "–")
                table.add_row(Text(series.describe_papers()), series.describe_year(), last, str(series.berikut))
        if name is not None or table.rows:
            others = f" (nama lain: {'; '.join(aliases)})" if aliases else ""
            console.print(Text.assemble((name or "Semua unit", "bold"), others))
            otherwise = "Memakai deret di bawah “Semua unit”." if name in numbered else "Belum ada nomor."
            console.print(table if table.rows else otherwise)
            console.print()
