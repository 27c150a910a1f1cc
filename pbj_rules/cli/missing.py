"""``pbj missing``: the questions that a case still has to answer."""

from __future__ import annotations

import argparse
from typing import Any

from rich.console import Console
from rich.text import Text

from pbj_rules.cli.argument_parser import Parser
from pbj_rules.cli.screen import print_hanging, print_heading, print_json, screen
from pbj_rules.engine.analysis.needs import Missing, Needed, missing
from pbj_rules.engine.explanation.facts import possible_answers
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.registers import read_case

__all__ = ["arguments", "run"]


def arguments(command: Parser) -> None:
    command.description = (
        "Menyebut fakta yang masih dapat menentukan jalannya kasus, dengan pertanyaan dan barisnya: yang\n"
        "ditunggu sekarang, lalu yang dapat ditanyakan kemudian. Yang tidak lagi dibaca cabang mana pun tidak ditanya."
    )
    command.epilog = "Status keluar: 0 juga bila ada yang kurang, 2 masukan atau pemakaian salah."
    command.add_argument("file", metavar="BERKAS", help="berkas kasus")
    command.add_argument("--json", action="store_true", help="sebagai JSON")


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    """Prints what is missing; that something is, is an answer, no fault."""
    engine = office.engine
    found = missing(engine, read_case(office, options.file))
    if options.json:
        print_json(_as_json(found))
    else:
        _show(screen(), found)
    return 0


def _as_json(found: Missing) -> dict[str, Any]:
    result = found.result
    return {
        "skema": "pbj-kurang/1",
        "kasus": result.kasus,
        "regulasi": result.regulasi,
        "sop": result.sop,
        "status": result.status,
        "kurang": [_needed_json(needed) for needed in found.kurang],
        "boleh": [_needed_json(needed) for needed in found.boleh],
    }


def _needed_json(needed: Needed) -> dict[str, Any]:
    fact = needed.fakta
    return {
        "fakta": fact.id,
        "baris": list(needed.baris),
        "kunjungan": needed.kunjungan,
        "isi": fact.place,
        "pertanyaan": fact.pertanyaan,
        "tipe": fact.symbol.type.kind.value,
        "satuan": fact.satuan,
        "pilihan": list(fact.symbol.type.values),
        "sekarang": needed.sekarang,
        "pasti": needed.pasti,
        "menentukan": needed.menentukan,
        "berulang": needed.berulang,
        "atau": list(needed.atau),
        "menyimpulkan": list(needed.menyimpulkan),
        **({"sebab": needed.sebab} if needed.sebab else {}),
    }


def _show(console: Console, found: Missing) -> None:
    """What a person sees."""
    now = [one for one in found.kurang if one.sekarang]
    later = [one for one in found.kurang if one.pasti and not one.sekarang]
    perhaps = [one for one in found.kurang if not one.pasti]
    print_heading(console, found.result)
    _show_part(console, "Ditunggu sekarang", now)
    _show_part(console, "Pasti ditanyakan kemudian", later)
    _show_part(console, "Mungkin ditanyakan, tergantung jawaban sebelumnya", perhaps)
    _show_part(console, "Boleh dikosongkan", list(found.boleh))
    console.print()
    if found.kurang:
        parts = ((now, "sekarang"), (later, "pasti kemudian"), (perhaps, "mungkin kemudian"))
        words = ", ".join(f"{len(part)} {when}" for part, when in parts if part)
        console.print(Text(f"{len(found.kurang)} fakta masih diperlukan: {words}.", style="bold yellow"))
    else:
        console.print(Text("Tidak ada fakta yang kurang.", style="bold green"))


def _show_part(console: Console, title: str, needed: list[Needed]) -> None:
    if needed:
        console.print()
        console.print(Text(title, style="bold"))
    for one in needed:
        rows = ", ".join(one.baris)
        print_hanging(console, Text("  "), Text.assemble((f"{rows}  ", "bold cyan"), one.fakta.pertanyaan), 6)
        for note in _notes(one):
            print_hanging(console, Text(" " * 6), Text(note, style="dim"), 10)


def _notes(needed: Needed) -> list[str]:
    visit = f"; jawaban ke-{needed.kunjungan}" if needed.kunjungan > 1 else ""
    notes = [f"isi `{needed.fakta.place}`: {possible_answers(needed.fakta)}{visit}"]
    if needed.sebab:
        notes = [needed.sebab, f"atau {notes[0]}"]
    if needed.berulang:
        notes.append("satu jawaban setiap kunjungan: dapat ditanyakan lagi bila alurnya kembali ke baris ini")
    if needed.atau and not needed.sebab:
        keys = (name.replace("pemohon.", "penyedia[1].") for name in needed.atau)
        notes.append(f"atau isi {' dan '.join(f'`{key}`' for key in keys)}: jawabannya lalu disimpulkan")
    if needed.menyimpulkan:
        notes.append(f"dipakai untuk menyimpulkan {', '.join(f'`{name}`' for name in needed.menyimpulkan)}")
    if not needed.menentukan:
        notes.append("keputusannya sudah pasti, apa pun jawabannya; tetapi baris itu menunggunya")
    return notes
