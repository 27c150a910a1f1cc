"""Keeps database passwords out of messages."""

from __future__ import annotations

import re
from typing import Final

__all__ = ["redact"]

# Greedy on purpose: people do not escape the `@`, `/` or `&` in a password.
_IN_OPTION: Final = re.compile(r"((?:password|passwd|pwd|client_secret)\s*=\s*)(?:'[^']*'|\S+)", re.IGNORECASE)
_IN_URL: Final = re.compile(r"(\w\w:/+[^:/\s]*:)\S*@")


def redact(text: str) -> str:
    """Mask the passwords of any database addresses in a text.

    >>> redact("postgresql://pbj:ra@hasia@server/kantor?password=rahasia")
    'postgresql://pbj:***@server/kantor?password=***'
    """
    return _IN_URL.sub(r"\1***@", _IN_OPTION.sub(r"\1***", text))
