"""``pbj compare``: cases under two regulations, and where decisions, paths and papers differ."""

from __future__ import annotations

import argparse
from typing import Final

from rich.console import Console
from rich.text import Text

from pbj_rules.cli.argument_parser import Parser, UsageError
from pbj_rules.cli.naming import read_each
from pbj_rules.cli.screen import basis_text, plain_table, print_json, screen, status_text
from pbj_rules.engine.analysis.comparing import Comparison, DecisionPair, compare
from pbj_rules.engine.regulation.in_force import IN_FORCE
from pbj_rules.engine.result import Keputusan
from pbj_rules.office.parts import OfficeParts

__all__ = ["arguments", "run"]

_REGULATIONS: Final = 2


def arguments(command: Parser) -> None:
    command.description = (
        "Mengevaluasi setiap kasus menurut dua peraturan, dan menunjukkan di mana keputusan, jalur dan\n"
        "naskahnya berbeda."
    )
    command.epilog = "Status keluar: 0 juga bila ada beda, 2 masukan atau pemakaian salah."
    command.add_argument("files", metavar="BERKAS", nargs="+", help="berkas kasus")
    command.add_argument(
        "--regulasi", metavar="ID", action="append", default=[], help="peraturan yang dibandingkan; sebutkan dua kali"
    )
    command.add_argument("--json", action="store_true", help="sebagai satu objek JSON")


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    """Prints what differs, for people or as one JSON object (``pbj-banding/1``); a difference is no failure."""
    engine = office.engine
    named: list[str] = options.regulasi
    if len(named) != _REGULATIONS or named[0] == named[1]:
        known = ", ".join((*engine.regulations, IN_FORCE))
        raise UsageError(f"sebutkan dua peraturan yang berbeda: --regulasi A --regulasi B\nPeraturan: {known}")
    for name in (name for name in named if name != IN_FORCE):
        engine.under(name)  # a name that is not known is said before any file is read
    found = [compare(engine, case, *named) for case in read_each(engine.read, options.files)]
    if options.json:
        data = {"skema": "pbj-banding/1", "regulasi": named, "kasus": [one.to_dict() for one in found]}
        print_json(data)
        return 0
    console = screen()
    for one in found:
        _show(console, one, named)
    same = sum(one.sama for one in found)
    console.print(f"{len(found)} kasus: {same} sama, {len(found) - same} berbeda.", style="bold")
    return 0


def _show(console: Console, one: Comparison, regulations: list[str]) -> None:
    results = (one.kiri, one.kanan)
    named = [
        f"{name} ({result.regulasi})" if name == IN_FORCE else name
        for name, result in zip(regulations, results, strict=True)
    ]
    if one.sama:
        console.print(
            Text.assemble((one.kiri.kasus, "bold"), "  sama menurut keduanya: ", status_text(one.kiri.status))
        )
    else:
        console.print(Text(one.kiri.kasus, style="bold"))
        _show_results(console, one, named)
        _show_decisions(console, one, named)
        _show_path_and_papers(console, one, named)
    for name, result in zip(named, results, strict=True):
        for warning in result.peringatan:
            console.print(Text(f"Peringatan menurut {name}: {warning}.", style="yellow"))
    console.print()


def _show_results(console: Console, one: Comparison, named: list[str]) -> None:
    for name, result in zip(named, (one.kiri, one.kanan), strict=True):
        waits = "".join(f" {each.fakta} di {each.baris}" for each in result.menunggu)
        console.print(
            Text.assemble(f"  {name:<26} ", status_text(result.status), f"{waits}, {len(result.jalur)} baris dilalui")
        )


def _show_decisions(console: Console, one: Comparison, named: list[str]) -> None:
    if not one.keputusan:
        return
    console.print()
    table = plain_table("Baris", "Keputusan", *named)
    for pair in one.keputusan:
        visit = f" (kunjungan ke-{pair.kunjungan})" if pair.kunjungan > 1 else ""
        table.add_row(pair.baris + visit, pair.id, _decided(pair.kiri, pair), _decided(pair.kanan, pair))
    console.print(table)


def _decided(decision: Keputusan | None, pair: DecisionPair) -> Text:
    """What one regulation decides; where it leads, its numbers and its words only as far as they differ."""
    if decision is None:
        return Text("–", style="dim")
    lines = Text(decision.nilai, style="bold" if "nilai" in pair.berbeda else "")
    if {"ada", "lanjut"} & set(pair.berbeda):
        lines.append(f" → {decision.lanjut}")
    if "parameter" in pair.berbeda:
        lines.append("".join(f"\n{name} {value}" for name, value in decision.parameter.items()))
    if {"kutipan", "sumber"} & set(pair.berbeda):
        lines.append(f"\n“{decision.rumusan}”", style="dim")
    if {"dasar", "sumber"} & set(pair.berbeda):
        lines.append("\n").append_text(basis_text(decision))
    return lines


def _show_path_and_papers(console: Console, one: Comparison, named: list[str]) -> None:
    for part in one.jalur:
        after = f"setelah {part.setelah}" if part.setelah else "sejak awal"
        for name, rows in zip(named, (part.kiri, part.kanan), strict=True):
            if rows:
                console.print(Text(f"  Hanya menurut {name}, {after}: {', '.join(rows)}"))
    for name, papers in zip(named, one.naskah, strict=True):
        for paper in papers:
            console.print(Text(f"  Naskah hanya menurut {name}: {paper.judul} ({paper.baris})"))
