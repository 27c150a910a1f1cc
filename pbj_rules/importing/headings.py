"""Maps the columns of a table to a target's fields, and remembers what an office chose."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Container, Mapping, Sequence
from pathlib import Path
from typing import Final, NamedTuple

from attrs import evolve, frozen

from pbj_rules.engine.case.writer import case_text
from pbj_rules.importing.bill_columns import fit_columns, is_volume_proved, list_roles
from pbj_rules.importing.bill_sheets import find_unnamed_bills, rank_sheets
from pbj_rules.importing.bills import (
    SECTION_PLACE,
    bill_aliases,
    correct_fields,
    guess_description,
    prefer_details,
)
from pbj_rules.importing.exports import complete_portal_columns
from pbj_rules.importing.sheet_parts import cut_at_headings
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.layout import Field, Layout, Role, find_alias, normalize_heading
from pbj_rules.importing.tables.reader import Table, find_tables
from pbj_rules.importing.tables.shared_columns import can_share
from pbj_rules.importing.tables.sources import Source
from pbj_rules.importing.tables.vocabulary import ALIAS_FILE, UNUSED, load_aliases, matches, read_alias_file
from pbj_rules.importing.targets import PACKAGES_PLACE, Target, target_named
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.files import write_files
from pbj_rules.values.arithmetic import use_own_arithmetic

__all__ = ["Headings", "choose_places", "headings_of_packages", "list_places"]

_SEQUEL: Final = re.compile("^sub ?| ?[2-4]$")
_ABOUT: Final = "# Arti judul kolom tabel yang diimpor, seperti dipilih terakhir kali; `-` bila tidak dipakai.\n"


@frozen
class Headings:
    """``folder``: the office's; the shipped example has none and remembers nothing."""

    folder: Path | None
    target: Target

    def aliases(self) -> dict[str, str]:
        """Return the target's place for each known heading, by normalized heading.

        From weakest to strongest: a bill's usual headings, a schedule's (`masa`), the columns' own places and titles,
        and the target's section of `impor.yaml`, in which the office's choices win.
        """
        columns = self.target.columns
        names = {normalize_heading(name): one.place for one in columns for name in (one.place, one.title)}
        bill = bill_aliases(columns, load_aliases("rab", self.folder))
        places = {column.place for column in columns} if self.target.in_paper else ()
        periods = load_aliases("masa", self.folder)
        schedule = {name: place for name, place in periods.items() if place in places}
        if schedule and columns[0].kind == "teks":  # `_nama` stands for the first column, whatever its key
            schedule |= {name: columns[0].place for name, place in periods.items() if place == "_nama"}
        return bill | schedule | names | load_aliases(self.target.place, self.folder)

    @use_own_arithmetic
    def find_tables(self, source: Source, account: Account) -> list[Table]:
        """The tables of a source with a field proposed for each column, the best match first. Raises InputError."""
        aliases = self.aliases()
        layout = Layout.from_fields(self.target.columns, aliases, interactive=True)
        if self.target.is_bill:
            source = evolve(
                source, sheets=tuple(part for sheet in source.sheets for part in cut_at_headings(sheet, layout))
            )
        tables = find_tables(source, layout, account)
        account.unused.clear()  # known only once the sheets and columns are chosen
        if self.target.place == PACKAGES_PLACE:
            fields = {column.place: column for column in self.target.columns}
            tables = [complete_portal_columns(table, aliases, fields.get, account) for table in tables]
        if self.target.in_paper:
            tables = [self._complete(table, layout, aliases) for table in tables]
        if self.target.is_bill:
            unnamed = find_unnamed_bills(source, layout, lambda table: self._complete(table, layout, aliases), account)
            return rank_sheets([*tables, *unnamed], account)
        return sorted(tables, key=lambda table: -len(table.header.places))

    def remember(self, proposed: Table, places: Sequence[str]) -> None:
        """Save the choices that differ from the proposal in the office's `impor.yaml`."""
        names = Counter(map(normalize_heading, proposed.headings))  # `Pagu (2025)` would stand for `Pagu (2026)` too
        changed = {
            heading: place or UNUSED
            for heading, place, before in zip(proposed.headings, places, list_places(proposed), strict=True)
            if (name := normalize_heading(heading)) and names[name] == 1 and place != before
        }
        if self.folder is None or not changed:
            return
        file, section = self.folder / ALIAS_FILE, self.target.place
        own = read_alias_file(file)
        kept = {heading: place for heading, place in own.get(section, {}).items() if heading not in changed}
        write_files([(file, (_ABOUT + case_text({**own, section: kept | changed})).encode())])

    def _complete(self, table: Table, layout: Layout, aliases: Mapping[str, str]) -> Table:
        """Return a paper's table with fields guessed for the columns that no known heading names.

        A free field goes to a similar heading. Then a bill's arithmetic corrects the figures, and its descriptions
        are found or joined.
        """
        columns = self.target.columns
        fields = _name_bill_fields(table, layout, columns) if self.target.is_bill else list(table.fields)
        unaliased = [column for column, heading in enumerate(table.headings) if not find_alias(aliases, heading)]
        for column in unaliased:
            heading = table.headings[column]
            if not fields[column] and not matches("nomor_urut", heading):
                fields[column] = _find_similar(heading, self._list_guessable(table, fields))
        table = fit_columns(table.with_fields(fields), columns, layout)
        table = guess_description(table, columns, [column for column in unaliased if table.headings[column]])
        table = self._share_sequels(table, layout)
        return prefer_details(table)

    def _list_guessable(self, table: Table, fields: Sequence[Field | None]) -> list[Field]:
        """Return the target's fields that no column has yet, and that a similar heading may take."""
        barred = set(dict(table.header.doubts))
        if self.target.is_bill:  # `Bobot Pekerjaan` is like `bagian pekerjaan`, but names no section
            barred.add(SECTION_PLACE)
        free = [field for field in self.target.columns if field not in fields and field.place not in barred]
        # `Harga Satuan Upah` is only a part of the price: the figures of a bill are never guessed.
        return [field for field in free if field.role in (None, Role.DESCRIPTION)]

    def _share_sequels(self, table: Table, layout: Layout) -> Table:
        """Return the table with columns that continue another joined to its field: `Vol 2` to `Vol`, `Sub X` to `X`.

        Free columns also get the field that the office chose for their heading before.
        Nothing changes if some other column already gives the whole volume or description.
        """
        sequels = _find_sequels(table, layout)
        fields = self._add_remembered(table, layout, skipped={sequel.column for sequel in sequels})
        shared = _select_sequels(table, sequels)
        shared_roles = {field.role for field in shared.values()}
        roles_elsewhere = {role for role, column in list_roles(fields) if column not in shared}
        if (shared_roles & roles_elsewhere) - {Role.UNIT}:
            return table  # another column has the whole value
        for role, column in list_roles(fields):
            if role in shared_roles:
                fields[column] = None
        return table.share_fields([shared.get(column, field) for column, field in enumerate(fields)])

    def _add_remembered(self, table: Table, layout: Layout, skipped: Container[int]) -> list[Field | None]:
        """Return a table's fields, with the office's earlier choice for each free column that is not ``skipped``."""
        remembered = read_alias_file(self.folder / ALIAS_FILE).get(self.target.place, {}) if self.folder else {}
        fields = list(table.fields)
        for column, heading in enumerate(table.headings):
            if fields[column] is None and heading in remembered and column not in skipped:
                fields[column] = layout.find_field(heading)
        return fields


