"""``pbj matrix``: each row of the regulation with all that hangs on it, and what hangs on nothing."""

from __future__ import annotations

import argparse
from collections.abc import Iterator
from pathlib import Path
from textwrap import fill
from typing import Final

from rich.console import Console
from rich.table import Table
from rich.text import Text

from pbj_rules.audit.matrix.collecting import build_matrix
from pbj_rules.audit.matrix.contents import Matrix, MatrixRow, Orphan, summary_of
from pbj_rules.audit.matrix.page import matrix_page
from pbj_rules.audit.matrix.sources import Accepted, Sources, Template
from pbj_rules.cli.argument_parser import Parser, UsageError
from pbj_rules.cli.naming import add_rules_options, chosen_rules
from pbj_rules.cli.screen import print_json, screen
from pbj_rules.documents.checks.telling import ToldCheck
from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Sop
from pbj_rules.errors import InputError, RuleError, explain_missing_extra
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.files import write_files
from pbj_rules.runtime.resources import samples_directory

__all__ = ["arguments", "run"]

# Together a terminal of 100 columns; ids are broken at their hyphens.
_COLUMNS: Final = (
    ("Baris", 5), ("Pelaku", 20), ("Aturan", 6), ("Keputusan", 18), ("Skenario", 8), ("Dokumen", 25), ("Anomali", 11),
)  # fmt: skip
_COUNTS: Final = ("Aturan", "Skenario")


def arguments(command: Parser) -> None:
    command.description = (
        "Menampilkan setiap baris peraturan dengan semua yang bergantung padanya, dan segala yang yatim:\n"
        "baris tanpa aturan atau skenario, aturan tanpa pemakai, dokumen tanpa templat, dan sebaliknya."
    )
    command.epilog = "Status keluar: 0 tidak ada yang yatim, 1 ada, 2 masukan atau pemakaian salah."
    add_rules_options(command)
    command.add_argument("--samples", metavar="FOLDER", help="folder kasus contoh lain")
    command.add_argument("--templates", metavar="FOLDER", help="folder templat lain")
    command.add_argument(
        "--accepted", metavar="FOLDER", help="hasil JSON yang sudah diterima, satu berkas setiap kasus: diperiksa juga"
    )
    command.add_argument("--json", action="store_true", help="sebagai JSON")
    command.add_argument("--xlsx", metavar="BERKAS", help="tulis buku kerja Excel")
    command.add_argument("--html", metavar="BERKAS", help="tulis halaman HTML")
    command.add_argument("--orphans", action="store_true", help="tampilkan hanya yang yatim dan ringkasannya")


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    """Shows or writes the matrix. Returns 1 where there is an orphan."""
    for name in ("xlsx", "html"):
        given = getattr(options, name)
        if given is not None and not Path(given).name:
            raise UsageError(f"--{name} memerlukan nama berkas, mis. matriks.{name}")
    sources = _sources(options, office)
    matrix = build_matrix(sources, _checks(office, sources.regulation))
    files = list(_files(matrix, options))
    write_files(files)
    if options.json:
        print_json(matrix.to_dict())
    else:
        _show(matrix, screen(), rows=not options.orphans and not files)
        for path, _ in files:
            print(f"ditulis: {path}")
    return 1 if matrix.yatim else 0


def _checks(office: OfficeParts, regulation: Regulation) -> tuple[ToldCheck, ...]:
    """The checks over papers; none where they cannot be read, which `pbj check` tells."""
    try:
        return office.checks(regulation).told()
    except RuleError:
        return ()


def _files(matrix: Matrix, options: argparse.Namespace) -> Iterator[tuple[Path, bytes]]:
    if options.xlsx is not None:
        try:
            from pbj_rules.audit.matrix.workbook import matrix_workbook  # an extra: only this needs it
        except ImportError:
            raise explain_missing_extra("--xlsx", "openpyxl", "xlsx") from None
        yield Path(options.xlsx), matrix_workbook(matrix)
    if options.html is not None:
        yield Path(options.html), matrix_page(matrix)


