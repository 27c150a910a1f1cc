"""`pbj batch`: what a case costs, what a second process brings, and how much memory more cases take."""

from __future__ import annotations

import json
import subprocess
import sys
from collections.abc import Iterator, Mapping, Sequence
from functools import cache, partial
from itertools import cycle, islice
from pathlib import Path
from tempfile import TemporaryDirectory
from time import perf_counter
from typing import Any, Final, NamedTuple

from benchmarks.cases import cases
from benchmarks.measuring import INSTALLED, ROOT, WALL, Measurement, costs
from pbj_rules import Office

FEW: Final = 10_000
ENOUGH: Final = 30_000  # cases: beside them, starting a second process weighs little
FILES: Final = 300
FINISHED: Final = sorted((ROOT / "samples" / "proses-utama").glob("pengadaan-lengkap-*.yaml"))
BATCH: Final = """
import json, resource
from pathlib import Path
from pbj_rules.cli.main import main
status = main()
own, workers = map(resource.getrusage, (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN))
# Not ru_maxrss, which begins with the memory of whoever started this.
most = next(line.split()[1] for line in Path("/proc/self/status").read_text().splitlines() if line.startswith("VmHWM"))
print(json.dumps([status, own.ru_utime + own.ru_stime, workers.ru_utime + workers.ru_stime, int(most) * 1024]))
"""


class Used(NamedTuple):
    """What a run took: in seconds for each case, the command's memory and a result in bytes.

    ``busy``: the CPU time of the command and its part of the workers'.
    """

    busy: float
    memory: float
    result: float
    wall: float


def batch(many: int) -> Iterator[Measurement]:
    """``many``: how many cases there are at most."""
    with TemporaryDirectory() as home:
        folder = Path(home)
        decided = list(islice(cases(), 2000))
        enough = written(folder, decided, ENOUGH)
        yield Measurement(
            "`pbj batch`: time per case",
            {f"1 process{WALL}": lambda: run(enough, 1).wall, f"2 processes{WALL}": lambda: run(enough, 2).wall},
            rounds=5,
            note=f"{ENOUGH:,} cases, JSON Lines in and out. "
            "The parent starts, reads and writes alone, each worker loads the rules again, and on two cores the "
            "three processes compete.",
        )
        finished = written(folder, [Office.open().engine.read(file).to_dict() for file in FINISHED], FILES)
        yield Measurement(
            "`pbj batch`: time per complete package",
            {
                "decisions": lambda: run(finished, 1).busy,
                "decisions and checks": lambda: run(finished, 1, "--perbedaan", "--pemeriksaan").busy,
            },
            unit="ms",
            rounds=3,
            note="Checks are `--perbedaan --pemeriksaan`.",
        )
        ran = cache(partial(run, processes=1))
        few, most = written(folder, decided, FEW), written(folder, decided, many)
        yield Measurement(
            "`pbj batch`: peak memory",
            {f"{FEW:,} cases": lambda: ran(few).memory, "large run": lambda: ran(most).memory},
            [costs("large run", f"{FEW:,} cases", most=1.3)],
            unit="MB",
            note=f"The large run has {many:,} cases.",
            rounds=1,
        )
        results = {"answers only": lambda: ran(few).result, "complete package": lambda: ran(finished).result}
        yield Measurement("`pbj batch`: size of a result", results, unit="kB", rounds=1)


def written(folder: Path, different: Sequence[Mapping[str, Any]], size: int) -> Path:
    """As many cases as asked for, by turns of these, each with its own name."""
    file = folder / f"{size}.jsonl"
    with file.open("w") as stream:
        for number, case in enumerate(islice(cycle(different), size)):
            stream.write(f"{json.dumps({**case, 'kasus': f'paket {number}'})}\n")
    return file


def run(given: Path, processes: int, *options: str, out: str = "hasil.jsonl") -> Used:
    size = int(given.stem)
    results = given.with_name(out)
    command: list[str | Path] = ["batch", given, "--out", results, "--proses", f"{processes}", *options]
    program = [sys.executable, "-c", BATCH, *command]
    started = perf_counter()
    told = subprocess.run(program, env=INSTALLED, stdout=subprocess.PIPE, text=True, check=True).stdout
    wall = perf_counter() - started
    status, own, workers, memory = json.loads(told.splitlines()[-1])
    assert status == 0, told
    busy = own + workers / processes
    result = results.stat().st_size / size
    results.unlink()  # a million take more than ten gigabytes
    return Used(busy / size, memory, result, wall / size)
