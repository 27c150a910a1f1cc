import re
from pathlib import Path

import pyarrow as pa
from dask.distributed import Client
from pbj_rules.bulk import evaluate_batches
from pyarrow import dataset, parquet


def evaluate_file(file, number):
    stored = parquet.ParquetFile(file)
    keys = {key: pa.string() for key in re.findall("/([^/=]+)=", file) if key not in stored.schema_arrow.names}
    cases = dataset.dataset(file, partitioning=dataset.partitioning(pa.schema(keys), flavor="hive"))
    int96 = any(column.physical_type == "INT96" for column in stored.schema)
    for part, results in enumerate(evaluate_batches(cases.to_batches(batch_size=10_000), int96=int96)):
        parquet.write_table(pa.table(results), f"/bersama/hasil/{number:05}-{part:05}.parquet")


if __name__ == "__main__":
    folder = dataset.dataset("/bersama/kasus")
    assert folder.count_rows(), "no cases"
    Path("/bersama/hasil").mkdir()
    with Client() as cluster:  # Client("tcp://…:8786") is one that runs
        cluster.gather(cluster.map(evaluate_file, folder.files, range(len(folder.files))))
