"""Which national law a command compares with: that of a day, or those that are named."""

from __future__ import annotations

import argparse
from datetime import date

from pbj_rules.cli.argument_parser import Parser
from pbj_rules.inputs import node_from_python
from pbj_rules.inputs.shapes import Day, parse_shape
from pbj_rules.office.model import Office
from pbj_rules.regulation.in_force import IN_FORCE
from pbj_rules.regulation.model import Regulation

__all__ = ["add_day_option", "chosen_regulation", "law_over"]


def add_day_option(command: Parser) -> None:
    """The day that says which national law is in force."""
    command.add_argument("--tanggal", metavar="HARI", help="hari yang menentukan hukum yang berlaku (bawaan: hari ini)")


def law_over(regulation: Regulation, options: argparse.Namespace, office: Office) -> tuple[str, ...]:
    """The national law over a regulation on the day that is named, or today; nothing where there is none."""
    day = date.today()
    if options.tanggal is not None:
        day = parse_shape(Day(), node_from_python(options.tanggal), None, path="--tanggal")
    return office.law_over(regulation, day)


def chosen_regulation(options: argparse.Namespace, office: Office) -> str:
    """The id of the regulation that ``--regulasi`` names, where ``berlaku`` is the law in force; else the office's."""
    own = office.engine.regulation
    if options.regulasi == IN_FORCE:
        return next(iter(law_over(own, options, office)), own.id)
    return options.regulasi or own.id
