import pyarrow as pa
from pbj_rules.bulk import evaluate_batches
from pyspark.sql import SparkSession, functions


def evaluate_rows(batches):
    return evaluate_batches(pa.RecordBatch.from_struct_array(batch.column(0)) for batch in batches)


spark = SparkSession.builder.getOrCreate()
spark.conf.set("spark.sql.sources.partitionColumnTypeInference.enabled", False)  # else `kasus=007` becomes 7
cases = spark.read.option("mergeSchema", True).parquet("/bersama/kasus")
assert not cases.isEmpty(), "no cases"
rows = cases.select(functions.struct("*").alias("baris"))  # mapInArrow cannot take a name with a dot, `paket.pagu`
columns = "kasus string, status string, keputusan map<string, string>, hasil string"
rows.mapInArrow(evaluate_rows, columns).write.parquet("/bersama/hasil")
