"""The treasurer's recap: payments and their totals."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date
from decimal import Decimal
from functools import cached_property
from operator import attrgetter
from typing import Any, Final, NamedTuple

from attrs import frozen

from pbj_rules.engine.case.model import written_value
from pbj_rules.values.arithmetic import use_own_arithmetic
from pbj_rules.values.formatting import MONTHS

__all__ = [
    "CHANGED_AMOUNTS",
    "GROUPINGS",
    "MONEY",
    "REASONS",
    "TAX_DETAILS",
    "Recap",
    "RecapEntry",
    "RecapTotal",
    "get_amounts",
    "name_group",
    "sum_fines",
    "sum_pph",
]

MONEY: Final = {"bruto": "Bruto", "ppn": "PPN", "pph": "PPh", "potongan_lain": "Potongan lain", "bersih": "Bersih"}
GROUPINGS: Final = {
    "bulan": "Bulan", "perangkat_daerah": "Perangkat daerah", "kode_rekening": "Kode rekening", "penyedia": "Penyedia"
}  # fmt: skip
TAX_DETAILS: Final = {
    "dasar_ppn": "Dasar PPN",
    "ppn_persen": "Tarif PPN (%)",
    "dasar_pph": "Dasar PPh",
    "pph_persen": "Tarif PPh (%)",
    "dasar_pph_bahan": "Dasar PPh 22 suku cadang",
    "pph_bahan_persen": "Tarif PPh 22 suku cadang (%)",
    "ppnbm": "PPnBM dalam potongan lain",
    "pajak_daerah": "Pajak daerah dalam potongan lain",
}
CHANGED_AMOUNTS: Final = {"bruto": "Selisih bruto", "ppn": "Selisih PPN", "pph": "Selisih PPh"}
# Why an issued payment paper does not count.
REASONS: Final = {
    "dibatalkan": "Paketnya dibatalkan",
    "putaran-lama": "Dari putaran yang sudah berakhir",
    "ganda": "Sudah dihitung pada naskah lain",
    "nihil": "Tidak membayar apa pun",
}
get_amounts: Final = attrgetter(*MONEY)


class RecapEntry(NamedTuple):
    """An issued payment. An amount that its paper does not print, or that cannot be read, is None.

    Attributes:
        kasus: The package's id; None for a paper issued from a case file.
        potongan_lain: All that the paper withholds besides PPN and PPh, such as a penalty.
        catatan: What a reader must know of its amounts.
        sebab: Why it does not count, a key of `REASONS`; empty if it counts.
        jenis_pph: Such as ``PPh 22``; None without PPh. ``pph_menurut_jenis`` divides ``pph`` by kind.
        denda: The part of ``potongan_lain`` that is a fine.
        cara_pembayaran: Such as ``UP`` or ``LS``.
        dasar_ppn: With ``ppn_persen``, and likewise for PPh and the PPh on parts: None if nothing was withheld or
            the paper does not say. A rate is None too if the amount was typed otherwise.
        pajak_daerah: With ``ppnbm``, part of ``potongan_lain``.
        koreksi_atas: The number of the paper that it replaces. ``selisih`` is what that changed, by amount.
    """

    kasus: int | None
    nama_kasus: str
    paket: str
    naskah: str
    judul: str
    nomor: str
    tanggal: date
    perangkat_daerah: str
    kode_rekening: str
    penyedia: str
    npwp: str
    bruto: int | Decimal | None
    ppn: int | Decimal | None
    pph: int | Decimal | None
    potongan_lain: int | Decimal | None
    bersih: int | Decimal | None
    catatan: str
    sebab: str
    jenis_pph: str | None = None
    denda: int | Decimal | None = None
    pph_menurut_jenis: Mapping[str, int | Decimal] = {}
    cara_pembayaran: str | None = None
    dasar_ppn: int | Decimal | None = None
    ppn_persen: int | Decimal | None = None
    dasar_pph: int | Decimal | None = None
    pph_persen: int | Decimal | None = None
    dasar_pph_bahan: int | Decimal | None = None
    pph_bahan_persen: int | Decimal | None = None
    ppnbm: int | Decimal | None = None
    pajak_daerah: int | Decimal | None = None
    koreksi_atas: str | None = None
    selisih: Mapping[str, int | Decimal] = {}

    def to_dict(self) -> dict[str, Any]:
        """Return it as JSON values."""
        values = self._asdict()
        values["kasus"], values["tanggal"] = self.kasus and str(self.kasus), self.tanggal.isoformat()
        values["pph_menurut_jenis"] = written_value(dict(self.pph_menurut_jenis))
        values["selisih"] = written_value(dict(self.selisih))
        for name in (*MONEY, "denda", *TAX_DETAILS):
            if type(values[name]) is Decimal:
                values[name] = written_value(values[name])
        return values


class RecapTotal(NamedTuple):
    """The sums of ``banyak`` payments. ``tak_terbaca`` of them have an unknown amount, which its sum lacks."""

    banyak: int
    tak_terbaca: int
    bruto: int | Decimal
    ppn: int | Decimal
    pph: int | Decimal
    potongan_lain: int | Decimal
    bersih: int | Decimal

    def to_dict(self) -> dict[str, Any]:
        """Return it as JSON values."""
        return {name: written_value(value) for name, value in self._asdict().items()}


@frozen
class Recap:
    """The payments in force of a year or month, by date. ``tidak_dihitung``: the payment papers that do not count."""

    tahun: int
    bulan: int | None
    pembayaran: tuple[RecapEntry, ...]
    tidak_dihitung: tuple[RecapEntry, ...]

    @property
    def period(self) -> str:
        """The year or month in words."""
        return f"{MONTHS[self.bulan - 1]} {self.tahun}" if self.bulan else str(self.tahun)

    @cached_property
    def jumlah(self) -> RecapTotal:
        """The total of all payments."""
        return _add_up(self.pembayaran)

    def sum_by(self, grouping: str) -> dict[str, RecapTotal]:
        """Return subtotals by ``bulan`` (as ``2026-03``), ``perangkat_daerah``, ``kode_rekening`` or ``penyedia``.

        The key "" holds the payments that name none.
        """
        return {key: _add_up(entries) for key, entries in self.group_by(grouping).items()}

    def group_by(self, grouping: str) -> dict[str, list[RecapEntry]]:
        """Return the payments under the keys of `sum_by`."""
        name: Callable[[RecapEntry], str] = _name_month if grouping == "bulan" else attrgetter(grouping)
        groups: dict[str, list[RecapEntry]] = {}
        for one in self.pembayaran:
            groups.setdefault(name(one), []).append(one)
        return {key: groups[key] for key in sorted(groups, key=lambda key: (not key, key.casefold()))}

    def count_left_out(self) -> dict[str, int]:
        """Return how many papers do not count, for each of `REASONS`."""
        reasons = [one.sebab for one in self.tidak_dihitung]
        return {reason: reasons.count(reason) for reason in REASONS}

    def to_dict(self, groupings: Iterable[str] = ()) -> dict[str, Any]:
        """Return it as JSON values, with subtotals by these groupings."""
        return {
            "tahun": self.tahun,
            "bulan": self.bulan,
            "pembayaran": [one.to_dict() for one in self.pembayaran],
            "jumlah": self.jumlah.to_dict(),
            "pph_menurut_jenis": written_value(sum_pph(self.pembayaran)),
            "denda": written_value(sum_fines(self.pembayaran)),
            "menurut": {name: _dump(self.sum_by(name)) for name in groupings},
            "tidak_dihitung": [one.to_dict() for one in self.tidak_dihitung],
        }


def name_group(grouping: str, key: str) -> str:
    """Return what staff call a key of `Recap.sum_by`."""
    return f"{MONTHS[int(key[5:]) - 1]} {key[:4]}" if grouping == "bulan" else key or "Tidak disebut"


@use_own_arithmetic
def sum_pph(entries: Iterable[RecapEntry]) -> dict[str, int | Decimal]:
    """Return the total of each kind of PPh, as each is remitted on its own."""
    totals: dict[str, int | Decimal] = {}
    for entry in entries:
        for kind, amount in entry.pph_menurut_jenis.items():
            totals[kind] = totals.get(kind, 0) + amount
    return {kind: _drop_zero_sen(totals[kind]) for kind in sorted(totals)}


@use_own_arithmetic
def sum_fines(entries: Iterable[RecapEntry]) -> int | Decimal:
    """Return the total of the fines that were deducted."""
    return _drop_zero_sen(sum(one.denda or 0 for one in entries))


def _drop_zero_sen(amount: int | Decimal) -> int | Decimal:
    return amount if amount % 1 else int(amount)


@use_own_arithmetic
def _add_up(entries: Sequence[RecapEntry]) -> RecapTotal:
    rows = list(map(get_amounts, entries))
    if len(rows) == 1 and None not in rows[0]:  # most suppliers of a month
        return RecapTotal(1, 0, *rows[0])
    sums = [sum(filter(None, column)) for column in zip(*rows, strict=True)] or [0] * len(MONEY)
    return RecapTotal(len(rows), sum([None in row for row in rows]), *map(_drop_zero_sen, sums))


def _name_month(entry: RecapEntry) -> str:
    return entry.tanggal.isoformat()[:7]


def _dump(totals: Mapping[str, RecapTotal]) -> dict[str, Any]:
    return {name: total.to_dict() for name, total in totals.items()}
