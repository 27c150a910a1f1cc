"""What an application finds in its log: the logger ``pbj_rules``. Nothing of a case may stand there."""

from __future__ import annotations

import sys

__all__ = ["describe_defect", "log"]


def log(message: str, *details: object) -> None:
    """Tells whoever listens. Where nobody has imported ``logging`` nobody does, and commands start without it."""
    logging = sys.modules.get("logging")
    if logging is not None:
        logging.getLogger("pbj_rules").info(message, *details, stacklevel=2)


def describe_defect(error: BaseException) -> str:
    """Return where an exception arose and its type. Its message may quote a case, so that is left out."""
    from traceback import format_tb

    cause = error.__cause__ or error.__context__
    own = "".join(["Traceback:\n", *format_tb(error.__traceback__), type(error).__qualname__])
    return own if cause is None else f"{describe_defect(cause)}\n{own}"
