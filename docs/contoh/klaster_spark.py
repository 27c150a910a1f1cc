import pyarrow as pa
from pbj_rules.bulk import evaluate_batches
from pyspark.sql import SparkSession, functions


def evaluate_rows(batches):
    return evaluate_batches(pa.RecordBatch.from_struct_array(batch.column(0)) for batch in batches)


spark = SparkSession.builder.getOrCreate()
cases = spark.read.option("mergeSchema", True).parquet("/bersama/kasus")
assert not cases.isEmpty(), "no cases"
rows = cases.select(functions.struct("*"))  # mapInArrow would take the dot in `paket.pagu` for a field of a struct
columns = "kasus string, status string, keputusan map<string, string>, hasil string"
rows.mapInArrow(evaluate_rows, columns).write.parquet("/bersama/hasil")
