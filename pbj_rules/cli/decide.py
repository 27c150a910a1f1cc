"""``pbj decide``: one decision, from the values that it reads."""

from __future__ import annotations

import argparse
import os
import sys
from collections.abc import Iterable, Mapping
from contextlib import suppress
from typing import Any, Final

from attrs import evolve
from rich.console import Console
from rich.text import Text

from pbj_rules.cli.argument_parser import Parser, UsageError
from pbj_rules.cli.screen import BASIS_STYLE, plain_table, print_hanging, print_json, screen
from pbj_rules.engine.explanation.cases import CaseTeller
from pbj_rules.engine.regulation.in_force import IN_FORCE
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Keputusan
from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs import read_file, read_text
from pbj_rules.inputs.places import with_values
from pbj_rules.office.deciding import find_deciding_rules
from pbj_rules.office.model import Office
from pbj_rules.office.parts import OfficeParts
from pbj_rules.values.formatting import tanggal_panjang

__all__ = ["arguments", "run"]

_EXAMPLE: Final = "pbj decide penetap-pemenang paket.jenis=barang paket.pagu=120000000000"
_NOTATION: Final = (
    "regulasi=berlaku fakta.jumlah_penawaran=2 'penyedia[1].nama=CV Jati' 'fakta.perubahan_dokumen=[hps]'"
)
_WRONGLY_NESTED: Final = ("bukan-daftar", "bukan-isian-berkunci", "kunci-tidak-dikenal", "pemohon-belum-disebut")
_LABEL_WIDTH: Final = 18


def arguments(command: Parser) -> None:
    command.description = (
        "Menjawab satu pertanyaan: hasilnya, alasannya, bunyi peraturannya, peringatan dan naskahnya.\n"
        "Baris sebelumnya tidak perlu dijawab, dan tidak ada yang disimpan. Tanpa ID: daftar keputusan."
    )
    command.epilog = f"Tanpa `tanggal`, dipakai hari ini. Contoh:\n  {_EXAMPLE}\nNilai lain:\n  {_NOTATION}"
    command.usage = "pbj decide [ID] [BERKAS] [TEMPAT=NILAI ...] [--json] [--kantor FOLDER]"
    command.add_argument("id", metavar="ID", nargs="?", help="id keputusan")
    text = "sebuah nilai, seperti dalam berkas kasus; menggantikan nilai dari BERKAS, bila berkas itu disebut"
    command.add_argument("values", metavar="TEMPAT=NILAI", nargs="*", help=text)
    command.add_argument("--json", action="store_true", help="sebagai JSON")


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    """Prints a decision; without an id, the list of all."""
    if options.id is None:
        _list_decisions(office, as_json=options.json)
        return 0
    if "=" in options.id:
        raise UsageError(f"sebutkan dahulu id keputusannya, seperti dalam: {_EXAMPLE}")
    case = _build_case(options.values, office)
    try:
        decision = Office(office).decide(options.id, case)
    except InputError as error:
        raise InputError(map(_show_how_to_add, error.problems)) from None
    if options.json:
        print_json(decision.to_dict())
    else:
        _print_decision(screen(), decision, find_deciding_rules(office, options.id, case))
    return 0


def _build_case(words: Iterable[str], office: OfficeParts) -> Mapping[str, Any] | str:
    """Return the file with the values, and with today if they have no day. A file that needs neither stays a name."""
    file, values = _parse_words(words)
    written = {} if file is None else read_file(file).plain()
    if file is not None and not isinstance(written, dict):
        return file  # the office says what is wrong with it
    case = with_values(written, values)
    if not case.get("tanggal"):
        today = office.now().date()
        print(f"Tanggal tidak disebut, jadi dipakai hari ini: {tanggal_panjang(today)}.", file=sys.stderr)
        return case | {"tanggal": today}
    return case if file is None or values else file  # so that a problem has its line


