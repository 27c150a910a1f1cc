"""Adapters for programs written against earlier releases; each loads on first use."""