class _Sequel(NamedTuple):
    """A ``column`` that continues the ``first`` one of a ``field``."""

    first: int
    column: int
    field: Field


def _name_bill_fields(table: Table, layout: Layout, columns: Sequence[Field]) -> list[Field | None]:
    """Return the field of each column of a bill, giving a free column the role that its heading names, even if taken.

    Headings whose meaning depends on their position are then settled: `Jumlah` before the price is the volume.
    """
    fields = list(table.fields)
    for column, heading in enumerate(table.headings):
        named = layout.find_field(heading)
        if not fields[column] and named and named.role:
            fields[column] = named
    return correct_fields(table.headings, fields, columns)


def _find_sequels(table: Table, layout: Layout) -> list[_Sequel]:
    """Return the columns that are headed like another one, with `Sub` before it or a number after it."""
    names = [normalize_heading(heading) for heading in table.headings]
    sequels = []
    for column, name in enumerate(names):
        first_name = _SEQUEL.sub("", name)
        if first_name == name or first_name not in names:
            continue
        field = layout.find_field(first_name)
        if field and field.role and can_share(field):
            sequels.append(_Sequel(names.index(first_name), column, field))
    return sequels


def _select_sequels(table: Table, sequels: Sequence[_Sequel]) -> dict[int, Field]:
    """Return, by column, the field that a sequel and its first column are to share. Descriptions always share.

    Volumes and units do only if there is a second volume, and one volume times the price does not give the amounts.
    """
    has_volumes = any(sequel.field.role is Role.QUANTITY for sequel in sequels)
    shares_figures = has_volumes and not is_volume_proved(table)
    shared = {}
    for sequel in sequels:
        if shares_figures or sequel.field.role is Role.DESCRIPTION:
            shared[sequel.first] = shared[sequel.column] = sequel.field
    return shared


def list_places(table: Table) -> tuple[str, ...]:
    """The place of each column, empty for an unused one."""
    fields = (table.fields[table.header.shared.get(at, at)] for at in range(len(table.fields)))
    return tuple(field.place if field else "" for field in fields)


def choose_places(tables: Sequence[Table], target: Target, places: Sequence[str]) -> list[Table]:
    """Return the tables with ``places``, one for each column of the first, applied to it and to equal headings.

    An empty place leaves its column unused. A choice of the wrong length or with an unknown place changes nothing.
    """
    first, *others = tables
    fields = {column.place: column for column in target.columns}
    if len(places) != len(first.headings) or not fields.keys() >= set(filter(None, places)):
        return list(tables)
    wanted = list(map(fields.get, places))
    first = first.share_fields(wanted)
    chosen = {heading: field for heading, field in zip(first.headings, wanted, strict=True) if heading}
    for at, table in enumerate(others):
        same = table.headings == first.headings
        others[at] = table.share_fields(wanted if same else list(map(chosen.get, table.headings, table.fields)))
    return [first, *others]


def headings_of_packages(office: OfficeParts) -> dict[str, str]:
    """Places in a case file by normalized heading, empty for those that are not stored."""
    target = target_named(office, PACKAGES_PLACE)
    places = {one.place for one in target.columns if not one.place.startswith("_")}
    aliases = Headings(office.folder, target).aliases()
    return {heading: f"{target.place}.{place}" if place in places else "" for heading, place in aliases.items()}


def _find_similar(heading: str, fields: Sequence[Field]) -> Field | None:
    """The one field whose title shares the most words with the heading."""
    words = set(normalize_heading(heading).split())
    titles = [set(normalize_heading(field.title).split()) for field in fields]
    scores = [len(words & title) / len(words | title) for title in titles]
    best = max(scores, default=0)
    return fields[scores.index(best)] if best and scores.count(best) == 1 else None
