"""What an application finds in its log: the logger ``pbj_rules``. Nothing of a case may stand there."""

from __future__ import annotations

import logging
from traceback import format_tb

__all__ = ["describe_defect", "log"]

log = logging.getLogger("pbj_rules").info


def describe_defect(error: BaseException) -> str:
    """Return where an exception arose and its type. Its message may quote a case, so that is left out."""
    cause = error.__cause__ or error.__context__
    own = "".join(["Traceback:\n", *format_tb(error.__traceback__), type(error).__qualname__])
    return own if cause is None else f"{describe_defect(cause)}\n{own}"
