"""Listing and searching packages must not slow down as the store grows."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator
from datetime import date
from functools import partial
from pathlib import Path
from random import Random

from sqlalchemy import update

from benchmarks.blacklist import SYLLABLES
from benchmarks.measuring import Measurement, costs, here
from pbj_rules import Case, Desk
from pbj_rules.cli.init import write_office
from pbj_rules.store.listing_tables import LISTING


def listing() -> Iterator[Measurement]:
    with tempfile.TemporaryDirectory() as home:
        desks = {f"among {size:,}": create_desk(Path(home, str(size)), size) for size in (200, 20_000)}
        yield Measurement(
            "A page of the package list",
            {name: here(partial(search, desk), 5) for name, desk in desks.items()},
            [costs("among 20,000", "among 200", 2)],
            unit="ms",
            note="The mean of five searches on SQLite: no text, a common word, a rare one, a code and no match.",
        )


def search(desk: Desk) -> None:
    for text in ("", "pengadaan", "pengadaan bak", "25100007", "xyz"):
        desk.search(text)


def create_desk(folder: Path, size: int) -> Desk:
    write_office(folder)
    desk, random = Desk.open(folder), Random(0)
    cases = []
    for number in range(size):
        about = {"nama": "Pengadaan " + "".join(random.choices(SYLLABLES, k=3)), "kode_rup": str(25_100_000 + number)}
        cases.append(Case(kasus=f"paket-{number}", sop="proses-utama", tanggal=date(2020, 4, 1), paket=about))
    with desk.office().store.writing() as kept:
        kept.cases.begin_all(cases, "Staf Contoh", desk.now())
        # Evaluating a few rows per request costs the same at any size and would hide the cost of the queries.
        kept.connection.execute(update(LISTING).values(status="menunggu", usang=False))
    return desk
