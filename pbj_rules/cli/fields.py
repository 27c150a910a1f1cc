"""``pbj fields``: what a paper's template reads, and where each value is given."""

from __future__ import annotations

import argparse

import attrs
from rich.text import Text

from pbj_rules.cli.argument_parser import Parser, unknown
from pbj_rules.cli.screen import plain_table, print_json, screen
from pbj_rules.documents.fields.names import NUMBERED
from pbj_rules.office.model import Office
from pbj_rules.office.parts import OfficeParts

__all__ = ["arguments", "run"]

_OTHER_COLUMNS = 40  # characters


def arguments(command: Parser) -> None:
    command.add_argument("id", metavar="ID", help="id naskah, mis. bapp")
    command.add_argument("--json", action="store_true", help="sebagai JSON")


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    """Prints the fields of a template, for people or as JSON (``pbj-isian/1``)."""
    templates = office.templates
    if options.id not in templates.files:
        raise unknown("templat naskah", options.id, templates.files)
    fields = Office(office).fields(options.id)
    extra = templates.fields.papers[options.id].extra
    if options.json:
        made = {
            "skema": "pbj-isian/1",
            "naskah": options.id,
            "pelengkap": None if extra is None else {"judul": extra.title, "kapan": extra.when},
            "isian": [attrs.asdict(field) for field in fields],
        }
        print_json(made)
        return 0
    console = screen()
    if extra is not None:
        console.print(Text(f"Naskah pelengkap, tidak disebut dalam Perbup: {extra.title}."))
        console.print(Text(f"Dibuat bila kasus memuat `isian.{options.id}`, meskipun kosong ({{}}): {extra.when}."))
    table = plain_table("Isian templat", "Jenis", "Diisi di", "Asal", "Wajib", whole=(0, 2))
    for field in fields:
        needed = "ya" if field.wajib else "bila dicetak" if field.bersyarat else "–"
        table.add_row(Text(field.nama, style="cyan"), field.tipe, field.isi, field.asal, needed)
    # A name or place that is cut or folded cannot be copied.
    names, places = (
        max(map(len, texts), default=0) for texts in ([one.nama for one in fields], [one.isi for one in fields])
    )
    console.width = max(console.width, names + places + _OTHER_COLUMNS)
    console.print(table)
    for field in fields:
        if field.pilihan:
            console.print(Text(f"Pilihan `{field.nama}`: {'; '.join(field.pilihan)}."))
    if any(field.asal == NUMBERED for field in fields):
        console.print(
            Text(
                "Nomor yang tidak diisi mengikuti pola profil kantor; nomor urutnya dari register (--final --register)."
            )
        )
    return 0
