"""Loads rule files, with national layers and office overrides, into a validated regulation."""
