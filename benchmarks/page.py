"""How soon the office's page answers ten people who type, what that costs the server, and how large the first view is.

Everybody has an account and a package of their own, types into one of its papers, and presses Tab every two seconds,
which few can keep up. The time of an answer is that until its last byte has come; other programs at work on the
machine lengthen it, and the CPU time of the server hardly.

As a program, this measures whichever `pbj_rules` is first on its path.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from datetime import datetime, timedelta
from functools import partial
from html import unescape
from http.client import HTTPConnection
from itertools import cycle, islice
from pathlib import Path
from random import Random
from statistics import median, quantiles
from typing import Final, NamedTuple
from urllib.parse import urlencode, urlsplit

from benchmarks.measuring import PBJ, Measurement, Turn, limit_figure
from benchmarks.release import IN_RELEASE, compare_with_release, find_checkouts, start_worker
from pbj_rules import Office
from pbj_rules.app.desk import Desk
from pbj_rules.cli.init import write_office
from pbj_rules.runtime.resources import samples_directory

SLOWEST: Final = "95th percentile"
PEOPLE: Final = 10
SPELLS: Final = 8
TABS: Final = 5  # of each person in a spell
PAUSE: Final = (1.0, 3.0)  # seconds between two of them
# The papers that are typed: short and long ones, in the middle and at the end of a procurement.
PAPERS: Final = (
    ("tender-yang-diketik", "bahp"),
    ("seleksi-yang-diketik", "bapp"),
    ("pengadaan-lengkap-barang", "sppbj"),
    ("pengadaan-lengkap-jalan", "hps"),
    ("pengadaan-lengkap-konsultansi", "kontrak"),
)


class Spell(NamedTuple):
    """``answers``: how long each took; ``cpu``: what all cost the server, in seconds; ``first_view``: in bytes."""

    answers: list[float]
    cpu: float
    first_view: float


def page() -> Iterator[Measurement]:
    spells = _type_in_turns()
    turns: dict[str, Turn] = {}
    for suffix, own in spells.items():
        answers = [took for spell in own for took in spell.answers]
        turns["median" + suffix] = partial(median, answers)
        turns[SLOWEST + suffix] = partial(float, quantiles(answers, n=20)[-1])
    yield Measurement(
        "Web page: response after Tab",
        turns,
        [limit_figure(SLOWEST, 150, "ms")],
        unit="ms",
        note=f"{PEOPLE} people each save a field every two seconds, {SPELLS * TABS} times. They change between the "
        f"releases after every {TABS}. These are wall-clock times, and need a quiet machine.",
        rounds=1,
    )
    costs: dict[str, Turn] = {}
    for suffix, own in spells.items():
        per_response = [spell.cpu / len(spell.answers) for spell in own]
        costs["Tab" + suffix] = iter(per_response).__next__
    yield Measurement(
        "Web page: the server's CPU time for one Tab",
        costs,
        [compare_with_release("Tab")] if IN_RELEASE in spells else [],
        unit="ms",
        note=f"The same run. A round is {TABS} saves of each person.",
        rounds=SPELLS,
    )
    yield Measurement(
        "Web page: first view of a paper",
        {"largest download": partial(float, spells[""][0].first_view)},
        [limit_figure("largest download", 200, "kB")],
        unit="kB",
        rounds=1,
    )


def _type_in_turns() -> dict[str, list[Spell]]:
    """Return the spells of each release. They are short, so that a machine whose speed drifts slows both alike."""
    with tempfile.TemporaryDirectory() as home:
        workers = {}
        for suffix, checkout in find_checkouts(Path(home)).items():
            workers[suffix] = start_worker(__file__, checkout, Path(home, f"run{suffix}"))
        for worker in workers.values():
            worker.ask(None)  # it answers once everybody has opened their paper
        spells: dict[str, list[Spell]] = {suffix: [] for suffix in workers}
        for first in range(0, SPELLS * TABS, TABS):
            for suffix, worker in workers.items():
                spells[suffix].append(Spell(*worker.ask(first)))
        for worker in workers.values():
            worker.program.communicate()
    return spells


def _serve_spells(home: Path) -> None:
    """Seat ten people at a new office. Each line of input is the number of their next Tab."""
    office = home / "kantor"
    write_office(office)
    people = tuple(begun(office))
    with served(office) as (address, process), ThreadPoolExecutor(PEOPLE) as at_once:
        clerks = [Clerk(address, paper, key, number) for number, (paper, key) in enumerate(people)]
        first_view = max(at_once.map(Clerk.opens, clerks))
        for line in sys.stdin:
            first, before = json.loads(line), cpu_of(process)
            answers: list[float] = []
            if first is not None:
                for times in at_once.map(partial(Clerk.types, first=first), clerks):
                    answers += times
            print(json.dumps(Spell(answers, cpu_of(process) - before, first_view)), flush=True)


def begun(folder: Path) -> Iterator[tuple[str, str]]:
    """Gives everybody a package and an account: the address of their paper, and their key."""
    office = Office.open(folder)
    desk = Desk(lambda: office, lambda: datetime.now().astimezone())
    for number, (sample, paper) in enumerate(islice(cycle(PAPERS), PEOPLE), 1):
        case = office.engine.read(samples_directory() / "proses-utama" / f"{sample}.yaml")
        package = desk.begin(case.to_dict() | {"kasus": f"{sample} {number}"}, "Staf Contoh")
        with office.store.writing() as kept:
            person = kept.people.add(f"staf{number}", f"Staf Contoh {number}", "sandi contoh", frozenset({"pokja"}))
            key = kept.people.give_key(person, desk.now(), timedelta(hours=1))
        yield f"/paket/{package.stored.id}/naskah/{paper}", key


@contextmanager
def served(office: Path) -> Iterator[tuple[str, int]]:
    """The page of an office as people open it: its host and port, and its process."""
    command = [sys.executable, "-P", "-c", PBJ, "serve", "--kantor", str(office), "--port", "0"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as server:
        assert server.stdout is not None
        try:
            yield urlsplit(server.stdout.readline().strip()).netloc, server.pid
        finally:
            server.terminate()


def cpu_of(process: int) -> float:
    """The seconds of CPU time that a process has used, as Linux tells them."""
    user, system = Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()[11:13]
    return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")


class Clerk:
    """Somebody at a paper, whose browser keeps its connection."""

    def __init__(self, address: str, paper: str, key: str, number: int) -> None:
        self.connection, self.paper, self.key = HTTPConnection(address), paper, key
        self.chance = Random(number)
        self.values: Mapping[str, Mapping[str, str]] = {}

    def opens(self) -> int:
        """Opens the paper; tells how many bytes come before it can be filled in."""
        page = self.asks("GET", self.paper)
        found = re.search(r"data-isian='([^']*)'", page.decode())
        assert found is not None
        self.values = json.loads(unescape(found[1]))
        files = [self.asks("GET", name) for name in re.findall(r'(?:src|href)="(/static/[^"]+)"', page.decode())]
        named = [name.decode() for file in files for name in re.findall(rb"url\(([^)]+)\)", file)]
        fonts = [self.asks("GET", f"/static/{name}") for name in named]
        return sum(map(len, (page, *files, *fonts)))

    def types(self, first: int) -> list[float]:
        """Types something else in one value after another; how long each answer took."""
        self.connection.close()  # the server may have dropped it since the last spell
        return [self.presses_tab(number) for number in range(first, first + TABS)]

    def presses_tab(self, number: int) -> float:
        time.sleep(self.chance.uniform(*PAUSE))
        own = {place: one for place, one in self.values.items() if place.startswith("isian.")}
        texts = [place for place, one in own.items() if one["jenis"] in ("teks", "paragraf")]
        place = texts[number % len(texts)]
        typed = {"tempat": place, "nilai": f"Contoh {number}", "dulu": self.values[place]["dulu"]}
        start = time.perf_counter()
        answer = self.asks("POST", f"{self.paper}/isi", urlencode(typed))
        took = time.perf_counter() - start
        told = json.loads(answer)
        assert "isian" in told, (place, told)
        self.values = told["isian"]
        return took

    def asks(self, method: str, address: str, form: str | None = None) -> bytes:
        headers = {"Authorization": f"Bearer {self.key}", "Accept": "application/json"}
        headers |= {"Content-Type": "application/x-www-form-urlencoded"} if form is not None else {}
        self.connection.request(method, address, form, headers)
        answer = self.connection.getresponse()
        content = answer.read()
        assert answer.status == 200, content
        return content


if __name__ == "__main__":
    _serve_spells(Path(sys.argv[1]))
