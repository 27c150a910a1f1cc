"""Filling in a paper on its own page."""
