"""How a schedule is said, the same on every screen and page."""

from __future__ import annotations

from datetime import date

from pbj_rules.documents.schedule.stages import Schedule, Tahap, Tenggat, UjungLain
from pbj_rules.engine.regulation.deadlines import Limit
from pbj_rules.values.formatting import bulan, tanggal_panjang

__all__ = ["days_said", "length_said", "limit_said", "other_end_cited", "other_end_said", "shown_stages"]


def shown_stages(schedule: Schedule) -> tuple[Tahap, ...]:
    """Those that take time or have a limit; the others only decide, open a table or close it."""
    return tuple(stage for stage in schedule.tahap if stage.waktu or stage.tenggat)


def days_said(first: date | None, last: date | None) -> str:
    """``28 Januari sampai 3 Februari 2027``; what both share is said once."""
    if last is None:
        return f"mulai {tanggal_panjang(first)}, sesuai kontrak" if first is not None else "menyusul tanggal kontrak"
    if first is None or first == last:
        return tanggal_panjang(last)
    if first.year != last.year:
        return f"{tanggal_panjang(first)} sampai {tanggal_panjang(last)}"
    return f"{first.day}{'' if first.month == last.month else f' {bulan(first)}'} sampai {tanggal_panjang(last)}"


def length_said(stage: Tahap) -> str:
    """How long it takes, in calendar and in working days."""
    if stage.hari_kalender == stage.hari_kerja:
        return f"{stage.hari_kerja} hari kerja"
    return f"{stage.hari_kalender} hari, {stage.hari_kerja} di antaranya hari kerja"


def limit_said(limit: Tenggat) -> str:
    """A limit with its days, and what the law makes of silence."""
    if limit.batas == Limit.MOST:
        silence = f"; bila lewat tanpa jawaban, {limit.bila_lewat}" if limit.bila_lewat else ""
        return f"{limit.judul}: paling lambat {tanggal_panjang(limit.selesai)}{silence}"
    least = "paling kurang " if limit.batas == Limit.LEAST else ""
    return f"{limit.judul}: {least}{days_said(limit.mulai, limit.selesai)}"


def other_end_said(end: UjungLain) -> str:
    """The other end of a stage, and why there are two."""
    return f"atau sampai {tanggal_panjang(end.selesai)}, {end.sebab}"


def other_end_cited(end: UjungLain) -> str:
    """The same for those who look up what is unclear in the law."""
    return f"{other_end_said(end)} ({', '.join(end.anomali)})"
