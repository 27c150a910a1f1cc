"""Checks over the file of a package: what its papers say that contradicts each other, or the law."""
