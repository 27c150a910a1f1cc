"""Totals of the stored packages, and the package list as a workbook."""

from __future__ import annotations

import io
from collections.abc import Iterator, Mapping
from datetime import date
from decimal import Decimal
from typing import Any, Final

from attrs import asdict, evolve, field, frozen

from pbj_rules.app.packages.listing import build_filter, iterate_packages, select_tasks
from pbj_rules.app.permissions.session import Session
from pbj_rules.engine.case.model import written_value
from pbj_rules.office.parts import OfficeParts
from pbj_rules.store.package_list.filters import CANCELLED, Filter
from pbj_rules.store.package_list.tasks import pick_next
from pbj_rules.store.package_list.totals import Total

__all__ = ["Overview", "Totals", "export_list", "name_method", "name_status"]

_STATUS_NAMES: Final = {"": "Belum dihitung", "menunggu": "Berjalan", "kembali": "Perlu diulang"}
# Column widths by heading.
_IDENTITY: Final = {"Id": 8, "Kode": 20, "Nama": 46, "Tahun": 8, "Perangkat daerah": 32, "Metode": 20}
_STATE: Final = {
    "Pagu": 22,
    "HPS": 22,
    "Keadaan": 15,
    "Langkah berikut": 46,
    "Giliran": 20,
    "Tenggat": 12,
    "Sisa pekerjaan": 10,
}


@frozen
class Totals:
    """Packages and budgets, in all and by status, method and unit, the largest first. The key "" means unknown.

    Cancelled packages count only in ``status``, and in ``keadaan``, which has the states that pages show.
    """

    jumlah: Total
    status: Mapping[str, Total]
    metode: Mapping[str, Total]
    perangkat_daerah: Mapping[str, Total]
    keadaan: Mapping[str, Total] = field(factory=dict)

    def to_dict(self) -> dict[str, Any]:
        """Return the totals as JSON values."""
        return dict(written_value(asdict(self, value_serializer=_drop_zero_sen)))


@frozen
class Overview:
    """Figures across the packages that the caller sees; get it from `Desk.overview`."""

    _session: Session

    def totals(self, *, tahun: int | None = None, perangkat_daerah: str = "", metode: str = "") -> Totals:
        """Return the totals of packages, without registrations and reports. Raises InputError."""
        with self._session.open_access() as access:
            office, listing = access.office, access.kept.listing
            wanted = build_filter(
                office, perihal="paket", tahun=tahun, perangkat_daerah=perangkat_daerah, metode=metode
            )
            statuses, states = (_rank(listing.sum(access.narrow(wanted), by)) for by in ("status", "keadaan"))
            wanted = access.narrow(evolve(wanted, hidden_statuses=(CANCELLED,)))
            methods, units = listing.sum(wanted, "metode"), listing.sum(wanted, "unit")
        return Totals(
            sum(methods.values(), Total()), statuses, _rank(methods), _rank(_merge_units(office, units)), states
        )

    def export(self, text: str = "", **filters: Any) -> bytes:
        """Return an Excel file of everything that `Desk.search` finds with these arguments. Raises InputError."""
        with self._session.open_access() as access:
            today = self._session.now().date()
            wanted = access.narrow(build_filter(access.office, text, today=today, **filters))
        return export_list(access.office, wanted, today)


def export_list(office: OfficeParts, wanted: Filter, today: date | None = None) -> bytes:
    """Return the matching rows as an Excel file, each with its next task on ``today``."""
    from openpyxl import Workbook

    from pbj_rules.documents.ooxml.sheets import write_sheet

    book, buffer = Workbook(write_only=True), io.BytesIO()
    book.properties.creator = "pbj-rules"
    formats = {"Id": "0", "Tahun": "0", "Pagu": "#,##0.00_)", "HPS": "#,##0.00_)", "Tenggat": "dd/mm/yyyy"}
    write_sheet(book, "Daftar", _IDENTITY | _STATE, _list_cells(office, wanted, today or office.now().date()), formats)
    book.save(buffer)
    return buffer.getvalue()


def _merge_units(office: OfficeParts, totals: Mapping[str, Total]) -> dict[str, Total]:
    """Add up the spellings of each unit under its name in the profile."""
    merged: dict[str, Total] = {}
    for typed, total in totals.items():
        name = (typed and office.defaults.find_unit({"perangkat_daerah": typed})) or typed
        merged[name] = merged.get(name, Total()) + total
    return merged


def name_status(status: str | None) -> str:
    """Return what staff call a status."""
    return _STATUS_NAMES.get(status or "") or str(status).replace("-", " ").capitalize()


def name_method(method: str | None) -> str:
    """Return what staff call a method. A dash after a single letter is part of the word."""
    return (method[:2] + method[2:].replace("-", " ")).capitalize() if method else "Belum dipilih"


def _list_cells(office: OfficeParts, wanted: Filter, today: date) -> Iterator[tuple[Any, ...]]:
    for one in iterate_packages(office, wanted):
        about = (one.id, one.kode, one.nama, one.tahun, one.perangkat_daerah, one.metode and name_method(one.metode))
        task = pick_next(select_tasks(one, wanted), today)
        step = (task.judul, task.giliran, task.tenggat) if task else (one.masalah, None, None)
        yield *about, one.pagu, one.hps, name_status(one.keadaan), *step, len(one.pekerjaan)


def _rank(totals: Mapping[str, Total]) -> dict[str, Total]:
    return dict(sorted(totals.items(), key=lambda item: (-item[1].pagu, -item[1].banyak, item[0])))


def _drop_zero_sen(_owner: object, _field: object, value: Any) -> Any:
    return int(value) if isinstance(value, Decimal) and value == int(value) else value
