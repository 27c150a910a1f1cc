"""Searches the numbers of issued papers without loading their files."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import date
from itertools import islice
from typing import Any

from attrs import asdict, frozen
from sqlalchemy import Connection, func, or_, select

from pbj_rules.store.lookup import IS_CANCELLED
from pbj_rules.store.package_list.search import match_number
from pbj_rules.store.tables import CASES, FILES, ISSUED

__all__ = ["RegisterEntry", "RegisterQuery", "search_register"]


@frozen
class RegisterEntry:
    """An issued paper. ``id_paket`` is None if it came from a case file; ``pengganti`` names its correction.

    ``dibatalkan``: its package is cancelled.
    """

    id: int
    nomor: str
    tanggal: date
    naskah: str
    judul: str
    kantor: str
    kode: str
    kasus: str
    paket: str
    id_paket: int | None
    pengganti: str | None
    dibatalkan: bool = False

    def to_dict(self) -> dict[str, Any]:
        """Return it as JSON values."""
        return {**asdict(self), "tanggal": self.tanggal.isoformat()}


@frozen
class RegisterQuery:
    """Each of ``words`` must occur in the number, paper, package, unit or code. ``after``: the last id seen.

    ``number``: a text that must name the whole number.
    """

    words: tuple[str, ...]
    year: int | None
    after: int | None
    limit: int
    number: str = ""


def search_register(
    connection: Connection, wanted: RegisterQuery, titles: Mapping[str, str], sees: Callable[[str], bool]
) -> list[RegisterEntry]:
    """Return entries, the latest issued first. ``titles``: of papers, by id; ``sees`` tests a case's name."""
    own, later = ISSUED.c, ISSUED.alias().c
    same_paper = (later[name] == own[name] for name in ("kasus", "naskah", "pembuatan", "putaran"))
    successor = select(func.coalesce(func.nullif(later.nomor, ""), later.kode)).where(later.id > own.id, *same_paper)
    query = select(
        *(own.id, own.nomor, own.tanggal, own.naskah, own.kantor, own.kode),
        CASES.c.nama.label("kasus"),
        func.coalesce(CASES.c.sebutan, CASES.c.nama).label("paket"),
        FILES.c.kasus.label("id_paket"),
        successor.order_by(later.id.desc()).limit(1).scalar_subquery().label("pengganti"),
        IS_CANCELLED.label("dibatalkan"),
    ).select_from(ISSUED.join(CASES).outerjoin(FILES))
    searched = (own.nomor, own.naskah, own.kantor, own.kode, CASES.c.nama, CASES.c.sebutan, CASES.c.kode)
    for word in wanted.words:
        kinds = [kind for kind, title in titles.items() if word.casefold() in title.casefold()]
        query = query.where(or_(own.naskah.in_(kinds), *(one.icontains(word, autoescape=True) for one in searched)))
    if wanted.number:
        query = query.where(match_number(wanted.number))
    if wanted.year is not None:
        query = query.where(own.tanggal.between(date(wanted.year, 1, 1), date(wanted.year, 12, 31)))
    if wanted.after is not None:
        query = query.where(own.id < wanted.after)
    with connection.execute(query.order_by(own.id.desc()), execution_options={"yield_per": 100}) as rows:
        visible = islice((row for row in rows.mappings() if sees(row["kasus"])), wanted.limit)
        return [RegisterEntry(judul=titles.get(row["naskah"], row["naskah"]), **row) for row in visible]
