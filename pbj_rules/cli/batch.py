"""``pbj batch``: evaluates any number of cases, a line each, and tells what they say together."""

from __future__ import annotations

import argparse
import sys
from collections import Counter
from collections.abc import Iterable, Iterator
from itertools import islice, tee
from pathlib import Path
from typing import Final

from attrs import evolve
from rich.console import Console
from rich.progress import MofNCompleteColumn, Progress
from rich.table import Table

from pbj_rules.bulk.case_table import CaseTable
from pbj_rules.bulk.chart import report_chart
from pbj_rules.bulk.report import Report, report_of, share
from pbj_rules.bulk.sources import Piece, open_cases
from pbj_rules.bulk.summary import Counts, counted_part, parts_of
from pbj_rules.bulk.task import Task, lines, take
from pbj_rules.bulk.unfinished import Unfinished, left_beside
from pbj_rules.bulk.working import Workers, cores
from pbj_rules.cli.argument_parser import Parser, UsageError
from pbj_rules.cli.screen import plain_table, screen
from pbj_rules.errors import InputError
from pbj_rules.inputs import printable
from pbj_rules.office.model import Office
from pbj_rules.support.files import target_of, write_files
from pbj_rules.values.formatting import angka
from pbj_rules.values.parse import parse_value

__all__ = ["arguments", "run"]

_SHOWN: Final = 10  # of what is found in many cases
_AT_ONCE: Final = 100  # cases for a worker: sending them costs little then, and little is lost with them


def arguments(command: Parser) -> None:
    command.description = (
        "Mengevaluasi kasus sebanyak apa pun, dari folder berkas kasus atau dari .jsonl, .csv, .xlsx atau .parquet.\n"
        "Berkas hasilnya berisi satu baris JSON setiap kasus, menurut urutannya; kasus yang salah disebut di barisnya\n"
        "dan tidak menghentikan yang lain. Perintah yang terhenti dilanjutkan dengan menjalankannya lagi.\n"
        "Ekspor SIRUP dan SPSE dibaca apa adanya: sebutkan --sop dan --tanggal."
    )
    command.add_argument(
        "input", metavar="MASUKAN", help="folder berkas kasus, atau berkas .jsonl, .csv, .xlsx, .parquet"
    )
    command.add_argument("--out", metavar="BERKAS", required=True, help="berkas hasil, .jsonl; gambarnya di sampingnya")
    command.add_argument("--sop", metavar="ID", help="SOP bagi kasus yang tidak menyebutnya, mis. tender-seleksi")
    command.add_argument("--tanggal", metavar="HARI", help="tanggal mulai bagi kasus yang tidak menyebutnya")
    command.add_argument("--regulasi", metavar="ID", help="peraturan bagi kasus yang tidak menyebutnya, mis. `berlaku`")
    command.add_argument("--perbedaan", action="store_true", help="juga di mana hukum nasional memutuskan lain")
    command.add_argument("--pemeriksaan", action="store_true", help="juga apa yang bertentangan dalam berkas kasusnya")
    command.add_argument("--daftar-hitam", metavar="BERKAS", help="daftar hitam bagi kasus yang tidak membawa sendiri")
    command.add_argument("--proses", metavar="N", type=int, default=cores(), help="jumlah proses; bawaan: setiap inti")


def run(options: argparse.Namespace, office: Office) -> int:
    """Returns 0 if any case could be read, else 2. Refused cases have their lines too."""
    target = target_of(Path(options.out))
    if target.suffix.lower() != ".jsonl":
        raise UsageError("hasilnya satu baris JSON setiap kasus: sebutkan berkas .jsonl setelah --out")
    for given in filter(None, (options.input, options.daftar_hitam)):
        if target == Path(given).resolve():
            raise UsageError(f"hasilnya akan mengganti {given}: pilih nama lain setelah --out")
    if options.proses < 1:
        raise UsageError("--proses memerlukan bilangan mulai 1")
    task = _task(options, office)
    target.parent.mkdir(parents=True, exist_ok=True)
    with Unfinished.opened(target, task.key) as file, Workers.called(options.proses, take, task) as workers:
        try:
            counts = _write_lines(task, file, workers)
        except (KeyboardInterrupt, OSError):
            if file.lines:
                print(f"{angka(file.lines)} kasus sudah selesai; perintah yang sama melanjutkannya.", file=sys.stderr)
            raise
        _show_account(task)
        if not file.lines:  # an empty input must not replace earlier results
            raise _nothing_read(task, "periksa apakah masukannya berisi kasus")
        report = report_of(counts, task)
        picture = Path(options.out).with_suffix(".svg")
        write_files([(picture, report_chart(report, task.source.path.resolve().name))])
        file.finish(target)
    _show(report, screen())
    print(f"ditulis: {options.out}\nditulis: {picture}")
    if left := left_beside(target):
        said = "sisa perintah lain yang terhenti; hapus bila tidak akan dilanjutkan"
        print(f"Catatan: {', '.join(left)}: {said}", file=sys.stderr)
    if counts["kesalahan",] == file.lines:
        print(_nothing_read(task, f"lihat sebab dan perbaikannya dalam {options.out}"), file=sys.stderr)
        return 2
    return 0