def _sources(options: argparse.Namespace, office: OfficeParts) -> Sources:
    rules = chosen_rules(options, office)
    samples = samples_directory() if options.samples is None else _folder(options.samples, "kasus")
    templates = office.templates
    if options.templates is not None:
        templates = TemplateFolder(_folder(options.templates, "templat"))
    accepted = None if options.accepted is None else Accepted.below(_folder(options.accepted, "hasil"))
    linked = _templates(templates)
    if office.stands_alone:  # it may use the shipped papers, but need not
        linked = {name: template for name, template in linked.items() if name in templates.own_files}
    return Sources.read(rules, samples, templates.place, linked, accepted)


def _folder(name: str, what: str) -> Path:
    path = Path(name)
    if not name or not path.is_dir():
        raise InputError.of(f"folder {what} tidak ada", name, remedy="periksa namanya")
    return path


def _templates(templates: TemplateFolder) -> dict[str, Template]:
    """The templates of a folder with what its declarations say of them; the shipped ones where it has none."""
    files, papers = templates.files, templates.fields.papers
    return {name: Template(name, files.get(name), papers.get(name)) for name in sorted({*files, *papers})}


def _show(matrix: Matrix, console: Console, rows: bool) -> None:
    if rows:
        for sop in matrix.regulation.sop.values():
            _table(matrix, sop, console)
        console.print(
            Text("Pelaku: ? disimpulkan dengan keyakinan sedang, ?? rendah; tanpa tanda: tinggi.", style="dim")
        )
        console.print(Text("Dokumen: + bertemplat Word, (…) pelengkap yang ditambahkan praktik.", style="dim"))
        console.print()
    for orphan in matrix.yatim:
        _orphan(orphan, console)
    if matrix.peninggalan:
        names = (f"{left.id} ({left.baris})" if left.baris else left.id for left in matrix.peninggalan)
        listed = ", ".join(dict.fromkeys(names))
        console.print(Text(f"Tidak terpakai lagi karena lapisan ini, jadi bukan yatim: {listed}.", style="dim"))
    style = "bold red" if matrix.yatim else "bold green"
    verdict = f"{len(matrix.yatim)} yatim" if matrix.yatim else "Tidak ada yang yatim"
    console.print(Text(f"{verdict}: {summary_of(matrix)}.", style=style))


def _table(matrix: Matrix, sop: Sop, console: Console) -> None:
    console.print(Text(sop.id, style="bold cyan"))
    table = Table(box=None, pad_edge=False, header_style="bold", padding=(0, 1, 0, 0))
    for heading, width in _COLUMNS:
        table.add_column(heading, width=width, justify="right" if heading in _COUNTS else "left")
    for row in matrix.rows:
        if row.row.id.partition("/")[0] == sop.id:
            papers = [f"{name}{'+' if name in row.templat else ''}" for name in row.dokumen]
            cells = (
                row.row.label,
                _actor(row),
                str(len(row.aturan)),
                " ".join(row.keputusan),
                str(len(row.skenario)),
                " ".join([*papers, *(f"({name})" for name in row.pelengkap)]),
                " ".join(row.anomali),
            )
            table.add_row(*(fill(cell, width) for cell, (_, width) in zip(cells, _COLUMNS, strict=True)))
    console.print(table)
    console.print()


def _actor(row: MatrixRow) -> str:
    actor = row.row.pelaksana
    if actor is None:
        return "·"
    return f"{actor.peran} {actor.ragu if actor.disimpulkan else '='}".rstrip()


def _orphan(orphan: Orphan, console: Console) -> None:
    row = f"  {orphan.baris}" if orphan.baris else ""
    console.print(Text.assemble((orphan.jenis.upper(), "bold red"), f"  {orphan.id}", (row, "bold cyan")))
    place = f"{orphan.berkas}:{orphan.baris_berkas}" if orphan.baris_berkas else orphan.berkas
    console.print(Text(f"  di {place}", style="dim"))
    console.print(Text(f"  {orphan.pesan}"))
    console.print(Text(f"  seharusnya {orphan.seharusnya}; {orphan.perbaikan}"))
