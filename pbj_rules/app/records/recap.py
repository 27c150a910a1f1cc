"""Builds the treasurer's recap from the issued payments that the caller sees."""

from __future__ import annotations

from calendar import monthrange
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date
from functools import cache
from hashlib import sha256
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.app.packages.endings import load_endings
from pbj_rules.app.permissions.access import Access
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.records.recap_model import Recap, RecapEntry
from pbj_rules.app.records.recap_taxes import describe_correction, describe_taxes, recover_details
from pbj_rules.documents.fields.payments import Payments
from pbj_rules.documents.finals.printed_amounts import read_payment
from pbj_rules.inputs import UNPRINTABLE, node_from_python
from pbj_rules.inputs.shapes import Integer, Text, parse_shape
from pbj_rules.office.parts import OfficeParts
from pbj_rules.store.package_list.filters import CANCELLED
from pbj_rules.store.package_list.search import fold_words, join_words
from pbj_rules.store.package_list.summaries import from_sen
from pbj_rules.store.payments.queries import PaymentQueries, PaymentRow, load_file, load_own_values
from pbj_rules.store.payments.table import complete_payment, save_details, save_payment
from pbj_rules.values.arithmetic import use_own_arithmetic
from pbj_rules.values.npwp import canonical_npwp, parse_npwp

__all__ = ["Recaps", "filter_recap", "list_paid"]

_Rows = tuple[list[PaymentRow], list[PaymentRow]]  # those to list, and those that they may repeat
_BATCH: Final = 200  # old files read for one write
_UNREAD: Final = "Ada jumlah yang tidak terbaca; lihat naskahnya"
_UNBALANCED: Final = "Pajak dan jumlah bersih pada naskah melebihi brutonya"
_PAID: Final = "Dibayar sebelum paketnya dibatalkan"
_UNNAMED: Final = "PPh tanpa sebutan pasal"
_UNSPLIT: Final = "Pajak tidak dirinci naskah; masuk potongan lain"


@frozen
class Recaps:
    """`Desk.recap`: the issued payments, with the amounts that their papers print."""

    session: Session

    @use_own_arithmetic
    def read(self, tahun: int | str | None = None, bulan: int | str | None = None, **filters: str) -> Recap:
        """Return the payments dated in a year (by default this one) or in one of its months. Raises InputError.

        Args:
            filters: ``perangkat_daerah``, ``kode_rekening`` (or its first parts), ``penyedia`` (a whole name or
                NPWP), and ``cari`` (words of a supplier, package or number).
        """
        year = self.session.now().year if tahun is None else tahun
        year = parse_shape(Integer(1900, 9999), node_from_python(year), None, path="tahun")
        month = None if bulan is None else parse_shape(Integer(1, 12), node_from_python(bulan), None, path="bulan")
        period = date(year, month or 1, 1), date(year, month or 12, monthrange(year, month or 12)[1])
        entries = _list_entries(self.session, lambda queries, terms: _select_period(queries, terms, period))
        office = self.session.office()
        counted, left_out = [one for one in entries if not one.sebab], [one for one in entries if one.sebab]
        return filter_recap(office, Recap(year, month, tuple(counted), tuple(left_out)), **filters)

    @use_own_arithmetic
    def export(self, tahun: int | None = None, bulan: int | None = None, **filters: str) -> bytes:
        """Return what `read` finds as an Excel file, with a sheet for each kind of subtotal. Raises InputError."""
        from pbj_rules.app.records.outstanding import list_outstanding
        from pbj_rules.app.records.recap_workbook import write_recap

        recap = self.read(tahun, bulan, **filters)
        owed = list_outstanding(self.session, _list_last_payments(self.session, filters))
        return write_recap(recap, self.session.now().date(), filters, owed)


@use_own_arithmetic
def list_paid(session: Session, package: int) -> list[RecapEntry]:
    """Return the payments of one package that the recap counts, by date."""

    def select(queries: PaymentQueries, _: Payments) -> _Rows:
        rows = queries.list_of_package(package)
        return rows, rows

    return [entry for entry in _list_entries(session, select) if not entry.sebab]


def _list_last_payments(session: Session, filters: Mapping[str, str]) -> list[RecapEntry]:
    """Return the last payment of each package, of any year, that may still hold or claim something."""

    def select(queries: PaymentQueries, _: Payments) -> _Rows:
        return queries.list_of_running({rule.naskah for rule in load_endings().saldo}), []

    last = {entry.kasus: entry for entry in _list_entries(session, select)}
    recap = Recap(session.now().year, None, tuple(last.values()), ())
    return list(filter_recap(session.office(), recap, **filters).pembayaran)


