"""What an application finds in its log: the logger ``pbj_rules``. Nothing of a case may stand there."""

from __future__ import annotations

import sys

__all__ = ["log"]


def log(message: str, *details: object) -> None:
    """Tells whoever listens. Where nobody has imported ``logging`` nobody does, and commands start without it."""
    logging = sys.modules.get("logging")
    if logging is not None:
        logging.getLogger("pbj_rules").info(message, *details, stacklevel=2)
