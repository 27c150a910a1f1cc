"""The list, search and suggestions must not slow down, nor need more memory, as the store grows."""

from __future__ import annotations

import gc
import tempfile
import tracemalloc
from collections.abc import Callable, Iterator
from datetime import date, timedelta
from functools import partial
from pathlib import Path
from random import Random
from typing import Any, Final

from attrs import evolve
from sqlalchemy import bindparam, delete, select, update
from starlette.testclient import TestClient

from benchmarks.blacklist import SYLLABLES
from benchmarks.measuring import Measurement, Turn, costs, here
from pbj_rules import Case, Desk
from pbj_rules.app.web.app import application
from pbj_rules.app.workflow.beginning import example
from pbj_rules.cli.init import write_office
from pbj_rules.store.package_list.listing_tables import LISTING, TOTALS
from pbj_rules.store.package_list.totals import update_totals

SIZES: Final = (200, 20_000)
FULL: Final = 12  # the newest packages have all their papers filled in
METHODS: Final = ("tender", "pengadaan-langsung", "e-purchasing", "swakelola", "penunjukan-langsung")
REQUESTS: Final = {
    "list": ("/", "/?tenggat=terlambat", "/?tahun=2020&urut=pagu", "/?metode=tender&urut=nama", "/ringkasan"),
    "search": ("/?cari=pengadaan", "/?cari=25100007", "/?cari=xyz", "/api/kasus?cari=pengadaan"),
    "suggestions": ("/paket/1/naskah/hps/usul", "/api/pihak", "/api/pihak?cari=cv", "/baru"),
}
VIEW: Final = "package view"


def listing() -> Iterator[Measurement]:
    with tempfile.TemporaryDirectory() as home:
        sites = [Site(Path(home, str(size)), size) for size in SIZES]
        yield compare(
            "Package list, search and suggestions",
            sites,
            lambda site, paths: here(partial(site.get, *paths), len(paths)),
            "Whole requests on SQLite, the mean of four or five addresses each; 40 units and 2,000 suppliers. "
            "The package view is that of the sample tender.",
        )
        yield Measurement(
            "Package list: peak memory",
            {f"among {site.size:,}": site.trace_memory for site in sites},
            [costs("among 20,000", "among 200", 1.25)],
            unit="MB",
            rounds=1,
            note="Python's allocations during the same requests.",
        )
        yield compare(
            "Package list: first request after a profile edit",
            sites,
            lambda site, paths: partial(site.time_first, site.edit_profile, paths[0]),
            "Each request, the package view too, reloads the office.",
        )
        yield compare(
            "Package list: first request after an upgrade",
            sites,
            lambda site, paths: partial(site.time_first, site.forget_results, paths[0]),
            "The office is opened anew and no package is evaluated, as a migration leaves it. "
            "The migration itself reads every package once, before the server listens, and is not included.",
        )


def compare(title: str, sites: list[Site], make: Callable[[Site, tuple[str, ...]], Turn], note: str) -> Measurement:
    turns = {f"{name}, {site.size:,}": make(site, paths) for name, paths in REQUESTS.items() for site in sites}
    turns[VIEW] = make(sites[0], ("/paket/1",))
    musts = [
        costs(f"{name}, 20,000", other, most) for name in REQUESTS for other, most in ((f"{name}, 200", 2), (VIEW, 5))
    ]
    return Measurement(title, turns, musts, unit="ms", rounds=3, note=note)


class Site:
    """An office of some size with its web application."""

    def __init__(self, folder: Path, size: int) -> None:
        write_office(folder)
        self.folder, self.size, self.desk = folder, size, Desk.open(folder)
        seed_packages(self.desk, size)
        today, random = self.desk.now().date(), Random(0)
        self.set_rows(
            lambda: {
                "usang": False,
                "hitungan": {"dasar": [1, 0], "tanggal": str(today)},
                "status": (status := random.choice(("menunggu", "menunggu", "selesai", "gagal"))),
                "berjalan": (waits := status == "menunggu"),
                "giliran": random.choice(("PPK", "Pokja Pemilihan")) if waits else None,
                "tenggat": (due := today + timedelta(random.randrange(-60, 60)) if waits else None),
                "tempo": due,
                "keadaan": status,
            }
        )
        self.app = application(self.desk, "kunci", "Staf Contoh")
        self.client = TestClient(self.app, "http://127.0.0.1", headers={"Authorization": "Bearer kunci"})
        self.is_evaluated = True
        self.get("/paket/1", *(path for paths in REQUESTS.values() for path in paths))

    def get(self, *paths: str) -> None:
        for path in paths:
            self.client.get(path).raise_for_status()

    def set_rows(self, make: Callable[[], dict[str, Any]]) -> None:
        """Overwrite the evaluated columns in bulk, which takes seconds where evaluating takes minutes."""
        with self.desk.office().store.writing() as kept:
            rows = [{"id": case, **make()} for case in range(1, self.size + 1)]
            kept.connection.execute(update(LISTING).where(LISTING.c.kasus == bindparam("id")), rows)
            kept.connection.execute(delete(TOTALS))
            update_totals(kept.connection, (), kept.connection.execute(select(LISTING)).mappings())

    def time_first(self, prepare: Callable[[], None], path: str) -> float:
        prepare()
        gc.collect()
        return here(partial(self.get, path))()

    def edit_profile(self) -> None:
        profile = self.folder / "profil.yaml"
        profile.write_bytes(profile.read_bytes().replace(b"Jalan Contoh", b"Jalan Contoh I", 1))

    def forget_results(self) -> None:
        blank = {
            **dict.fromkeys(("status", "keadaan", "posisi", "giliran", "tenggat", "tempo", "hitungan")),
            "berjalan": True,
        }
        if self.is_evaluated:
            self.set_rows(lambda: {**blank, "usang": True})
            self.is_evaluated = False
        with self.desk.office().store.writing() as kept:
            for case in kept.connection.scalars(select(LISTING.c.kasus).where(~LISTING.c.usang)).all():
                kept.listing.save(case, 1, blank)
                kept.listing.mark_stale(case)
        self.app.state.desk = self.desk = Desk.open(self.folder)
        self.desk.office()

    def trace_memory(self) -> float:
        gc.collect()
        tracemalloc.start()
        self.get(*(path for paths in REQUESTS.values() for path in paths))
        _, peak = tracemalloc.get_traced_memory()
        tracemalloc.stop()
        return peak


def seed_packages(desk: Desk, size: int) -> None:
    sample, random = example(desk, "Staf Contoh"), Random(0)
    names = ["".join(random.choices(SYLLABLES, k=3)) for _ in range(2_000)]
    cases = []
    for number in range(size - FULL - 1):
        about = {
            "nama": f"Pengadaan {random.choice(names)}",
            "kode_rup": str(25_100_000 + number),
            "perangkat_daerah": f"Dinas {names[number % 40]}",
            "metode": random.choice(METHODS),
            "pagu": random.randrange(10**6, 10**9),
        }
        firms = ({"nama": f"CV {random.choice(names)}"},)
        cases.append(Case(kasus=str(number), sop="proses-utama", tanggal=date(2020, 4, 1), paket=about, penyedia=firms))
    cases += [evolve(sample.typed, kasus=f"lengkap-{number}") for number in range(FULL)]
    with desk.office().store.writing() as kept:
        kept.cases.begin_all(cases, "Staf Contoh", desk.now(), sample.stored.rules)
