"""The treasurer's recap as an Excel file."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from operator import attrgetter
from typing import Any, Final

from pbj_rules.app.records.outstanding import Outstanding
from pbj_rules.app.records.recap_model import (
    CHANGED_AMOUNTS,
    GROUPINGS,
    MONEY,
    REASONS,
    TAX_DETAILS,
    Recap,
    RecapEntry,
    RecapTotal,
    get_amounts,
    name_group,
    sum_fines,
    sum_pph,
)
from pbj_rules.documents.ooxml.long_sheets import LongSheet, pack_sheets

__all__ = ["write_recap"]

_AMOUNTS: Final = dict.fromkeys(MONEY.values(), 20)
_COLUMNS: Final = {
    "Tanggal": 13, "Nomor": 28, "Naskah": 20, "Paket": 36, "Perangkat daerah": 26, "Kode rekening": 22,
    "Penyedia": 28, "NPWP": 25, **_AMOUNTS, "Catatan": 30, "Jenis PPh": 20, "Denda dalam potongan lain": 20,
    "Cara pembayaran": 14, **dict.fromkeys(TAX_DETAILS.values(), 20),
    "Koreksi atas": 28, **dict.fromkeys(CHANGED_AMOUNTS.values(), 20),
}  # fmt: skip
_MONEY: Final = "#,##0.00_)"
_MORE_AMOUNTS: Final = [title for name, title in (TAX_DETAILS | CHANGED_AMOUNTS).items() if "persen" not in name]
_FORMATS: Final = {
    "Tanggal": "dd/mm/yyyy_)",
    **dict.fromkeys((*_AMOUNTS, "Denda dalam potongan lain", *_MORE_AMOUNTS), _MONEY),
}
_get_details: Final = attrgetter("cara_pembayaran", *TAX_DETAILS, "koreksi_atas")


def write_recap(recap: Recap, today: date, filters: Mapping[str, str], owed: Sequence[Outstanding] = ()) -> bytes:
    """Return the workbook. The first sheet has no total row, so that it can be sorted, filtered and summed."""
    sheets = [LongSheet("Pembayaran", _COLUMNS, list(map(_list_cells, recap.pembayaran)), _FORMATS)]
    for grouping, title in GROUPINGS.items():
        rows = [_list_sums(name_group(grouping, key), total) for key, total in recap.sum_by(grouping).items()]
        columns = {title: 40, "Banyak": 10, **_AMOUNTS, "Catatan": 30}
        sheets.append(LongSheet(f"Per {title.lower()}", columns, [*rows, _list_sums("Jumlah", recap.jumlah)], _FORMATS))
    sheets.append(_build_kinds_sheet(recap))
    if recap.tidak_dihitung:
        sheets.append(LongSheet("Tidak dihitung", _COLUMNS, list(map(_list_cells, recap.tidak_dihitung)), _FORMATS))
    about = [("Periode, menurut tanggal naskah", recap.period)]
    about += [(GROUPINGS.get(name, "Kata yang dicari"), value) for name, value in filters.items() if value]
    about += [(f"Tidak dihitung: {REASONS[key].lower()}", f"{n} naskah") for key, n in recap.count_left_out().items()]
    sheets.append(LongSheet("Keterangan", {"Hal": 60, "Isi": 40}, about))
    sheets.append(_build_outstanding_sheet(owed, today))
    return pack_sheets(sheets, f"Rekap pembayaran {recap.period}", today)


def _list_cells(payment: RecapEntry) -> tuple[Any, ...]:
    about = (
        payment.tanggal,
        payment.nomor,
        payment.judul,
        payment.paket,
        payment.perangkat_daerah,
        payment.kode_rekening,
        payment.penyedia,
    )
    amounts = (*get_amounts(payment), REASONS.get(payment.sebab, payment.catatan), payment.jenis_pph, payment.denda)
    return *about, payment.npwp, *amounts, *_get_details(payment), *map(payment.selisih.get, CHANGED_AMOUNTS)


def _build_outstanding_sheet(owed: Sequence[Outstanding], today: date) -> LongSheet:
    rows: list[tuple[Any, ...]] = []
    totals: dict[str, Any] = {}
    for payment, title, amount in owed:
        supplier = (payment.penyedia, payment.npwp)
        rows.append((title, amount, today, payment.paket, payment.perangkat_daerah, *supplier, payment.nomor))
        if amount is not None:
            totals[title] = totals.get(title, 0) + amount
    for title, total in totals.items():
        rows.append((f"Jumlah {title.lower()}", total, today, None, None, None, None, None))
    columns = {"Hal": 30, "Sisa": 20, "Keadaan pada": 14, "Paket": 36, "Perangkat daerah": 26, "Penyedia": 28}
    columns |= {"NPWP": 25, "Pembayaran terakhir": 28}
    return LongSheet("Retensi dan utang", columns, rows, {"Sisa": _MONEY, "Keadaan pada": _FORMATS["Tanggal"]})


def _build_kinds_sheet(recap: Recap) -> LongSheet:
    kinds = list(sum_pph(recap.pembayaran))
    groups = {name_group("bulan", month): entries for month, entries in recap.group_by("bulan").items()}
    rows = []
    for name, entries in {**groups, "Jumlah": recap.pembayaran}.items():
        totals = sum_pph(entries)
        rows.append((name, *(totals.get(kind, 0) for kind in kinds), sum_fines(entries)))
    columns = dict.fromkeys((*kinds, "Denda"), 20)
    return LongSheet("PPh dan denda", {"Bulan": 40, **columns}, rows, dict.fromkeys(columns, _MONEY))


def _list_sums(name: str, total: RecapTotal) -> tuple[Any, ...]:
    note = f"{total.tak_terbaca} pembayaran tidak terbaca seluruhnya" if total.tak_terbaca else None
    return name, total.banyak, *get_amounts(total), note
