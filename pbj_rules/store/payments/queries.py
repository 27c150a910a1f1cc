"""Reads the payment papers of a period without their files."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from typing import Any, NamedTuple

from attrs import frozen
from sqlalchemy import ColumnElement, Connection, func, select

from pbj_rules.documents.fields.payments import AMOUNTS
from pbj_rules.documents.finals.invoices import Invoice
from pbj_rules.documents.finals.suppliers import Supplier
from pbj_rules.documents.papers.printed_values import PrintedValues
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.store.access import Membership
from pbj_rules.store.package_list.filters import CANCELLED, Filter, match_columns
from pbj_rules.store.package_list.listing_tables import LISTING
from pbj_rules.store.package_list.summaries import from_sen
from pbj_rules.store.payments.table import INVOICE_KEYS, INVOICES, PAYMENTS
from pbj_rules.store.tables import CASES, CLOSED, ISSUED, ISSUED_VALUES

__all__ = ["PaymentQueries", "PaymentRow", "load_file", "load_own_values"]


class PaymentRow(NamedTuple):
    """The latest issue of a payment paper, with amounts in sen. ``labels`` is None until its payment is stored."""

    id: int
    paper: str
    number: str
    day: date
    ended_round: int
    case: int
    case_name: str
    title: str
    package: int | None  # None for a case file
    closed: str | None
    unit: str | None
    supplier: str
    npwp: str
    account: str
    labels: str | None
    gross: int | None
    ppn: int | None
    pph: int | None
    net: int | None
    fine: int | None
    pph_kind: str | None  # None until it is stored
    parts_pph: int | None
    parts_pph_kind: str | None
    position: int
    paid: list[str] | None  # the papers of a cancelled package that were paid
    details: dict[str, str] | None  # None until they are stored
    replaces: str  # the number of the paper that it corrects

    @property
    def is_withdrawn(self) -> bool:
        """Whether its package was cancelled before it was paid."""
        return self.closed == CANCELLED and f"{self.paper}.{self.position}" not in (self.paid or ())


@frozen
class PaymentQueries:
    """Queries on the payment ``papers`` within one transaction. With a ``scope``, case files are left out."""

    connection: Connection
    papers: Collection[str]
    scope: Membership | None

    def list_between(self, start: date, end: date) -> list[PaymentRow]:
        """Return the papers dated in a period, by date."""
        return self._list(ISSUED.c.tanggal.between(start, end))

    def list_of_package(self, package: int) -> list[PaymentRow]:
        """Return the papers of one package, by date."""
        return self._list(ISSUED.c.kasus == package)

    def list_of_running(self, papers: Collection[str]) -> list[PaymentRow]:
        """Return the payments of the packages that have work left and have issued one of some papers, by date."""
        running = select(LISTING.c.kasus).where(LISTING.c.berjalan.is_not(False))
        other = ISSUED.alias().c
        packages = select(other.kasus).where(other.naskah.in_(papers), other.kasus.in_(running))
        return self._list(ISSUED.c.kasus.in_(packages))

    def list_repeatable(self, start: date, end: date, repeats: Mapping[str, Sequence[str]]) -> list[PaymentRow]:
        """Return all papers, of any date, of the cases in which one of the period may repeat another."""
        own, other, cases = ISSUED.alias().c, ISSUED.alias().c, set[int]()
        for paper, repeated in repeats.items():
            has_other = select(other.id).where(other.kasus == own.kasus, other.naskah.in_(repeated)).exists()
            query = select(own.kasus).where(own.naskah == paper, own.tanggal.between(start, end), has_other)
            cases.update(self.connection.scalars(query))
        return self._list(ISSUED.c.kasus.in_(cases)) if cases else []

    def find_same_invoice(self, invoice: Invoice) -> list[int]:
        """Return the ids of all papers that pay an invoice, whoever sees them and whether they still count."""
        indexed = select(INVOICE_KEYS.c.terbit).where(INVOICE_KEYS.c.kunci.in_(invoice.list_keys()))
        query = select(INVOICES, ISSUED.c.tanggal).join(ISSUED).where(INVOICES.c.terbit.in_(indexed))
        found = []
        for row in self.connection.execute(query):
            number, _, dated = row.nomor.partition("@")
            other = Invoice(
                supplier=Supplier(row.penyedia, row.npwp),
                number=number,
                dated=date.fromisoformat(dated) if dated else None,
                years=(row.tahun, row.tahun_akhir),
                day=row.tanggal,
                amount=from_sen(row.bruto_sen),
            )
            if invoice.is_same(other):
                found.append(row.terbit)
        return found

    def list_by_id(self, ids: Collection[int]) -> list[PaymentRow]:
        """Return those of some papers that no correction has replaced, by date."""
        return self._list(ISSUED.c.id.in_(ids)) if ids else []

    def has_paper(self, ids: Collection[int], case_name: str, paper: PaperKey, number: str) -> bool:
        """Return whether some papers include the one of a case that bears this number."""
        is_paper = (ISSUED.c.naskah == paper.id, ISSUED.c.pembuatan == paper.number, ISSUED.c.nomor == number)
        query = select(ISSUED.c.id).join(CASES).where(ISSUED.c.id.in_(ids), CASES.c.nama == case_name, *is_paper)
        return self.connection.execute(query).first() is not None

    def list_replaced(self, rows: Sequence[PaymentRow]) -> dict[int, tuple[str, int | None, int | None, int | None]]:
        """Return, by the id of each correction, the number of the paper before it, and its gross, PPN and PPh."""
        replaced = {}
        for row in rows:
            if not row.replaces:
                continue
            same_paper = (ISSUED.c.kasus == row.case, ISSUED.c.naskah == row.paper, ISSUED.c.pembuatan == row.position)
            columns = (ISSUED.c.nomor, PAYMENTS.c.bruto_sen, PAYMENTS.c.ppn_sen, PAYMENTS.c.pph_sen)
            query = select(*columns).select_from(ISSUED.outerjoin(PAYMENTS)).where(ISSUED.c.id < row.id, *same_paper)
            before = self.connection.execute(query.order_by(ISSUED.c.id.desc()).limit(1)).first()
            replaced[row.id] = tuple(before) if before else (row.replaces, None, None, None)
        return replaced

    def _list(self, condition: ColumnElement[bool]) -> list[PaymentRow]:
        own, later, paid = ISSUED.c, ISSUED.alias().c, PAYMENTS.c
        same_paper = (later[name] == own[name] for name in ("kasus", "naskah", "pembuatan", "putaran"))
        columns: list[Any] = [own.id, own.naskah, own.nomor, own.tanggal, own.putaran, own.kasus, CASES.c.nama]
        columns += [func.coalesce(LISTING.c.judul, CASES.c.sebutan, CASES.c.nama), LISTING.c.kasus, CLOSED.c.keadaan]
        columns += [func.coalesce(func.nullif(paid.perangkat_daerah, ""), LISTING.c.perangkat_daerah)]
        columns += [paid.penyedia, paid.npwp, paid.kode_rekening, paid.label, *(paid[f"{one}_sen"] for one in AMOUNTS)]
        columns += [paid.jenis_pph, paid.pph_bahan_sen, paid.jenis_pph_bahan, own.pembuatan, CLOSED.c.dibayar]
        columns += [paid.rincian, own.koreksi]
        tables = ISSUED.join(CASES).outerjoin(PAYMENTS)
        for table in (LISTING, CLOSED):
            tables = tables.outerjoin(table, table.c.kasus == own.kasus)
        # `coalesce` keeps SQLite on the period's index, not on a unit's packages of all years.
        visible = (func.coalesce(one, False) for one in match_columns(Filter(scope=self.scope)).values())
        is_corrected = select(later.id).where(later.id > own.id, *same_paper).exists()
        query = select(*columns).select_from(tables).where(own.naskah.in_(self.papers), condition, ~is_corrected)
        rows = self.connection.execute(query.where(*visible).order_by(own.tanggal, own.id)).all()
        return list(map(PaymentRow._make, rows))


def load_file(connection: Connection, issued: int) -> tuple[bytes, str]:
    """Return an issued Word file, and the unit on its letterhead."""
    row = connection.execute(select(ISSUED.c.isi, ISSUED.c.kantor).where(ISSUED.c.id == issued)).one()
    return row.isi, row.kantor


def load_own_values(connection: Connection, issued: int) -> dict[str, Any]:
    """Return the entries and amounts of an issued paper by name; none if its release did not store them."""
    query = select(ISSUED.c.naskah, ISSUED.c.pembuatan, ISSUED_VALUES.c.nilai).join(ISSUED_VALUES)
    row = connection.execute(query.where(ISSUED.c.id == issued)).first()
    if row is None:
        return {}
    values = PrintedValues.from_json(row.nilai)
    prefix = f"{PaperKey(row.naskah, row.pembuatan).place}."
    places = [place for place in (*values.stated, *values.settled) if place.startswith(prefix)]
    return {place.removeprefix(prefix): values.get(place) for place in places}
