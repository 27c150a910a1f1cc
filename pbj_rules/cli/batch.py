"""``pbj batch``: evaluates any number of cases, a line each, and tells what they say together."""

from __future__ import annotations

import argparse
import sys
from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, closing
from functools import partial
from importlib.util import find_spec
from itertools import islice, tee
from pathlib import Path
from typing import Final

from attrs import evolve
from rich.console import Console
from rich.progress import MofNCompleteColumn, Progress
from rich.table import Table

from pbj_rules.bulk.case_rows import parse_convention
from pbj_rules.bulk.case_table import REFUSAL, CaseTable
from pbj_rules.bulk.chart import report_chart
from pbj_rules.bulk.origins import name_origin, require_own_results
from pbj_rules.bulk.plan_ledger import PlanLedger
from pbj_rules.bulk.plan_rules import load_plan_rules
from pbj_rules.bulk.report import Report, report_of, share
from pbj_rules.bulk.sources import Folder, Piece, open_cases
from pbj_rules.bulk.summary import Counts, counted_part, parts_of
from pbj_rules.bulk.task import Task, judge_rows, lines, take
from pbj_rules.bulk.unfinished import Unfinished, left_beside
from pbj_rules.bulk.working import Workers, cores
from pbj_rules.cli.argument_parser import Parser, UsageError
from pbj_rules.cli.plan_summary import print_plan
from pbj_rules.cli.screen import plain_table, screen
from pbj_rules.errors import InputError, explain_missing_extra
from pbj_rules.importing.tables.rivals import Choice
from pbj_rules.importing.tables.sources import open_source
from pbj_rules.inputs import printable
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.file_names import require_usable_path
from pbj_rules.runtime.files import target_of, write_files
from pbj_rules.runtime.open_files import require_closed
from pbj_rules.values.formatting import angka
from pbj_rules.values.parse import parse_value

__all__ = ["arguments", "run"]

_SHOWN: Final = 10  # of what is found in many cases
_AT_ONCE: Final = 100  # cases for a worker: sending them costs little then, and little is lost with them


