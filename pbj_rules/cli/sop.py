"""``pbj sop``: the SOPs, or one of them as a table with its rules in plain words."""

from __future__ import annotations

import argparse
from pathlib import Path

from rich.console import Console
from rich.text import Text

from pbj_rules.cli.argument_parser import Parser, unknown
from pbj_rules.cli.naming import add_day_option, chosen_regulation, find_national, parse_day
from pbj_rules.cli.screen import paragraph_text, plain_table, screen
from pbj_rules.engine.explanation.paragraphs import Style
from pbj_rules.engine.explanation.rules import RuleTeller, how_known, short_title
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row, Sop
from pbj_rules.office.parts import OfficeParts

__all__ = ["arguments", "run"]


def arguments(command: Parser) -> None:
    command.add_argument("id", metavar="ID", nargs="?", help="id SOP, mis. prakualifikasi")
    command.add_argument(
        "--source", action="store_true", help="berkas aturannya apa adanya: dari sini disalin yang diubah kantor"
    )
    command.add_argument("--regulasi", metavar="ID", help="menurut peraturan ini, mis. perpres-12-2021, atau `berlaku`")
    add_day_option(command)


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    """Lists the SOPs, or shows the one that is named."""
    engine = office.engine
    regulation = engine.on(parse_day(options, office)).under(chosen_regulation(options, office)).regulation
    console = screen()
    if options.id is None:
        _list(console, regulation)
        if more := [name for name in find_national(regulation, options, office).sop if name not in regulation.sop]:
            console.print(Text(f"Dari hukum nasional: {', '.join(more)}", style="dim"))
        return 0
    if options.id not in regulation.sop:
        regulation = find_national(regulation, options, office)
    if options.id not in regulation.sop:
        raise unknown("SOP", options.id, regulation.sop)
    if options.source:
        print(Path(regulation.sop[options.id].file).read_text(encoding="utf-8"), end="")
        return 0
    _show(console, regulation, regulation.sop[options.id])
    return 0


def _list(console: Console, regulation: Regulation) -> None:
    console.print(Text(regulation.judul, style="bold"))
    console.print()
    table = plain_table("SOP", "Judul", "Baris", "Keputusan")
    for sop in regulation.sop.values():
        decisions = sum(len(row.keputusan) for row in sop.baris.values())
        table.add_row(Text(sop.id, style="cyan"), short_title(sop.judul), str(len(sop.baris)), str(decisions or "–"))
    console.print(table)
    console.print(Text("\nSatu SOP baris demi baris: pbj sop ID", style="dim"))


def _show(console: Console, regulation: Regulation, sop: Sop) -> None:
    console.print(Text(sop.judul, style="bold"))
    console.print(Text(" · ".join(filter(None, (sop.pasal, f"{len(sop.baris)} baris"))), style="dim"))
    table = plain_table("Baris", "Kegiatan dan aturan", "Pelaksana", "Waktu")
    teller = RuleTeller(regulation)
    for row in sop.baris.values():
        who = Text(regulation.peran[row.pelaksana.peran].nama if row.pelaksana is not None else "")
        if row.pelaksana is not None and row.pelaksana.ragu:
            who.append(f" ({how_known(row.pelaksana)})", style="yellow")
        table.add_row("", "", "", "")
        table.add_row(Text(row.label, style="bold cyan"), _rules(teller, row), who, row.waktu)
    console.print(table)


def _rules(teller: RuleTeller, row: Row) -> Text:
    """The activity, and below it the rules in a sentence each; the rule book has their grounds, too."""
    lines = [Text(row.kegiatan, style="bold" if row.keputusan else "")]
    if row.keterangan:
        lines.append(Text(f"Keterangan: {row.keterangan}", style="dim"))
    for paragraph in teller.rules(row):
        if paragraph.style in (Style.BODY, Style.BULLET):
            lines.append(Text("• " if paragraph.style is Style.BULLET else "").append_text(paragraph_text(paragraph)))
    return Text("\n").join(lines)