def _nothing_read(task: Task, remedy: str) -> InputError:
    message = "tidak ada satu kasus pun yang dapat dibaca"
    return InputError.of(message, str(task.source.path), remedy=remedy, kode="bukan-kasus")


def _task(options: argparse.Namespace, office: Office) -> Task:
    """What the options ask. Raises InputError."""
    if options.daftar_hitam is not None:
        from pbj_rules.bulk.listed import read_blacklist

        blacklist, read = read_blacklist(Path(options.daftar_hitam), office_folder=office.folder)
        print("Daftar hitam:", *read.lines(), sep="\n  ", file=sys.stderr)
        office = evolve(office, blacklist=blacklist)
    defaults = _parse_defaults(options, office)
    source = open_cases(Path(options.input), office, defaults)
    return Task(office, source, options.perbedaan, options.pemeriksaan, defaults)


def _parse_defaults(options: argparse.Namespace, office: Office) -> dict[str, str]:
    """Validate the options once, rather than refuse every row. Raises InputError."""
    defaults = {}
    for key, kind in (("sop", "pilihan"), ("tanggal", "tanggal"), ("regulasi", "pilihan")):
        if text := (getattr(options, key) or "").strip():
            choices = office.engine.schema()["properties"][key].get("enum", ())
            defaults[key] = str(parse_value(kind, text, choices, place=f"--{key}"))
    return defaults


def _write_lines(task: Task, file: Unfinished, workers: Workers) -> Counts:
    """Writes the lines that are not there yet, with a bar for whoever looks on. Gives what all of them say."""
    counts: Counts = Counter()
    for said in workers.ordered(counted_part, parts_of(file.path)):
        counts.update(said)
    pieces = task.source.pieces()
    with file.path.open("rb") as earlier:
        _record_outcomes(task, islice(earlier, file.lines), pieces)
    sent, answered = tee(pieces)
    seen = sys.stderr.isatty()
    columns = (*Progress.get_default_columns(), MofNCompleteColumn())
    with Progress(*columns, console=Console(stderr=True), disable=not seen) as progress:
        bar = progress.add_task("Mengevaluasi", total=task.source.count() if seen else None, completed=file.lines)
        for written, said in workers.ordered(lines, _batches(sent)):
            file.add(written)
            _record_outcomes(task, written, answered)
            counts.update(said)
            progress.update(bar, completed=file.lines)
    return counts


def _record_outcomes(task: Task, written: Iterable[bytes], pieces: Iterator[Piece]) -> None:
    """Consume one piece for each written line, and enter a table's rows in its account."""
    for line, (_, content) in zip(written, pieces, strict=False):
        if isinstance(task.source, CaseTable):
            task.source.record_outcome(content, line)


def _show_account(task: Task) -> None:
    if isinstance(task.source, CaseTable):
        totals, *details = task.source.account.lines()
        for line in (f"{task.source.path.name}: {totals}", *(f"  {one}" for one in details), ""):
            print(printable(line))


def _batches(pieces: Iterator[Piece]) -> Iterator[list[Piece]]:
    while batch := list(islice(pieces, _AT_ONCE)):
        yield batch


def _show(report: Report, console: Console) -> None:
    ends = [(f"{words} ({share(number, report.jumlah)})", number) for words, number in report.akhir]
    console.print(_table(report.jumlah, "paket", ends))
    for one in report.temuan:
        console.print()
        console.print(_table(one.jumlah, f"{one.judul} ({share(one.jumlah, report.jumlah)})", one.baris[:_SHOWN]))
    if report.keputusan:
        console.print()
        decisions = plain_table("Keputusan", "Hasilnya", whole=())
        for one in report.keputusan:
            decisions.add_row(one.judul, " · ".join(f"{words} {angka(number)}" for words, number in one.baris))
        console.print(decisions)


def _table(number: int, title: str, rows: Iterable[tuple[str, int]]) -> Table:
    """What is true of how many packages, and of how many of them what exactly."""
    table = plain_table(angka(number), title)
    table.columns[0].justify = "right"
    for words, of in rows:
        table.add_row(angka(of), words)
    return table