def _parse_words(words: Iterable[str]) -> tuple[str | None, dict[str, Any]]:
    """Return the file, if one is named, and the values by their places."""
    file = None
    values: dict[str, Any] = {}
    for word in words:
        place, sign, text = word.partition("=")
        is_file = os.path.isfile(word) or not (sign or values)  # a first word names a file, even an absent one
        if is_file and file is None:
            file = word
        elif not sign:
            raise UsageError(
                f"`{word}` bukan TEMPAT=NILAI; beri tanda kutip bila ada spasi, seperti dalam: {_NOTATION}"
            )
        elif place in values:
            raise UsageError(f"`{place}` disebut dua kali; hapus salah satunya")
        else:
            values[place] = _parse_value(text)
    return file, values


def _parse_value(text: str) -> Any:
    """A list, a mapping or `null` is as in a file. All else stays text, so that a number keeps its leading zero."""
    if text.startswith(("[", "{")):
        with suppress(InputError):  # a name may begin with a bracket
            return read_text(text, None).plain()
    return None if text in ("", "null") else text


def _show_how_to_add(problem: Problem) -> Problem:
    if problem.kode in _WRONGLY_NESTED and problem.file is None:
        notation = f"pada perintah ini, nilai ditulis seperti: {_NOTATION}"
        return evolve(problem, remedy=f"{problem.remedy}; {notation}" if problem.remedy else notation)
    if problem.kode != "fakta-belum-dijawab":
        return problem
    advice = f"tambahkan `{problem.path}=NILAI` pada perintah ini"
    is_plain = problem.remedy == f"isi `{problem.path}`"
    return evolve(problem, remedy=advice if is_plain else f"{problem.remedy}. Untuk menjawabnya, {advice}")


def _print_decision(console: Console, decision: Keputusan, regulation: Regulation) -> None:
    teller = CaseTeller(regulation)
    console.print(Text.assemble(f"{teller.named(decision).judul}: ", (decision.nilai, "bold")))
    for derivation in teller.list_derivations(decision):
        _print_detail(console, "disimpulkan", derivation)
    for label, words in teller.decision(decision).items():
        if label not in ("fakta", "parameter"):  # the reason holds these values
            _print_detail(console, label, words, BASIS_STYLE[decision.dasar] if label == "dasar" else "")
    _print_detail(console, "baris", f"{decision.baris}, menurut {regulation.id}")
    _print_detail(console, "naskahnya", ", ".join(decision.naskah or ()) or "tidak ada")
    for warning in decision.peringatan or ():
        console.print(Text(f"Peringatan: {warning}.", style="yellow"))


def _print_detail(console: Console, label: str, words: str, style: str = "") -> None:
    lead = Text(f"  {label:<{_LABEL_WIDTH}}", style="dim")
    print_hanging(console, lead, Text(words, style=style), len(lead))


def _list_decisions(office: OfficeParts, *, as_json: bool) -> None:
    """Print today's decisions of the office's regulation, then those that only national law has."""
    today = office.now().date()
    engine = office.engine.on(today)
    regulations = [engine.regulation]
    regulations += (engine.regulations[name] for name in office.law_over(engine.regulation, today)[-1:])
    listed: dict[str, dict[str, str]] = {}
    for regulation in regulations:
        for row in regulation.rows():
            for decision in row.keputusan:
                entry = {"id": decision.id, "judul": decision.judul, "baris": row.id, "regulasi": regulation.id}
                listed.setdefault(decision.id, entry)
    if as_json:
        print_json(list(listed.values()))
        return
    console = screen()
    for regulation in regulations:
        table = plain_table("Keputusan", "Judul", "Baris", whole=(0, 2))
        for entry in listed.values():
            if entry["regulasi"] == regulation.id:
                table.add_row(Text(entry["id"], style="cyan"), entry["judul"], entry["baris"])
        console.print(Text(f"Menurut {regulation.id}", style="bold"), table, "", sep="\n")
    console.print(Text("Satu keputusan: pbj decide ID TEMPAT=NILAI", style="dim"))
    if len(regulations) > 1:
        console.print(Text(f"Untuk menjawab menurut hukum nasional, tambahkan regulasi={IN_FORCE}", style="dim"))
