from pathlib import Path

import pyarrow as pa
from dask.distributed import Client
from pbj_rules.bulk import evaluate_batches
from pyarrow import dataset, fs, parquet


def evaluate_file(file, number, partitions):
    columns = pa.unify_schemas([file.physical_schema, partitions], promote_options="permissive")
    int96 = any(column.physical_type == "INT96" for column in file.metadata.schema)
    for part, results in enumerate(evaluate_batches(file.to_batches(columns, batch_size=10_000), int96=int96)):
        parquet.write_table(pa.table(results), f"/bersama/hasil/{number:05}-{part:05}.parquet")


if __name__ == "__main__":
    hive = dataset.FileSystemFactoryOptions("/bersama/kasus", dataset.partitioning(flavor="hive"))
    everything = fs.FileSelector("/bersama/kasus", recursive=True)
    folder = dataset.FileSystemDatasetFactory(fs.LocalFileSystem(), everything, dataset.ParquetFileFormat(), hive)
    partitions = folder.inspect(fragments=0)
    files = list(folder.finish(partitions).get_fragments())
    assert any(file.count_rows() for file in files), "no cases"
    Path("/bersama/hasil").mkdir()
    with Client() as cluster:  # Client("tcp://…:8786") is one that runs
        cluster.gather(cluster.map(evaluate_file, files, range(len(files)), partitions=partitions))
