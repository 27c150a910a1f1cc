"""What users call: a decision, a checked package, its Word files and a save; also beside release 0.4.0.

As a program, this times the jobs of whichever checkout is on its path.
"""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from benchmarks.measuring import ROOT, Measurement, Turn, Worker, costs, here
from benchmarks.saving import TENDER, Editor
from pbj_rules import Office

RELEASE: Final = "0.4.0"
COMMIT: Final = "c3be5f4"
REPEATS: Final = 10  # so that a turn bears its share of garbage collection
README_CASE: Final = {
    "kasus": "contoh",
    "sop": "prakualifikasi",
    "tanggal": "2020-04-01",
    "fakta": {"jumlah_peserta": 5, "jumlah_lulus": 2},
}


def calls() -> Iterator[Measurement]:
    today = _start_worker(ROOT)
    yield Measurement(
        "The README's calls",
        {job: _time_job(today, job) for job in ("decision", "checked tender", "Word files")},
        unit="ms",
        note="`Office.prepare(mapping).result` for the README's example and for `tender-yang-diketik.yaml`, in a warm "
        "process. The Word files are `prepare(mapping).render()` of that tender, from scratch.",
    )
    with TemporaryDirectory() as home:
        try:
            earlier = _start_worker(_unpack_release(Path(home)))
        except (OSError, subprocess.CalledProcessError):
            print(f"Left out: {RELEASE}: it needs Git, and a clone that has commit {COMMIT}\n")
            return
        yield Measurement(
            f"Checking the sample tender, beside {RELEASE}",
            {RELEASE: _time_job(earlier, "checked tender"), "today": _time_job(today, "checked tender")},
            [costs("today", RELEASE, most=0.6)],
            unit="ms",
            rounds=21,
            note="Each release runs its own rules and sample. Computing the printed values that checks read takes "
            "39%, the checks themselves 24%, fitting the proposed dates 24%, and reading and deciding the case 11%. "
            "Garbage collection, a ninth, is spread over these. No single function takes more than 3%.",
        )
        yield Measurement(
            f"A save on the page, beside {RELEASE}",
            {RELEASE: _time_job(earlier, "save"), "today": _time_job(today, "save")},
            [costs("today", RELEASE, most=0.8)],
            unit="ms",
            rounds=21,
            note="One field is saved some 200 times. Rendering the paper takes 30%, reading and storing the change "
            "20%, the side panel 16%, and the checks that the field affects 9%. The rest is the web framework, the "
            "test client and identifying the caller.",
        )


def _unpack_release(home: Path) -> Path:
    archive = home / "release.zip"
    subprocess.run(["git", "archive", "--output", archive, COMMIT], cwd=ROOT, check=True, capture_output=True)
    shutil.unpack_archive(archive, home / RELEASE)
    return home / RELEASE


def _start_worker(checkout: Path) -> Worker:
    return Worker(sys.executable, "-P", __file__, PYTHONPATH=str(checkout))


def _time_job(worker: Worker, job: str) -> Turn:
    worker.ask(job)  # loads the rules and templates
    return partial(worker.ask, job)


def _serve_jobs(folder: Path) -> None:
    office = Office.open()
    tender = office.engine.read(TENDER).to_dict()
    jobs: dict[str, Callable[[], object]] = {
        "decision": lambda: office.prepare(README_CASE).result,
        "checked tender": lambda: office.prepare(tender).result,
        "Word files": lambda: office.prepare(tender).render(),
        "save": Editor(folder).type,
    }
    for line in sys.stdin:
        turn = here(jobs[json.loads(line)])
        print(sum(turn() for _ in range(REPEATS)) / REPEATS, flush=True)


if __name__ == "__main__":
    with TemporaryDirectory() as scratch:
        _serve_jobs(Path(scratch, "kantor"))
