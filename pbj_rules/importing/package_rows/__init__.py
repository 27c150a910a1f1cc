"""Reads a list of packages as people lay it out: agencies as sections, and one package over several rows."""

from pbj_rules.importing.package_rows.reader import read_package_rows

__all__ = ["read_package_rows"]
