"""The step to version 12: the payments that earlier releases issued get their invoices. Papers are only read."""

from __future__ import annotations

from typing import Any

from attrs import evolve
from sqlalchemy import Connection, Row, select

from pbj_rules.documents.fields.payments import Payment, Payments
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.documents.finals.printed_amounts import read_invoice, read_payment
from pbj_rules.store.package_list.summaries import from_sen
from pbj_rules.store.payments.queries import load_file, load_own_values
from pbj_rules.store.payments.table import INVOICES, PAYMENTS, save_invoice
from pbj_rules.store.tables import ISSUED

__all__ = ["index_invoices"]


def index_invoices(connection: Connection) -> None:
    """Fill the empty index. A Word file is read only for what its release did not store."""
    terms = SHIPPED.definitions.payments
    issued, paid = ISSUED.c, PAYMENTS.c
    columns = (issued.id, issued.naskah, issued.tanggal, paid.penyedia, paid.npwp, paid.bruto_sen)
    is_payment = issued.naskah.in_(terms.papers) | paid.terbit.is_not(None)
    query = select(*columns).select_from(ISSUED.outerjoin(PAYMENTS).outerjoin(INVOICES))
    for row in connection.execute(query.where(is_payment, INVOICES.c.terbit.is_(None))).all():
        save_invoice(connection, row.id, _read_payment(connection, terms, row), row.tanggal)


def _read_payment(connection: Connection, terms: Payments, row: Row[*tuple[Any, ...]]) -> Payment:
    if row.penyedia is None:
        content, _ = load_file(connection, row.id)
        payment = read_payment(content, terms.labels, terms.forms[row.naskah][0])
    else:
        payment = Payment(bruto=from_sen(row.bruto_sen), penyedia=row.penyedia, npwp=row.npwp)
    values = load_own_values(connection, row.id)
    if values:
        return terms.add_invoice(payment, row.naskah, values)
    content, _ = load_file(connection, row.id)
    return evolve(payment, tagihan=read_invoice(content, terms.labels.tagihan))
