"""``pbj schedule``: when each row of a case begins and ends, and the limits that the law sets."""

from __future__ import annotations

import argparse
from collections.abc import Iterator
from pathlib import Path

from rich.console import Console
from rich.text import Text

from pbj_rules.cli.argument_parser import Parser, UsageError
from pbj_rules.cli.screen import print_hanging, print_json, screen
from pbj_rules.documents.schedule import Schedule, Tahap
from pbj_rules.documents.schedule.calendar_file import Revision
from pbj_rules.documents.schedule.export import export_schedule
from pbj_rules.documents.schedule.wording import days_said, length_said, limit_said, other_end_cited, shown_stages
from pbj_rules.office.model import Office
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.registers import read_case
from pbj_rules.runtime.files import write_files
from pbj_rules.values.formatting import tanggal_panjang

__all__ = ["arguments", "run"]


def arguments(command: Parser) -> None:
    command.description = (
        "Menghitung kapan setiap baris kasus mulai dan selesai, dengan masa sanggah dan tenggat hukumnya. Yang sudah\n"
        "bertanggal dalam kasus tetap; yang belum diputus dianggap berjalan biasa."
    )
    command.add_argument("file", metavar="BERKAS", help="berkas kasus")
    command.add_argument("--json", action="store_true", help="jadwal sebagai JSON (pbj-jadwal/1)")
    command.add_argument("--xlsx", metavar="BERKAS", help="tulis juga buku kerja Excel")
    command.add_argument("--ics", metavar="BERKAS", help="tulis juga berkas untuk kalender di komputer atau telepon")
    command.add_argument("--svg", metavar="BERKAS", help="tulis juga bagannya, untuk rapat")


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    """Plans the case, writes the files that are asked for, and tells the schedule."""
    for name in ("xlsx", "ics", "svg"):
        if getattr(options, name) == "":
            raise UsageError(f"--{name} memerlukan nama berkas, mis. jadwal.{name}")
    schedule = Office(office).schedule(read_case(office, options.file))
    files = list(_files(schedule, office, options))
    write_files(files)
    if options.json:
        print_json(schedule.to_dict())
        return 0
    _tell(schedule, screen())
    for path, _ in files:
        print(f"ditulis: {path}")
    return 0


def _files(schedule: Schedule, office: OfficeParts, options: argparse.Namespace) -> Iterator[tuple[Path, bytes]]:
    for suffix in ("xlsx", "ics", "svg"):
        if (path := getattr(options, suffix)) is not None:
            revision = Revision.from_file(schedule.kasus, options.file)
            yield Path(path), export_schedule(schedule, suffix, office.calendar, revision)


def _tell(schedule: Schedule, console: Console) -> None:
    end = f", selesai {tanggal_panjang(schedule.selesai)}" if schedule.selesai is not None else ""
    console.print(Text.assemble((schedule.kasus, "bold"), f"  mulai {tanggal_panjang(schedule.mulai)}{end}"))
    for stage in shown_stages(schedule):
        _tell_stage(stage, console)
    console.print()
    if schedule.dianggap:
        words = "; ".join(f"{one.judul} (baris {one.baris}): {one.nilai}" for one in schedule.dianggap)
        print_hanging(console, Text(), Text(f"Belum diputus, dan dianggap berjalan biasa: {words}."), 2)
    for warning in schedule.peringatan:
        console.print(Text(f"Peringatan: {warning}.", style="yellow"))


def _tell_stage(stage: Tahap, console: Console) -> None:
    """A stage in lines that can be read aloud."""
    margin = 2 * stage.tingkat
    console.print()
    title = Text.assemble((f"{stage.baris}  ", "bold cyan"), stage.judul)
    print_hanging(console, Text(" " * margin), title, margin + 4)
    days = days_said(stage.mulai, stage.selesai)
    length = f" ({length_said(stage)})" if stage.hari_kalender else ""
    state = "" if stage.keadaan == "terjadi" else f", {stage.keadaan}"
    lines = [(f"{days}{length}{state}", "green" if stage.tercatat else "")]
    for limit in stage.tenggat:
        source = limit.menurut or ", ".join((limit.dasar, *limit.anomali))
        lines.append((f"{limit_said(limit)} ({source})", "magenta"))
    lines += [(other_end_cited(end), "yellow") for end in stage.ujung_lain]
    for words, style in lines:
        print_hanging(console, Text(" " * (margin + 4)), Text(words, style=style), margin + 6)
