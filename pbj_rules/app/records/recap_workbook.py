"""The treasurer's recap as an Excel file."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, Final

from openpyxl import Workbook

from pbj_rules.app.records.recap_model import GROUPINGS, MONEY, REASONS, Recap, RecapEntry, RecapTotal, name_group
from pbj_rules.documents.ooxml.sheets import write_sheet
from pbj_rules.documents.ooxml.workbooks import packed_workbook

__all__ = ["write_recap"]

_AMOUNTS: Final = dict.fromkeys(MONEY.values(), 20)
_COLUMNS: Final = {
    "Tanggal": 12, "Nomor": 28, "Naskah": 20, "Paket": 36, "Perangkat daerah": 26, "Kode rekening": 22,
    "Penyedia": 28, "NPWP": 25, **_AMOUNTS, "Catatan": 30,
}  # fmt: skip
_FORMATS: Final = {"Tanggal": "dd/mm/yyyy", **dict.fromkeys(_AMOUNTS, "#,##0.00_)")}


def write_recap(recap: Recap, today: date, filters: Mapping[str, str]) -> bytes:
    """Return the workbook. The first sheet has no total row, so that it can be sorted, filtered and summed."""
    book = Workbook(write_only=True)
    write_sheet(book, "Pembayaran", _COLUMNS, map(_list_cells, recap.pembayaran), _FORMATS)
    for grouping, title in GROUPINGS.items():
        totals = [(name_group(grouping, key), total) for key, total in recap.sum_by(grouping).items()]
        rows = (_list_sums(*one) for one in (*totals, ("Jumlah", recap.jumlah)))
        write_sheet(book, f"Per {title.lower()}", {title: 40, "Banyak": 10, **_AMOUNTS, "Catatan": 30}, rows, _FORMATS)
    if recap.tidak_dihitung:
        write_sheet(book, "Tidak dihitung", _COLUMNS, map(_list_cells, recap.tidak_dihitung), _FORMATS)
    chosen = [(GROUPINGS.get(name, "Kata yang dicari"), value) for name, value in filters.items() if value]
    left_out = [
        (f"Tidak dihitung: {REASONS[name].lower()}", f"{n} naskah") for name, n in recap.count_left_out().items()
    ]
    about = [("Periode, menurut tanggal naskah", recap.period), *chosen, *left_out]
    write_sheet(book, "Keterangan", {"Hal": 52, "Isi": 40}, about)
    return packed_workbook(book, f"Rekap pembayaran {recap.period}", today)


def _list_cells(one: RecapEntry) -> tuple[Any, ...]:
    about = (one.tanggal, one.nomor, one.judul, one.paket, one.perangkat_daerah)
    amounts = (getattr(one, name) for name in MONEY)
    return *about, one.kode_rekening, one.penyedia, one.npwp, *amounts, REASONS.get(one.sebab, one.catatan)


def _list_sums(name: str, total: RecapTotal) -> tuple[Any, ...]:
    note = f"{total.tak_terbaca} pembayaran tidak terbaca seluruhnya" if total.tak_terbaca else None
    return name, total.banyak, *(getattr(total, one) for one in MONEY), note
