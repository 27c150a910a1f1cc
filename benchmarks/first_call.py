"""The first call of a process: the README's example beside the two libraries alone, and a job beside a release."""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterator
from functools import partial
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final, NamedTuple

from docx import Document

from benchmarks.evaluation import EVALUATORS
from benchmarks.measuring import PBJ, ROOT, Measurement, Turn, costs, time_process
from benchmarks.readme import read_example, read_expected_output
from benchmarks.release import IN_RELEASE, MOST_SLOWDOWN, compare_with_release, find_checkouts

DIRECT: Final = "durable-rules and docxtpl alone"
TAGS: Final = "Penawaran: {{ jumlah_penawaran }}, lalu {{ jumlah_penawaran_perpanjangan }}. Tender {{ nilai }}."
FILLED: Final = "Penawaran: 2, lalu 2. Tender gagal."
# The README's example uses names that the earlier release lacks, so the two releases run this instead.
PREQUALIFICATION: Final = """
import sys
from pbj_rules import Office
facts = {"jumlah_peserta": 5, "jumlah_lulus": 2}
office = Office.open(*sys.argv[1:])
case = office.prepare({"kasus": "contoh", "sop": "prakualifikasi", "tanggal": "2020-04-01", "fakta": facts})
papers = case.render()
print(case.result.get_decision("kuorum-lulus").nilai, len(papers), papers[-1].name)
"""
PREQUALIFICATION_OUTPUT: Final = "gagal 5 05-laporan-prakualifikasi-gagal.docx\n"
DECISION: Final = """
from pbj_rules import Engine
values = {"tanggal": "2027-03-01", "paket": {"jenis": "barang", "pagu": 120_000_000_000}}
print(Engine.default().decide("penetap-pemenang", values).nilai)
"""
AMENDMENT: Final = """sejak: 2020-03-01
dasar_hukum: Pasal I Peraturan Bupati Nomor {number} Tahun 2020
parameter:
  - {{id: kuorum_penawaran, nilai: {quorum}}}
"""


class Program:
    """A program that runs on one checkout, with a cache and an office of its own in ``home``."""

    def __init__(self, code: str, expected_output: str, checkout: Path, home: Path) -> None:
        self.code = code
        self.expected_output = expected_output
        self.checkout = checkout
        self.home = home
        self.cache = home / "cache"
        self.numbers = count(1)
        home.mkdir()
        self.time_warm()  # writes the bytecode and fills the cache

    def time_warm(self) -> float:
        return self._time_code(self.cache)

    def time_cold(self) -> float:
        with TemporaryDirectory() as empty:
            return self._time_code(Path(empty))

    def time_amended(self) -> float:
        """Time the program in an office whose cache is warm, but whose one amendment is new."""
        office = self.home / "kantor"
        if not office.exists():
            self._run(self.cache, PBJ, "init", office)
            self._time_code(self.cache, office)
        number = next(self.numbers)
        amendment = AMENDMENT.format(number=30 + number, quorum=3 + number)
        (office / "aturan" / "perubahan.yaml").write_text(amendment, encoding="utf-8")
        return self._time_code(self.cache, office)

    def _time_code(self, cache: Path, *arguments: Path) -> float:
        took, printed = self._run(cache, self.code, *arguments)
        assert printed == self.expected_output, f"{self.checkout} prints {printed!r}"
        return took

    def _run(self, cache: Path, code: str, *arguments: str | Path) -> tuple[float, str]:
        variables = {"PYTHONPATH": str(self.checkout), "PBJ_CACHE": str(cache)}
        return time_process([sys.executable, "-P", "-c", code, *arguments], variables, self.home)


class Start(NamedTuple):
    """A state in which a process starts. ``most``: the target, as a multiple of the release's time."""

    time: Callable[[Program], float]
    title: str
    rounds: int
    most: float
    note: str


STARTS: Final = {
    "empty cache": Start(
        Program.time_cold,
        "A prequalification with an empty cache",
        41,
        MOST_SLOWDOWN,
        "One decision and five Word drafts, as a whole process.",
    ),
    "warm cache": Start(
        Program.time_warm,
        "A prequalification with a warm cache",
        41,
        MOST_SLOWDOWN,
        "The same, with the cache that the same job left.",
    ),
    "new amendment": Start(
        Program.time_amended,
        "A prequalification after an amendment",
        41,
        MOST_SLOWDOWN,
        "The same, in an office whose cache is warm. Each round amends the bid quorum anew.",
    ),
}


def example() -> Iterator[Measurement]:
    with TemporaryDirectory() as home:
        program = Program(read_example(), read_expected_output(), ROOT, Path(home, "run"))
        turns: dict[str, Turn] = {"empty cache": program.time_cold, "warm cache": program.time_warm}
        decision = Program(DECISION, "pa-kpa\n", ROOT, Path(home, "decide"))
        turns |= {"decide, empty cache": decision.time_cold, "decide, warm cache": decision.time_warm}
        if "durable" in EVALUATORS:
            turns[DIRECT] = prepare_direct(program.home)
        yield Measurement(
            "The README's example as a new process",
            turns,
            [costs(f"decide, {cache}", cache, most=0.5) for cache in ("empty cache", "warm cache")],
            unit="ms",
            note="The disk cache of rules and templates is empty after an installation or upgrade, and in a new "
            "container. `benchmarks/direct.py` takes the same decision in durable-rules, and docxtpl fills three "
            "values into the finished minutes; it validates, checks, cites and seals nothing. `decide` is one call "
            "of `Engine.default().decide`, and writes no paper.",
        )


def prepare_direct(home: Path) -> Turn:
    """Return the turn of `direct.py`. ``home``: a folder in which the example has written its minutes."""
    # The shipped template needs our blocks and filters, so the finished minutes stand in for it.
    (minutes,) = home.glob("*.docx")
    document = Document(str(minutes))
    document.add_paragraph(TAGS)
    folder = home / "direct"
    folder.mkdir()
    document.save(str(folder / "template.docx"))
    command = [sys.executable, "-P", str(ROOT / "benchmarks" / "direct.py"), "template.docx"]

    def time_direct() -> float:
        took, printed = time_process(command, {}, folder)
        assert printed == read_expected_output(), f"{DIRECT} decide something else"
        written = Document(str(folder / "ba-tender-gagal.docx"))
        assert written.paragraphs[-1].text == FILLED, f"{DIRECT} write something else"
        return took

    time_direct()  # writes the libraries' bytecode
    return time_direct


def first_call() -> Iterator[Measurement]:
    with TemporaryDirectory() as home:
        programs = {}
        for suffix, checkout in find_checkouts(Path(home)).items():
            programs[suffix] = Program(PREQUALIFICATION, PREQUALIFICATION_OUTPUT, checkout, Path(home, f"run{suffix}"))
        for name, start in STARTS.items():
            turns: dict[str, Turn] = {}
            for suffix, program in programs.items():
                turns[name + suffix] = partial(start.time, program)
            targets = []
            if IN_RELEASE in programs:
                targets.append(compare_with_release(name, start.most))
            yield Measurement(start.title, turns, targets, unit="ms", rounds=start.rounds, note=start.note)
