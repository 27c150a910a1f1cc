"""``pbj export``: the SOPs in a form that other programs read; BPMN 2.0 for now."""

from __future__ import annotations

import argparse

from pbj_rules.audit.bpmn import bpmn_files
from pbj_rules.cli.argument_parser import Parser, unknown
from pbj_rules.cli.naming import add_rules_options, chosen_rules, find_national, parse_day
from pbj_rules.cli.screen import screen
from pbj_rules.engine.regulation.loading import load_regulation
from pbj_rules.office.parts import OfficeParts
from pbj_rules.review.filing.bundling import replace_papers

__all__ = ["arguments", "run"]


def arguments(command: Parser) -> None:
    command.description = (
        "Menulis satu berkas BPMN 2.0 untuk setiap SOP: kolam dan lajur, tugas, gerbang keputusan dengan\n"
        "syaratnya, SOP yang dipanggil, dan tata letaknya."
    )
    add_rules_options(command)
    command.add_argument("--format", choices=["bpmn"], required=True, help="bentuknya: bpmn")
    command.add_argument("--sop", metavar="ID", help="hanya SOP ini, mis. prakualifikasi")
    command.add_argument("--out", metavar="FOLDER", required=True, help="folder tujuan")


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    """Writes every file, or none."""
    regulation = load_regulation(*chosen_rules(options, office), day=parse_day(options, office))
    if options.rules is None and options.sop not in (None, *regulation.sop):
        regulation = find_national(regulation, options, office)
    if options.sop is not None and options.sop not in regulation.sop:
        raise unknown("SOP", options.sop, regulation.sop)
    files = bpmn_files(regulation, regulation.sop if options.sop is None else [options.sop])
    replace_papers(files, options.out)
    console = screen()
    console.print(f"{len(files)} berkas BPMN di {options.out}:", style="bold", soft_wrap=True)
    for file in files:
        console.print(f"  {file.name}")
    rows = (row for row in regulation.rows() if options.sop in (None, row.sop))
    called = {call.sop for row in rows for call in row.panggil if not call.mulai}
    if missing := sorted(called - {file.id for file in files}):
        console.print(f"Untuk dijalankan perlu juga SOP yang dipanggilnya: {', '.join(missing)}.")
    if calculated := regulation.list_calculated():
        console.print(f"Hitungan tidak diekspor, jadi proses harus diberi nilainya: {', '.join(calculated)}.")
    return 0
