"""The doubt about a payment for an invoice that was paid before, in this package or another."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from datetime import date
from functools import cache, partial
from typing import TYPE_CHECKING, NamedTuple, TypeAlias

from attrs import evolve

from pbj_rules.documents.fields.payments import Payment, Payments
from pbj_rules.documents.fields.records import LazyRecord
from pbj_rules.documents.finals.invoices import Invoice, identify_invoice
from pbj_rules.engine.case.reasons import name_question
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.issuing.doubts import PAID_BEFORE, Candidate, Doubt, Subject
from pbj_rules.values.formatting import rupiah, tanggal_panjang

if TYPE_CHECKING:  # the store is imported only where there is one
    from pbj_rules.documents.papers.graph import ValueGraph
    from pbj_rules.office.case_view import CaseView
    from pbj_rules.store import Kept
    from pbj_rules.store.payments.queries import PaymentRow


class PaperPayment(NamedTuple):
    """What a paper of this case pays, as it prints it and as it is compared."""

    key: PaperKey
    payment: Payment
    invoice: Invoice


PaymentReader: TypeAlias = Callable[[PaperKey], PaperPayment | None]


def find_paid_invoices(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each new payment whose invoice another payment has paid."""
    terms = subject.templates.definitions.payments
    readers: dict[CaseView, PaymentReader] = {}
    for paper in subject.new:
        if paper.key.id not in terms.papers:
            continue
        is_correction = paper.key in subject.binding.in_force
        neighbours = _list_neighbours(subject, paper)
        if subject.kept is None and (is_correction or not neighbours):
            continue
        view = subject.get_view(paper)
        if view not in readers:  # each instalment is compared with all before it, but is calculated once
            readers[view] = cache(partial(_read_payment, view.papers.build_graph(), terms))
        own = readers[view](paper.key)
        if own is None:
            continue
        earlier = [] if is_correction else _name_neighbours(readers[view], terms, own, neighbours)
        if subject.kept is not None:
            earlier += _name_stored(subject, subject.kept, own)
        if earlier:
            yield _build_doubt(paper, own, earlier)


def _list_neighbours(subject: Subject, paper: Candidate) -> list[PaperKey]:
    """Return the case's payments before a paper that no store holds yet. Without a store, its file is the record."""
    payments = subject.templates.definitions.payments.papers
    issued_now = {candidate.key for candidate in subject.new}
    is_recorded = subject.kept is not None or subject.stored is not None
    neighbours = []
    for production in subject.get_view(paper).productions:
        if production.key == paper.key:
            break
        if production.id in payments and (production.key in issued_now or not is_recorded):
            neighbours.append(production.key)
    return neighbours


def _read_payment(graph: ValueGraph, terms: Payments, key: PaperKey) -> PaperPayment | None:
    """Return None for a paper that pays nothing, or has no date yet."""
    node = graph.get_paper(*key)
    values = LazyRecord({*node.names, *node.get_variables(), *graph.fields.shared}, node.read_printed)
    payment = evolve(terms, details={}).extract(key.id, values, values)
    day = values.get("tanggal")
    if payment is None or payment.bruto == 0 or not isinstance(day, date):
        return None
    return PaperPayment(key, payment, identify_invoice(payment, date(day.year, day.month, day.day)))


def _name_neighbours(read: PaymentReader, terms: Payments, own: PaperPayment, neighbours: list[PaperKey]) -> list[str]:
    names = []
    for key in neighbours:
        other = read(key)
        if other is None or not own.invoice.is_same(other.invoice):
            continue
        if not _is_one_payment(terms, own, key.id, other.payment.bruto):
            title = terms.titles.get(key.id, key.id)
            names.append(f"{title} ke-{key.number} dalam paket ini")
    return names


def _name_stored(subject: Subject, kept: Kept, own: PaperPayment) -> list[str]:
    """Return the stored payments of the same invoice, each named only if the reader may see it."""
    from pbj_rules.store.package_list.summaries import from_sen
    from pbj_rules.store.payments.queries import PaymentQueries

    terms, case_name = subject.templates.definitions.payments, subject.binding.prepared.typed.kasus
    everything = PaymentQueries(kept.connection, terms.papers, None)
    ids = everything.find_same_invoice(own.invoice)
    corrected = subject.binding.in_force.get(own.key)
    if corrected is not None and everything.has_paper(ids, case_name, own.key, corrected.number):
        return []  # it was asked when that paper was issued
    visible = {row.id for row in evolve(everything, scope=subject.viewer.scope).list_by_id(ids)}
    issued_now = {candidate.key for candidate in subject.new}
    names = []
    for row in everything.list_by_id(ids):
        key = PaperKey(row.paper, row.position)
        is_of_this_case = row.package == subject.stored.id if subject.stored else row.case_name == case_name
        if row.is_withdrawn or row.ended_round or (is_of_this_case and key in issued_now):
            continue
        if is_of_this_case and _is_one_payment(terms, own, row.paper, from_sen(row.gross)):
            continue
        is_shown = row.id in visible and not subject.viewer.hides(f"{key.place}.nomor")
        names.append(_name_row(terms, row, own.payment) if is_shown else "pembayaran yang tidak dapat Anda lihat")
    return names


def _is_one_payment(terms: Payments, own: PaperPayment, other_paper: str, other_amount: object) -> bool:
    """Return whether two papers of a package print one payment, as a receipt beside its minutes does."""
    is_pair = other_paper in terms.repeats.get(own.key.id, ()) or own.key.id in terms.repeats.get(other_paper, ())
    return is_pair and other_amount == own.payment.bruto


def _name_row(terms: Payments, row: PaymentRow, own: Payment) -> str:
    """The supplier is named if it is written otherwise, since the reader must judge whether it is the same."""
    from pbj_rules.store.package_list.summaries import from_sen

    name = f"{terms.titles.get(row.paper, row.paper)} nomor {row.number} tanggal {tanggal_panjang(row.day)}"
    amount = from_sen(row.gross)
    if amount is not None:
        name += f" sebesar {rupiah(amount)}"
    if row.supplier and row.supplier != own.penyedia:
        name += f" kepada {row.supplier}"
    return f"{name} ({row.title})"


def _build_doubt(paper: Candidate, own: PaperPayment, earlier: list[str]) -> Doubt:
    """The earlier payments stand after the advice, so the package's history does not keep them."""
    payment = own.payment
    if own.invoice.number:
        text = f"Tagihan {payment.tagihan} dari {payment.penyedia} tampaknya sudah pernah dibayar"
    else:
        text = f"Pada hari yang sama, {payment.penyedia} sudah dibayar dengan jumlah yang sama"
    advice = "Bila ini bagian lain atau tagihan lain, teruskan dengan alasan"
    names = "; ".join(dict.fromkeys(earlier))
    key = name_question(PAID_BEFORE, paper.key.name, text, rupiah(payment.bruto or 0), len(earlier))
    return Doubt(PAID_BEFORE, f"{text}. {advice}. Yang terdahulu: {names}", (paper.name,), key=key)
