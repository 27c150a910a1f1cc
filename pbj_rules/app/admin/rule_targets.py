"""What the rule form can change, and the parsing of what is typed into it."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from datetime import date
from typing import Any, Final

from attrs import asdict, evolve, field, frozen

from pbj_rules.app.admin.rule_conditions import Conditions, normalize_condition
from pbj_rules.engine.case.model import written_value
from pbj_rules.engine.explanation.short_names import ShortNames
from pbj_rules.engine.language.saying import say
from pbj_rules.engine.language.tree import FRACTIONAL_KINDS, Kind, Source, Symbol, symbols_of
from pbj_rules.engine.regulation.decisions import Branch
from pbj_rules.engine.regulation.known import OTHERWISE, is_otherwise
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.vocabulary import Parameter
from pbj_rules.errors import InputError
from pbj_rules.inputs import node_from_python
from pbj_rules.inputs.shapes import Anything, Choice, Day, Field, Record, Text, nearest, parse_shape
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.rule_edits import CHECK, DECISION, PARAMETER, RuleChange
from pbj_rules.values.money import Money
from pbj_rules.values.parse import parse_value

__all__ = ["CHANGE", "LEVELS", "Target", "find_target", "list_targets", "name_law", "parse_change"]

LEVELS: Final = {"salah": "Salah: menahan naskah jadi", "periksa": "Periksa: hanya mengingatkan"}
CHANGE: Final = Record(
    {
        "jenis": Field(Choice((PARAMETER, CHECK, DECISION)), True, "yang diubah"),
        "id": Field(Text(longest=200), True, "id parameter, pemeriksaan, atau keputusan"),
        "nilai": Field(Anything(), True, "angka; salah atau periksa; atau syarat menurut id cabangnya"),
        "sejak": Field(Text(longest=100), True, "tanggal mulai berlaku"),
        "dasar_hukum": Field(Text(longest=500), True, "peraturan atau keputusan yang mendasarinya"),
    }
)


@frozen
class Target:
    """A parameter, check or decision on one day.

    ``nilai``: as in `RuleChange`. ``bunyi``: the same in words, by the title of each law that has it.
    ``cabang``: the outcome of each branch. ``nama``: what the names in its conditions mean.
    """

    jenis: str
    id: str
    judul: str
    keterangan: str
    nilai: Any
    bunyi: Mapping[str, tuple[str, ...]]
    baris: tuple[str, ...] = ()
    cabang: Mapping[str, str] = {}
    nama: Mapping[str, str] = {}
    hanya_daerah: bool = False
    conditions: Conditions = field(default=Conditions({}), eq=False, repr=False)
    is_ordered: bool = False

    def to_dict(self) -> dict[str, Any]:
        values = asdict(self, filter=lambda key, _: key.name not in ("conditions", "is_ordered"))
        return values | {"bunyi": {law: [*one] for law, one in self.bunyi.items()}, "baris": [*self.baris]}


def list_targets(office: OfficeParts, day: date) -> list[Target]:
    """Return what the office's regulation and the national law of a day let it change."""
    found: dict[tuple[str, str], Target] = {}
    for law in _list_laws(office, day):
        for one in _describe_targets(office, law):
            key = one.jenis, one.id
            found[key] = _merge(found[key], one) if key in found else one
    return list(found.values())


def find_target(office: OfficeParts, day: date, kind: str, name: str) -> Target:
    """Return one of `list_targets`. Raises InputError."""
    targets = {one.id: one for one in list_targets(office, day) if one.jenis == kind}
    if name not in targets:
        remedy = nearest(name, targets) or "periksa namanya dan tanggal mulainya"
        message = f"{kind:.20} `{name:.80}` tidak ada dalam aturan pada tanggal itu"
        raise InputError.of(message, path="id", remedy=remedy, kode="nilai-tidak-dikenal")
    return targets[name]


def name_law(office: OfficeParts, law: Regulation) -> str:
    """Return the short name of the law that a package follows."""
    return "hukum nasional" if law.pengecualian else office.templates.definitions.shorten_title(law)


def parse_change(office: OfficeParts, given: Mapping[str, Any], today: date) -> RuleChange:
    """Parse a change as people type it. Raises InputError, also if it changes nothing."""
    typed = {key: one.isoformat() if isinstance(one, date) else one for key, one in given.items()}
    read = parse_shape(CHANGE, node_from_python(typed), None)
    day = parse_value("tanggal", read["sejak"], today=today, place="sejak")
    day = parse_shape(Day(), node_from_python(day), None, path="sejak")
    target, laws, row = find_target(office, day, read["jenis"], read["id"]), _list_laws(office, day), ""
    value: Any
    if target.jenis == PARAMETER:
        parameters = [law.parameter[target.id] for law in laws if target.id in law.parameter]
        value = _parse_number(parameters[0], read["nilai"])
        is_same = all(one.nilai == value for one in parameters)
        value = written_value(value)
    elif target.jenis == CHECK:
        value = parse_shape(Choice(tuple(LEVELS)), node_from_python(read["nilai"]), None, path="nilai")
        is_same = set(target.bunyi.values()) == {(LEVELS[value],)}
    else:
        value, row = _parse_conditions(target, read["nilai"]), target.baris[0]
        is_same = not value
    if is_same:
        raise InputError.of("ini sama dengan yang sudah berlaku pada tanggal itu", path="nilai")
    basis = " ".join(read["dasar_hukum"].split())
    basis = basis.rstrip(". ") or basis  # it is cited within sentences
    return RuleChange(target.jenis, target.id, target.judul, value, day, basis, row, target.hanya_daerah)