def arguments(command: Parser) -> None:
    command.description = (
        "Mengevaluasi kasus sebanyak apa pun, dari folder berkas kasus, dari .jsonl, atau dari tabel.\n"
        "Berkas hasilnya berisi satu baris JSON setiap kasus, menurut urutannya; kasus yang salah disebut di barisnya\n"
        "dan tidak menghentikan yang lain. Perintah yang terhenti dilanjutkan dengan menjalankannya lagi.\n"
        "Ekspor SIRUP dan SPSE dibaca apa adanya: sebutkan --sop dan --tanggal.\n"
        "Dengan --sop penentuan-metode, rencana setahun diperiksa per perangkat daerah dan ditulis sebagai buku kerja."
    )
    command.add_argument(
        "input",
        metavar="MASUKAN",
        help="folder berkas kasus atau Parquet, berkas .jsonl, atau tabel: .csv, .xlsx, .xls, .ods, .parquet",
    )
    command.add_argument(
        "--out", metavar="BERKAS", required=True, help="berkas hasil, .jsonl; untuk rencana juga .xlsx"
    )
    command.add_argument("--sop", metavar="ID", help="SOP bagi kasus yang tidak menyebutnya, mis. tender-seleksi")
    command.add_argument("--tanggal", metavar="HARI", help="tanggal mulai bagi kasus yang tidak menyebutnya")
    command.add_argument("--regulasi", metavar="ID", help="peraturan bagi kasus yang tidak menyebutnya, mis. `berlaku`")
    command.add_argument("--perbedaan", action="store_true", help="juga di mana hukum nasional memutuskan lain")
    command.add_argument("--pemeriksaan", action="store_true", help="juga apa yang bertentangan dalam berkas kasusnya")
    command.add_argument("--daftar-hitam", metavar="BERKAS", help="daftar hitam tambahan, di samping milik kantor")
    command.add_argument(
        "--kolom",
        metavar="JUDUL",
        action="append",
        help="judul atau huruf kolom yang dipakai, bila ada dua; boleh diulang",
    )
    command.add_argument(
        "--urutan-tanggal", metavar="URUTAN", help="cara tabel menulis tanggal: `hari/bulan` atau `bulan/hari`"
    )
    command.add_argument("--desimal", metavar="TANDA", help="tanda desimal dalam tabel: `,` atau `.`")
    command.add_argument("--proses", metavar="N", type=int, default=cores(), help="jumlah proses; bawaan: setiap inti")


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    """Returns 0 if every case could be read, else 2. Refused cases have their lines too."""
    target = target_of(Path(options.out))
    defaults, plan_sop = _parse_defaults(options, office), load_plan_rules().sop
    book = _name_workbook(options) if defaults.get("sop") == plan_sop else None
    if target.suffix.lower() not in ((".jsonl", ".xlsx") if book else (".jsonl",)):
        raise UsageError(f"sebutkan berkas .jsonl setelah --out; dengan --sop {plan_sop} boleh juga .xlsx")
    for given in filter(None, (options.input, options.daftar_hitam)):
        if Path(given).resolve() in (target, book and book.resolve()):
            raise UsageError(f"hasilnya akan mengganti {given}: pilih nama lain setelah --out")
    if options.proses < 1:
        raise UsageError("--proses memerlukan bilangan mulai 1")
    picture = Path(options.out).with_suffix(".svg")
    require_usable_path(Path(options.out))
    require_closed(dict.fromkeys((Path(options.out), book or picture)))  # before the work, which may take hours
    origin = name_origin(Path(options.input), Path(options.out))
    require_own_results(list(dict.fromkeys((Path(options.out), book or picture))), origin)
    task = _task(options, office, defaults)
    target.parent.mkdir(parents=True, exist_ok=True)
    if book:
        return _check_plan(task, options, target, book, origin)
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
        chart = report_chart(report, task.source.path.resolve().name, origin)
        write_files([(picture, chart)], when_staged=partial(file.finish, target))
    _show(report, screen())
    print(f"ditulis: {options.out}\nditulis: {picture}")
    if left := left_beside(target):
        said = "sisa perintah lain yang terhenti; hapus bila tidak akan dilanjutkan"
        print(f"Catatan: {', '.join(left)}: {said}", file=sys.stderr)
    return _report_refused(counts["kesalahan",], file.lines, task, options.out)


def _report_refused(refused: int, total: int, task: Task, out: str) -> int:
    """Say how many cases were refused, and return the exit status."""
    if not refused:
        return 0
    remedy = f"lihat sebab dan perbaikannya dalam {out}"
    if refused == total:
        print(_nothing_read(task, remedy), file=sys.stderr)
    else:
        print(f"{angka(refused)} dari {angka(total)} kasus ditolak; {remedy}.", file=sys.stderr)
    return 2


def _name_workbook(options: argparse.Namespace) -> Path:
    """Beside `rup.jsonl` it is not `rup.xlsx`, which is likely the user's export."""
    out = Path(options.out)
    if out.suffix.lower() != ".xlsx":
        return out.parent / f"{out.stem}-rencana.xlsx"
    if options.perbedaan or options.pemeriksaan:
        raise UsageError("--perbedaan dan --pemeriksaan hanya ditulis ke .jsonl: sebutkan berkas .jsonl setelah --out")
    if not find_spec("openpyxl"):
        raise explain_missing_extra("buku kerja", "openpyxl", "xlsx")
    return out


