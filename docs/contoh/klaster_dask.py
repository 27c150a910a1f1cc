from pathlib import Path

import pyarrow as pa
from dask.distributed import Client
from pbj_rules.bulk import evaluate_batches
from pyarrow import parquet


def evaluate_file(file):
    cases = parquet.ParquetFile(file).iter_batches(10_000)
    for number, results in enumerate(evaluate_batches(cases)):
        parquet.write_table(pa.table(results), f"/bersama/hasil/{file.stem}-{number}.parquet")


if __name__ == "__main__":
    Path("/bersama/hasil").mkdir()
    with Client() as cluster:  # Client("tcp://…:8786") is one that runs
        cluster.gather(cluster.map(evaluate_file, sorted(Path("/bersama/kasus").glob("*.parquet"))))