def _parse_number(parameter: Parameter, raw: Any) -> Money:
    if parameter.tipe is Kind.RUPIAH:
        raw = parse_value("rupiah", raw, place="nilai")
    number: Money = parse_shape(parameter.shape, node_from_python(raw), None, path="nilai")
    if parameter.tipe is Kind.RUPIAH and not isinstance(number, int):
        raise InputError.of("batas ini memuat sen", path="nilai", expected="rupiah bulat", kode="bukan-bilangan-bulat")
    return number


def _parse_conditions(target: Target, raw: Any) -> dict[str, str]:
    """Return only those that differ. Loading the rules validates them, and gives `selain itu` its meaning."""
    shape = Record({name: Field(Text(longest=2000), False) for name in target.cabang})
    given = parse_shape(shape, node_from_python(raw), None, path="nilai")
    has_decimals = any(symbol.type.kind in FRACTIONAL_KINDS for symbol in target.conditions.facts)
    changed = {}
    for name, typed in given.items():
        text = normalize_condition(typed or "", f"nilai.{name}", has_decimals=has_decimals)
        text = OTHERWISE if is_otherwise(text) else text
        if text and text != target.nilai[name]:
            changed[name] = text
    fallbacks = [name for name, text in (target.nilai | changed).items() if is_otherwise(text)]
    if fallbacks[1:]:
        message = f"“{OTHERWISE}” hanya untuk satu cabang, sebagai lawan cabang yang lain"
        raise InputError.of(message, path=f"nilai.{fallbacks[-1]}", remedy="tulis syarat cabang ini")
    if list(changed) == fallbacks and not target.is_ordered:  # it already takes what the others leave
        return {}
    return changed


def _list_laws(office: OfficeParts, day: date) -> list[Regulation]:
    engine = office.engine.on(day)
    return [engine.regulation, *(engine.regulations[name] for name in office.law_over(engine.regulation, day))]


def _describe_targets(office: OfficeParts, law: Regulation) -> Iterator[Target]:
    names, called = ShortNames(law, office.templates.fields.words), name_law(office, law)
    for one in law.parameter.values():
        where = "; ".join(map(names.place, one.baris)) or one.menurut
        yield Target(PARAMETER, one.id, one.judul, where, written_value(one.nilai), {called: (one.amount,)}, one.baris)
    for check in law.pemeriksaan.values():
        message, level = re.sub(r"\{[^}]*\}", "…", check.temuan[0].pesan), check.tingkat.value
        title = f"Pemeriksaan {check.id.replace('-', ' ')}"
        yield Target(CHECK, check.id, title, message, level, {called: (LEVELS[level],)})
    numbers = {one.id: one.nilai for one in law.parameter.values()}
    shared = _list_shared_symbols(law)
    for row, decision in ((at, each) for at in law.rows() for each in at.keputusan):
        outcomes = {one.aturan: names.value(one.nilai) for one in decision.cabang}
        symbols = [symbol for one in decision.cabang for symbol in symbols_of(one.jika)]
        yield Target(
            DECISION,
            decision.id,
            decision.judul,
            names.place(row.id),
            {one.aturan: " ".join(one.teks.split()) for one in decision.cabang},
            {called: tuple(_say_branch(branch, names, numbers) for branch in decision.cabang)},
            (row.id,),
            outcomes,
            {one.name: ": ".join(filter(None, (one.title, ", ".join(one.type.values)))) for one in symbols},
            conditions=Conditions({one.name: one for one in (*symbols, *shared)}),
            is_ordered=decision.is_ordered,
        )


def _say_branch(branch: Branch, names: ShortNames, numbers: Mapping[str, Money]) -> str:
    outcome = names.value(branch.nilai)
    if branch.is_otherwise:
        return f"{outcome}, {OTHERWISE}"
    return f"{outcome}, jika {names.plain(say(branch.written, numbers))}"


def _list_shared_symbols(law: Regulation) -> list[Symbol]:
    """Any decision may compare what the rules know of the package, with any parameter but the limits of checks."""
    branches = (branch for row in law.rows() for decision in row.keputusan for branch in decision.cabang)
    used = {symbol.name: symbol for branch in branches for symbol in symbols_of(branch.jika)}
    deciding = (parameter for parameter in law.parameter.values() if not parameter.menurut)
    parameters = (parameter.symbol for parameter in deciding)
    return [*(one for one in used.values() if one.source is Source.PACKAGE), *parameters]


def _merge(own: Target, national: Target) -> Target:
    """A change applies under both laws, unless national law has other conditions for the decision."""
    if own.jenis == DECISION and (own.baris, own.nilai) != (national.baris, national.nilai):
        return evolve(own, hanya_daerah=True)
    return evolve(own, bunyi={**own.bunyi, **national.bunyi}, baris=tuple(dict.fromkeys(own.baris + national.baris)))
