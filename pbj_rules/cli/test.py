"""``pbj test``: whether cases give what the ``harapan.yaml`` beside them expects."""

from __future__ import annotations

import argparse
import json
from collections.abc import Iterable
from decimal import Decimal
from itertools import groupby, takewhile
from pathlib import Path
from typing import Any

import yaml
from attrs import asdict
from rich.console import Console
from rich.text import Text

from pbj_rules.cli.argument_parser import Parser
from pbj_rules.cli.naming import rules_of
from pbj_rules.cli.screen import print_hanging, screen
from pbj_rules.engine.analysis.expectations import Difference, Tried, described, short_way, try_cases
from pbj_rules.engine.model import Engine
from pbj_rules.engine.result import Result
from pbj_rules.errors import InputError, Problem, collect_problems
from pbj_rules.office.model import Office
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.resources import EXPECTATIONS, samples_directory
from pbj_rules.values.numbers import format_number, write_decimal

__all__ = ["arguments", "run"]


def arguments(command: Parser) -> None:
    command.description = (
        "Menjalankan setiap kasus di folder itu dan subfoldernya, dan membandingkan hasilnya dengan yang\n"
        "tertulis dalam harapan.yaml di sampingnya. Bagi kasus tanpa harapan ditampilkan hasilnya, siap disalin."
    )
    command.epilog = "Status keluar: 0 semua sesuai, 1 ada yang berbeda atau belum punya harapan, 2 masukan salah."
    command.add_argument("folders", metavar="FOLDER", nargs="*", help="folder kasus; tanpa ini kasus contoh bawaan")
    command.add_argument("--rules", metavar="FOLDER", help="folder aturan lain, bukan yang bawaan")
    command.add_argument("--json", action="store_true", help="sebagai JSON")


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    """Returns 1 where a case gives something else than expected, or nothing is expected of it."""
    engine = (
        office.engine if options.rules is None else office.with_papers(Engine.from_directory(rules_of(options.rules)))
    )
    checking = Office(office.using(engine=engine))
    tried: dict[Path, Tried] = {}
    problems: list[Problem] = []
    for folder in map(Path, options.folders or [samples_directory()]):
        with collect_problems(problems):
            tried.update((one.file, one) for one in try_cases(engine, folder, checking.evaluate))
    if problems:
        raise InputError(problems)
    if options.json:
        cases = [_as_json(one) for one in tried.values()]
        print(json.dumps({"skema": "pbj-uji/1", "kasus": cases}, ensure_ascii=False, default=_encode))
    else:
        _show(tried.values(), screen(), names_all=bool(options.folders))
    return int(any(one.beda or not one.ada_harapan for one in tried.values()))


def _encode(value: Any) -> str:
    return write_decimal(value) if isinstance(value, Decimal) else str(value)


def _as_json(tried: Tried) -> dict[str, Any]:
    return {
        "berkas": str(tried.file),
        "sesuai": not tried.beda if tried.ada_harapan or tried.beda else None,
        "beda": [asdict(one) for one in tried.beda],
    }


def _show(tried: Iterable[Tried], console: Console, *, names_all: bool) -> None:
    """``names_all``: also name the cases that are as expected. The shipped samples are too many for that."""
    tried = list(tried)
    for case in tried if names_all else ():
        if case.ada_harapan and not case.beda:
            console.print(Text.assemble(("SESUAI", "green"), f"   {case.file}"), soft_wrap=True)
    different = [one for one in tried if one.beda]
    for one in different:
        _case(one, console)
    unknown = [one for one in tried if not one.ada_harapan and not one.beda]
    for folder, found in groupby(unknown, lambda one: one.file.parent):
        _offer(folder, list(found), console)
    good = len(tried) - len(different) - len(unknown)
    if good == len(tried):
        console.print(f"{good} kasus, semuanya memberi hasil yang diharapkan.", style="bold green")
        return
    parts = ((good, "sesuai harapan"), (len(different), "berbeda"), (len(unknown), "belum punya harapan"))
    words = ", ".join(f"{count} {what}" for count, what in parts if count)
    console.print(f"{len(tried)} kasus: {words}.", style="bold red")


def _case(tried: Tried, console: Console) -> None:
    console.print(Text.assemble(("BERBEDA", "bold red"), "  ", (str(tried.file), "bold")), soft_wrap=True)
    if purpose := _purpose(tried.file):
        print_hanging(console, Text("  "), Text(purpose, style="dim"), 2)
    if tried.kesalahan:
        print_hanging(console, Text("  "), Text(tried.kesalahan), 6)
    for one in () if tried.kesalahan else tried.beda:
        place = (f" ({EXPECTATIONS}:{one.baris_berkas})", "dim")
        print_hanging(console, Text("  "), Text.assemble((one.baris, "bold cyan"), f"  {_told(one)}", place), 6)
    console.print()


def _purpose(file: Path) -> str:
    """What a case shows, as the comment at its head says it."""
    lines = takewhile(lambda line: line.startswith("#"), file.read_text(encoding="utf-8-sig").splitlines())
    return " ".join(line.strip("# ") for line in lines)


def _told(one: Difference) -> str:
    what = "sesudahnya" if one.tempat == "jalur" else one.tempat.replace(".", " ", 1)
    return f"{what}: diharapkan {_value(one.harapan)}, ternyata {_value(one.hasil)}"


def _value(value: Any) -> str:
    if isinstance(value, tuple):
        return ", ".join(value) or "tidak ada"
    if isinstance(value, bool):
        return "ya" if value else "tidak"
    if isinstance(value, Decimal):
        return format_number(value)
    return "tidak ada lagi" if value is None else str(value)


def _offer(folder: Path, tried: list[Tried], console: Console) -> None:
    """The entries that would expect what these cases give now, to be read and pasted."""
    console.print(Text(f"BELUM PUNYA HARAPAN  {len(tried)} kasus di {folder}", style="bold yellow"), soft_wrap=True)
    console.print(f"Hasilnya sekarang begini. Bila memang harus begitu, salin ke {EXPECTATIONS} di folder itu:")
    for one in tried:
        assert one.result is not None  # else it counts as different
        entry = {one.file.stem: _offered(one.result)}
        print("\n" + yaml.dump(entry, Dumper=_Writer, sort_keys=False, allow_unicode=True, width=110), end="")
    console.print()


def _offered(result: Result) -> dict[str, Any]:
    """What most people would expect of a case; basis and papers are for those whom they concern."""
    told = {**described(result), "jalur": short_way(result.jalur, result.sop)}
    return {key: value for key, value in told.items() if value and key not in ("dasar", "dokumen")}


class _Writer(yaml.SafeDumper):
    """Writes several values in one line, and one as itself."""


def _values(dumper: yaml.SafeDumper, values: tuple[str, ...]) -> yaml.Node:
    if len(values) == 1:
        return dumper.represent_data(values[0])
    return dumper.represent_sequence("tag:yaml.org,2002:seq", values, flow_style=True)


_Writer.add_representer(tuple, _values)
_Writer.add_representer(Decimal, lambda dumper, amount: dumper.represent_str(write_decimal(amount)))
