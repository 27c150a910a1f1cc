"""``pbj mutate``: whether the sample cases notice altered rules."""

from __future__ import annotations

import argparse
from collections import Counter
from datetime import date
from pathlib import Path
from typing import Any, Final

from rich.text import Text

from pbj_rules.audit.mutation.effects import effects, unshown
from pbj_rules.audit.mutation.mutants import mutants
from pbj_rules.audit.mutation.scenarios import Scenarios, describe_difference, explain_survivor, find_survivors
from pbj_rules.audit.proofs.witnesses import Witnesses
from pbj_rules.cli.argument_parser import Parser
from pbj_rules.cli.naming import rules_of
from pbj_rules.cli.screen import plain_table, print_json, screen
from pbj_rules.engine.analysis.enumerating import Enumeration
from pbj_rules.engine.case.writer import write_cases
from pbj_rules.engine.language.saying import say
from pbj_rules.engine.model import Engine
from pbj_rules.engine.regulation.in_force import out_of_force
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.resources import cases_in, rules_directory, samples_directory
from pbj_rules.values.formatting import tanggal_panjang

__all__ = ["arguments", "run"]

_ENOUGH: Final = 98  # percent


def arguments(command: Parser) -> None:
    command.description = (
        "Mengubah setiap operator, ambang, tujuan, dokumen dan kutipan Perbup bawaan, satu per satu,\n"
        "lalu menjalankan kasus contoh: hasilnya harus berubah. Aturan kantor tidak ikut diubah.\n"
        "Dengan --rules: kasus contoh mana yang berubah oleh aturan folder itu."
    )
    command.epilog = "Status keluar: 0 cukup, 1 ada yang lolos (dengan --rules: ada yang berubah), 2 masukan salah."
    command.add_argument("--rules", metavar="FOLDER", help="jalankan kasus contoh dengan aturan folder ini")
    command.add_argument("--json", action="store_true", help="sebagai JSON")
    command.add_argument("--out", metavar="FOLDER", help="tulis kasus bagi syarat yang pengaruhnya belum tampak")


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    """Test the samples with mutants, or with ``--rules`` test a folder by the samples. Return 1 for a finding."""
    other = None if options.rules is None else Engine.from_directory(rules_of(options.rules))
    engine = Engine.default(evaluator="plain")
    regulation = engine.regulation
    cases = {f"{path.parent.name}/{path.stem}": engine.read(path) for path in cases_in(samples_directory())}
    own = {name: case for name, case in cases.items() if case.regulasi == regulation.id}
    scenarios = Scenarios.from_cases(own, regulation)
    if other is not None:
        report, show = _compare_rules(other, scenarios), _show_comparison
        passed = not report["berbeda"]
    else:
        report, show = _mutate_rules(regulation, scenarios), _show_mutation
        lacking = report["pengaruh"]["kurang"]
        passed = report["persen"] >= _ENOUGH and all(one["alasan"] for one in report["selamat"]) and not lacking
        if options.out is not None:
            write_cases((("", one["contoh"]) for one in lacking), Path(options.out))
    calculated = (other or office.engine).on(date.max).regulation.list_calculated()
    if options.json:
        print_json(report | ({"hitungan_tidak_diubah": calculated} if calculated else {}))
    else:
        show(report, "bold green" if passed else "bold red")
        if calculated:
            screen().print(Text(f"Hitungan tidak ikut diubah: {', '.join(calculated)}. Ujilah dengan `pbj test`."))
    return 0 if passed else 1


def _compare_rules(engine: Engine, scenarios: Scenarios) -> dict[str, Any]:
    """Try the rules of every period, whatever the samples' dates are. A sample is told once, with its first change."""
    regulation = engine.regulation
    found: dict[str, tuple[str, str]] = {}
    for day in (date.min, *regulation.periode):
        since = "" if day == date.min else f", sejak {tanggal_panjang(day)}"
        for name, result in scenarios.compare(engine.on(day).regulation):
            row, words = describe_difference(scenarios.accepted[name], result)
            found.setdefault(name, (row, words + since))
    return {
        "skenario": len(scenarios.cases),
        "berbeda": [{"skenario": name, "baris": row, "beda": words} for name, (row, words) in found.items()],
        "di_luar_masa_berlaku": sum(any(out_of_force(regulation, case.tanggal)) for case in scenarios.cases.values()),
    }