def _select_period(queries: PaymentQueries, terms: Payments, period: tuple[date, date]) -> _Rows:
    return queries.list_between(*period), queries.list_repeatable(*period, terms.repeats)


def _list_entries(session: Session, select: Callable[[PaymentQueries, Payments], _Rows]) -> list[RecapEntry]:
    """Return the payments that ``select`` finds, after reading those that earlier releases did not store."""
    while True:
        with session.open_access() as access:
            office, terms = access.office, access.office.templates.definitions.payments
            queries, digest = PaymentQueries(access.kept.connection, terms.papers, access.scope), _digest(terms)
            rows, related = select(queries, terms)
            unread = [row for row in (*rows, *related) if row.labels not in ("", digest) or row.pph_kind is None]
            undetailed = [row for row in rows if row.details is None]
            if not unread and not undetailed:
                rows = _drop_secret(access, rows)
                replaced = queries.list_replaced(rows)
                break
        if unread:
            _read_files(office, terms, unread)
        else:
            _read_details(office, terms, undetailed)
    return list(_build_entries(office, terms, rows, _find_repeats(related, terms.repeats), replaced))


def filter_recap(
    office: OfficeParts,
    recap: Recap,
    *,
    perangkat_daerah: str = "",
    kode_rekening: str = "",
    penyedia: str = "",
    cari: str = "",
) -> Recap:
    """Return the part of a recap that matches; see `Recaps.read`. Raises InputError."""
    tests: list[Callable[[RecapEntry], bool]] = []
    if unit := _parse_text(perangkat_daerah, "perangkat_daerah"):
        unit_key = cache(office.defaults.unit_key)
        tests.append(lambda one: unit_key(one.perangkat_daerah) == unit_key(unit))
    if account := _parse_text(kode_rekening, "kode_rekening").rstrip("."):
        tests.append(lambda one: f"{one.kode_rekening}.".startswith(f"{account}."))
    if supplier := _parse_text(penyedia, "penyedia"):
        number, fold = parse_npwp(supplier), cache(fold_words)
        tests.append(lambda one: parse_npwp(one.npwp) == number if number else fold(one.penyedia) == fold(supplier))
    if text := _parse_text(cari, "cari"):
        terms = [fold_words(term) or term for term in text.split()]
        tests.append(lambda one: all(map(_list_words(one).__contains__, terms)))
    for test in tests:
        counted, left_out = filter(test, recap.pembayaran), filter(test, recap.tidak_dihitung)
        recap = evolve(recap, pembayaran=tuple(counted), tidak_dihitung=tuple(left_out))
    return recap


def _list_words(entry: RecapEntry) -> str:
    return join_words((entry.penyedia, entry.npwp, parse_npwp(entry.npwp), entry.paket, entry.nomor))


def _parse_text(text: str, name: str) -> str:
    node = node_from_python(UNPRINTABLE.sub(" ", text) if isinstance(text, str) else text)
    return str(parse_shape(Text(blank=True, longest=500), node, None, path=name)).strip()


def _digest(terms: Payments) -> str:
    return sha256(repr(terms.labels).encode()).hexdigest()[:16]


def _read_files(office: OfficeParts, terms: Payments, rows: Sequence[PaymentRow]) -> None:
    """Store the payments of papers that were issued without one, as earlier releases did."""
    for start in range(0, len(rows), _BATCH):
        found = {}
        with office.store.reading() as kept:
            for row in rows[start : start + _BATCH]:
                content, letterhead = load_file(kept.connection, row.id)
                payment = read_payment(content, terms.labels, terms.forms[row.paper][0])
                found[row.id] = (
                    row,
                    evolve(payment, perangkat_daerah=payment.perangkat_daerah or row.unit or letterhead),
                )
        with office.store.writing() as kept:
            for row, payment in found.values():
                if row.labels == "":
                    complete_payment(kept.connection, row.id, payment)
                else:
                    save_payment(kept.connection, row.id, payment, _digest(terms))


def _read_details(office: OfficeParts, terms: Payments, rows: Sequence[PaymentRow]) -> None:
    """Store the tax details of payments that were issued without them."""
    for start in range(0, len(rows), _BATCH):
        with office.store.writing() as kept:
            for row in rows[start : start + _BATCH]:
                values = load_own_values(kept.connection, row.id)
                save_details(kept.connection, row.id, recover_details(row, terms.details, values))


