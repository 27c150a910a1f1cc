"""Finished papers as files: writing and keeping them, verifying one, and comparing two versions."""
