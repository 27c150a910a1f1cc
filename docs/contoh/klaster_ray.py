import pyarrow as pa
import ray
from pbj_rules.bulk import evaluate_batches
from pyarrow import dataset

files = list(dataset.dataset("/bersama/kasus").get_fragments())
assert any(file.count_rows() for file in files), "no cases"
int96 = any(column.physical_type == "INT96" for file in files for column in file.metadata.schema)


def evaluate_block(cases):
    yield from map(pa.table, evaluate_batches(cases.to_batches(), int96=int96))


cases = ray.data.read_parquet("/bersama/kasus", merge_schema=True)
blocks = cases.repartition(target_num_rows_per_block=1_000)
blocks.map_batches(evaluate_block, batch_format="pyarrow").write_parquet("/bersama/hasil")
