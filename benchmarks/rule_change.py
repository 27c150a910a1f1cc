"""What previewing a rule change costs, and how it slows other users."""

from __future__ import annotations

import gc
import tempfile
from collections.abc import Iterator
from datetime import date, timedelta
from itertools import count
from pathlib import Path
from random import Random
from statistics import median
from time import perf_counter, sleep
from typing import Any, Final
from uuid import uuid4

from attrs import evolve
from starlette.testclient import TestClient

from benchmarks.measuring import Measurement, here
from pbj_rules import Case, Desk
from pbj_rules.app.web.app import application
from pbj_rules.app.workflow.beginning import example
from pbj_rules.cli.init import write_office

SIZE: Final = 2_000
START: Final = date(2027, 1, 1)
QUORUM: Final = {"jenis": "parameter", "id": "kuorum_penawaran", "nilai": 2}


def rule_change() -> Iterator[Measurement]:
    with tempfile.TemporaryDirectory() as home:
        site, usual = Site(Path(home, "kantor")), gc.get_threshold()
        gc.set_threshold(250_000)  # as `pbj serve` does
        yield Measurement(
            f"Preview of a new quorum, {SIZE:,} packages",
            {"preview": here(site.preview)},
            unit="ms",
            rounds=5,
            note="Tenders with one to five bids and no papers filled in, all dated after the change. The preview loads "
            "and proves uncached rules, writes the sheet and renders the screen, with the papers of three packages. "
            "Garbage is collected as rarely as in `pbj serve`.",
        )
        yield Measurement(
            "Another user's edit during a preview",
            {"alone": lambda: median(site.edit() for _ in range(9)), "during the preview": site.edit_meanwhile},
            unit="ms",
            rounds=1,
            note="Median wall time of a `PATCH` in the same process, while the job reports its progress.",
        )
        gc.set_threshold(*usual)


class Site:
    """An office of tenders with its web application."""

    def __init__(self, folder: Path) -> None:
        write_office(folder)
        self.desk, self.edits = Desk.open(folder), count()
        sample, random = example(self.desk, "Staf Contoh"), Random(0)
        cases: list[Case] = [
            evolve(
                sample.typed,
                kasus=str(number),
                tanggal=START + timedelta(number % 300),
                paket={**sample.typed.paket, "kode_rup": str(number), "hps": (2 if number % 10 else 3) * 10**9},
                fakta={**sample.typed.fakta, "jumlah_penawaran": (random.randint(1, 5),)},
                penyedia=(),
                isian={},
            )
            for number in range(SIZE - 1)
        ]
        with self.desk.office().store.writing() as kept:
            kept.cases.begin_all(cases, "Staf Contoh", self.desk.now(), sample.stored.rules)
        self.expected = sum(one.fakta["jumlah_penawaran"] == (2,) for one in cases)
        app = application(self.desk, "kunci", "Staf Contoh")
        self.client = TestClient(app, "http://127.0.0.1", headers={"Authorization": "Bearer kunci"})
        for path in ("/paket/1", "/usulan"):
            self.client.get(path).raise_for_status()

    def preview(self) -> None:
        proposal = self.desk.rule_changes.propose("Staf Contoh", build_change())
        assert len(proposal["akibat"]["paket"]["diputus_lain"]) == self.expected
        self.client.get(f"/usulan/{proposal['id']}").raise_for_status()

    def edit(self) -> float:
        start = perf_counter()
        self.client.patch("/api/kasus/2", json={"paket.lokasi": f"Desa {next(self.edits)}"}).raise_for_status()
        return perf_counter() - start

    def edit_meanwhile(self) -> float:
        job, times, progress = self.client.post("/api/usulan", json=build_change()), [], set()
        while (state := self.client.get(job.headers["location"]).json())["keadaan"] == "berjalan":
            times.append(self.edit())
            progress.add(state["sudah"])
            sleep(0.2)
        assert state["keadaan"] == "selesai"
        assert len(progress) > 2, "edits and progress must both go on"
        return median(times)


def build_change() -> dict[str, Any]:
    """A new legal basis each time keeps the proposed rules out of every cache."""
    return {**QUORUM, "sejak": str(START), "dasar_hukum": f"Keputusan {uuid4().hex}"}
