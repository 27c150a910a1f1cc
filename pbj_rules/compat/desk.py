"""What the package `pbj_rules.desk` exported."""

from pbj_rules import Desk, Package, PaperState, StaleError, UnknownPackageError

__all__ = ["Desk", "Package", "PaperState", "StaleError", "UnknownPackageError"]
