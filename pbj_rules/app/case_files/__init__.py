"""Writes the papers of case files to a folder, as `pbj run --out` does. `writing` lists the steps."""
