"""What is doubtful about the date of a paper that is issued. The page asks about it; other routes warn."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from datetime import date

from attrs import evolve

from pbj_rules.documents.papers.paper import Paper
from pbj_rules.engine.case.model import Case
from pbj_rules.errors import InputError
from pbj_rules.values.formatting import tanggal_panjang

__all__ = ["add_date_doubts", "describe_date", "require_confirmed_date"]


def describe_date(day: object, case: Case, today: date) -> str:
    """Return a phrase such as "bertanggal 6 Januari 2027, sesudah hari ini"; empty where there is no doubt."""
    if not isinstance(day, date):
        return ""
    doubts, year = ["sesudah hari ini"] if day > today else [], case.paket.get("tahun_anggaran")
    if year and day.year < year:
        doubts.append(f"sebelum Tahun Anggaran {year} (wajar untuk persiapan dan pemilihan dini)")
    elif year and day.year > year:
        doubts.append(f"di luar Tahun Anggaran {year} (wajar untuk serah terima akhir, retensi, dan tahun jamak)")
    return f"bertanggal {tanggal_panjang(day)}, {' dan '.join(doubts)}" if doubts else ""


def add_date_doubts(papers: Iterable[Paper], case: Case, today: date) -> tuple[Paper, ...]:
    """Return final papers with any doubt about their dates in ``catatan``."""
    return tuple(
        evolve(one, catatan=". ".join(filter(None, (one.catatan, f"`{one.id}` {doubt}"))))
        if (doubt := describe_date(one.tanggal, case, today))
        else one
        for one in papers
    )


def require_confirmed_date(paper: Paper, case: Case, today: date, confirmed: Collection[str], title: str) -> None:
    """Raise InputError for a doubtful date, unless ``confirmed`` has that very date in ISO form."""
    if (doubt := describe_date(paper.tanggal, case, today)) and str(paper.tanggal) not in confirmed:
        message = f"{title} {doubt}; pastikan tanggal itu, atau ubah"
        raise InputError.of(message, kode="tanggal-belum-dipastikan")
