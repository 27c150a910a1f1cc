"""What an edit costs the server, in one package and among many."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from contextlib import closing, suppress
from datetime import timedelta
from functools import partial
from http import HTTPStatus
from http.client import HTTPConnection
from itertools import count, cycle, islice, takewhile
from mmap import PAGESIZE
from pathlib import Path
from tempfile import TemporaryDirectory
from time import time_ns
from typing import Any, Final
from urllib.parse import urlencode

from attrs import define
from starlette.testclient import TestClient

from benchmarks.measuring import Measurement, Turn, costs, here
from benchmarks.packages import TENDER
from benchmarks.page import cpu_of, served
from pbj_rules import Desk, InputError
from pbj_rules.app.web.app import application
from pbj_rules.cli.init import write_office
from pbj_rules.inputs.places import value_at, with_values
from pbj_rules.office.case_view import CaseView
from pbj_rules.runtime.resources import samples_directory

SAMPLE: Final = samples_directory() / "proses-utama" / "pengadaan-lengkap-barang.yaml"
PAPER, FIELD, WHO = "sppbj", "isian.sppbj.sifat", "Staf Contoh"
FLOOR: Final = "checks and all drafts"
TENDERS: Final = 300
CELL: Final = "isian.hps.sumber_data[1].uraian"


def saving() -> Iterator[Measurement]:
    yield from _edit_one()
    yield from _edit_many()


def _edit_many() -> Iterator[Measurement]:
    with TemporaryDirectory() as home:
        write_office(folder := Path(home, "kantor"))
        key, typed = _begin_tenders(folder)
        with served(folder) as (address, server):
            clerk = Clerk(address, key, dict.fromkeys(range(1, TENDERS + 2), typed))
            clerk.type(TENDERS + 1)  # loads the templates
            clerk.patch(TENDERS + 1)
            memory = {"at the start": _read_memory(server)}
            first = {"first save": _time_server(server, clerk.type, TENDERS)()}
            first["first PATCH"] = _time_server(server, clerk.patch, TENDERS)()
            turns = {
                "save on the page": _time_server(server, clerk.type, 20),
                "PATCH": _time_server(server, clerk.patch, 20),
            }
            yield Measurement(
                f"{TENDERS} tenders edited in turn",
                turns | {name: partial(float, took) for name, took in first.items()},
                unit="ms",
                note="CPU time of `pbj serve` per request, on SQLite, with an account. "
                "A first request finds nothing of its package in the process, "
                "as after a restart or in each further worker; those are measured once, the PATCH after the save.",
            )
            memory[f"with {TENDERS} tenders in use"] = _read_memory(server)
    yield Measurement(
        "Memory of one server process",
        {name: partial(float, size) for name, size in memory.items()},
        unit="MB",
        rounds=1,
        note="Resident memory. At the start, one tender has been edited.",
    )


def _begin_tenders(folder: Path) -> tuple[str, str]:
    """Store the tenders, and one to warm up with. Return a clerk's key and what the edited cell says."""
    desk = Desk.open(folder)
    file = desk.office().engine.read(TENDER).to_dict()
    for number in range(TENDERS + 1):
        desk.begin(with_values(file, {"kasus": f"tender {number}", "paket.nama": f"Contoh {number}"}), WHO)
    with desk.office().store.writing() as kept:
        person = kept.people.add("staf", WHO, "sandi contoh", frozenset({"pokja"}))
        return kept.people.give_key(person, desk.now(), timedelta(hours=1)), value_at(file, CELL)


def _time_server(process: int, request: Callable[[int], object], requests: int) -> Turn:
    """Each turn goes on with the next packages."""
    packages = cycle(range(1, TENDERS + 1))

    def turn() -> float:
        before = cpu_of(process)
        for package in islice(packages, requests):
            request(package)
        return (cpu_of(process) - before) / requests

    return turn