def _drop_secret(access: Access, rows: list[PaymentRow]) -> list[PaymentRow]:
    """An office may declare a payment paper secret."""
    kinds = {paper for secret in access.policy.rahasia.values() for paper in secret.naskah}

    def is_secret(row: PaymentRow) -> bool:
        stored = access.kept.cases.case(row.case)
        return stored is None or access.find_redaction(stored).names_paper(row.paper)

    return rows if access.reads_all_secrets else [one for one in rows if one.paper not in kinds or not is_secret(one)]


def _find_repeats(rows: Sequence[PaymentRow], repeats: Mapping[str, Sequence[str]]) -> set[int]:
    """Return the ids of papers that print the payment of another. Each paper is repeated at most once."""
    rows = [one for one in rows if one.gross and not one.ended_round]
    unmatched, found = Counter((one.case, one.paper, one.gross) for one in rows), set()
    for row in rows:
        keys = ((row.case, paper, row.gross) for paper in repeats.get(row.paper, ()) if paper != row.paper)
        if key := next((key for key in keys if unmatched[key]), None):
            unmatched[key] -= 1
            found.add(row.id)
    return found


def _build_entries(
    office: OfficeParts,
    terms: Payments,
    rows: Sequence[PaymentRow],
    repeated: set[int],
    replaced: Mapping[int, tuple[Any, ...]],
) -> Iterator[RecapEntry]:
    titles, suppliers = terms.titles, _name_suppliers(rows)
    units = {
        name: name and office.defaults.find_unit({"perangkat_daerah": name}) for name in {one.unit for one in rows}
    }
    unsplit = {paper for paper in terms.papers if not (terms.forms[paper][0].ppn or terms.forms[paper][0].pph)}
    for row in rows:
        gross, ppn, pph, net = row.gross, row.ppn, row.pph, row.net
        if gross is None or ppn is None or pph is None or net is None:
            other, note = None, _UNREAD
        else:
            other = gross - ppn - pph - net
            note = _UNBALANCED if other < 0 else _UNSPLIT if other and row.paper in unsplit else ""
        reason, kinds = _find_reason(row, repeated), _split_pph(row)
        if row.closed == CANCELLED and not reason:
            note = note or _PAID
        details = describe_taxes(row)
        if row.id in replaced:
            details |= describe_correction(row, *replaced[row.id])
        yield RecapEntry(
            row.package, row.case_name, row.title, row.paper, titles.get(row.paper, "Pembayaran"), row.number, row.day,
            units[row.unit] or "", row.account, suppliers[row.supplier, row.npwp], row.npwp,
            from_sen(gross), from_sen(ppn), from_sen(pph), from_sen(other), from_sen(net),
            note, reason,
            " dan ".join(kinds) or None, from_sen(row.fine), kinds, **details,
        )  # fmt: skip


def _split_pph(row: PaymentRow) -> dict[str, Any]:
    """Return a payment's PPh by its kind. A repair's bill may have two."""
    parts = min(row.parts_pph or 0, row.pph or 0)
    kinds = Counter({row.pph_kind or _UNNAMED: (row.pph or 0) - parts})
    kinds[row.parts_pph_kind or _UNNAMED] += parts
    return {kind: from_sen(amount) for kind, amount in kinds.items() if amount}


def _find_reason(row: PaymentRow, repeated: set[int]) -> str:
    if row.is_withdrawn:
        return "dibatalkan"
    if row.ended_round:
        return "putaran-lama"
    return "ganda" if row.id in repeated else "nihil" if row.gross == 0 else ""


def _name_suppliers(rows: Sequence[PaymentRow]) -> dict[tuple[str, str], str]:
    """Give all spellings of a name the first one. Firms that share a name are told apart by their NPWP."""
    groups: dict[str, list[tuple[str, str]]] = {}
    for name, npwp in dict.fromkeys([(one.supplier, one.npwp) for one in rows]):
        groups.setdefault(fold_words(name), []).append((name, npwp))
    names = {}
    for group in groups.values():
        numbers = {canonical_npwp(npwp): npwp for _, npwp in group if canonical_npwp(npwp)} if len(group) > 1 else {}
        for name, npwp in group:
            number = numbers.get(canonical_npwp(npwp)) if len(numbers) > 1 else None
            names[name, npwp] = f"{group[0][0]} ({number})" if number else group[0][0]
    return names
