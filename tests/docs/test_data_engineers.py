"""What data engineers copy from data-engineers.md runs as it stands, on real workers, and changes no decision."""

import random
import subprocess
from datetime import date
from textwrap import indent

import pyarrow as pa
import pytest
from pyarrow import parquet

from tests.bulk.layouts import LAYOUTS, draw_cases, evaluate_alone, sort_results, write_folder
from tests.docs.data_examples import CODE, RUNNERS

ON_A_CLUSTER = (pytest.mark.lama, pytest.mark.full_only)
ENGINES = ["Arrow", *(pytest.param(name, marks=ON_A_CLUSTER) for name in ("Ray", "Dask", "Spark"))]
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


def test_arrow_takes_partitions_as_text_unless_the_file_has_them(tmp_path):
    partition = tmp_path / "kasus/kasus=007/tanggal=2023-04-01/regulasi=__HIVE_DEFAULT_PARTITION__"
    partition.mkdir(parents=True)
    parquet.write_table(pa.table({"sop": ["prakualifikasi"], "tanggal": [date(2023, 4, 1)]}), partition / "0.parquet")
    run_example("Arrow", CODE["Arrow"], tmp_path)
    (result,) = parquet.read_table(tmp_path / "hasil").to_pylist()
    assert (result["kasus"], result["status"]) == ("007", "menunggu")


@pytest.mark.lama
@pytest.mark.full_only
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
