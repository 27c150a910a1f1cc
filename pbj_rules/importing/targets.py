"""What a table can become: packages, bidders, or the rows of a paper's table."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from typing import Final

from attrs import evolve, frozen

from pbj_rules.documents.fields.declared import BIDDERS, Entry, entry_at
from pbj_rules.errors import InputError
from pbj_rules.importing.bill_questions import TaxRule
from pbj_rules.importing.bills import assign_roles
from pbj_rules.importing.exports import BIDDER_HELPERS, PACKAGE_HELPERS, Spellings, list_method_spellings
from pbj_rules.importing.tables.layout import Field
from pbj_rules.importing.tables.vocabulary import choice_spellings
from pbj_rules.inputs.places import strip_indexes
from pbj_rules.office.parts import OfficeParts

__all__ = ["BIDDERS_PLACE", "DISCOUNT", "PACKAGES_PLACE", "Target", "build_target", "target_named"]

PACKAGES_PLACE: Final = "paket"
BIDDERS_PLACE: Final = "penyedia"
DISCOUNT: Final = "diskon"


@frozen
class Target:
    """``place``: where in a case file its rows go. ``optional``: the places that a row may leave empty.

    ``tax``: how the paper of one package computes PPN on these rows. ``takes_discount``: it has a field for a discount.
    ``zone``: the time zone that the papers of one package print; empty if it is unknown.
    """

    place: str
    title: str
    columns: tuple[Field, ...]
    optional: frozenset[str] = frozenset()
    methods: Spellings = ()
    tax: TaxRule | None = None
    takes_discount: bool = False
    zone: str = ""

    @property
    def is_bill(self) -> bool:
        return any(column.role for column in self.columns)

    @property
    def in_paper(self) -> bool:
        return self.place not in (PACKAGES_PLACE, BIDDERS_PLACE)


def target_named(office: OfficeParts, place: str) -> Target:
    """The target at a place of a case file. Raises InputError where no table can go."""
    place = strip_indexes(place)
    fields = office.templates.fields
    if place == PACKAGES_PLACE:
        entries = [_add_choices(entry, office) for entry in fields.package]
        target = build_target(place, "Paket", entries, fields.words)
        return evolve(target, methods=list_method_spellings(office.engine.regulation))
    if place == BIDDERS_PLACE:
        return build_target(place, "Penyedia", BIDDERS, fields.words)
    _, _, name = place.partition("isian.")
    paper, _, table = name.partition(".")
    entry = entry_at(fields.entries_of(paper), table)
    if entry is None or entry.kind != "daftar":
        raise InputError.of("di sini tidak ada tabel yang dapat diisi", path=place, kode="kunci-tidak-dikenal")
    target = build_target(place, entry.title[0].upper() + entry.title[1:], entry.columns, fields.words)
    return evolve(target, takes_discount=target.is_bill and entry_at(fields.entries_of(paper), DISCOUNT) is not None)


def _add_choices(entry: Entry, office: OfficeParts) -> Entry:
    """Return a package's entry as a choice, if the office's rules list its values."""
    fact = office.engine.regulation.fakta.get(f"{PACKAGES_PLACE}.{entry.name}")
    if fact and fact.nilai:
        return evolve(entry, kind="pilihan", choices=tuple(fact.nilai))
    return entry


def build_target(place: str, title: str, entries: Iterable[Entry], words: Mapping[str, str]) -> Target:
    """A target with one column per value of a row. Columns with the same title get their group's title too."""
    leaves = list(_flatten(entries, "", ""))
    titles = Counter(entry.title for _, _, entry in leaves)
    columns = [
        Field(
            name,
            entry.kind,
            choice_spellings(entry.choices, words),
            title=f"{entry.title} ({group})" if titles[entry.title] > 1 and group else entry.title,
        )
        for name, group, entry in leaves
    ]
    helpers = {PACKAGES_PLACE: PACKAGE_HELPERS, BIDDERS_PLACE: BIDDER_HELPERS}.get(place, ())
    optional = frozenset(name for name, _, entry in leaves if not entry.required)
    return Target(strip_indexes(place), title, (*assign_roles(columns), *helpers), optional)


def _flatten(entries: Iterable[Entry], prefix: str, group: str) -> Iterator[tuple[str, str, Entry]]:
    """Yield each single value of a row with its dotted place and the title of its group. Tables are left out."""
    for entry in entries:
        if entry.kind == "kelompok":
            yield from _flatten(entry.columns, f"{prefix}{entry.name}.", entry.title)
        elif entry.kind != "daftar":
            yield prefix + entry.name, group, entry
