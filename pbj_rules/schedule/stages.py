"""A schedule, with the keys of ``pbj-jadwal/1``."""

from __future__ import annotations

from datetime import date
from typing import Any, Final

from attrs import asdict, frozen

from pbj_rules.case.model import written_value

__all__ = ["SCHEMA", "Dianggap", "Schedule", "Tahap", "Tenggat", "UjungLain"]

SCHEMA: Final = "pbj-jadwal/1"


@frozen(kw_only=True)
class Dianggap:
    """A decision that the case has not made yet, taken as it usually falls."""

    baris: str
    keputusan: str
    judul: str
    nilai: str


@frozen(kw_only=True)
class UjungLain:
    """Another day on which a stage ends, where the regulation leaves it open or contradicts itself."""

    selesai: date
    sebab: str
    anomali: tuple[str, ...]


@frozen(kw_only=True)
class Tenggat:
    """A limit that the law sets: from the day ``mulai`` until ``selesai``, both included.

    ``batas``: ``paling-kurang``, ``paling-lambat``, or ``menunggu``: the row begins after it. ``bila_lewat``: what the
    law makes of silence.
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
    """A row at one visit. ``keadaan``: ``terjadi``, ``berjalan`` (the case waits there) or ``rencana``.

    ``tercatat``: whether its papers say its day. ``tingkat``: 1 for a row of a SOP that another row runs. A stage has
    no days where what comes before it takes as long as a contract that is not known yet. ``hari_kerja``: how many of
    its days are working days.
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
    """The stages of a case in their order. ``schedule["tender-seleksi/12"]`` is the latest visit of that row.

    ``dianggap``: what the case has not decided yet.
    """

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
        """A limit by its id, e.g. ``masa-sanggah``. Raises KeyError for one that no stage has."""
        for limit in (limit for stage in reversed(self.tahap) for limit in stage.tenggat):
            if limit.id == name:
                return limit
        raise KeyError(name)

    def to_dict(self) -> dict[str, Any]:
        """The schedule as plain JSON values; a day that is not known yet is None."""
        plain: dict[str, Any] = _plain(asdict(self))
        return plain


def _plain(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _plain(item) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [_plain(item) for item in value]
    return written_value(value)
