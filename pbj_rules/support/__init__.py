"""Helpers that know nothing of procurement: cache, files, logging, shipped resources."""