def _read_memory(process: int) -> int:
    return int(Path(f"/proc/{process}/statm").read_text().split()[1]) * PAGESIZE


@define
class Clerk:
    """A client of a running server. ``typed``: what the edited cell says, by package."""

    address: str
    key: str
    typed: dict[int, str]

    def type(self, package: int) -> None:
        form = {"tempat": CELL, "dulu": self.typed[package], "nilai": self._change(package)}
        assert "lembar" in self._send("POST", f"/paket/{package}/naskah/hps/isi", urlencode(form))

    def patch(self, package: int) -> None:
        self._send("PATCH", f"/api/kasus/{package}", json.dumps({CELL: self._change(package)}))

    def _change(self, package: int) -> str:
        self.typed[package] = f"Contoh {time_ns()}"
        return self.typed[package]

    def _send(self, method: str, path: str, body: str) -> Any:
        kind = "application/json" if method == "PATCH" else "application/x-www-form-urlencoded"
        headers = {"Authorization": f"Bearer {self.key}", "Accept": "application/json", "Content-Type": kind}
        with closing(HTTPConnection(self.address)) as connection:
            connection.request(method, path, body, headers)
            answer = connection.getresponse()
            assert answer.status == HTTPStatus.OK, answer.read()
            return json.load(answer)


def _edit_one() -> Iterator[Measurement]:
    with TemporaryDirectory() as home:
        # An office for each kind of edit, so that none pays for what another left stale.
        drafts, issued, patched, renamed, contradicted = (Editor(Path(home, str(number))) for number in range(5))
        papers = issued.issue_earlier()
        contradicted.issue_earlier()
        turns = {
            FLOOR: here(drafts.prepare),
            "save on the page": here(drafts.type),
            "save, papers issued": here(issued.type),
            "PATCH of an entry": here(lambda: patched.patch(FIELD)),
            "PATCH of the name": here(lambda: renamed.patch("paket.nama")),
            "PATCH against issued papers": here(lambda: contradicted.patch("paket.nama")),
        }
        for turn in (*turns.values(), *turns.values()):  # fills the caches
            turn()
        yield Measurement(
            "One edit of a package",
            turns,
            [costs("save, papers issued", "save on the page", most=1.3)],
            unit="ms",
            note=f"Whole requests in one process. The package is `{SAMPLE.name}`, whose dates are typed. "
            f"It has {len(drafts.desk.package(1).papers)} papers, of which {papers} are issued where it says so. "
            "A new name runs every check again; against issued papers it also renders each of them twice, to see "
            "whether its words change.",
        )


class Editor:
    """An office with one package, and a client that types a new text at each call."""

    def __init__(self, folder: Path, sample: Path = SAMPLE) -> None:
        write_office(folder)
        self.desk, self.texts = Desk.open(folder), (f"Contoh {number}" for number in count())
        self.file = self.desk.begin(sample, WHO).stored.file
        self.typed = value_at(self.file, FIELD) or ""
        headers = {"Authorization": "Bearer kunci", "Accept": "application/json"}
        self.client = TestClient(application(self.desk, "kunci", WHO), "http://127.0.0.1:8731", headers=headers)

    def issue_earlier(self) -> int:
        """Issue what can be issued before the edited paper, and return how many that is."""
        for paper in takewhile(PAPER.__ne__, self.desk.package(1).produced):
            with suppress(InputError):
                self.desk.issue(1, WHO, paper)
        return len(self.desk.package(1).left)

    def prepare(self) -> object:
        view = CaseView.of(self.desk.office(), self.file)
        return view.result, view.drafts

    def type(self) -> None:
        form = {"tempat": FIELD, "dulu": self.typed, "nilai": (text := next(self.texts))}
        assert "lembar" in self.client.post(f"/paket/1/naskah/{PAPER}/isi", data=form).json()
        self.typed = text

    def patch(self, place: str) -> None:
        self.client.patch("/api/kasus/1", json={place: next(self.texts)}).raise_for_status()