def _check_plan(task: Task, options: argparse.Namespace, target: Path, book: Path, origin: str) -> int:
    """Judge a year's plan, and write its workbook, and its lines if they are asked for."""
    day = f" menurut hukum pada {task.defaults['tanggal']}" if "tanggal" in task.defaults else ""
    title = f"Rencana {printable(task.source.path.name)}{day}"
    with ExitStack() as stack:
        ledger = stack.enter_context(closing(PlanLedger()))
        file = None if book == Path(options.out) else stack.enter_context(Unfinished.opened(target, task.key))
        with Workers.called(options.proses, take, task) as workers:
            refused, total = _fill_ledger(task, ledger, file, workers)
        _show_account(task)
        if not ledger.verdicts:
            raise _nothing_read(task, "periksa apakah masukannya berisi paket")
        print_plan(ledger, title)
        if file:
            require_closed([target, book])
            file.finish(target)
            print(f"ditulis: {options.out}")
        if find_spec("openpyxl"):
            from pbj_rules.bulk.plan_workbook import build_plan_workbook

            account = task.source.account.lines() if isinstance(task.source, CaseTable) else ()
            write_files([(book, build_plan_workbook(ledger, title, account, origin))])
            print(f"ditulis: {book}")
        else:
            print(explain_missing_extra("buku kerja", "openpyxl", "xlsx"), file=sys.stderr)
    return _report_refused(refused, total, task, options.out)


def _fill_ledger(task: Task, ledger: PlanLedger, file: Unfinished | None, workers: Workers) -> tuple[int, int]:
    """Return how many rows were refused, and of how many. The sums need all, so a continued run judges all again."""
    sent, answered = tee(task.source.pieces())
    refused = total = 0
    with _create_progress() as progress:
        bar = progress.add_task("Memeriksa", total=None if progress.disable else task.source.count())
        for written, rows in workers.ordered(partial(judge_rows, with_lines=file is not None), _batches(sent)):
            if file:
                file.add(written[file.lines - ledger.verdicts.total() :])
            ledger.add(rows)
            _record_outcomes(task, written, answered)
            refused += sum(line.startswith(REFUSAL) for line in written)
            total += len(written)
            progress.advance(bar, len(rows))
    return refused, total


def _create_progress() -> Progress:
    columns = (*Progress.get_default_columns(), MofNCompleteColumn())
    return Progress(*columns, console=Console(stderr=True), disable=not sys.stderr.isatty())


def _nothing_read(task: Task, remedy: str) -> InputError:
    message = "tidak ada satu kasus pun yang dapat dibaca"
    return InputError.of(message, str(task.source.path), remedy=remedy, kode="bukan-kasus")


def _task(options: argparse.Namespace, office: OfficeParts, defaults: dict[str, str]) -> Task:
    """What the options ask. Raises InputError."""
    choice = Choice(tuple(options.kolom or ()), "sebutkan judul atau huruf kolom yang dipakai dengan --kolom")
    if options.daftar_hitam is not None:
        from pbj_rules.bulk.listed import read_blacklist

        path = Path(options.daftar_hitam)
        is_table = path.is_file() and path.suffix.lower() not in (".yaml", ".yml", ".json", ".jsonl", ".ndjson")
        listed = evolve(open_source(path), choice=choice) if is_table else path
        blacklist, read = read_blacklist(listed, office_folder=office.folder)
        print("Daftar hitam:", *read.lines(), sep="\n  ", file=sys.stderr)
        office = evolve(office, blacklist=blacklist)
    stated = parse_convention(options.urutan_tanggal, options.desimal)
    source = open_cases(Path(options.input), office, defaults, choice, stated)
    if isinstance(source, Folder) and source.unread:
        print(f"Catatan: {angka(source.unread)} berkas Parquet di antara berkas kasus tidak dibaca.", file=sys.stderr)
    return Task(office, source, options.perbedaan, options.pemeriksaan, defaults)


def _parse_defaults(options: argparse.Namespace, office: OfficeParts) -> dict[str, str]:
    """Validate the options once, rather than refuse every row. Raises InputError."""
    defaults = {}
    for key, kind in (("sop", "pilihan"), ("tanggal", "tanggal"), ("regulasi", "pilihan")):
        if text := (getattr(options, key) or "").strip():
            choices = office.engine.schema(blanks=False)["properties"][key].get("enum", ())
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
    with _create_progress() as progress:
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
        account = task.source.account
        details = (*account.list_open(), *account.list_details())
        for line in (f"{task.source.path.name}: {account.counts}", *(f"  {detail}" for detail in details), ""):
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
