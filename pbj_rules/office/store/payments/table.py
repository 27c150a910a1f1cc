"""One row for each issued payment paper. Whether it is in force is never stored: the recap's query decides."""

from __future__ import annotations

from decimal import ROUND_HALF_UP, Decimal
from typing import Final

from sqlalchemy import BigInteger, Column, Connection, ForeignKey, Index, Table, Text, delete, insert, update

from pbj_rules.documents.fields.payments import AMOUNTS, TEXTS, Payment
from pbj_rules.office.store.tables import ISSUED, TABLES

__all__ = ["PAYMENTS", "complete_payment", "save_payment"]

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
)
# It covers the recap's query. SQLite would otherwise page through each Word file to reach `putaran`.
Index("terbit_periode", *(ISSUED.c[name] for name in ("naskah", "tanggal", "kasus", "pembuatan", "putaran", "nomor")))


def save_payment(connection: Connection, issued: int, payment: Payment, labels: str = "") -> None:
    """Store the payment of the issued paper with this id."""
    if labels:
        connection.execute(delete(PAYMENTS).where(PAYMENTS.c.terbit == issued))
    amounts = {f"{name}_sen": _to_sen(getattr(payment, name)) for name in (*AMOUNTS, "pph_bahan")}
    texts = {name: getattr(payment, name) for name in (*TEXTS, "jenis_pph", "jenis_pph_bahan")}
    connection.execute(insert(PAYMENTS), {"terbit": issued, "label": labels, **amounts, **texts})


def complete_payment(connection: Connection, issued: int, payment: Payment) -> None:
    """Give a row of version 9 its fine and its kind of PPh. Its other amounts were stored at issue, and stay."""
    values = {"jenis_pph": payment.jenis_pph, "denda_sen": _to_sen(payment.denda)}
    values |= {"jenis_pph_bahan": payment.jenis_pph_bahan, "pph_bahan_sen": _to_sen(payment.pph_bahan)}
    connection.execute(update(PAYMENTS).where(PAYMENTS.c.terbit == issued), values)


def _to_sen(amount: int | Decimal | None) -> int | None:
    if amount is None:
        return None
    sen = int(Decimal(amount * 100).to_integral_value(ROUND_HALF_UP))
    return sen if abs(sen) < 2**63 else None
