"""Takes the rows of a table into an office's packages: nothing comes twice, and what is there changes on demand."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from itertools import islice
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.app.admin.import_batches import BatchWriter, match_packages
from pbj_rules.app.admin.import_grid import describe_update
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.changes import fill_package
from pbj_rules.app.workflow.known_values import list_presets
from pbj_rules.app.workflow.tables import DISCOUNT_DROPPED, locate_discount, replace_table
from pbj_rules.errors import InputError
from pbj_rules.importing.headings import Headings
from pbj_rules.importing.incoming import AGENCY, Answers, Fault, Record, load_source, read_rows, validate_rows
from pbj_rules.importing.matching import Arrival, identify_bidder, match_rows
from pbj_rules.importing.starts import Starts, parse_start
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.currencies import FOREIGN_CURRENCY
from pbj_rules.importing.tables.reader import ABOVE_HEADINGS
from pbj_rules.importing.tables.rivals import Choice
from pbj_rules.importing.targets import BIDDERS_PLACE, PACKAGES_PLACE, target_named
from pbj_rules.inputs.places import value_at, with_values
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.jobs import Report, ignore_progress
from pbj_rules.values.arithmetic import use_own_arithmetic
from pbj_rules.values.formatting import angka
from pbj_rules.values.money import Money

__all__ = ["Arrival", "Importing", "import_packages", "require_rows", "settle_account"]

_SHOWN_UPDATES: Final = 50


@frozen
class Importing:
    """Somebody who brings a table. ``place``: what it becomes; ``package``: whose, else it holds packages itself.

    ``start``: when new packages start unless their rows say so; by default today.
    """

    session: Session
    place: str
    package: int | None = None
    start: date | None = None

    def office(self) -> OfficeParts:
        """Return the office under the rules that its rows must fit."""
        return self.session.office() if self.package is None else self.session.package(self.package).office

    def beginning(self) -> Mapping[str, Any]:
        """The file that its rows are for; a package from a table begins at the first SOP."""
        if self.package is not None:
            return self.session.package(self.package).stored.file
        office = self.session.office()
        file = {"kasus": "baru", "sop": next(iter(office.engine.sops)), "tanggal": self._starts.day}
        return with_values(file, list_presets(office, file))

    def explain_starts(self, arrival: Arrival, account: Account) -> None:
        """Note in the account when new packages start."""
        if self.package is None:
            self._starts.explain(arrival.sources, account)

    @property
    def _starts(self) -> Starts:
        office = self.session.office()
        return Starts(
            office, parse_start(office, self.start, self.session.now().date()), is_given=self.start is not None
        )

    def arrival(self, records: Sequence[Record]) -> Arrival:
        """What the table would bring."""
        if self.package is None:
            with self.session.open_access(right="mengisi") as access:  # other units' packages count too
                heads = access.kept.cases.list_heads()
            return match_packages(access, records, heads, self._starts)
        if self.place == BIDDERS_PLACE:
            stored = [(one, identify_bidder(one)) for one in self.beginning().get(self.place, ())]
            return match_rows([(one, identify_bidder(one.value)) for one in records], stored)
        paper, _, table = self.place.rpartition(".")
        made = value_at(self.beginning(), paper)
        if isinstance(made, list) and len(made) > 1:
            message, expected = "naskah ini dibuat beberapa kali", f"tempat dengan nomornya, `{paper}[2].{table}`"
            raise InputError.of(message, path=self.place, expected=expected, kode="kunci-tidak-dikenal")
        replaced = len(value_at(self.beginning(), self.place) or ())
        return Arrival(tuple(record.value for record in records), {}, 0, (), replaced)

    def take(
        self,
        records: Sequence[Record],
        who: str,
        *,
        known_too: bool,
        report: Report = ignore_progress,
        discount: Money = 0,
    ) -> Arrival:
        """Store what is new, and return the match. With ``known_too``, also update what is already there."""
        if self.package is None:
            return BatchWriter(self.session, who, self.beginning(), self._starts, report).store(
                records, known_too=known_too
            )
        now, arrival = self.session.package(self.package).stored, self.arrival(records)
        there = now.file.get(self.place, ()) if self.place == BIDDERS_PLACE else ()  # a paper's table is a new one
        joined = [arrival.changed.get(at, one) if known_too else one for at, one in enumerate(there)]
        values = replace_table(
            now.file, self.place, [*joined, *arrival.new], discount if self._takes_discount else None
        )
        fill_package(self.session, self.package, who, lambda _: values, now.revision)
        return arrival

    @property
    def _takes_discount(self) -> bool:
        return target_named(self.office(), self.place).takes_discount

    def note_doubts(self, records: Sequence[Record], account: Account) -> None:
        """Note what the table leaves open: whose packages they are, or what becomes of an earlier discount."""
        if self.package is None and (count := sum(AGENCY not in one.value for one in records)):
            effect = "jadi hanya dicocokkan lewat kodenya, atau dengan paket yang juga tanpa perangkat daerah"
            account.note(
                f"{angka(count)} baris tidak menyebut perangkat daerah, {effect}; periksa milik siapa daftar ini."
            )
        elif self._takes_discount and not account.discounts and value_at(self.beginning(), locate_discount(self.place)):
            account.note(DISCOUNT_DROPPED)


@use_own_arithmetic
def import_packages(
    session: Session,
    content: bytes,
    who: str,
    take: str,
    report: Report,
    start: date | None = None,
    columns: Sequence[str] = (),
    *,
    agency: str = "",
    multiplies: bool | None = None,
    ticked: Sequence[int] = (),
) -> dict[str, Any]:
    """Import a table by its recognised columns, and return counts and refused rows as JSON values.

    ``take``: ``baru``, ``semua`` to update known packages too, or ``tidak`` to store nothing.
    ``start``: as in `Importing`. ``columns``: which to use where several mean one field.
    ``agency``, ``multiplies`` and the ``ticked`` lines answer the doubts of its report. Raises InputError.
    """
    report("Membaca tabel", 0, 0)
    into, office, account = Importing(session, PACKAGES_PLACE, start=start), session.office(), Account(by_row=True)
    office.profile.require_set_up()
    target = target_named(office, PACKAGES_PLACE)
    source = evolve(load_source(content), choice=Choice(tuple(columns)))
    tables = Headings(office.folder, target).find_tables(source, account)
    tables = [table.with_multiplier(multiplies) for table in tables]
    answers = Answers({(table.sheet.name, line): True for table in tables[:1] for line in ticked}, agency.strip())
    how = "sebutkan judul atau huruf kolom yang dipakai dalam `kolom`"
    records = read_rows(target, tables, account, how=how, answers=answers)
    require_rows(records, account)
    valid = validate_rows(office, into.beginning(), target, records, report)
    if take == "tidak":
        arrival = into.arrival(valid.records)
    else:
        arrival = into.take(valid.records, who, known_too=take == "semua", report=report)
    faults = (*valid.faults, *arrival.faults)
    settle_account(account, records, faults)
    into.explain_starts(arrival, account)
    into.note_doubts(records, account)
    updates = (
        describe_update(target.columns, arrival.matched[one.key], one.value)
        for one in valid.records
        if one.key in arrival.matched
    )
    for update in islice(filter(None, updates), _SHOWN_UPDATES):
        account.note(f"Tabel ini {update}.")
    refused = [
        {"lembar": one.sheet, "baris": one.row, "kolom": one.heading, "pesan": str(one.problem)} for one in faults
    ]
    counts = {"baru": len(arrival.new), "berbeda": len(arrival.changed), "sama": arrival.same}
    return {**counts, "ditolak": refused, "laporan": list(account.lines())}


def require_rows(records: Sequence[Record], account: Account) -> None:
    """Raise InputError for a table that has nothing below its headings."""
    if not records and set(account.reasons.values()) <= {ABOVE_HEADINGS}:
        message, remedy = "tabel ini hanya berisi judul kolom, tanpa baris", "isi barisnya, lalu pilih lagi"
        raise InputError.of(message, remedy=remedy, kode="bukan-tabel")


def settle_account(account: Account, records: Sequence[Record], faults: Sequence[Fault]) -> None:
    """Count each row as taken or refused."""
    refused = {(fault.sheet, fault.row): fault for fault in faults}
    for record in records:
        if (fault := refused.get((record.sheet, record.row))) is None:
            account.take(record.sheet)
        elif fault.problem.kode == "baris-ganda":
            account.refuse(record.row, "sama dengan baris lain", record.sheet)
        elif fault.problem.kode == FOREIGN_CURRENCY:
            account.refuse(record.row, fault.problem.message, record.sheet)
        else:
            reason = f"isi kolom {fault.heading} tidak dapat dipakai" if fault.heading else fault.problem.message
            account.refuse(record.row, reason, record.sheet)
