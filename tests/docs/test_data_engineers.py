"""What data engineers copy from data-engineers.md runs as it stands, on real workers, and changes no byte."""

from __future__ import annotations

import sys
from pathlib import Path

import pytest

from pbj_rules import Engine
from tests.docs.data_examples import CODE, PROGRAM, run_beside
from tests.isolation import run_confined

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
    variables = {"RAY_worker_niceness": "0"}  # else they wait for whatever else runs here
    run_confined([sys.executable, "-c", ON_RAY_WORKERS, *PROGRAM], folder, variables)


def run_dask(folder):
    run_confined(PROGRAM, folder)


def run_spark(folder):
    variables = {
        "PYSPARK_PYTHON": sys.executable,
        "PYSPARK_SUBMIT_ARGS": "--master local[2] pyspark-shell",
        "SPARK_LOCAL_IP": "127.0.0.1",
    }
    run_confined(PROGRAM, folder, variables)


def test_arrow_alone(engine: Engine, tmp_path: Path) -> None:
    run_beside(engine, tmp_path, CODE["Arrow"], 200)


@pytest.mark.lama
@pytest.mark.skipif(sys.version_info >= (3, 15), reason="Ray has no release for Python 3.15")
def test_ray(engine: Engine, tmp_path: Path) -> None:
    run_beside(engine, tmp_path, CODE["Ray"], 4_000, run_ray)


@pytest.mark.lama
def test_dask(engine: Engine, tmp_path: Path) -> None:
    run_beside(engine, tmp_path, CODE["Dask"], 4_000, run_dask)


@pytest.mark.lama
def test_spark(engine: Engine, tmp_path: Path) -> None:
    pytest.importorskip("pyspark", reason="it is large, and needs Java: pip install pyspark")
    run_beside(engine, tmp_path, CODE["Spark"], 4_000, run_spark)
