"""The code on the page for data engineers, and the files that it runs on."""

from __future__ import annotations

import json
import random
import re
import subprocess
import sys
from pathlib import Path

import pyarrow as pa
import pytest
from pyarrow import parquet

from pbj_rules import Engine
from pbj_rules.bulk import evaluate_batches
from tests.support.drawing import draw_case
from tests.support.isolation import run_confined

DOCS = Path(__file__).parents[2] / "docs"
PAGE = (DOCS / "integration/data-engineers.md").read_text(encoding="utf-8")
CODE = dict(re.findall(r"^## (\w+)[^#]*?-->\n```python\n(.*?)```", PAGE, re.MULTILINE | re.DOTALL))
for name, link in re.findall(r"\[(\w+)\]\(\.\./(contoh/\w+\.py)\)", PAGE):
    CODE[name] = (DOCS / link).read_text(encoding="utf-8")
FILES = 8
PROGRAM = [sys.executable, "program.py"]


def cases(engine: Engine, number: int) -> pa.Table:
    """Cases at random, as JSON; some are refused."""
    rng = random.Random(number)
    sops = list(engine.regulation.sop)
    drawn = [{**draw_case(engine.regulation, rng.choice(sops), rng), "kasus": f"{one:05}"} for one in range(number)]
    return pa.table({"berkas": [json.dumps(case) if rng.random() < 0.99 else "{" for case in drawn]})


def run_alone(folder):
    subprocess.run(PROGRAM, cwd=folder, check=True, timeout=900)


# A cluster of two machines, as far as Ray can tell.
ON_RAY_WORKERS = """
import os, subprocess, sys
from ray.cluster_utils import Cluster

cluster = Cluster(initialize_head=True, head_node_args={"num_cpus": 1, "include_dashboard": False})
cluster.add_node(num_cpus=1)
done = subprocess.run(sys.argv[1:], env=os.environ | {"RAY_ADDRESS": cluster.address})
cluster.shutdown()
sys.exit(done.returncode)
"""


def run_ray(folder):
    if sys.version_info >= (3, 15):
        pytest.skip("Ray has no release for Python 3.15")
    variables = {"RAY_worker_niceness": "0"}  # else they wait for whatever else runs here
    run_confined([sys.executable, "-c", ON_RAY_WORKERS, *PROGRAM], folder, variables)


def run_dask(folder):
    run_confined(PROGRAM, folder)


def run_spark(folder):
    pytest.importorskip("pyspark", reason="it is large, and needs Java: pip install pyspark")
    variables = {
        "PYSPARK_PYTHON": sys.executable,
        "PYSPARK_SUBMIT_ARGS": "--master local[2] pyspark-shell",
        "SPARK_LOCAL_IP": "127.0.0.1",
    }
    run_confined(PROGRAM, folder, variables)


RUNNERS = {"Arrow": run_alone, "Ray": run_ray, "Dask": run_dask, "Spark": run_spark}


def run_beside(engine: Engine, folder: Path, code: str, number: int, run=run_alone) -> None:
    """Let `run` start the code as `program.py` in the folder, and compare its results with ours."""
    given = cases(engine, number)
    (folder / "kasus").mkdir()
    for part in range(FILES):
        parquet.write_table(
            given[part * number // FILES : (part + 1) * number // FILES], folder / "kasus" / f"{part}.parquet"
        )
    (folder / "program.py").write_text(code.replace("/bersama", str(folder)), "utf-8")
    run(folder)
    assert len([*(folder / "hasil").glob("*.parquet")]) > 1, "the work must be shared out"
    ours = pa.Table.from_batches(evaluate_batches(given.to_batches()))
    assert rows(parquet.read_table(folder / "hasil")) == rows(ours)


def rows(results: pa.Table) -> list[str]:
    """Every row as text, in an order that is the same for all engines."""
    return sorted(map(str, results.to_pylist()))
