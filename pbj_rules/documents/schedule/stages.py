"""A schedule, with the keys of ``pbj-jadwal/1``."""

from __future__ import annotations

import json
from datetime import date
from typing import Any, Final

from attrs import asdict, frozen

__all__ = ["SCHEMA", "Dianggap", "Schedule", "Tahap", "Tenggat", "UjungLain"]

SCHEMA: Final = "pbj-jadwal/1"


@frozen(kw_only=True)
class Dianggap:
    """An open decision, assumed to take its usual value."""

    baris: str
    keputusan: str
    judul: str
    nilai: str


@frozen(kw_only=True)
class UjungLain:
    """An alternative end date of a stage, where the regulation is unclear."""

    selesai: date
    sebab: str
    anomali: tuple[str, ...]


@frozen(kw_only=True)
class Tenggat:
    """A legal deadline, from ``mulai`` to ``selesai`` inclusive.

    Attributes:
        batas: ``paling-kurang``, ``paling-lambat``, or ``menunggu`` (the row starts after it).
        bila_lewat: The legal effect of letting it pass.
    """

    id: str
    judul: str
    batas: str
    mulai: date
    selesai: date
    bila_lewat: str
    dasar: str
    menurut: str
    kutipan: str
    anomali: tuple[str, ...]


@frozen(kw_only=True)
class Tahap:
    """One visit of a row. Its dates are None while they depend on an unknown contract period.

    Attributes:
        tingkat: 1 for a row of a called SOP, else 0.
        keadaan: ``terjadi``, ``berjalan`` (the case waits here) or ``rencana``.
        tercatat: Whether a paper states its date.
    """

    baris: str
    kunjungan: int
    tingkat: int
    judul: str
    pelaksana: str
    waktu: str
    keadaan: str
    tercatat: bool
    mulai: date | None
    selesai: date | None
    hari_kalender: int = 0
    hari_kerja: int = 0
    ujung_lain: tuple[UjungLain, ...]
    tenggat: tuple[Tenggat, ...]


@frozen(kw_only=True)
class Schedule:
    """The stages of a case, in order. ``schedule["tender-seleksi/12"]`` is the latest visit of that row."""

    skema: str = SCHEMA
    kasus: str
    regulasi: str
    mulai: date
    selesai: date | None
    tahap: tuple[Tahap, ...]
    dianggap: tuple[Dianggap, ...]
    peringatan: tuple[str, ...]

    def __getitem__(self, row: str) -> Tahap:
        """The latest visit of a row. Raises KeyError for one that the case does not come to."""
        for stage in reversed(self.tahap):
            if stage.baris == row:
                return stage
        raise KeyError(row)

    def limit(self, name: str) -> Tenggat:
        """Return a deadline by id, such as ``masa-sanggah``. Raises KeyError if no stage has it."""
        for limit in (limit for stage in reversed(self.tahap) for limit in stage.tenggat):
            if limit.id == name:
                return limit
        raise KeyError(name)

    def to_dict(self) -> dict[str, Any]:
        """Return the schedule as JSON values; an unknown date is None."""
        plain: dict[str, Any] = json.loads(json.dumps(asdict(self), default=date.isoformat))
        return plain
