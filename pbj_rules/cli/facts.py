"""``pbj facts``: the facts and parameters that the rules use."""

from __future__ import annotations

import argparse
from typing import Any

from rich.text import Text

from pbj_rules.cli.argument_parser import Parser
from pbj_rules.cli.naming import add_day_option, chosen_regulation, find_national, parse_day
from pbj_rules.cli.screen import plain_table, print_json, screen
from pbj_rules.engine.explanation.cases import basis_in_short
from pbj_rules.engine.explanation.facts import describe_calculation, possible_answers
from pbj_rules.engine.language.saying import say, say_value
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.vocabulary import Fact
from pbj_rules.office.parts import OfficeParts

__all__ = ["arguments", "run"]


def arguments(command: Parser) -> None:
    command.add_argument("--json", action="store_true", help="sebagai JSON")
    command.add_argument("--regulasi", metavar="ID", help="menurut peraturan ini, mis. perpres-12-2021, atau `berlaku`")
    add_day_option(command)


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    """Prints the vocabulary, for people or as JSON (``pbj-fakta/1``)."""
    regulation = office.engine.on(parse_day(options, office)).under(chosen_regulation(options, office)).regulation
    if options.json:
        print_json(_as_json(regulation))
    else:
        _show(regulation)
        if find_national(regulation, options, office).fakta.keys() - regulation.fakta.keys():
            screen().print(Text("\nFakta dan ambang metode lain: pbj facts --regulasi berlaku", style="dim"))
    return 0


def _as_json(regulation: Regulation) -> dict[str, Any]:
    return {
        "skema": "pbj-fakta/1",
        "regulasi": regulation.id,
        "fakta": [_fact_json(regulation, fact) for fact in regulation.fakta.values()],
        "parameter": [
            {
                "parameter": parameter.id,
                "judul": parameter.judul,
                "tipe": parameter.type.kind.value,
                "nilai": parameter.nilai,
                "satuan": parameter.satuan,
                "minimum": parameter.minimum,
                "baris": list(parameter.baris),
                "dasar": parameter.citation.dasar.value,
                "kutipan": parameter.citation.kutipan,
                "anomali": list(parameter.citation.anomali),
            }
            for parameter in regulation.parameter.values()
        ],
    }


def _fact_json(regulation: Regulation, fact: Fact) -> dict[str, Any]:
    decisions = (one for row in fact.baris for one in regulation.row(row).keputusan)
    deciding = [one.id for one in decisions if fact.symbol in regulation.with_inputs(one.fakta)]
    return {
        "fakta": fact.id,
        "judul": fact.symbol.title,
        "tipe": fact.symbol.type.kind.value,
        "satuan": fact.satuan,
        "nilai": list(fact.symbol.type.values),
        "wajib": fact.symbol.wajib,
        "asal": fact.symbol.source.value,
        "pertanyaan": fact.pertanyaan,
        "baris": list(fact.baris),
        "keputusan": deciding,
        "turunan": _say_derivation(fact),
    }


def _say_derivation(fact: Fact) -> str | None:
    if fact.calculation is not None:
        return describe_calculation(fact)
    return say(fact.condition) if fact.condition is not None else None


def _show(regulation: Regulation) -> None:
    console = screen()
    table = plain_table("Fakta", "Jawaban", "Pertanyaan", "Baris")
    for fact in regulation.fakta.values():
        optional = "" if fact.symbol.wajib else " (boleh tidak ada)"
        answers = possible_answers(fact) + optional
        is_inferred = fact.condition is not None and not fact.lookups
        asked = f"Disimpulkan: ya, jika {say(fact.condition)}" if fact.condition and is_inferred else fact.pertanyaan
        if fact.calculation is not None:
            asked = f"Dihitung, {describe_calculation(fact)}"
        elif fact.stands_in:
            answers += " (hanya bila tidak dapat dihitung)"
        table.add_row(Text(fact.id, style="cyan"), answers, asked, "\n".join(fact.baris))
    console.print(table)
    console.print()
    table = plain_table("Parameter", "Nilai", "Arti", "Dasar")
    for parameter in regulation.parameter.values():
        value, basis = say_value(parameter.nilai, parameter.type.kind), basis_in_short(parameter.citation)
        if (setting := parameter.citation.setelan) and setting.dasar_hukum:
            basis = setting.dasar_hukum
        elif parameter.menurut and not setting:
            basis = parameter.menurut
        table.add_row(Text(parameter.id, style="cyan"), value, parameter.judul, Text(basis))
    console.print(table)
