"""What data engineers copy from data-engineers.md runs as it stands, on real workers, and changes no byte."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from pbj_rules import Engine
from tests.docs.data_examples import CODE, run_beside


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