def _mutate_rules(regulation: Regulation, scenarios: Scenarios) -> dict[str, Any]:
    altered, wanted, enumeration = list(mutants(regulation)), effects(regulation), Enumeration(regulation)
    survivors = find_survivors(scenarios, altered, rules_directory() / regulation.id)
    made = Counter(one.jenis for one in altered)
    noticed = made - Counter(one.jenis for one in survivors)
    witnesses = Witnesses(regulation, enumeration)
    lacking = [
        {
            "baris": one.row.id,
            "aturan": one.branch.aturan,
            "syarat": f"{say(one.syarat)}: {'ya' if one.benar else 'tidak'}",
            "contoh": witnesses.case("pengaruh", one.row, one.number, one.question),
        }
        for one in unshown(regulation, wanted, scenarios)
    ]
    return {
        "skenario": len(scenarios.cases),
        "mutan": made.total(),
        "dikenali": noticed.total(),
        "persen": round(100 * noticed.total() / made.total(), 2),
        "jenis": {kind: {"mutan": count, "dikenali": noticed[kind]} for kind, count in made.items()},
        "selamat": [
            {"jenis": one.jenis, "baris": one.baris, "tempat": one.tempat, "ubahan": one.ubahan}
            | {"alasan": explain_survivor(one, enumeration)}
            for one in survivors
        ],
        "pengaruh": {"semua": len(wanted), "tampak": len(wanted) - len(lacking), "kurang": lacking},
    }


def _show_comparison(report: dict[str, Any], style: str) -> None:
    console = screen()
    alike: dict[tuple[str, str], list[str]] = {}
    for one in report["berbeda"]:
        alike.setdefault((one["baris"], one["beda"]), []).append(one["skenario"])
    for (row, words), names in alike.items():
        console.print(Text.assemble((f"{row}  ", "bold cyan"), words))
        console.print(Text(f"  {len(names)} skenario, mis. samples/{names[0]}.yaml", style="dim"))
    if outside := report["di_luar_masa_berlaku"]:
        words = f"{outside} skenario bertanggal di luar masa berlaku aturan itu"
        console.print(Text(f"{words}; peringatan tentang itu tidak dihitung sebagai perbedaan.", style="yellow"))
    console.print(Text(f"{len(report['berbeda'])} dari {report['skenario']} skenario memberi hasil lain.", style=style))


def _show_mutation(report: dict[str, Any], style: str) -> None:
    console, table = screen(), plain_table("Yang diubah", "Mutan", "Dikenali")
    for kind, counts in report["jenis"].items():
        table.add_row(kind, str(counts["mutan"]), str(counts["dikenali"]))
    console.print(table)
    if report["selamat"]:
        console.print(Text("\nTidak dikenali skenario mana pun:", style="bold"))
    for one in report["selamat"]:
        reason = (one["alasan"], "dim") if one["alasan"] else ("belum dijelaskan: tambahkan skenario", "bold red")
        console.print(Text.assemble(f"  {one['tempat']}: {one['ubahan']}\n    ", reason))
    for one in report["pengaruh"]["kurang"]:
        console.print(Text(f"Belum ada skenario: {one['baris']} {one['aturan']}, {one['syarat']}", style="red"))
    verdict = (
        "\n{dikenali} dari {mutan} aturan yang diubah dikenali oleh {skenario} skenario ({persen:.2f}%; ambang {0}%). "
        "Pengaruh mandiri syarat (MC/DC): {pengaruh[tampak]} dari {pengaruh[semua]}."
    )
    console.print(Text(verdict.format(_ENOUGH, **report), style=style))
