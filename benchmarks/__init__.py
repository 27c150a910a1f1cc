"""Benchmarks against peers and floors: `python3 dev.py benchmark`. Not part of the package."""
