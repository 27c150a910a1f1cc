from pbj_rules.bulk import evaluate_batches
from pyspark.sql import SparkSession

spark = SparkSession.builder.getOrCreate()
columns = "kasus string, status string, keputusan map<string, string>, hasil string"
spark.read.parquet("/bersama/kasus").mapInArrow(evaluate_batches, columns).write.parquet("/bersama/hasil")
