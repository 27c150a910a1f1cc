"""The one reader of users' CSV, Excel and Parquet tables."""
