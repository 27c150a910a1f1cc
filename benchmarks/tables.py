"""Typed tables: a growing folder of Parquet files, and one file by both routes beside an earlier release."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache, partial
from itertools import cycle, islice
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

import pyarrow as pa
from pyarrow import parquet

from benchmarks.bulk import run
from benchmarks.cases import cases
from benchmarks.measuring import PBJ, Measurement, Turn, costs, python
from benchmarks.release import IN_RELEASE, MOST_SLOWDOWN, compare_with_release, find_checkouts

FEW: Final = 5_000
MANY: Final = 10 * FEW
ROWS_PER_FILE: Final = 500
ARROW: Final = """
import sys
from pbj_rules.bulk import evaluate_batches
from pyarrow import parquet
for results in evaluate_batches(parquet.ParquetFile(sys.argv[1]).iter_batches(1_000)):
    assert not results["status"].null_count
"""


def tables() -> Iterator[Measurement]:
    with TemporaryDirectory() as home:
        yield from _grow_folder(Path(home))
        yield _compare_routes(Path(home))


def _grow_folder(home: Path) -> Iterator[Measurement]:
    folders = {f"{rows:,} rows": _write_folder(home, rows) for rows in (FEW, MANY)}
    few, many = folders
    run(folders[few], 1)  # fills the cache
    ran = cache(partial(run, processes=1))
    yield Measurement(
        "A Parquet folder: time per row",
        {name: partial(lambda folder: ran(folder).busy, folder) for name, folder in folders.items()},
        [costs(many, few, most=1)],
        rounds=1,
        note=f"`pbj batch` in one process, with its start. Each file has {ROWS_PER_FILE} rows and its own partition.",
    )
    yield Measurement(
        "A Parquet folder: peak memory",
        {name: partial(lambda folder: ran(folder).memory, folder) for name, folder in folders.items()},
        [costs(many, few, most=1.5)],
        unit="MB",
        rounds=1,
    )


def _compare_routes(home: Path) -> Measurement:
    file = home / "kasus.parquet"
    parquet.write_table(_build_table(FEW), file)
    turns: dict[str, Turn] = {}
    checkouts = find_checkouts(home)
    for suffix, checkout in checkouts.items():
        variables = {"PYTHONPATH": str(checkout), "PBJ_CACHE": str(home / f"cache{suffix}")}
        options = ("--out", home / "hasil.jsonl", "--proses", "1")
        turns["pbj batch" + suffix] = python(PBJ, "batch", file, *options, **variables)
        turns["evaluate_batches" + suffix] = python(ARROW, file, **variables)
    for turn in turns.values():  # fills the caches
        turn()
    routes = ("pbj batch", "evaluate_batches") if IN_RELEASE in checkouts else ()
    return Measurement(
        "A typed Parquet file",
        turns,
        [compare_with_release(route, MOST_SLOWDOWN) for route in routes],
        unit="ms",
        rounds=11,
        note=f"{FEW:,} cases as structs, each route as a new process.",
    )


def _build_table(rows: int) -> pa.Table:
    different = list(islice(cases(), 2000))
    named = [{**case, "kasus": f"paket {number}"} for number, case in enumerate(islice(cycle(different), rows))]
    return pa.Table.from_struct_array(pa.array(named))


def _write_folder(home: Path, rows: int) -> Path:
    """The folder is named after its number of rows, as `run` expects."""
    folder, table = home / str(rows), _build_table(rows)
    for start in range(0, rows, ROWS_PER_FILE):
        partition = folder / f"bagian={start}"
        partition.mkdir(parents=True)
        parquet.write_table(table[start : start + ROWS_PER_FILE], partition / "0.parquet")
    return folder
