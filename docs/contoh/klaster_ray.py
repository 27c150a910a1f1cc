import pyarrow as pa
import ray
from pbj_rules.bulk import evaluate_batches


def evaluated(cases):
    yield from map(pa.table, evaluate_batches(cases.to_batches()))


cases = ray.data.read_parquet("/bersama/kasus").repartition(target_num_rows_per_block=1_000)
cases.map_batches(evaluated, batch_format="pyarrow").write_parquet("/bersama/hasil")
