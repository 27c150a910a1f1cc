"""What data engineers copy from their page runs as it stands there, on real workers, and changes no byte."""

from __future__ import annotations

import json
import random
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pyarrow as pa
import pytest
from pyarrow import parquet

from pbj_rules import Engine
from pbj_rules.bulk import evaluate_batches
from tests.drawing import draw_case

DOCS = Path(__file__).parents[2] / "docs"
PAGE = (DOCS / "integration/data-engineers.md").read_text(encoding="utf-8")
CODE = dict(re.findall(r"^## (\w+)[^#]*?```python\n(.*?)```", PAGE, re.MULTILINE | re.DOTALL))
for name, link in re.findall(r"\[(\w+)\]\(\.\./(contoh/\w+\.py)\)", PAGE):
    CODE[name] = (DOCS / link).read_text(encoding="utf-8")
FILES = 8


def cases(engine: Engine, number: int) -> pa.Table:
    """Cases at random, as JSON; some are refused."""
    rng = random.Random(number)
    sops = list(engine.regulation.sop)
    drawn = [{**draw_case(engine.regulation, rng.choice(sops), rng), "kasus": f"{one:05}"} for one in range(number)]
    return pa.table({"berkas": [json.dumps(case) if rng.random() < 0.99 else "{" for case in drawn]})


def run_beside(engine: Engine, folder: Path, code: str, number: int) -> None:
    """Runs the code in a process of its own, and compares its results with ours."""
    given = cases(engine, number)
    (folder / "kasus").mkdir()
    for part in range(FILES):
        parquet.write_table(
            given[part * number // FILES : (part + 1) * number // FILES], folder / "kasus" / f"{part}.parquet"
        )
    (folder / "program.py").write_text(code.replace("/bersama", str(folder)), "utf-8")
    subprocess.run([sys.executable, "program.py"], cwd=folder, check=True, timeout=900)
    assert len([*(folder / "hasil").glob("*.parquet")]) > 1, "the work must be shared out"
    ours = pa.Table.from_batches(evaluate_batches(given.to_batches()))
    assert rows(parquet.read_table(folder / "hasil")) == rows(ours)


def rows(results: pa.Table) -> list[str]:
    """Every row as text, in an order that is the same for all engines."""
    return sorted(map(str, results.to_pylist()))


@pytest.mark.slow
def test_arrow_alone(engine: Engine, tmp_path: Path) -> None:
    run_beside(engine, tmp_path, CODE["Arrow"], 200)


@pytest.fixture
def ray_workers(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """A cluster of two machines, as far as Ray can tell."""
    monkeypatch.setenv("RAY_worker_niceness", "0")  # else they wait for whatever else runs here
    monkeypatch.setenv("RAY_USAGE_STATS_ENABLED", "0")
    from ray.cluster_utils import Cluster

    cluster = Cluster(initialize_head=True, head_node_args={"num_cpus": 1, "include_dashboard": False})
    cluster.add_node(num_cpus=1)
    monkeypatch.setenv("RAY_ADDRESS", cluster.address)
    yield
    cluster.shutdown()


@pytest.mark.lama
@pytest.mark.skipif(sys.version_info >= (3, 15), reason="Ray has no release for Python 3.15")
@pytest.mark.usefixtures("ray_workers")
def test_ray(engine: Engine, tmp_path: Path) -> None:
    run_beside(engine, tmp_path, CODE["Ray"], 4_000)


@pytest.mark.lama
def test_dask(engine: Engine, tmp_path: Path) -> None:
    run_beside(engine, tmp_path, CODE["Dask"], 4_000)


@pytest.mark.lama
def test_spark(engine: Engine, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    pytest.importorskip("pyspark", reason="it is large, and needs Java: pip install pyspark")
    monkeypatch.setenv("PYSPARK_PYTHON", sys.executable)
    monkeypatch.setenv("PYSPARK_SUBMIT_ARGS", "--master local[2] pyspark-shell")
    run_beside(engine, tmp_path, CODE["Spark"], 4_000)
