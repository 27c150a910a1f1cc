"""Amendments: their files, the rows that they insert, and where they pass national law by."""
