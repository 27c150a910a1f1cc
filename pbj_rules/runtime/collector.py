"""Pauses Python's collection of cycles while rules, templates and tables load.

Nearly all that loading makes stays in use, so looking for garbage among it only costs: a tenth of a first call.
"""

from __future__ import annotations

import gc
import os
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

_PAUSES: Final[list[object]] = []  # empty unless it was we who turned the collector off


@contextmanager
def pause_collector() -> Iterator[None]:
    """Turn the collector off within a block. One that is off already is left to whoever turned it off."""
    if not gc.isenabled():
        yield
        return
    _PAUSES.append(object())
    try:
        gc.disable()
        yield
    finally:
        gc.enable()
        _PAUSES.pop()


def _resume_in_child() -> None:
    """The thread that would have ended the pause does not exist in a forked process."""
    if _PAUSES:
        gc.enable()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_resume_in_child)
