"""What a command line names: cases, rules, templates and other Word files, by path or by id, and the law of a day."""

from __future__ import annotations

import argparse
import os
import sys
from collections.abc import Callable, Sequence
from contextlib import suppress
from datetime import date
from pathlib import Path
from typing import Final, Literal, TypeAlias, TypeVar

from pbj_rules.cli.argument_parser import Parser, UsageError, unknown
from pbj_rules.engine.regulation.in_force import IN_FORCE
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.errors import InputError, Problem, RuleError, collect_problems
from pbj_rules.inputs import node_from_python
from pbj_rules.inputs.shapes import Day, Host, parse_shape
from pbj_rules.office.layout import RULES
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.registers import RegisteredCase, prepare_case
from pbj_rules.runtime.resources import HEAD_NAME, LAYER_NAME, is_absent, is_file, require_folder

__all__ = [
    "Kind",
    "add_day_option",
    "add_rules_options",
    "chosen_regulation",
    "chosen_rules",
    "find_national",
    "holds_rules",
    "kind_of",
    "law_over",
    "name_user",
    "parse_day",
    "prepare_stored",
    "read_each",
    "rules_of",
]

_RULES: Final = (HEAD_NAME, LAYER_NAME)
_CASES: Final = (".yaml", ".yml", ".json")
T = TypeVar("T")
Kind: TypeAlias = Literal["kasus", "aturan", "templat", "word"]


def kind_of(name: str) -> Kind | None:
    """What a name stands for: a case file, a folder of rules, one of templates, or a Word file; None for all else."""
    if name and os.path.isdir(name):
        require_folder(Path(name))
        if holds_rules(name) or (Path(name).resolve().name == RULES and any(Path(name).glob("*.yaml"))):
            return "aturan"
        return "templat" if any(Path(name).rglob("[!~]*.do[ct]x")) else None
    ending = os.path.splitext(name)[1].lower()
    return "kasus" if ending in _CASES else "word" if ending in (".docx", ".dotx") else None


def read_each(read: Callable[[str], T], files: Sequence[str]) -> list[T]:
    """Read every file. Raises InputError with the problems of all of them at once."""
    found, problems = list[T](), list[Problem]()
    for file in files:
        with collect_problems(problems):
            found.append(read(file))
    if problems:
        raise InputError(dict.fromkeys(problems))
    return found


def prepare_stored(office: OfficeParts, file: str) -> RegisteredCase:
    """Prepare a case file; one that names a stored package gets that package's rules. Raises InputError."""
    pinned = office.pins.resolve_file(file) if office.keeps_numbers else office
    if pinned is not office:
        note = "paket ini tersimpan di kantor dan tetap memakai aturannya yang lama; pindahkan di halaman paket"
        print(f"Catatan: {file}: {note}.", file=sys.stderr)
    return prepare_case(pinned, file)


def add_rules_options(command: Parser) -> None:
    """The options that ``chosen_rules`` reads."""
    command.add_argument("--rules", metavar="FOLDER", help="folder aturan lain, mis. salinan yang diubah")
    command.add_argument(
        "--regulasi", metavar="ID", help="peraturan bawaan yang lain, mis. perpres-16-2018, atau `berlaku`"
    )
    add_day_option(command)


def chosen_rules(options: argparse.Namespace, office: OfficeParts) -> tuple[Path, ...]:
    """The folder that ``--rules`` or ``--regulasi`` names, else the office's regulation, and what lies over it."""
    if options.rules is not None and options.regulasi is not None:
        raise UsageError("pilih satu: --rules FOLDER, atau --regulasi ID untuk peraturan bawaan")
    if options.rules is not None:
        return (rules_of(options.rules),)
    if options.regulasi is None:
        return office.regulations[0]
    known = dict(zip(office.engine.regulations, office.regulations, strict=True))
    name = chosen_regulation(options, office)
    if name not in known:
        raise unknown("peraturan", name, (*known, IN_FORCE))
    return known[name]


def rules_of(name: str) -> Path:
    """The folder of that name. Raises InputError unless it holds a regulation or a layer."""
    if not (is_absent(Path(name)) or os.path.isfile(name)):
        require_folder(Path(name), RuleError)
    if not holds_rules(name):
        message = f"ini bukan folder aturan: tidak memuat {' atau '.join(_RULES)}"
        remedy = "sebutkan folder satu peraturan, mis. rules/perbup-balangan-21-2020"
        raise InputError.of(message, name, remedy=remedy)
    return Path(name)


def holds_rules(name: str) -> bool:
    """Whether a folder holds a whole regulation or a layer."""
    return any(is_file(Path(name) / file) for file in _RULES)


def add_day_option(command: Parser) -> None:
    """The day that says which national law is in force."""
    command.add_argument("--tanggal", metavar="HARI", help="hari yang menentukan hukum yang berlaku (bawaan: hari ini)")


def law_over(regulation: Regulation, options: argparse.Namespace, office: OfficeParts) -> tuple[str, ...]:
    """The national law over a regulation on the day that is named, or today; nothing where there is none."""
    return office.law_over(regulation, parse_day(options, office))


def parse_day(options: argparse.Namespace, office: OfficeParts) -> date:
    """Return the day of ``--tanggal``, else today in the office's zone."""
    if options.tanggal is None:
        return office.now().date()
    day: date = parse_shape(Day(), node_from_python(options.tanggal), None, path="--tanggal", host=Host(office.zone))
    return day


def find_national(regulation: Regulation, options: argparse.Namespace, office: OfficeParts) -> Regulation:
    """Return the national law over a regulation on the named day, else the regulation itself."""
    with suppress(RuleError):  # an office's overlay need not fit every layer
        for name in law_over(regulation, options, office):
            return office.engine.on(parse_day(options, office)).regulations[name]
    return regulation


def chosen_regulation(options: argparse.Namespace, office: OfficeParts) -> str:
    """The id of the regulation that ``--regulasi`` names, where ``berlaku`` is the law in force; else the office's."""
    own = office.engine.regulation
    if options.regulasi == IN_FORCE:
        return next(iter(law_over(own, options, office)), own.id)
    return options.regulasi or own.id


def name_user(command: str) -> str:
    """Return who runs a command, for the history and the event log."""
    from getpass import getuser

    with suppress(ImportError, KeyError, OSError):  # some systems do not know
        return f"{getuser()} (pbj {command})"
    return f"pbj {command}"
