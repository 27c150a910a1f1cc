"""Matches firms against the blacklist."""
