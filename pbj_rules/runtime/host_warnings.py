"""Python's warnings, for the programmer of a host."""

from __future__ import annotations

import sys
import warnings

__all__ = ["warn_host"]


def warn_host(message: str, category: type[Warning] = UserWarning) -> None:
    """Issue a warning that points at the first caller outside this package."""
    frame, level = sys._getframe(), 1
    while frame.f_back and frame.f_globals.get("__name__", "").startswith(("pbj_rules.", "importlib")):
        level += "_bootstrap" not in frame.f_code.co_filename  # `warn` skips the import system's frames itself
        frame = frame.f_back
    warnings.warn(message, category, stacklevel=level)
