"""``pbj rulebook``: the rule book and the Lampiran with its flowcharts, written to a folder."""

from __future__ import annotations

import argparse
import os
import sys
from pathlib import Path

from attrs import evolve

from pbj_rules.audit.rulebook import rule_book
from pbj_rules.cli.argument_parser import Parser
from pbj_rules.cli.naming import add_rules_options, chosen_rules, law_over, parse_day
from pbj_rules.cli.run import tell_kept
from pbj_rules.cli.screen import print_json, screen
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.documents.papers.pdf import count_pages, to_pdf
from pbj_rules.engine.explanation.departures import Departures
from pbj_rules.engine.regulation.layers import read_layers
from pbj_rules.engine.regulation.loading import load_regulation
from pbj_rules.errors import InputError
from pbj_rules.office.parts import OfficeParts
from pbj_rules.review.filing.bundling import replace_papers
from pbj_rules.review.filing.keeping import free_name

__all__ = ["arguments", "run"]


def arguments(command: Parser) -> None:
    command.description = (
        "Menulis buku aturan (Word, HTML, PDF): bunyi setiap baris di samping aturannya, tafsir,\n"
        "parameter dan register anomali; serta Lampiran dalam bentuk aslinya dengan bagan alur (Word, PDF, SVG)."
    )
    command.epilog = "PDF memerlukan LibreOffice; tanpa itu berkas lainnya tetap ditulis."
    add_rules_options(command)
    command.add_argument("--out", metavar="FOLDER", required=True, help="folder tujuan")
    command.add_argument("--json", action="store_true", help="sebagai JSON")


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    """Writes every file, or none; without LibreOffice everything but the PDF."""
    directory, *over = chosen_rules(options, office)
    regulation = load_regulation(directory, *over, day=parse_day(options, office))
    if regulation.pengecualian:
        national = Departures(regulation, (regulation,), read_layers(directory).laws)
    else:
        national = office.departures(regulation, law_over(regulation, options, office))
    book = rule_book(national, directory, office.checks(regulation).told())
    word = tuple(evolve(paper, name=free_name(options.out, paper.name)) for paper in book.word)
    pdf = _pdf(word)
    papers = [*word, *pdf, *book.others]
    pages = count_pages(pdf[-1].content) if pdf else None  # only the word processor breaks the closing list into pages
    stale = [] if pdf else _old_pdf(word, options.out)
    replace_papers(papers, options.out, stale=stale)
    tell_kept(word)
    if stale:
        print(f"PDF lama dihapus karena tidak lagi sesuai: {', '.join(stale)}.", file=sys.stderr)
    if options.json:
        figures = {
            "skema": "pbj-buku/1",
            "regulasi": regulation.id,
            "sop": len(regulation.sop),
            "baris": sum(1 for _ in regulation.rows()),
            "anomali": len(regulation.anomali),
            "halaman_lampiran": pages or book.pages,
            "halaman_tabel": book.pages,
            "berkas": [paper.name for paper in papers],
        }
        print_json(figures)
        return 0
    console = screen()
    console.print(f"{len(papers)} berkas di {options.out}:", style="bold", soft_wrap=True)
    for paper in papers:
        console.print(f"  {paper.name}")
    length = f"Lampiran {pages} halaman" if pages else f"Tabel dan keterangan Lampiran {book.pages} halaman"
    console.print(f"{length}, {len(regulation.anomali)} anomali dalam register.")
    if national.points:
        console.print(f"{len(national.points)} pokok diatur lain oleh hukum nasional; daftarnya ada di akhir Lampiran.")
    return 0


def _old_pdf(papers: tuple[Paper, ...], folder: str) -> list[str]:
    """The PDF of an earlier run, which may be of other rules: it must not stand beside the new Word files."""
    names = (str(Path(paper.name).with_suffix(".pdf")) for paper in papers)
    return [name for name in names if os.path.isfile(os.path.join(folder, name))]


def _pdf(papers: tuple[Paper, ...]) -> tuple[Paper, ...]:
    try:
        return to_pdf(papers)
    except InputError as error:
        print(f"PDF tidak ditulis; berkas lainnya ditulis. {error}", file=sys.stderr)
        return ()
