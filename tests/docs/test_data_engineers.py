"""What data engineers copy from data-engineers.md runs as it stands, on real workers, and changes no decision."""

import random
import subprocess
from textwrap import indent

import pytest
from pyarrow import parquet

from tests.bulk.layouts import LAYOUTS, draw_cases, evaluate_alone, sort_results, write_folder
from tests.docs.data_examples import CODE, RUNNERS

ENGINES = ["Arrow", *(pytest.param(name, marks=pytest.mark.lama) for name in ("Ray", "Dask", "Spark"))]
# The first worker that has written a result dies before it reports.
KILL = """
import os, signal
try:
    Path("/bersama/mati").touch(exist_ok=False)
    os.kill(os.getpid(), signal.SIGKILL)
except FileExistsError:
    pass
"""


def run_example(name, code, folder):
    (folder / "program.py").write_text(code.replace("/bersama", folder.as_posix()), "utf-8")
    RUNNERS[name](folder)


def compare_with_single_cases(engine, name, code, layout, folder):
    rng = random.Random(layout)
    cases = draw_cases(engine, 30 if name == "Arrow" else 600, rng)
    write_folder(folder / "kasus", cases, layout, rng)
    run_example(name, code, folder)
    lines = parquet.read_table(folder / "hasil")["hasil"].to_pylist()
    assert sort_results(lines) == [evaluate_alone(engine, case) for case in cases]


@pytest.mark.parametrize("layout", LAYOUTS)
@pytest.mark.parametrize("name", ENGINES)
def test_an_example_decides_a_partitioned_folder(engine, name, layout, tmp_path):
    compare_with_single_cases(engine, name, CODE[name], layout, tmp_path)


@pytest.mark.lama
def test_a_killed_worker_loses_and_doubles_no_row(engine, tmp_path):
    code = CODE["Dask"].replace('.parquet")\n', f'.parquet")\n{indent(KILL, " " * 8)}')
    compare_with_single_cases(engine, "Dask", code, "paths", tmp_path)
    assert (tmp_path / "mati").exists()


@pytest.mark.parametrize("name", ENGINES)
def test_an_example_fails_where_there_is_no_case(name, tmp_path):
    (tmp_path / "kasus").mkdir()
    (tmp_path / "kasus" / "_SUCCESS").touch()
    with pytest.raises(subprocess.CalledProcessError):
        run_example(name, CODE[name], tmp_path)
