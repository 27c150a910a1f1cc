"""The jobs that users wait for, beside an earlier release.

As a program, this times the jobs of whichever `pbj_rules` is first on its path.
A job yields one call for each round, and only that call is timed.
"""

from __future__ import annotations

import json
import logging
import sys
from collections.abc import Callable, Iterator
from functools import partial
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final, NamedTuple

import yaml

from benchmarks.measuring import Measurement, Turn, time_alone
from benchmarks.packages import ROAD_WORKS, TENDER, CaseFile, make_items, make_tender
from benchmarks.release import IN_RELEASE, compare_with_release, find_checkouts, start_worker
from benchmarks.saving import CELL, FIELD, WHO, Editor
from pbj_rules import Desk, Office, with_values
from pbj_rules.cli.init import write_office

ITEMS: Final = 300
CORRECTED_BEFORE: Final = 15
ANSWER: Final = "isian.bapp.tanya_jawab[1].jawaban"

Calls = Iterator[Callable[[], object]]


class Job(NamedTuple):
    title: str
    rounds: int
    note: str


JOBS: Final = {
    "tender": Job("The sample tender", 41, "Checked, with all its drafts. Each round has another case."),
    "items": Job(f"A tender of {ITEMS} items", 31, "Checked, with all its drafts. Each round has another case."),
    "stage screen": Job("The stage screen", 11, "`GET /paket/1/tahap` after an edit, with no paper issued."),
    "works' stage screen": Job("The stage screen of road works", 11, f"The same for `{ROAD_WORKS.name}`."),
    "correction": Job(
        "Issuing one correction",
        11,
        "The package was renamed after all its papers were issued. Each round corrects the next one, from halfway.",
    ),
    "one book": Job(
        "Issuing a whole tender from one book", 41, "All its papers in one call, under the pattern `{urut}/{tahun}`."
    ),
    "patch": Job("A PATCH", 41, "Each round changes one entry of a complete package over HTTP."),
    "save": Job("A save on the page", 41, "Each round types another text in a tender that has a schedule."),
}


def waits() -> Iterator[Measurement]:
    with TemporaryDirectory() as home:
        workers = {}
        for suffix, checkout in find_checkouts(Path(home)).items():
            workers[suffix] = start_worker(__file__, checkout, Path(home, f"run{suffix}"))
        for name, job in JOBS.items():
            turns: dict[str, Turn] = {}
            for suffix, worker in workers.items():
                worker.ask(name)  # loads the rules and templates
                turns[name + suffix] = partial(worker.ask, name)
            targets = []
            if IN_RELEASE in workers:
                targets.append(compare_with_release(name))
            yield Measurement(job.title, turns, targets, unit="ms", rounds=job.rounds, note=job.note)
        for worker in workers.values():
            worker.program.communicate()


def _draft(cases: Iterator[CaseFile]) -> Calls:
    office = Office.open()

    def check_and_draft(case: CaseFile) -> object:
        prepared = office.prepare(case)
        return prepared.result, prepared.render()

    for case in cases:
        yield partial(check_and_draft, case)


def _open_stage(folder: Path, sample: Path, edited: str) -> Calls:
    editor = Editor(folder, sample)
    for text in editor.texts:
        editor.desk.fill(1, WHO, {edited: text})
        yield lambda: editor.client.get("/paket/1/tahap", headers={"Accept": "text/html"}).raise_for_status()


def _correct(folder: Path) -> Calls:
    desk = Editor(folder, TENDER).desk
    papers = [paper.id for paper in desk.package(1).papers]
    originals = {paper.content for paper in desk.paper_sets.issue(1, WHO, papers)}
    desk.fill(1, WHO, {"paket.nama": "Pengadaan Ambulans Puskesmas"})
    desk.corrections.begin(1, WHO, papers[0], "salah ketik")
    desk.paper_sets.issue(1, WHO, papers[:CORRECTED_BEFORE])

    def issue(paper: str) -> None:
        correction = desk.issue(1, WHO, paper)
        assert correction.content not in originals, f"{paper} was not corrected"

    for paper in papers[CORRECTED_BEFORE:]:
        yield partial(issue, paper)


def _issue_from_one_book(folder: Path) -> Calls:
    write_office(folder)
    file = folder / "profil.yaml"
    profile = yaml.safe_load(file.read_bytes()) | {"nomor": {"pola": "{urut}/{tahun}"}}
    file.write_text(yaml.safe_dump(profile), encoding="utf-8")
    desk = Desk.open(folder)
    for number in count(1):
        names = {"kasus": f"tender-{number}", "paket.kode_rup": str(10_000_000 + number)}
        package = desk.begin(with_values(yaml.safe_load(TENDER.read_bytes()), names), WHO)
        yield partial(desk.paper_sets.issue, package.id, WHO, [paper.id for paper in package.papers])


def _save(folder: Path) -> Calls:
    editor = Editor(folder, TENDER)
    while True:
        yield editor.type


def _patch(folder: Path) -> Calls:
    editor = Editor(folder)
    while True:
        yield partial(editor.patch, FIELD)


def _serve_jobs(home: Path) -> None:
    logging.disable(logging.WARNING)
    numbers = count()
    jobs = {
        "tender": _draft(map(make_tender, numbers)),
        "items": _draft(map(partial(make_items, ITEMS), numbers)),
        "stage screen": _open_stage(home / "stage", TENDER, ANSWER),
        "works' stage screen": _open_stage(home / "works", ROAD_WORKS, CELL),
        "correction": _correct(home / "correction"),
        "one book": _issue_from_one_book(home / "book"),
        "patch": _patch(home / "patch"),
        "save": _save(home / "save"),
    }
    for line in sys.stdin:
        call = next(jobs[json.loads(line)])
        print(time_alone(call), flush=True)


if __name__ == "__main__":
    _serve_jobs(Path(sys.argv[1]))
