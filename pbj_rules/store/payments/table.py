"""One row for each issued payment paper. Whether it is in force is never stored: the recap's query decides."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from decimal import ROUND_HALF_UP, Decimal
from typing import Any, Final

from sqlalchemy import (
    JSON,
    BigInteger,
    Column,
    Connection,
    ForeignKey,
    Index,
    Integer,
    Table,
    Text,
    delete,
    insert,
    update,
)

from pbj_rules.documents.fields.payments import AMOUNTS, TEXTS, Payment
from pbj_rules.documents.finals.invoices import identify_invoice
from pbj_rules.store.locks import Lock, lock
from pbj_rules.store.tables import ISSUED, TABLES

__all__ = ["INVOICES", "INVOICE_KEYS", "PAYMENTS", "complete_payment", "save_details", "save_invoice", "save_payment"]

PAYMENTS: Final = Table(
    "terbit_bayar",
    TABLES,
    Column("terbit", ForeignKey(ISSUED.c.id), primary_key=True),
    *(Column(f"{name}_sen", BigInteger) for name in AMOUNTS),  # NULL: not printed, or not readable
    *(Column(name, Text, nullable=False) for name in TEXTS),
    # For a row read from the Word file, a digest of the labels used; other labels read it again.
    Column("label", Text, nullable=False),
    Column("jenis_pph", Text),  # NULL in a row of version 9, until its Word file is read
    Column("pph_bahan_sen", BigInteger),
    Column("jenis_pph_bahan", Text),
    Column("rincian", JSON(none_as_null=True)),  # `Payment.rincian` as texts; NULL before version 12, until it is read
)
# The `Invoice` of each payment, and its keys. A row of PAYMENTS may be missing or be read again; these stay.
INVOICES: Final = Table(
    "terbit_tagihan",
    TABLES,
    Column("terbit", ForeignKey(ISSUED.c.id), primary_key=True),
    Column("penyedia", Text, nullable=False),
    Column("npwp", Text, nullable=False),
    Column("nomor", Text, nullable=False),  # its readings, then "@" and its date if that is cited
    Column("tahun", Integer, nullable=False),
    Column("tahun_akhir", Integer, nullable=False),
    Column("bruto_sen", BigInteger),
)
INVOICE_KEYS: Final = Table(
    "kunci_tagihan",
    TABLES,
    Column("kunci", Text, primary_key=True),
    Column("terbit", ForeignKey(ISSUED.c.id), primary_key=True),
)
# It covers the recap's query. SQLite would otherwise page through each Word file to reach `putaran`.
Index("terbit_periode", *(ISSUED.c[name] for name in ("naskah", "tanggal", "kasus", "pembuatan", "putaran", "nomor")))


def save_payment(connection: Connection, issued: int, payment: Payment, labels: str = "") -> None:
    """Store the payment of the issued paper with this id."""
    if labels:
        connection.execute(delete(PAYMENTS).where(PAYMENTS.c.terbit == issued))
    amounts = {f"{name}_sen": _to_sen(getattr(payment, name)) for name in (*AMOUNTS, "pph_bahan")}
    texts = {name: getattr(payment, name) for name in (*TEXTS, "jenis_pph", "jenis_pph_bahan")}
    details = None if labels else _to_texts(payment.rincian)
    connection.execute(insert(PAYMENTS), {"terbit": issued, "label": labels, "rincian": details, **amounts, **texts})


def save_invoice(connection: Connection, issued: int, payment: Payment, day: date) -> None:
    """Index what the issued paper with this id pays for. Whoever pays the same invoice waits until the commit."""
    if payment.bruto == 0:
        return
    invoice = identify_invoice(payment, day)
    lock(connection, Lock.INVOICE, invoice.list_marks())
    cited = f"{invoice.number}@{invoice.dated}" if invoice.dated else invoice.number
    row = {"terbit": issued, "penyedia": invoice.supplier.name, "npwp": invoice.supplier.npwp, "nomor": cited}
    years = {"tahun": invoice.years[0], "tahun_akhir": invoice.years[1]}
    connection.execute(insert(INVOICES), {**row, **years, "bruto_sen": _to_sen(invoice.amount)})
    keys = [{"kunci": key, "terbit": issued} for key in invoice.list_keys()]
    if keys:
        connection.execute(insert(INVOICE_KEYS), keys)


def save_details(connection: Connection, issued: int, details: Mapping[str, Any]) -> None:
    """Give a row from before version 12 the details of its taxes."""
    connection.execute(update(PAYMENTS).where(PAYMENTS.c.terbit == issued), {"rincian": _to_texts(details)})


def complete_payment(connection: Connection, issued: int, payment: Payment) -> None:
    """Give a row of version 9 its fine and its kind of PPh. Its other amounts were stored at issue, and stay."""
    values = {"jenis_pph": payment.jenis_pph, "denda_sen": _to_sen(payment.denda)}
    values |= {"jenis_pph_bahan": payment.jenis_pph_bahan, "pph_bahan_sen": _to_sen(payment.pph_bahan)}
    connection.execute(update(PAYMENTS).where(PAYMENTS.c.terbit == issued), values)


def _to_texts(details: Mapping[str, Any]) -> dict[str, str]:
    return {name: str(value) for name, value in details.items()}


def _to_sen(amount: int | Decimal | None) -> int | None:
    if amount is None:
        return None
    sen = int(Decimal(amount * 100).to_integral_value(ROUND_HALF_UP))
    return sen if abs(sen) < 2**63 else None
